import type { ClientRedirectBatch, RedirectSource } from '../contract/client-redirects.ts'
import type { Emit } from '../contract/session.ts'
import { ClientRedirectLog } from '../trace/client-redirect-log.ts'
import type { Sandbox } from '../sandbox/sandbox.ts'
import type { CallerScope, CallTable } from './call-table.ts'
import type { Connections } from './connections.ts'
import type { Sandboxes } from './sandbox.ts'

interface Watched {
  readonly log: ClientRedirectLog
  readonly readers: Map<string, Emit>
  timer: NodeJS.Timeout | undefined
  /** The id of the newest redirect that the readers know of. */
  sentId: number
}

const HOST = '127.0.0.1'
const FRAME_MS = 50
const MAX_PER_FRAME = 400
const FIRST_LOOK = 1000

/** The redirects that a sandbox's nodes send to any client. The nodes report them only while a page watches. */
export class ClientRedirects {
  readonly #watched = new Map<string, Watched>()
  readonly #connections: Connections
  readonly #sandboxes: Sandboxes

  constructor(connections: Connections, sandboxes: Sandboxes) {
    this.#connections = connections
    this.#sandboxes = sandboxes
  }

  logOf(connectionId: string): ClientRedirectLog {
    return this.#watchedOf(connectionId).log
  }

  /** Sends a page the redirects on a connection from now on, and says where they come from. */
  watch(connectionId: string, { sessionId, emit }: CallerScope): RedirectSource {
    const watched = this.#watchedOf(connectionId)
    watched.readers.set(sessionId, emit)
    const sandbox = this.#sandboxOf(connectionId)
    if (sandbox === undefined) return 'no-sandbox'
    const isEmbedded = sandbox.observeRedirects((reports, dropped) => {
      watched.log.record(reports, dropped)
      watched.timer ??= setTimeout(() => flush(connectionId, watched), FRAME_MS)
    })
    return isEmbedded ? 'embedded' : 'real-server'
  }

  unwatch(connectionId: string, sessionId: string): void {
    const watched = this.#watched.get(connectionId)
    if (watched?.readers.delete(sessionId) === true && watched.readers.size === 0)
      this.#sandboxOf(connectionId)?.observeRedirects(undefined)
  }

  /** Stops all watching by one page. */
  closeOf(sessionId: string): void {
    for (const connectionId of [...this.#watched.keys()]) this.unwatch(connectionId, sessionId)
  }

  #watchedOf(connectionId: string): Watched {
    const known = this.#watched.get(connectionId)
    if (known !== undefined) return known
    const watched: Watched = { log: new ClientRedirectLog(HOST), readers: new Map(), timer: undefined, sentId: 0 }
    this.#watched.set(connectionId, watched)
    this.#connections.get(connectionId).onClosed(() => {
      clearTimeout(watched.timer)
      this.#watched.delete(connectionId)
    })
    return watched
  }

  #sandboxOf(connectionId: string): Sandbox | undefined {
    const { sandboxId } = this.#connections.get(connectionId).info
    return sandboxId === undefined ? undefined : this.#sandboxes.find(sandboxId)
  }
}

/** Calls about the redirects of any client. */
export function clientRedirectCalls(
  redirects: ClientRedirects,
): CallTable<'redirects.watch' | 'redirects.unwatch' | 'redirects.clear'> {
  return {
    'redirects.watch': ({ connectionId }, caller) => {
      const source = redirects.watch(connectionId, caller)
      const log = redirects.logOf(connectionId)
      return { source, redirects: log.newest(FIRST_LOOK), totals: log.totals }
    },
    'redirects.unwatch': ({ connectionId }, { sessionId }) => {
      redirects.unwatch(connectionId, sessionId)
      return null
    },
    'redirects.clear': ({ connectionId }) => {
      redirects.logOf(connectionId).clear()
      return null
    },
  }
}

function flush(connectionId: string, entry: Watched): void {
  entry.timer = undefined
  const fresh = entry.log.recorded - entry.sentId
  entry.sentId = entry.log.recorded
  const redirects = entry.log.newest(Math.min(fresh, MAX_PER_FRAME))
  const batch: ClientRedirectBatch = {
    connectionId,
    redirects,
    notShown: Math.max(0, fresh - redirects.length),
    totals: entry.log.totals,
  }
  for (const emit of entry.readers.values()) emit('redirects.batch', batch)
}
