import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Cluster } from 'ioredis'
import { clusterClient } from '../../tools/support/cluster-client.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { type Finished, run } from '../../tools/support/program.ts'
import { type ServerKind, startNode, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { cliProgram } from '../../tools/support/server-kinds.ts'
import { runTrib } from './built-trib.ts'
import { foundCluster } from './found-cluster.ts'

export const CLUSTER_ARGUMENTS = [
  '--cluster-enabled',
  'yes',
  '--cluster-node-timeout',
  '3000',
  '--save',
  '',
  '--appendonly',
  'no',
  '--repl-diskless-sync-delay',
  '0',
]

/** Before 7.0 DEBUG is always allowed, and the setting is unknown. */
function debugArguments(kind: ServerKind): string[] {
  return kind === 'slotscope' || kind === 'redis-6.2' ? [] : ['--enable-debug-command', 'yes']
}

/** A cluster a test does things to with `slotscope trib`, with journals of its own. */
export class TribCluster {
  readonly nodes: readonly TestNode[]
  readonly ids: readonly string[]
  readonly journalFolder: string

  private constructor(nodes: readonly TestNode[], ids: readonly string[], journalFolder: string) {
    this.nodes = nodes
    this.ids = ids
    this.journalFolder = journalFolder
  }

  /** Starts `spare` nodes more than the cluster is made of. @param kinds of the nodes in order; the last one is that of all further nodes */
  static async start(
    kinds: ServerKind | readonly ServerKind[],
    opts: { primaries: number; replicas?: number; spare?: number; extra?: readonly string[] },
  ): Promise<TribCluster> {
    const members = opts.primaries * (1 + (opts.replicas ?? 0))
    const ports = (await freePorts(members + (opts.spare ?? 0))).sort((a, b) => a - b)
    const kindAt = (index: number): ServerKind => (typeof kinds === 'string' ? kinds : (kinds[index] ?? kinds.at(-1)!))
    const nodes = await Promise.all(
      ports.map((port, i) =>
        startNode(kindAt(i), port, [...CLUSTER_ARGUMENTS, ...debugArguments(kindAt(i)), ...(opts.extra ?? [])]),
      ),
    )
    const ids = await Promise.all(nodes.map((node) => node.text('cluster', 'myid')))
    await foundCluster(nodes.slice(0, members), opts.replicas ?? 0)
    return new TribCluster(nodes, ids, mkdtempSync(join(tmpdir(), 'slotscope-trib-')))
  }

  address(index: number): string {
    return `127.0.0.1:${this.nodes[index]!.port}`
  }

  trib(...args: string[]): Promise<Finished> {
    return runTrib(args, this.journalFolder)
  }

  /** What the server's own tool (redis-cli, valkey-cli) finds. */
  async redisCliCheck(index = 0): Promise<Finished> {
    return run(cliProgram(this.nodes[index]!.kind), ['--cluster', 'check', this.address(index)])
  }

  /** @param movedDelayMs pause before it follows a MOVED; it follows 16 in a row at most */
  client(movedDelayMs = 0): Cluster {
    return clusterClient([{ host: '127.0.0.1', port: this.nodes[0]!.port }], {
      redisOptions: { maxRetriesPerRequest: 20 },
      slotsRefreshTimeout: 5000,
      retryDelayOnMoved: movedDelayMs,
    })
  }

  /** Keys at each primary, summed; a key at two nodes counts twice. */
  async keyTotal(): Promise<number> {
    let total = 0
    for (const node of this.nodes) {
      const nodes = await node.text('cluster', 'nodes')
      if (/myself,master/.test(nodes)) total += Number(await node.text('dbsize'))
    }
    return total
  }

  async stop(): Promise<void> {
    await stopNodes(this.nodes)
    rmSync(this.journalFolder, { recursive: true, force: true })
  }
}

/** Writes `key:i` = `value-i`. */
export async function writeKeys(client: Cluster, count: number): Promise<void> {
  for (let first = 0; first < count; first += 500) {
    const size = Math.min(500, count - first)
    await Promise.all(Array.from({ length: size }, (_, i) => client.set(`key:${first + i}`, `value-${first + i}`)))
  }
}

/** How many of them are missing or wrong. */
export async function countWrongKeys(client: Cluster, count: number): Promise<number> {
  let wrong = 0
  for (let first = 0; first < count; first += 500) {
    const size = Math.min(500, count - first)
    const values = await Promise.all(Array.from({ length: size }, (_, i) => client.get(`key:${first + i}`)))
    wrong += values.filter((value, i) => value !== `value-${first + i}`).length
  }
  return wrong
}
