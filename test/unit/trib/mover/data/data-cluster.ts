import { Duplex } from 'node:stream'
import { onTestFinished } from 'vitest'
import { RequestDecoder } from '../../../../../src-main/resp/request-decoder.ts'
import { ConnectFailure } from '../../../../../src-main/client/connect-failure.ts'
import { NetworkPath } from '../../../../../src-main/client/transport/network-path.ts'
import type { NodeStream } from '../../../../../src-main/client/transport/node-stream.ts'
import type { NodeAddress } from '../../../../../src-main/shared/address.ts'
import type { TribEvent } from '../../../../../src-main/trib/event.ts'
import { MoveMeter } from '../../../../../src-main/trib/mover/move-meter.ts'
import { DEFAULT_MOVE_SETTINGS } from '../../../../../src-main/trib/mover/move-settings.ts'
import { NodePool } from '../../../../../src-main/trib/operation/node-pool.ts'
import type { StepContext } from '../../../../../src-main/trib/operation/operation-context.ts'
import type { PlannedNode } from '../../../../../src-main/trib/plan/operation-plan.ts'
import type { TribNode } from '../../../../../src-main/trib/trib-node.ts'
import { DataServer, type Session } from './data-server.ts'

/** A source that owns the slots, a target, and a third node; each is reached without a socket. */
export class DataCluster {
  readonly servers: readonly DataServer[]
  readonly source: DataServer
  readonly target: DataServer
  readonly third: DataServer
  readonly nodes: NodePool
  readonly events: TribEvent[] = []
  /** What the journal was told. */
  readonly touched: { readonly slots: readonly number[]; readonly copies: unknown }[] = []
  /** Ports at which nobody answers. */
  readonly silent = new Set<number>()
  private readonly access: { readonly path: NetworkPath }

  private constructor(slots: readonly number[], replicaOf: 'source' | undefined) {
    this.source = new DataServer('a', 7001, () => this.servers)
    this.target = new DataServer('b', 7002, () => this.servers)
    this.third = new DataServer('c', 7003, () => this.servers)
    this.servers = [this.source, this.target, this.third]
    for (const { owners } of this.servers) for (const slot of slots) owners.set(slot, this.source.nodeId)
    this.access = {
      path: new NetworkPath({ tunnel: { forward: async (address) => this.dial(address), close: () => undefined } }),
    }
    this.nodes = new NodePool(
      this.servers.map((server) => ({
        nodeId: server.nodeId,
        host: '127.0.0.1',
        port: server.port,
        ...this.plannedRole(server, replicaOf),
      })),
      this.access,
    )
  }

  /** For the test that runs. @param replicaOf whose replica the third node was when the operation was planned */
  static start(slots: readonly number[], { replicaOf }: { readonly replicaOf?: 'source' } = {}): DataCluster {
    const cluster = new DataCluster(slots, replicaOf)
    onTestFinished(() => cluster.nodes.close())
    return cluster
  }

  /** The source's and the target's connection. */
  async ends(): Promise<{ readonly source: TribNode; readonly target: TribNode; readonly targetId: string }> {
    const [source, target] = await this.nodes.all([this.source.nodeId, this.target.nodeId])
    return { source: source!, target: target!, targetId: this.target.nodeId }
  }

  context(more: Partial<StepContext> = {}): StepContext {
    const onEvent = (event: TribEvent): unknown => this.events.push(event)
    return {
      nodes: this.nodes,
      access: this.access,
      settings: { ...DEFAULT_MOVE_SETTINGS },
      meter: new MoveMeter(onEvent),
      onEvent,
      signal: undefined,
      operationId: 'data',
      touched: [],
      copied: undefined,
      noteOpened: () => undefined,
      touch: (slots, copies) => this.touched.push({ slots, copies }),
      ...more,
    }
  }

  private plannedRole(server: DataServer, replicaOf: 'source' | undefined): Pick<PlannedNode, 'role' | 'primaryId'> {
    return server === this.third && replicaOf !== undefined
      ? { role: 'replica', primaryId: this[replicaOf].nodeId }
      : { role: 'primary' }
  }

  private dial(address: NodeAddress): NodeStream {
    const server = this.servers.find(({ port }) => port === address.port)
    if (server === undefined || this.silent.has(address.port))
      throw new ConnectFailure('unreachable', address, 'Connection refused')
    const requests = new RequestDecoder()
    const session: Session = { isAsking: false }
    const stream = new Duplex({
      read: () => undefined,
      write: (chunk: Buffer, _, done) => {
        requests.push(chunk)
        for (let command = requests.next(); command !== undefined; command = requests.next()) {
          const reply = server.serve(command, session)
          if (reply === 'lost') return void stream.destroy()
          stream.push(Buffer.from(reply, 'latin1'))
        }
        done()
      },
    })
    return Object.assign(stream, {
      setNoDelay: () => undefined,
      setKeepAlive: () => undefined,
      setTimeout: () => undefined,
    })
  }
}
