import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Cluster, Redis } from 'ioredis'
import { type ClusterNodeLine, parseClusterNodes } from '../../../src-main/client/replies/nodes.ts'
import { countSlots } from '../../../src-main/shared/slots.ts'
import { clusterClient } from '../support/cluster-client.ts'
import { freePorts } from '../support/free-ports.ts'
import { commonDatabases, isLoadable, isMixed, reversed, type Versions } from '../support/kind-data.ts'
import { ownStates } from '../support/own-state.ts'
import { type Finished, type Running, slotscope, startSlotscope } from '../support/program.ts'
import { startNode, stopNodes, type TestNode } from '../support/redis-nodes.ts'
import type { ServerKind } from '../support/server-kinds.ts'
import { Complained, Refused } from './complaint.ts'

/** The servers' own default: a busy machine must make no node look dead, or replicas take over, and lose writes by their nature. */
const NODE_TIMEOUT_MS = 15_000
const LONGEST_COMMAND_MS = 120_000
const PRIMARIES = 3
/** Of a failed command's output, its last lines. */
const TOLD_LINES = 12

export interface Primary {
  readonly node: TestNode
  readonly id: string
  readonly slotRanges: ClusterNodeLine['slotRanges']
  readonly slotCount: number
  readonly replicas: readonly TestNode[]
}

/** A cluster of one kind of server or two, and the spare nodes that come and go, changed by `slotscope trib` alone. */
export class KindCluster {
  /** Where they differ, the first primary is of the one kind, and all that gets data from it of the other. */
  readonly versions: Versions
  /** Those that belong to the cluster, or have to. */
  readonly members = new Set<TestNode>()
  /** How long `slotscope trib` has worked since this was last set. */
  workedMs = 0
  /** All there ever were. */
  private readonly started: TestNode[] = []
  private readonly killed = new Set<TestNode>()
  private readonly standalones = new Set<TestNode>()
  private readonly folder = mkdtempSync(join(tmpdir(), 'slotscope-servers-'))

  /** Nothing outlives the process, however it ends. */
  private readonly onExit = (): void => {
    for (const { process: server, folder } of this.started) {
      server.child.kill('SIGKILL')
      rmSync(folder, { recursive: true, force: true })
    }
  }

  constructor(versions: Versions) {
    this.versions = versions
    process.once('exit', this.onExit)
  }

  /** Three primaries; each with a replica, where all are of one kind. */
  async create(): Promise<void> {
    const { from, to } = this.versions
    const replicas = isMixed(this.versions) ? 0 : 1
    const nodes = await Promise.all(
      Array.from({ length: PRIMARIES * (1 + replicas) }, (_, i) => this.startNode(i === 0 ? from : to)),
    )
    await this.succeed('create', '--yes', '--wait', '--replicas', String(replicas), ...nodes.map(addressOf))
    for (const node of nodes) this.members.add(node)
  }

  get databases(): number {
    return commonDatabases(this.versions)
  }

  get isCreated(): boolean {
    return this.members.size > 0
  }

  /** Any member, to be told of the others. */
  get seed(): string {
    return addressOf(this.firstMember)
  }

  /** All that have to run, members or not. */
  get servers(): readonly TestNode[] {
    return this.started.filter((node) => !this.killed.has(node))
  }

  /** An empty node that belongs to no cluster. */
  async startNode(kind: ServerKind = this.versions.to): Promise<TestNode> {
    const [port] = await freePorts(1)
    const node = await startNode(kind, port!, this.nodeArguments())
    this.started.push(node)
    return node
  }

  /** A server without cluster mode, to import from. */
  async startStandalone(): Promise<TestNode> {
    const [port] = await freePorts(1)
    const node = await startNode(this.versions.from, port!, ['--save', '', '--appendonly', 'no'])
    this.started.push(node)
    this.standalones.add(node)
    return node
  }

  /** kill -9. */
  async kill(node: TestNode): Promise<void> {
    this.killed.add(node)
    this.members.delete(node)
    await node.crash()
  }

  /** Starts a killed member anew, where it was. */
  async revive({ kind, port, folder }: TestNode): Promise<void> {
    const node = await startNode(kind, port, this.nodeArguments(), folder)
    this.started.push(node)
    this.members.add(node)
  }

  async trib(...args: readonly string[]): Promise<Finished> {
    const startedAt = performance.now()
    try {
      return await slotscope(['trib', ...args], { env: this.env, timeoutMs: LONGEST_COMMAND_MS })
    } finally {
      this.workedMs += performance.now() - startedAt
    }
  }

  /** A run of trib that is not waited for. */
  begin(...args: readonly string[]): Running {
    return startSlotscope(['trib', ...args], { env: this.env })
  }

  /** Gives what it printed. @throws Refused, or Complained, unless it ended with 0 */
  async succeed(...args: readonly string[]): Promise<string> {
    const before = await this.state()
    const finished = await this.trib(...args)
    if (finished.code === 0) return finished.stdout
    throw await this.failure(args, finished, before)
  }

  /** What each server in cluster mode is, serves and has open, and how many nodes it knows. */
  async state(): Promise<string> {
    const nodes = this.servers.filter((node) => isUp(node) && !this.standalones.has(node))
    const known = await Promise.all(
      nodes.map(async (node) => /cluster_known_nodes:\d+/.exec(await node.text('cluster', 'info'))?.[0]),
    )
    return (await ownStates(nodes)).map((state, i) => `${state} ${known[i]!}`).join('\n')
  }

