import type { Bytes } from '../../shared/bytes.ts'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import { unixTimeMs } from '../../client/server-time.ts'
import { ask } from './ask.ts'

/** Stands for an expiry by this machine's clock. It becomes a number only when the command is sent, so that a wait or a second try doesn't put it off. */
export interface TimeLeft {
  readonly untilMs: number
}

export type TimedCommand = readonly (Bytes | TimeLeft)[]

const KEPT_MS = 60_000
/** Expiries are late by up to the time that TIME has taken. */
const MAX_ROUND_TRIP_MS = 1000
const MAX_SAMPLES = 3
/** The commands that set a key's expiry, in the form that takes a Unix time. */
const ABSOLUTE: ReadonlyMap<unknown, (args: Bytes[]) => Bytes[]> = new Map([
  ['PEXPIRE', (args: Bytes[]) => args.with(0, 'PEXPIREAT')],
  ['SET', (args: Bytes[]) => args.with(3, 'PXAT')],
  ['RESTORE', (args: Bytes[]) => [...args, 'ABSTTL']],
])

/**
 * Gives expiries as Unix times by each node's own clock. A TTL counts from when the node runs the command, which a slow link or CLIENT PAUSE
 * puts off. To correct it afterwards could undo what a client has written meanwhile.
 */
export class NodeClocks {
  readonly #cluster: ClusterConnections
  /** By address. Without `aheadMs`, the node gets TTLs. */
  readonly #clocks = new Map<string, { readonly readAtMs: number; readonly aheadMs: number | undefined }>()

  constructor(cluster: ClusterConnections) {
    this.#cluster = cluster
  }

  /** Reads the clocks of the nodes that serve these keys, unless they are known. */
  async learn(keys: readonly Bytes[]): Promise<void> {
    const keysByOwner = new Map(keys.map((key) => [this.#cluster.ownerOf(key), key]))
    await Promise.all(
      [...keysByOwner].map(async ([node, key]) => {
        if (
          node === undefined ||
          performance.now() - (this.#clocks.get(formatAddress(node))?.readAtMs ?? -Infinity) < KEPT_MS
        )
          return
        this.#clocks.set(formatAddress(node), {
          aheadMs: await this.#aheadMsOf(node, key),
          readAtMs: performance.now(),
        })
      }),
    )
  }

  argsAt(node: NodeAddress, words: TimedCommand): Bytes[] {
    const absolute = ABSOLUTE.get(words[0])
    const aheadMs = absolute && this.#clocks.get(formatAddress(node))?.aheadMs
    const args = words.map((word) =>
      typeof word === 'string' ? word : String(Math.max(1, word.untilMs + (aheadMs ?? -Date.now()))),
    )
    return aheadMs === undefined ? args : absolute!(args)
  }

  async #aheadMsOf(node: NodeAddress, key: Bytes): Promise<number | undefined> {
    for (let sample = 0; sample < MAX_SAMPLES; sample++) {
      const askedAtMs = Date.now()
      const [time] = await ask(this.#cluster, node, [['TIME']])
      const nodeMs = time && unixTimeMs(time)
      if (nodeMs === undefined) return undefined
      if (Date.now() - askedAtMs <= MAX_ROUND_TRIP_MS)
        return (await this.#takesUnixTimes(node, key)) ? Math.ceil(nodeMs - askedAtMs) : undefined
    }
    return undefined
  }

  /** Neither command changes anything, since its last word is no number. A node says so only if it knows the command and the user may run it. */
  async #takesUnixTimes(node: NodeAddress, key: Bytes): Promise<boolean> {
    const replies = await ask(this.#cluster, node, [
      ['PEXPIREAT', key, '?'],
      ['SET', key, '', 'PXAT', '?'],
    ])
    return (
      replies.length > 0 && replies.every((reply) => reply.type === 'error' && reply.message.includes('not an integer'))
    )
  }
}
