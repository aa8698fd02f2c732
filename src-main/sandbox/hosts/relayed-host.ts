import { FaultyNetwork } from '../../engine/faults/faulty-network.ts'
import { systemClock } from '../../engine/ports/system-clock.ts'
import { systemRandom } from '../../engine/ports/system-random.ts'
import type { StandingFaults } from '../faults/fault-data.ts'
import { hiddenHostOf } from '../faults/hidden-address.ts'
import { Relay } from '../faults/relay.ts'
import { sandboxMessages } from '../messages.ts'
import { BUS_PORT_OFFSET, isFree } from '../ports.ts'
import { SandboxRefusal } from '../refusal.ts'
import type { NodeEndListener, NodeHost, NodeSpec } from './node-host.ts'
import { ProcessHost } from './process-host.ts'

/** Real servers, each behind a relay that has its ports. So their links can be cut or slowed without rights to change the system's network. */
export class RelayedHost implements NodeHost {
  readonly #processes: ProcessHost
  readonly #hasBus: boolean
  readonly #network = new FaultyNetwork(systemClock, systemRandom)
  readonly #relays = new Map<number, Relay>()
  #isClosed = false

  constructor(program: string, hasBus: boolean, onEnd: NodeEndListener) {
    this.#hasBus = hasBus
    this.#processes = new ProcessHost(program, (port, end) => {
      this.#closeRelay(port)
      onEnd(port, end)
    })
  }

  async start(spec: NodeSpec): Promise<void> {
    const host = hiddenHostOf(spec.port)
    if (!(await isFree(host, 0))) throw new SandboxRefusal('UNSUPPORTED', sandboxMessages.noLoopbackForRelay)
    await this.#processes.start({ ...spec, host, argv: [...spec.argv, ...hiding(spec, host)] })
    if (this.#isClosed) throw new SandboxRefusal('CANCELLED', sandboxMessages.notRunning('stopping'))
    const relay = new Relay(spec.port, this.#network)
    this.#relays.set(spec.port, relay)
    try {
      await Promise.all([relay.listen(spec.port), this.#hasBus && relay.listen(spec.port + BUS_PORT_OFFSET)])
    } catch (failure) {
      // It has its data by now, and a kill might lose some.
      await this.stop(spec.port)
      throw new SandboxRefusal('PORT_IN_USE', sandboxMessages.portOrBusPortInUse(spec.port, (failure as Error).message))
    }
  }

  async stop(port: number, timeoutMs?: number): Promise<void> {
    await this.#processes.stop(port, timeoutMs)
    this.#closeRelay(port)
  }

  async kill(port: number): Promise<void> {
    await this.#processes.kill(port)
    this.#closeRelay(port)
  }

  pause(port: number): Promise<void> {
    return this.#processes.pause(port)
  }

  resume(port: number): Promise<void> {
    return this.#processes.resume(port)
  }

  async impose({ links }: StandingFaults): Promise<void> {
    this.#network.impose(links)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    // A primary that stops waits for replicas that lag. Without their connections it doesn't.
    for (const port of [...this.#relays.keys()]) this.#closeRelay(port)
    await this.#processes.close()
  }

  #closeRelay(port: number): void {
    this.#relays.get(port)?.close()
    this.#relays.delete(port)
  }
}

/** The arguments by which a server listens at its hidden address and connects from there, but tells everybody the relay's. */
function hiding({ argv, host: relayHost }: NodeSpec, host: string): string[] {
  const announcing = argv.at(-1) === '--sentinel' ? ['announce-ip', relayHost] : ['--cluster-announce-ip', relayHost]
  return [...announcing, '--bind', host, '--bind-source-addr', host]
}
