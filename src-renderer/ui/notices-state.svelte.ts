import { createContext } from 'svelte'
import type { ErrorCode } from '../../src-main/contract/errors.ts'
import type { Message } from '../../src-main/shared/message.ts'

export type Notice = { readonly id: number; readonly message: Message } & (
  | { readonly tone: 'bad'; readonly code: ErrorCode }
  /** News with a title in the user's language. */
  | { readonly tone: 'ok' | 'warn'; readonly title: string }
)

const SHOWN_MS = 9_000
const MAX_SHOWN = 4

/** What is not shown anywhere else on the screen: failures, and that something took its time and is done. */
export class Notices {
  shown = $state.raw<readonly Notice[]>([])
  #nextId = 1

  fail(failure: { readonly code: ErrorCode; readonly message: Message }): void {
    this.#show({ id: this.#nextId++, tone: 'bad', code: failure.code, message: failure.message })
  }

  tell(title: string, message: string, tone: 'ok' | 'warn' = 'ok'): void {
    this.#show({ id: this.#nextId++, tone, title, message })
  }

  #show(notice: Notice): void {
    this.shown = [...this.shown, notice].slice(-MAX_SHOWN)
    setTimeout(() => this.dismiss(notice.id), SHOWN_MS)
  }

  dismiss(id: number): void {
    this.shown = this.shown.filter((notice) => notice.id !== id)
  }
}

export const [getNotices, setNotices] = createContext<Notices>()
