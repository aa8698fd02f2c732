import { setTimeout as sleep } from 'node:timers/promises'
import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { sameAddress } from '../../shared/address.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import { exactText } from '../../shared/quoting/exact-text.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { healthyNodes } from './healthy-nodes.ts'
import type { ChannelKind, Gap, Subscription } from './listening-data.ts'
import { isTransient } from '../../client/classify-error.ts'
import { clientMessages } from '../../client/messages.ts'
import { nextHop } from '../../client/next-hop.ts'
import type { Message } from '../../shared/message.ts'
import { reasonOf } from './error-text.ts'

/** A subscription that the user wants. */
export interface Wish {
  readonly kind: ChannelKind
  readonly name: Bytes
  state: Subscription['state']
  reason: Message | undefined
  messageCount: number
}

export interface LinkEars {
  onMessage(node: NodeLabel, channel: Bytes, message: Bytes): void
  onGap(gap: Gap): void
}

const PREFIXES: Readonly<Record<ChannelKind, string>> = { channel: '', pattern: 'P', shard: 'S' }
const KINDS: ReadonlyMap<Bytes | undefined, ChannelKind> = new Map([
  ['message', 'channel'],
  ['pmessage', 'pattern'],
  ['smessage', 'shard'],
])
const RETRY_MS = 250
/** A slot that has just moved is found with so many tries, so they don't wait. */
const QUICK_TRIES = 3
const BEAT_MS = 1000
/** A node that hangs or is cut off closes no connection. */
const MAX_SILENT_BEATS = 5

/** One connection for subscriptions, which moves to wherever they can be served. It has either all classic ones, or one shard channel. */
export class ChannelLink {
  /** The node that it listens to, or tries to. */
  node: NodeLabel | undefined
  readonly #cluster: ClusterConnections
  readonly #ears: LinkEars
  readonly #shardChannel: Bytes | undefined
  #wishes: readonly Wish[] = []
  #connection: NodeConnection | undefined
  /** For each reply that is due, the subscription that it confirms or refuses. */
  #due: (Wish | undefined)[] = []
  #redirectedTo: NodeLabel | undefined
  #tryCount = 0
  #silentBeats = 0
  #confirmedAtMs = 0
  #brokeAtMs: number | undefined
  #last: { readonly channel: Bytes; readonly message: Bytes; readonly through: (Wish | undefined)[] } | undefined
  #isClosed = false

  constructor(cluster: ClusterConnections, ears: LinkEars, shardChannel?: Bytes) {
    this.#cluster = cluster
    this.#ears = ears
    this.#shardChannel = shardChannel
  }

  add(wish: Wish): void {
    this.#wishes = [...this.#wishes, wish]
    this.#subscribe(wish)
  }

