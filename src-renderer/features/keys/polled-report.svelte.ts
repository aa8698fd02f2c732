import type { Result } from '../../../src-main/contract/errors.ts'

const REFRESH_MS = 500

/** The report of a job in the main process, which is asked for again while the job runs. */
export class PolledReport<Report extends { readonly state: string }> {
  value = $state.raw<Report | undefined>(undefined)
  #ask: (() => Promise<Result<Report | null>>) | undefined
  #timer: ReturnType<typeof setTimeout> | undefined
  /** An answer only counts if nothing has been asked since. */
  #askedCount = 0

  /** Keeps it fresh. @returns what ends that; the job goes on */
  watch(ask: () => Promise<Result<Report | null>>): () => void {
    this.#ask = ask
    void this.refresh()
    return () => {
      if (this.#ask !== ask) return
      this.#ask = undefined
      this.#interrupt()
    }
  }

  /** A call fails while the link or the connection is down, which the window shows elsewhere. */
  async refresh(): Promise<void> {
    const asked = this.#interrupt()
    const result = await this.#ask?.()
    if (result === undefined || asked !== this.#askedCount) return
    if (result.ok) this.value = result.value ?? undefined
    if (this.value?.state === 'running') this.#timer = setTimeout(() => void this.refresh(), REFRESH_MS)
  }

  #interrupt(): number {
    clearTimeout(this.#timer)
    return ++this.#askedCount
  }
}