  /** A refusal only where data would go to a server that can't load it, and all is as before. Keys are looked at when the operation is over. */
  async failure(
    args: readonly string[],
    { code, stdout, stderr }: Finished,
    stateBefore: string,
  ): Promise<Refused | Complained> {
    const lines = `${stdout}\n${stderr}`
      .split('\n')
      .filter((line) => line.trim() !== '')
      .slice(-TOLD_LINES)
    const cause = lines.findLast((line) => line.startsWith('[ERR]')) ?? lines.at(-1) ?? 'said nothing'
    const detail = `slotscope trib ${args.join(' ')}\nended with ${String(code)}:\n${lines.join('\n')}`
    const isReasonable = !isLoadable(args[0] === 'rollback' ? reversed(this.versions) : this.versions)
    if (code !== 1 || !isReasonable || `${stdout}${stderr}`.includes('Verification failed'))
      return new Complained(
        `${args[0]!}: ${code === null ? `not done after ${LONGEST_COMMAND_MS / 1000} s` : cause}`,
        detail,
      )
    const state = await this.state()
    return state === stateBefore
      ? new Refused(`${args[0]!}: ${cause}`)
      : new Complained(`${args[0]!} refused too late`, `${detail}\nBefore:\n${stateBefore}\nAfter:\n${state}`)
  }

  /** All primaries, those with the lowest slots first, as a member sees them. */
  async primaries(): Promise<Primary[]> {
    const lines = parseClusterNodes(await this.firstMember.text('cluster', 'nodes'))
    const nodeOf = ({ address, nodeId }: ClusterNodeLine): TestNode => {
      const node = [...this.members].find(({ port }) => port === address.port)
      if (node === undefined)
        throw new Complained(
          'a stranger is listed',
          `${this.seed} lists ${nodeId} at port ${address.port}, which is no member`,
        )
      return node
    }
    const primaries = lines
      .filter(({ role, flags }) => role === 'primary' && !flags.has('fail'))
      .map((line) => ({
        node: nodeOf(line),
        id: line.nodeId,
        slotRanges: line.slotRanges,
        slotCount: countSlots(line.slotRanges),
        replicas: lines.filter(({ primaryId }) => primaryId === line.nodeId).map(nodeOf),
      }))
    return primaries.sort((a, b) => (a.slotRanges[0]?.[0] ?? Infinity) - (b.slotRanges[0]?.[0] ?? Infinity))
  }

  client(): Cluster {
    return clusterClient([{ host: '127.0.0.1', port: this.firstMember.port }], {
      redisOptions: { maxRetriesPerRequest: 20 },
      slotsRefreshTimeout: 5000,
    })
  }

  /** The primary of a node, by its own word; undefined for one that is none's replica. */
  async primaryIdOf(node: TestNode): Promise<string | undefined> {
    return parseClusterNodes(await node.text('cluster', 'nodes')).find(({ flags }) => flags.has('myself'))?.primaryId
  }

  /** The first replica that does not hold as many keys as its primary, although it can load them. */
  async replicaDifference(): Promise<string | undefined> {
    for (const { node, replicas: all } of await this.primaries()) {
      const replicas = all.filter(({ kind }) => isLoadable({ from: node.kind, to: kind }))
      const [own, ...others] = await Promise.all([node, ...replicas].map((one) => keyCounts(one, this.databases)))
      const late = others.findIndex((counts) => counts !== own)
      if (late !== -1)
        return `The replica on port ${replicas[late]!.port} holds ${others[late]!} keys, its primary on port ${node.port} ${own!}.`
    }
    return undefined
  }

  /** All that its servers have printed, a file for each port. */
  keepLogs(folder: string): void {
    rmSync(folder, { recursive: true, force: true })
    mkdirSync(folder, { recursive: true })
    for (const { port, process } of this.started) writeFileSync(join(folder, `${port}.log`), process.output())
  }

  async stop(): Promise<void> {
    await stopNodes(this.started)
    process.off('exit', this.onExit)
    rmSync(this.folder, { recursive: true, force: true })
  }

  private get firstMember(): TestNode {
    const [first] = this.members
    if (first === undefined) throw new Error('There is no cluster yet.')
    return first
  }

  private get env(): Record<string, string> {
    return { XDG_DATA_HOME: this.folder }
  }

  private nodeArguments(): string[] {
    const databases = this.databases > 1 ? ['--cluster-databases', String(this.databases)] : []
    return [
      '--cluster-enabled',
      'yes',
      '--cluster-node-timeout',
      String(NODE_TIMEOUT_MS),
      '--save',
      '',
      '--appendonly',
      'no',
      '--repl-diskless-sync-delay',
      '0',
      ...databases,
    ]
  }
}

export function isUp({ process: { child } }: TestNode): boolean {
  return child.exitCode === null && child.signalCode === null
}

export function addressOf({ port }: TestNode): string {
  return `127.0.0.1:${port}`
}

/** How many keys live in each database, as one text. A replica counts keys that have expired until its primary deletes them; SCAN leaves them out. */
async function keyCounts(node: TestNode, databases: number): Promise<string> {
  const connections = Array.from(
    { length: databases },
    (_, db) => new Redis({ port: node.port, host: '127.0.0.1', db, enableReadyCheck: false }),
  )
  try {
    return (await Promise.all(connections.map(countKeys))).join(' ')
  } finally {
    for (const connection of connections) connection.disconnect()
  }
}

async function countKeys(connection: Redis): Promise<number> {
  const names = new Set<string>()
  let cursor = '0'
  do {
    const [next, found] = (await connection.callBuffer('SCAN', cursor, 'COUNT', '5000')) as [Buffer, Buffer[]]
    for (const name of found) names.add(name.toString('latin1'))
    cursor = next.toString()
  } while (cursor !== '0')
  return names.size
}