  remove(wish: Wish): void {
    this.#wishes = this.#wishes.filter((each) => each !== wish)
    if (this.#wishes.length === 0) this.close()
    else this.#send([`${PREFIXES[wish.kind]}UNSUBSCRIBE`, wish.name], undefined)
  }

  close(): void {
    this.#isClosed = true
    this.#connection?.close()
  }

  /** Ends when it is closed. */
  async run(): Promise<void> {
    const beat = setInterval(() => this.#beat(), BEAT_MS)
    try {
      while (!this.#isClosed && !this.#cluster.isClosed) {
        await this.#listenAt(this.#nextNode())
        if (this.#isClosed) return
        this.#cluster.markStale()
        // A node that drops us again and again, as it does in a flood, is not asked without a pause either.
        if (Date.now() - this.#confirmedAtMs < RETRY_MS || ++this.#tryCount > QUICK_TRIES)
          await sleep(RETRY_MS, undefined, { ref: false })
      }
    } finally {
      clearInterval(beat)
    }
  }

  #nextNode(): NodeLabel | undefined {
    const redirectedTo = this.#redirectedTo
    this.#redirectedTo = undefined
    if (this.#shardChannel !== undefined) return redirectedTo ?? this.#cluster.ownerOf(this.#shardChannel)
    const nodes = healthyNodes(this.#cluster)
    return nodes[(nodes.findIndex(({ nodeId }) => nodeId === this.node?.nodeId) + 1) % nodes.length]
  }

  async #listenAt(node: NodeLabel | undefined): Promise<void> {
    if (node === undefined) return this.#break('lost', clientMessages.channelNotServed)
    this.node = node
    try {
      const connection = await this.#cluster.open(node)
      if (this.#isClosed) return connection.close()
      this.#connection = connection
      this.#due = []
      this.#silentBeats = 0
      connection.listen((reply) => this.#connection === connection && this.#hear(reply))
      for (const wish of this.#wishes) if (wish.state !== 'refused') this.#subscribe(wish)
      const failure = await new Promise<ConnectFailure>((resolve) => connection.onClosed(resolve))
      if (this.#connection === connection) this.#break('lost', failure.text)
    } catch (error) {
      if (!(error instanceof ConnectFailure)) throw error
      this.#break('lost', error.text)
    }
  }

  #subscribe(wish: Wish): void {
    this.#send([`${PREFIXES[wish.kind]}SUBSCRIBE`, wish.name], wish)
  }

  #send(args: readonly Bytes[], wish: Wish | undefined): void {
    if (this.#connection === undefined) return
    this.#due.push(wish)
    this.#connection.sendToStream(args)
  }

  #hear(reply: RespValue): void {
    this.#silentBeats = 0
    const items = replyItems(reply) ?? []
    const word = replyBytes(items[0])
    const kind = KINDS.get(word)
    if (kind !== undefined)
      return this.#deliver(
        kind,
        replyBytes(items[1]) ?? '',
        replyBytes(items.at(-2)) ?? '',
        replyBytes(items.at(-1)) ?? '',
      )
    this.#last = undefined
    // We never ask for this. The server sends it when the channel's slot has left.
    if (word === 'sunsubscribe') return this.#break('moved')
    const wish = this.#due.shift()
    if (wish !== undefined) return reply.type === 'error' ? this.#refuse(wish, reply.message) : this.#confirm(wish)
  }

  /** A message comes once for each subscription that fits it, one right after the other. It is passed on the first time. */
  #deliver(kind: ChannelKind, name: Bytes, channel: Bytes, message: Bytes): void {
    const wish = this.#wishes.find((each) => each.kind === kind && each.name === name)
    if (wish === undefined) return
    wish.messageCount++
    const last = this.#last
    if (last?.channel === channel && last.message === message && !last.through.includes(wish))
      return void last.through.push(wish)
    this.#last = { channel, message, through: [wish] }
    this.#ears.onMessage(this.node!, channel, message)
  }

  #confirm(wish: Wish): void {
    wish.state = 'listening'
    wish.reason = undefined
    this.#tryCount = 0
    this.#confirmedAtMs = Date.now()
    if (this.#brokeAtMs !== undefined) this.#tell({ kind: 'back', lastedMs: Date.now() - this.#brokeAtMs })
    this.#brokeAtMs = undefined
  }

  #refuse(wish: Wish, error: Bytes): void {
    const next = nextHop(error, this.node!)
    if (next?.kind === 'moved') this.#redirectedTo = this.#cluster.labelAt(next.to)
    if (isTransient(error)) return this.#break('lost', reasonOf(error))
    wish.state = 'refused'
    wish.reason = reasonOf(error)
  }

  #beat(): void {
    if (this.#connection === undefined) return
    if (++this.#silentBeats > MAX_SILENT_BEATS)
      return this.#break('lost', clientMessages.noReply(MAX_SILENT_BEATS * BEAT_MS))
    this.node = this.#cluster.labelAt(this.node!)
    if (this.#hasOwnerChanged()) return this.#break('moved')
    this.#send(['PING'], undefined)
  }

  /** A primary that was replaced keeps its subscribers, and Redis 7.0 doesn't tell them when the slot leaves the shard later. */
  #hasOwnerChanged(): boolean {
    const owner = this.#shardChannel === undefined ? undefined : this.#cluster.ownerOf(this.#shardChannel)
    return (
      owner !== undefined &&
      !sameAddress(owner, this.node!) &&
      this.#cluster.topology.takenAtMs > this.#confirmedAtMs + 2 * BEAT_MS
    )
  }

  #break(kind: 'moved' | 'lost', reason?: Message): void {
    const connection = this.#connection
    this.#connection = this.#last = undefined
    connection?.close()
    if (this.#isClosed) return
    if (this.#wishes.some(({ state }) => state === 'listening')) {
      this.#brokeAtMs = Date.now()
      this.#tell({ kind, reason })
    }
    for (const wish of this.#wishes) if (wish.state !== 'refused') Object.assign(wish, { state: 'seeking', reason })
  }

  #tell(gap: Pick<Gap, 'kind' | 'reason' | 'lastedMs'>): void {
    const names = this.#wishes
      .filter(({ state }) => state !== 'refused')
      .map(({ name }) => exactText(name.slice(0, 100)))
    this.#ears.onGap({ ...gap, atMs: Date.now(), node: this.node!, names })
  }
}
