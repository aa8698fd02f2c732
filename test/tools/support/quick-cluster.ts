import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import type { FoundingMember } from '../../../src-main/engine/cluster/admin/command.ts'
import type { EmbeddedNode } from '../../../src-main/engine/embedded-node.ts'
import { SLOT_COUNT } from '../../../src-main/shared/key-slot.ts'
import { startNode } from '../../../src-main/engine/node.ts'
import { freePorts } from './free-ports.ts'
import { until } from './until.ts'

const ARGUMENTS = [
  '--bind',
  '127.0.0.1',
  '--save',
  '',
  '--cluster-enabled',
  'yes',
  '--cluster-node-timeout',
  '3000',
  '--enable-debug-command',
  'yes',
]

export interface QuickNode {
  readonly port: number
  readonly nodeId: string
  /** Asks this node, and follows nobody. */
  readonly redis: Redis
}

/**
 * Primaries in this process that are a cluster from the start, in half a second: for tests of what is done to clusters. They share the slots
 * evenly, in order.
 */
export class QuickCluster {
  readonly nodes: readonly QuickNode[]
  private readonly embedded: EmbeddedNode[]
  private readonly folder: string

  private constructor(embedded: EmbeddedNode[], folder: string) {
    this.embedded = embedded
    this.folder = folder
    this.nodes = embedded.map(({ port, nodeId }) => ({
      port,
      nodeId: nodeId!,
      redis: new Redis({ port, host: '127.0.0.1', enableReadyCheck: false, maxRetriesPerRequest: 20 }),
    }))
  }

  static async start(primaries = 3): Promise<QuickCluster> {
    const folder = mkdtempSync(join(tmpdir(), 'slotscope-quick-'))
    const ports = await freePorts(primaries)
    const embedded = await Promise.all(
      ports.map((port) =>
        startNode({ argv: [...ARGUMENTS, '--port', String(port), '--dir', mkdtempSync(join(folder, 'node-'))] }),
      ),
    )
    const members = membersOf(embedded)
    for (const node of embedded) {
      const reply = node.services.cluster!.admin({ kind: 'found', members })
      if (!reply.ok) throw new Error(reply.error)
    }
    const cluster = new QuickCluster(embedded, folder)
    for (const { redis } of cluster.nodes)
      await until('the cluster is ok', async () => String(await redis.cluster('INFO')).includes('cluster_state:ok'))
    return cluster
  }

  /** A node that has met nobody yet; it ends with the cluster. */
  async newcomer(): Promise<EmbeddedNode> {
    const [port] = await freePorts(1)
    const node = await startNode({
      argv: [...ARGUMENTS, '--port', String(port), '--dir', mkdtempSync(join(this.folder, 'node-'))],
    })
    this.embedded.push(node)
    return node
  }

  async stop(): Promise<void> {
    for (const { redis } of this.nodes) redis.disconnect()
    await Promise.all(this.embedded.map((node) => node.kill()))
    rmSync(this.folder, { recursive: true, force: true })
  }
}

function membersOf(nodes: readonly EmbeddedNode[]): FoundingMember[] {
  const firstOf = (index: number): number => Math.round((index * SLOT_COUNT) / nodes.length)
  return nodes.map(({ nodeId, port, busPort }, index) => ({
    nodeId: nodeId!,
    ip: '127.0.0.1',
    port,
    busPort: busPort!,
    primaryId: undefined,
    configEpoch: BigInt(index + 1),
    ranges: [{ start: firstOf(index), end: firstOf(index + 1) - 1 }],
  }))
}
