import type { CallAnswers, CallArgument, CallName, EventName, Events } from '../../src-main/contract/contract.ts'
import type { Result } from '../../src-main/contract/errors.ts'
import { timeLimitS } from '../../src-main/contract/time-limits.ts'
import { sharedMessages } from '../../src-main/shared/messages.ts'
import type { Bridge, LinkStatus } from '../bridge.ts'
import { EventListeners } from './event-listeners.ts'

const FIRST_RETRY_MS = 250
const MAX_RETRY_MS = 5_000
/** After this many failed attempts in a row at the first connection, we assume that the server refuses us rather than that it is down. */
const REFUSALS = 4
const CLOSE_POLICY_VIOLATION = 1008

interface PendingCall {
  readonly frame: string
  sent: boolean
  readonly settle: (result: Result<never>) => void
}

type Incoming =
  { readonly id: number; readonly result: Result<never> } | { readonly event: string; readonly payload: unknown }

/**
 * Calls over a WebSocket, as JSON: sends `{id, call, arg}`, receives `{id, result}` and `{event, payload}`. Reconnects on its own,
 * with growing pauses. Calls made while offline wait for the connection. Calls that were already sent when the connection broke
 * fail, because nobody knows whether they were run.
 */
export class WebSocketBridge implements Bridge {
  readonly #url: string
  readonly #listeners = new EventListeners()
  readonly #linkHandlers = new Set<(status: LinkStatus) => void>()
  readonly #pending = new Map<number, PendingCall>()
  #socket: WebSocket | undefined
  #status: LinkStatus = 'connecting'
  #nextId = 1
  #retryMs = FIRST_RETRY_MS
  #failuresInARow = 0

  /** @param hasToken whether there is a token; without one the server would refuse every attempt */
  constructor(url: string, hasToken = true) {
    this.#url = url
    if (hasToken) this.#connect()
    else this.#status = 'refused'
  }

  call<N extends CallName>(name: N, arg: CallArgument<N>): Promise<Result<CallAnswers[N]>> {
    if (this.#status === 'refused')
      return Promise.resolve({ ok: false, code: 'UNREACHABLE', message: sharedMessages.tokenRefused })
    const id = this.#nextId++
    return new Promise((resolve) => {
      const limitS = timeLimitS(name)
      const timer = setTimeout(
        () => this.#settle(id, { ok: false, code: 'TIMEOUT', message: sharedMessages.callTimedOut(name, limitS) }),
        limitS * 1000,
      )
      const settle = (result: Result<never>) => {
        clearTimeout(timer)
        resolve(result)
      }
      this.#pending.set(id, { frame: JSON.stringify({ id, call: name, arg }), sent: false, settle })
      this.#flush()
    })
  }

  on<N extends EventName>(name: N, handler: (payload: Events[N]) => void): () => void {
    return this.#listeners.add(name, handler)
  }

  onLink(handler: (status: LinkStatus) => void): () => void {
    this.#linkHandlers.add(handler)
    handler(this.#status)
    return () => this.#linkHandlers.delete(handler)
  }

  #connect(): void {
    const socket = new WebSocket(this.#url)
    let opened = false
    this.#socket = socket
    socket.addEventListener('open', () => {
      opened = true
      this.#retryMs = FIRST_RETRY_MS
      this.#failuresInARow = 0
      this.#setStatus('open')
      this.#flush()
    })
    socket.addEventListener('message', (message) => this.#receive(message.data))
    socket.addEventListener('close', (event) => this.#closed(opened, event.code))
  }

  #closed(opened: boolean, code: number): void {
    this.#socket = undefined
    this.#failuresInARow = opened ? 0 : this.#failuresInARow + 1
    this.#failSentCalls()
    if (code === CLOSE_POLICY_VIOLATION || (this.#failuresInARow >= REFUSALS && this.#status === 'connecting')) {
      this.#setStatus('refused')
      for (const id of [...this.#pending.keys()])
        this.#settle(id, { ok: false, code: 'UNREACHABLE', message: sharedMessages.tokenRefused })
      return
    }
    if (this.#status !== 'connecting') this.#setStatus('offline')
    setTimeout(() => this.#connect(), this.#retryMs)
    this.#retryMs = Math.min(this.#retryMs * 2, MAX_RETRY_MS)
  }

  #failSentCalls(): void {
    for (const [id, call] of this.#pending) {
      if (call.sent)
        this.#settle(id, {
          ok: false,
          code: 'UNREACHABLE',
          message: sharedMessages.linkBroke,
        })
    }
  }

  #flush(): void {
    if (this.#socket?.readyState !== WebSocket.OPEN) return
    for (const call of this.#pending.values()) {
      if (call.sent) continue
      call.sent = true
      this.#socket.send(call.frame)
    }
  }

  #receive(data: unknown): void {
    if (typeof data !== 'string') return
    const message = JSON.parse(data) as Incoming
    if ('event' in message) this.#listeners.emit(message.event, message.payload)
    else this.#settle(message.id, message.result)
  }

  #settle(id: number, result: Result<never>): void {
    const call = this.#pending.get(id)
    this.#pending.delete(id)
    call?.settle(result)
  }

  #setStatus(status: LinkStatus): void {
    if (status === this.#status) return
    this.#status = status
    for (const handler of this.#linkHandlers) handler(status)
  }
}
