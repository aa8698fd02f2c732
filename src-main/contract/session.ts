import type { LanguageTag } from './app.ts'
import type { EventName, Events } from './contract.ts'
import type { Result } from './errors.ts'

/** One page's session with the services. Calls come in here; events go out through the sink that the session was opened with. */
export interface Session {
  /** Never rejects: failures are returned as a {@link Result}. The session validates `arg`. */
  handle(call: unknown, arg: unknown): Promise<Result<unknown>>
  /** Changes of clusters that run in its terminals: closing it interrupts them. */
  changes(): readonly ChangeUnderWay[]
  /** Closes what belongs only to this page, such as its terminals. Idempotent. */
  close(): void
}

/** What is done to a cluster: `reshard`, for example. */
export interface ChangeUnderWay {
  readonly cluster: string
  readonly kind: string
  /** Work on many keys, which can't be resumed, only run again. */
  readonly isBulk?: boolean
}

/** Sends one event. */
export type Emit = <N extends EventName>(event: N, payload: Events[N]) => void

/** Where a session sends its events, and whether the reader keeps up. */
export interface EventSink {
  readonly emit: Emit
  /** True while the reader lags behind. Frequent events are then held back and counted as dropped. */
  isCongested(): boolean
  /** Called when the page is ready for requests, and whenever its language changes. */
  readonly onGreeting?: (language: LanguageTag) => void
}

/** The part of the services that the shells know. */
export interface SessionOpener {
  openSession(sink: EventSink): Session
}
