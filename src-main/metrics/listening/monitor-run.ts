import { quoted } from '../../shared/quoting/quoted.ts'
import { bytesFromText } from '../../shared/text.ts'
import { formatAddress } from '../../shared/address.ts'
import { CommandTable } from '../../client/commands/command-table.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import { csvText } from '../../shared/csv.ts'
import { bytesFromExact } from '../../shared/quoting/exact-text.ts'
import { withTimeout } from '../../shared/timeout.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { healthyNodes } from './healthy-nodes.ts'
import { lineCsv, wordPatterns } from './line-csv.ts'
import { LineRing } from './line-ring.ts'
import type { ListPlace, MonitorNews } from './listening-data.ts'
import { isOwnLook, type RawLine, shownCommand } from './monitor-line.ts'
import { NodeMonitor } from './node-monitor.ts'
import { UseTally } from './use-tally.ts'

const TICK_MS = 1000
const TABLE_LIMIT_MS = 3000

/** One run of MONITOR over several nodes. Their lines arrive in bursts, so each batch is put in the order of the nodes' clocks. */
export class MonitorRun {
  readonly ring = new LineRing(shownCommand)
  readonly #cluster: ClusterConnections
  readonly #monitors: readonly NodeMonitor[]
  readonly #tally: UseTally
  readonly #durationMs: number
  #state: MonitorNews['state'] = 'running'
  #startedAtMs: number | undefined
  #timers: NodeJS.Timeout[] = []
  #words: readonly RegExp[] = []

  constructor(cluster: ClusterConnections, nodes: readonly NodeLabel[], durationS: number) {
    this.#cluster = cluster
    this.#durationMs = durationS * 1000
    this.#tally = new UseTally(nodes.length)
    this.#tally.db = cluster.keyspace.db
    this.#monitors = nodes.map(
      (node) =>
        new NodeMonitor(cluster, node, { onLine: (raw) => this.#hear(raw), onGap: (gap) => this.ring.addGap(gap) }),
    )
  }

  /** Ends when its time is over or it is stopped. */
  async run(): Promise<void> {
    await withTimeout(this.#learnKeys(), TABLE_LIMIT_MS)
    if (this.#state !== 'running') return
    let tickedAtMs = (this.#startedAtMs = performance.now())
    const tick = (): void => {
      this.#tick(performance.now() - tickedAtMs)
      tickedAtMs = performance.now()
    }
    this.#timers = [setTimeout(() => this.stop('timed-out'), this.#durationMs), setInterval(tick, TICK_MS)]
    try {
      await Promise.all(this.#monitors.map((monitor) => monitor.run()))
    } finally {
      this.stop()
    }
  }

  stop(why: 'stopped' | 'timed-out' = 'stopped'): void {
    if (this.#state === 'running') this.#state = why
    for (const timer of this.#timers) clearTimeout(timer)
    for (const monitor of this.#monitors) monitor.stop()
  }

  /** From now on only lines with all these words are kept, so that a flood doesn't push out a rare one. The counts still take all lines. */
  filterBy(filter: string): void {
    // MONITOR writes its own quotes and escapes, so only the text between those that the user typed can be looked for.
    const parts = filter.split(/\\x[0-9a-f]{0,2}|\\.?|[ "]/i)
    this.#words = wordPatterns(parts.map((word) => quoted(bytesFromText(word)).slice(1, -1)))
  }

  read(place: ListPlace): MonitorNews {
    const leftMs = this.#durationMs - (this.#startedAtMs === undefined ? 0 : performance.now() - this.#startedAtMs)
    const batch = this.ring.read(place)
    const lines = batch.lines.every(({ kind }) => kind === 'heard')
      ? [...batch.lines].sort((a, b) => a.atMs - b.atMs)
      : batch.lines
    return {
      ...batch,
      lines,
      ...this.#uses,
      state: this.#state,
      leftS: this.#state === 'running' ? Math.max(0, Math.ceil(leftMs / 1000)) : 0,
      nodes: this.#monitors.map(({ status }) => status),
    }
  }

  async csv(table: 'lines' | 'keys' | 'commands', filter: string): Promise<string> {
    if (table === 'lines') return lineCsv(this.ring.kept, 'command', filter)
    const { keys, commands } = this.#uses
    const how = (isExact: boolean): string => (isExact ? 'exact' : 'at least')
    if (table === 'commands')
      return csvText([
        ['command', 'uses', 'count'],
        ...commands.map(({ name, count, isExact }) => [{ bytes: bytesFromExact(name) }, count, how(isExact)]),
      ])
    const rows = keys.map(({ name, isCut, count, isExact, slot, node }) => [
      { bytes: bytesFromExact(name) },
      isCut ? 'yes' : 'no',
      count,
      how(isExact),
      slot,
      node.shard,
      formatAddress(node),
    ])
    return csvText([['key', 'name is cut', 'uses', 'count', 'slot', 'shard', 'node'], ...rows])
  }

  get #uses(): ReturnType<UseTally['report']> {
    return this.#tally.report(this.#cluster.topology.kind === 'cluster')
  }

  #hear(raw: RawLine): void {
    if (isOwnLook(raw)) return
    this.#tally.offer(raw)
    if (this.#words.every((word) => word.test(raw.start))) this.ring.add(raw, raw.start.length)
  }

  #tick(elapsedMs: number): void {
    const labels = new Map(this.#cluster.nodes.map((node) => [node.nodeId, node]))
    const silent = new Set(
      this.#cluster.topology.nodes.filter(({ answers }) => answers === false).map(({ nodeId }) => nodeId),
    )
    for (const monitor of this.#monitors) {
      const { nodeId } = monitor.status.node
      monitor.tick(elapsedMs, labels.get(nodeId), !silent.has(nodeId))
    }
    this.#tally.tick()
  }

  async #learnKeys(): Promise<void> {
    for (const node of healthyNodes(this.#cluster).slice(0, 3)) {
      try {
        const table = CommandTable.fromReply(await (await this.#cluster.sharedTo(node)).send(['COMMAND']))
        if (table.size > 0) return void (this.#tally.table = table)
      } catch (error) {
        // The next node may answer. If none does, `knowsKeys` says so.
        if (!(error instanceof ConnectFailure)) throw error
      }
    }
  }
}
