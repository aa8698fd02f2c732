import { setTimeout as sleep } from 'node:timers/promises'
import { isTransient } from '../../client/classify-error.ts'
import { type ErrorReply, errorReplyText } from '../../client/local-error.ts'
import { unlessLost } from '../../client/connect-failure.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import { keyRequestBytes, withKey } from '../../resp/request-bytes.ts'
import type { NodeAddress } from '../../shared/address.ts'
import type { Message } from '../../shared/message.ts'
import { PrimaryCheck } from '../../topology/connections/primary-check.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { NodeLabel, ScanSpeed } from '../../topology/connections/connections-data.ts'
import { type KeyCommand, type Routed, sendRouted } from '../../topology/connections/routed.ts'
import { NodeClocks, type TimedCommand } from './node-clocks.ts'
import type { Result } from './trouble.ts'

export type Command = readonly Bytes[]

/** Commands for one slot, which are sent again together if the node is in passing trouble. */
export interface KeyRequest {
  readonly key: Bytes
  readonly commands: readonly TimedCommand[]
  /** For commands that would do harm if they ran twice. */
  readonly isOnce?: boolean
}

export interface Delivery {
  readonly replies: readonly RespValue[]
  /** The first error among the replies. */
  readonly failure: Message | undefined
  /** Why this try or an earlier one was not answered. Then it may have run. */
  readonly loss: Message | undefined
  readonly at: NodeAddress | undefined
  readonly isAsked: boolean
  /** The node ran the last try between these times. */
  readonly sentAtMs: number
  readonly answeredAtMs: number
}

/** A failover takes less with the usual node timeout. Without replicas there is none to wait for. */
const RETRY_TIMEOUT_MS = { withReplicas: 25_000, without: 3000 }
const RETRY_MS = 300
const MAX_REASON_CHARS = 300

export function reasonOf(reply: ErrorReply): Message {
  return errorReplyText(reply, MAX_REASON_CHARS)
}

export function tookMs({ sentAtMs, answeredAtMs }: Delivery): number {
  return answeredAtMs - sentAtMs
}

/** A write that was not done. If a try went unanswered, nobody knows whether that one did it. */
export function undone({ failure, loss, at }: Delivery, whySkipped?: Message): Result {
  if (loss !== undefined) return { outcome: 'unknown', reason: loss, at }
  return { outcome: failure === undefined ? 'skipped' : 'failed', reason: failure ?? whySkipped, at }
}

/** Takes the commands of a job to their nodes, and waits out failovers and moves of slots. */
export class RetryingSender {
  readonly cluster: ClusterConnections
  readonly speed: ScanSpeed
  readonly isHalted: () => boolean
  /** Covers each node that has answered. */
  readonly primaryCheck: PrimaryCheck
  /** By shard. It holds across batches, or each of them would wait anew for a node that stays down. */
  readonly #giveUpAtMs = new Map<string | undefined, number>()
  readonly #labels = new WeakMap<NodeAddress, NodeLabel>()
  readonly #clocks: NodeClocks

  constructor(cluster: ClusterConnections, speed: ScanSpeed, isHalted: () => boolean) {
    this.cluster = cluster
    this.speed = speed
    this.isHalted = isHalted
    this.primaryCheck = new PrimaryCheck(cluster)
    this.#clocks = new NodeClocks(cluster)
  }

