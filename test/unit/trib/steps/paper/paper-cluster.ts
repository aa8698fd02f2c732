import { ConnectFailure } from '../../../../../src-main/client/connect-failure.ts'
import { NetworkPath } from '../../../../../src-main/client/transport/network-path.ts'
import type { TribEvent } from '../../../../../src-main/trib/event.ts'
import { MoveMeter } from '../../../../../src-main/trib/mover/move-meter.ts'
import { DEFAULT_MOVE_SETTINGS } from '../../../../../src-main/trib/mover/move-settings.ts'
import { NodePool } from '../../../../../src-main/trib/operation/node-pool.ts'
import type { StepContext } from '../../../../../src-main/trib/operation/operation-context.ts'
import { inEnglish } from '../../../../tools/support/in-english.ts'
import { PaperNode } from './paper-node.ts'

const FIRST_PORT = 7001

/** Servers that exist in this process alone, with connections that are no sockets. */
export class PaperCluster {
  readonly nodes: readonly PaperNode[]
  /** A server outside of it, for keys to come from. */
  readonly lone: PaperNode
  readonly events: TribEvent[] = []
  /** What steps have journalled. */
  readonly touched: number[] = []

  /**
   * Primaries that know each other, with three slots each: 0-2, 3-5, ...
   * @param hosts one for each
   */
  constructor(hosts: number | readonly string[]) {
    const all = typeof hosts === 'number' ? Array.from({ length: hosts }, () => '127.0.0.1') : hosts
    this.nodes = all.map((host, i) => new PaperNode(this, (i + 1).toString(16).padStart(40, 'a'), host, FIRST_PORT + i))
    this.lone = new PaperNode(this, 'f'.repeat(40), '127.0.0.1', FIRST_PORT - 1)
    this.lone.isAlone = true
    for (const [i, node] of this.nodes.entries()) {
      node.epoch = i + 1
      for (const slot of [0, 1, 2]) node.slots.add(3 * i + slot)
      for (const other of this.nodes) if (other !== node) node.knows.add(other.nodeId)
    }
  }

  /** The same nodes, newly started. */
  static ofStrangers(hosts: number | readonly string[]): PaperCluster {
    const cluster = new PaperCluster(hosts)
    for (const node of cluster.nodes) {
      node.knows.clear()
      node.slots.clear()
    }
    return cluster
  }

  find(nodeId: string): PaperNode | undefined {
    return this.nodes.find((node) => node.nodeId === nodeId)
  }

  at(port: number): PaperNode | undefined {
    return [...this.nodes, this.lone].find((node) => node.port === port)
  }

  /** What steps are given; the plan has the nodes in the roles they have now. */
  context(own: Partial<StepContext> = {}): StepContext {
    const onEvent = (event: TribEvent): void => void this.events.push(event)
    const access = {
      path: new NetworkPath({ tunnel: { forward: async (address) => this.dial(address), close: () => undefined } }),
    }
    const planned = this.nodes
      .filter(({ isPlanned }) => isPlanned)
      .map(({ nodeId, host, port, primaryId }) => ({
        nodeId,
        host,
        port,
        primaryId,
        role: primaryId === undefined ? ('primary' as const) : ('replica' as const),
      }))
    return {
      nodes: new NodePool(planned, access),
      access,
      sourceAccess: access,
      settings: DEFAULT_MOVE_SETTINGS,
      meter: new MoveMeter(onEvent),
      onEvent,
      signal: undefined,
      touched: [],
      copied: undefined,
      noteOpened: () => undefined,
      touch: (slots) => void this.touched.push(...slots),
      ...own,
    }
  }

  /** What was said, and as what: `note: ...`. */
  get texts(): readonly string[] {
    return this.events.flatMap((event) => ('text' in event ? [`${event.kind}: ${inEnglish(event.text)}`] : []))
  }

  private dial(address: { readonly host: string; readonly port: number }) {
    const node = this.at(address.port)
    if (node === undefined || node.isDown) throw new ConnectFailure('unreachable', address, 'Connection refused')
    return node.connect()
  }
}
