import type { ValidArgument } from '../contract/contract.ts'
import { Refusal } from '../contract/errors.ts'
import type { ProxyAnswers, ProxyState } from '../contract/proxy.ts'
import { readTlsSettings } from '../client/transport/tls-files.ts'
import type { ListenTls } from '../proxy/listener.ts'
import type { ClusterProxy } from '../proxy/proxy.ts'
import type { CallTable } from './call-table.ts'
import type { Connections } from './connections.ts'
import { serviceMessages } from '../contract/service-messages.ts'
import { readable, refusing } from './refusals.ts'

type Start = ValidArgument<'proxy.start'>

interface Kept {
  readonly proxy: ClusterProxy
  readonly start: Pick<Start, 'mode' | 'tls'>
  isRunning: boolean
  readonly unlisten: () => void
}

/** At most one proxy for each connection. It ends with the connection. */
export class Proxies {
  readonly #kept = new Map<string, Kept>()
  readonly #starting = new Set<string>()
  readonly #connections: Connections

  constructor(connections: Connections) {
    this.#connections = connections
  }

  async start(start: Start): Promise<ProxyState> {
    const { connectionId, mode, tls } = start
    if (this.#kept.get(connectionId)?.isRunning === true || this.#starting.has(connectionId))
      throw new Refusal('REFUSED', serviceMessages.hasProxy)
    this.#starting.add(connectionId)
    const proxy = await this.#open(start).finally(() => this.#starting.delete(connectionId))
    if (!this.#connections.list.some((each) => each.connectionId === connectionId)) proxy.close()
    const unlisten = this.#connections.get(connectionId).onClosed(() => {
      proxy.close()
      this.#kept.delete(connectionId)
    })
    this.#kept.get(connectionId)?.unlisten()
    this.#kept.set(connectionId, { proxy, start: { mode, tls }, isRunning: true, unlisten })
    return this.stateOf(connectionId)!
  }

  async stop(connectionId: string): Promise<ProxyState> {
    const kept = this.#of(connectionId)
    await kept.proxy.stop()
    kept.isRunning = false
    return stateOf(kept)
  }

  clear(connectionId: string): ProxyState {
    this.#of(connectionId).proxy.recorder.clear()
    return this.stateOf(connectionId)!
  }

  stateOf(connectionId: string): ProxyState | undefined {
    const kept = this.#kept.get(connectionId)
    return kept && stateOf(kept)
  }

  #of(connectionId: string): Kept {
    const kept = this.#kept.get(connectionId)
    if (kept === undefined) throw new Refusal('NOT_FOUND', serviceMessages.noProxy)
    return kept
  }

  async #open({ connectionId, mode, port, lendsLogin, password, tls, maxMemoryMb }: Start): Promise<ClusterProxy> {
    const {
      access: { seed, credentials, path },
      watch,
      traceLog,
    } = this.#connections.get(connectionId)
    const place = { host: '127.0.0.1', port, tls: tls && readable(() => readTlsSettings(tls) as ListenTls) }
    const login = lendsLogin ? ({ kind: 'lent', password } as const) : ({ kind: 'own' } as const)
    const { ClusterProxy } = await import('../proxy/proxy.ts')
    return refusing(
      ClusterProxy.start({
        seed,
        credentials,
        path: path!,
        mode,
        place,
        login,
        maxMemoryMb,
        directory: watch,
        onTrace: (trace) => traceLog.record(trace),
      }),
    )
  }
}

function stateOf({ isRunning, start, proxy }: Kept): ProxyState {
  const { port, nodePorts, recorder } = proxy
  return { isRunning, mode: start.mode, port, isTls: start.tls !== undefined, nodePorts, report: recorder.report }
}

export function proxyCalls(proxies: Proxies): CallTable<keyof ProxyAnswers> {
  return {
    'proxy.start': (start) => proxies.start(start),
    'proxy.stop': ({ connectionId }) => proxies.stop(connectionId),
    'proxy.clear': ({ connectionId }) => proxies.clear(connectionId),
    'proxy.state': ({ connectionId }) => ({ proxy: proxies.stateOf(connectionId) }),
  }
}