  labelOf(at: NodeAddress | undefined): NodeLabel | undefined {
    if (at !== undefined && !this.#labels.has(at)) this.#labels.set(at, this.cluster.labelAt(at))
    return at && this.#labels.get(at)
  }

  /** Tries each request at least once, also in a job that is being stopped. Never rejects. */
  async deliver(requests: readonly KeyRequest[]): Promise<Delivery[]> {
    const deliveries: Delivery[] = []
    let open = requests.map((_, index) => index)
    while (open.length > 0) {
      await this.#clocks.learn(
        open.flatMap((index) => (requests[index]!.commands.every(isPlain) ? [] : [requests[index]!.key])),
      )
      const triedAtMs = Date.now()
      const routed = await sendRouted(
        this.cluster,
        open.flatMap((index) =>
          requests[index]!.commands.map((words) => this.#keyCommand(requests[index]!.key, words)),
        ),
        { speed: this.speed },
      )
      let next = 0
      const troubled = open.filter((index) => {
        const own = routed.slice(next, (next += requests[index]!.commands.length))
        deliveries[index] = deliveryOf(own, deliveries[index], triedAtMs)
        return own.some(mayRetry) && requests[index]!.isOnce !== true
      })
      const shardOf = (index: number): string | undefined => this.labelOf(deliveries[index]!.at)?.shard
      this.#note(routed, new Set(troubled.map(shardOf)))
      open = troubled.filter((index) => performance.now() < this.#giveUpAtMs.get(shardOf(index))!)
      if (open.length === 0 || this.isHalted()) break
      this.cluster.markStale()
      await sleep(RETRY_MS)
    }
    return deliveries
  }

  /**
   * The same for reads that every key gets, which `withKey` completes. They go straight to the owners at a fraction of the cost,
   * and only keys that meet an error there take the way of `deliver`.
   */
  async readEach(commands: readonly Command[], keys: readonly Bytes[]): Promise<Delivery[]> {
    const { cluster } = this
    const deliveries = new Array<Delivery>(keys.length)
    const only = cluster.topology.kind === 'cluster' ? undefined : cluster.primaries[0]
    const groups = Map.groupBy(keys.keys(), (index) => only ?? cluster.ownerOf(keys[index]!))
    const rest: number[] = []
    await Promise.all(
      Array.from(groups, async ([at, indexes]) => {
        const encoded = keyRequestBytes(
          commands,
          indexes.map((index) => keys[index]!),
        )
        const answer = at && (await unlessLost(this.#exchange(at, encoded, indexes.length * commands.length)))
        indexes.forEach((index, place) => {
          const replies = answer?.replies.slice(place * commands.length, (place + 1) * commands.length)
          if (replies === undefined || replies.some(isError)) return void rest.push(index)
          const { sentAtMs, answeredAtMs } = answer!
          deliveries[index] = {
            replies,
            failure: undefined,
            loss: undefined,
            at,
            isAsked: false,
            sentAtMs,
            answeredAtMs,
          }
        })
      }),
    )
    const again = await this.deliver(
      rest.map((index) => ({ key: keys[index]!, commands: commands.map((words) => withKey(words, keys[index]!)) })),
    )
    rest.forEach((index, place) => (deliveries[index] = again[place]!))
    return deliveries
  }

  /** @returns undefined on a read-only connection, which must see each command, and while a shard is in trouble */
  async #exchange(
    at: NodeLabel,
    encoded: Buffer,
    count: number,
  ): Promise<Pick<Delivery, 'replies' | 'sentAtMs' | 'answeredAtMs'> | undefined> {
    if (this.cluster.isReadOnly || this.#giveUpAtMs.has(at.shard)) return undefined
    const connection = await this.cluster.sharedTo(at)
    this.primaryCheck.note(at)
    return this.cluster.paceOf(at).take(this.speed, count, async () => {
      const sentAtMs = Date.now()
      return { replies: await connection.exchange(encoded, count), sentAtMs, answeredAtMs: Date.now() }
    })
  }

  #keyCommand(key: Bytes, words: TimedCommand): KeyCommand {
    return { key, args: isPlain(words) ? words : (to) => this.#clocks.argsAt(to, words) }
  }

  #note(routed: readonly Routed[], troubledShards: ReadonlySet<string | undefined>): void {
    for (const at of new Set(routed.filter(({ reply }) => reply.type !== 'error').map((each) => each.at!))) {
      const node = this.labelOf(at)!
      if (!troubledShards.has(node.shard)) this.#giveUpAtMs.delete(node.shard)
      this.primaryCheck.note(node)
    }
    for (const shard of troubledShards) {
      if (!this.#giveUpAtMs.has(shard))
        this.#giveUpAtMs.set(
          shard,
          performance.now() +
            RETRY_TIMEOUT_MS[this.cluster.nodes.some(({ role }) => role === 'replica') ? 'withReplicas' : 'without'],
        )
    }
  }
}

function isError({ type }: RespValue): boolean {
  return type === 'error'
}

function isPlain(words: TimedCommand): words is Command {
  return words.every((word) => typeof word === 'string')
}

function mayRetry({ fate, reply }: Routed): boolean {
  return fate !== 'answered' || (reply.type === 'error' && isTransient(reply.message))
}

function deliveryOf(own: readonly Routed[], before: Delivery | undefined, triedAtMs: number): Delivery {
  const sentAtMs = own.reduce((first, each) => Math.min(first, each.sentAtMs ?? triedAtMs), Infinity)
  const { reply, at, isAsked } = own.find((each) => each.reply.type === 'error') ?? own.at(-1)!
  const lost = own.find(({ fate }) => fate === 'lost')?.reply
  const loss = before?.loss ?? (lost?.type === 'error' ? reasonOf(lost) : undefined)
  return {
    replies: own.map((each) => each.reply),
    failure: reply.type === 'error' ? reasonOf(reply) : undefined,
    loss,
    at,
    isAsked,
    sentAtMs,
    answeredAtMs: Date.now(),
  }
}
