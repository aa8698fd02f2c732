import { asciiUpper } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import type { CommandTable } from '../../client/commands/command-table.ts'
import { exactText } from '../../shared/quoting/exact-text.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { cutBytes } from '../../keys/sizes/cut-bytes.ts'
import { NameTally } from '../../keys/sizes/name-tally.ts'
import { TopList } from '../../keys/sizes/top-list.ts'
import type { MonitorNews } from './listening-data.ts'
import { monitoredCommand, type RawLine } from './monitor-line.ts'
import { usedKeyPositions } from './used-keys.ts'

const LISTED = 20
const MAX_COMMANDS = 1000
const MAX_KEYS = 6000
const FEWEST_KEYS_A_NODE = 100
const MAX_NAME_BYTES = 512
const MAX_COMMAND_BYTES = 64
/** What is read of all lines in a second, at most. Some 25,000 usual commands fit into it. */
const TALLIED_BYTES_PER_S = 2_000_000

/** Counts the keys and commands in MONITOR's lines. In a flood it takes the same share of each node's lines, so that the order stays true. */
export class UseTally {
  /** Tells which words of a command are keys. */
  table: CommandTable | undefined
  /** Keys of other databases are other keys, and are not counted. */
  db = 0
  readonly #commands = new NameTally(MAX_COMMANDS)
  readonly #nodes = new Map<string, { node: NodeLabel; readonly keys: NameTally }>()
  readonly #mostKeys: number
  readonly #random: () => number
  #commandCount = 0
  #talliedCount = 0
  #share = 1
  #offeredBytes = 0

  constructor(nodeCount: number, random: () => number = Math.random) {
    this.#mostKeys = Math.max(FEWEST_KEYS_A_NODE, Math.floor(MAX_KEYS / nodeCount))
    this.#random = random
  }

  offer(raw: RawLine): void {
    this.#commandCount++
    this.#offeredBytes += raw.start.length
    // The share comes from the last second. Once this one has brought more, it falls so fast that the work at most doubles.
    const share = Math.min(this.#share, (TALLIED_BYTES_PER_S / this.#offeredBytes) ** 2 / this.#share)
    if (share >= 1 || this.#random() < share) this.#count(raw)
  }

  /** To be called once a second. */
  tick(): void {
    this.#share = Math.min(1, TALLIED_BYTES_PER_S / this.#offeredBytes)
    this.#offeredBytes = 0
  }

  report(isCluster: boolean): Pick<MonitorNews, 'commandCount' | 'talliedCount' | 'knowsKeys' | 'keys' | 'commands'> {
    const isWhole = this.#talliedCount === this.#commandCount
    const keys = new TopList<readonly [Bytes, number, boolean, NodeLabel]>(LISTED)
    for (const each of this.#nodes.values())
      for (const [key, { count, isExact }] of each.keys.names) keys.offer(count, [key, count, isExact, each.node])
    const commands = [...this.#commands.names].sort(([, a], [, b]) => b.count - a.count).slice(0, LISTED)
    return {
      commandCount: this.#commandCount,
      talliedCount: this.#talliedCount,
      knowsKeys: this.table !== undefined,
      keys: keys.items.map(([key, count, isExact, node]) => {
        const isCut = key.length > MAX_NAME_BYTES
        return {
          name: exactText(cutBytes(key, MAX_NAME_BYTES)),
          isCut,
          count,
          isExact: isExact && isWhole,
          node,
          slot: isCluster && !isCut ? keySlot(key) : undefined,
        }
      }),
      commands: commands.map(([name, { count, isExact }]) => ({
        name: exactText(name),
        count,
        isExact: isExact && isWhole,
      })),
    }
  }

  #count(raw: RawLine): void {
    const command = monitoredCommand(raw)
    if (command === undefined) return
    const { args, db } = command
    this.#talliedCount++
    this.#commands.add(asciiUpper(args[0]!.slice(0, MAX_COMMAND_BYTES)), 0)
    if (db !== this.db) return
    const ofNode = this.#nodes.get(raw.node.nodeId) ?? { node: raw.node, keys: new NameTally(this.#mostKeys) }
    ofNode.node = raw.node
    this.#nodes.set(raw.node.nodeId, ofNode)
    const wholeCount = args.length - (raw.sizeBytes > raw.start.length ? 1 : 0)
    for (const at of this.table === undefined ? [] : usedKeyPositions(this.table, args))
      if (at < wholeCount) ofNode.keys.add(args[at]!.slice(0, MAX_NAME_BYTES + 1), 0)
  }
}
