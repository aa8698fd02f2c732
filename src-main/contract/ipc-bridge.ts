import type { Result } from './errors.ts'
import type { EventSink, Session, SessionOpener } from './session.ts'

/* The contract over Electron IPC. */

/** From the page: each time that a new document begins, before anything else. */
export const PAGE_CHANNEL = 'slotscope:page'
/** From the page: a call with its argument. */
export const CALL_CHANNEL = 'slotscope:call'
/** To the page: an event with its payload. */
export const EVENT_CHANNEL = 'slotscope:event'
/** From the page: it has dealt with an event. This tells the services when it lags, as a WebSocket's buffer does. */
export const TAKEN_CHANNEL = 'slotscope:taken'

/** The part of a window's contents that the bridge needs. */
export interface IpcWindow<Message> {
  readonly ipc: {
    on(channel: string, listener: (message: Message) => void): unknown
    handle(channel: string, listener: (message: Message, call: unknown, arg: unknown) => Promise<Result<unknown>>): void
  }
  isDestroyed(): boolean
  send(channel: string, event: string, payload: unknown): void
}

/** The services' end of the bridge to one window. */
export interface IpcBridge extends Pick<Session, 'changes' | 'close'> {
  readonly emit: EventSink['emit']
}

/** A page that has not dealt with this many events lags behind by some frames. */
const CONGESTED_EVENTS = 64

/**
 * Serves one window until it is closed. Each document in it has a session of its own: a page that is loaded anew, or comes back after a crash,
 * must not keep the terminals of the one before. Messages from any frame but our own page are refused (Electron security checklist, item 17).
 */
export function serveIpc<Message>(
  services: SessionOpener,
  window: IpcWindow<Message>,
  isTrustedSender: (message: Message) => boolean,
  onGreeting: EventSink['onGreeting'],
): IpcBridge {
  let session: Session | undefined
  let untaken = 0
  const emit: EventSink['emit'] = (event, payload) => {
    if (window.isDestroyed()) return
    untaken++
    window.send(EVENT_CHANNEL, event, payload)
  }
  window.ipc.on(PAGE_CHANNEL, (message) => {
    if (!isTrustedSender(message)) return
    session?.close()
    untaken = 0
    session = services.openSession({
      emit,
      isCongested: () => untaken > CONGESTED_EVENTS,
      ...(onGreeting === undefined ? {} : { onGreeting }),
    })
  })
  window.ipc.on(TAKEN_CHANNEL, (message) => {
    if (isTrustedSender(message) && untaken > 0) untaken--
  })
  window.ipc.handle(CALL_CHANNEL, async (message, call, arg) => {
    if (session === undefined || !isTrustedSender(message))
      return { ok: false, code: 'REFUSED', message: 'calls are taken from the app’s own page only' }
    return session.handle(call, arg)
  })
  return {
    emit,
    changes: () => session?.changes() ?? [],
    close: () => session?.close(),
  }
}
