import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { exactText } from '../../shared/quoting/exact-text.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { cutBytes } from '../../keys/sizes/cut-bytes.ts'
import { ChannelLink, type LinkEars, type Wish } from './channel-link.ts'
import { LineRing } from './line-ring.ts'
import type { ChannelKind, Heard, ListPlace, PubSubNews } from './listening-data.ts'

interface RawMessage {
  readonly atMs: number
  readonly node: NodeLabel
  readonly channel: Bytes
  readonly start: Bytes
  readonly sizeBytes: number
  readonly isCut: boolean
}

/** Each shard channel takes a connection. */
export const MAX_SUBSCRIPTIONS = 32
const MAX_MESSAGE_BYTES = 16 * 1024
export const MAX_CHANNEL_BYTES = 1024

/** The subscriptions of one page to one cluster, and the messages they bring. */
export class Subscriber {
  readonly ring = new LineRing(shownMessage)
  readonly #cluster: ClusterConnections
  readonly #onFault: (failure: unknown) => void
  readonly #links = new Map<Wish, ChannelLink>()
  readonly #ears: LinkEars = {
    onMessage: (node, channel, message) => this.#keep(node, channel, message),
    onGap: (gap) => this.ring.addGap(gap),
  }

  /** @param onFault gets what nobody expected */
  constructor(cluster: ClusterConnections, onFault: (failure: unknown) => void) {
    this.#cluster = cluster
    this.#onFault = onFault
  }

  /** One that was refused is tried again. @returns false if there are too many */
  subscribe(kind: ChannelKind, name: Bytes): boolean {
    if (this.#find(kind, name)?.state === 'refused') this.unsubscribe(kind, name)
    if (this.#find(kind, name) !== undefined) return true
    if (this.#links.size >= MAX_SUBSCRIPTIONS) return false
    const wish: Wish = { kind, name, state: 'seeking', reason: undefined, messageCount: 0 }
    const shared = kind === 'shard' ? undefined : [...this.#links].find(([other]) => other.kind !== 'shard')?.[1]
    const link = shared ?? new ChannelLink(this.#cluster, this.#ears, kind === 'shard' ? name : undefined)
    this.#links.set(wish, link)
    link.add(wish)
    if (shared === undefined) link.run().catch(this.#onFault)
    return true
  }

  unsubscribe(kind: ChannelKind, name: Bytes): void {
    const wish = this.#find(kind, name)
    if (wish === undefined) return
    this.#links.get(wish)!.remove(wish)
    this.#links.delete(wish)
  }

  read(place: ListPlace): PubSubNews {
    const isCluster = this.#cluster.topology.kind === 'cluster'
    const subscriptions = [...this.#links].map(([{ name, ...wish }, { node }]) => ({
      ...wish,
      name: exactText(name),
      slot: isCluster && wish.kind === 'shard' ? keySlot(name) : undefined,
      node: wish.state === 'seeking' ? undefined : node,
    }))
    return { ...this.ring.read(place), subscriptions }
  }

  stop(): void {
    for (const link of this.#links.values()) link.close()
    this.#links.clear()
  }

  #find(kind: ChannelKind, name: Bytes): Wish | undefined {
    return [...this.#links.keys()].find((wish) => wish.kind === kind && wish.name === name)
  }

  #keep(node: NodeLabel, wholeChannel: Bytes, message: Bytes): void {
    const [channel, start] = [cutBytes(wholeChannel, MAX_CHANNEL_BYTES), cutBytes(message, MAX_MESSAGE_BYTES)]
    this.ring.add(
      {
        atMs: Date.now(),
        node,
        channel,
        start,
        sizeBytes: message.length,
        isCut: start.length < message.length || channel.length < wholeChannel.length,
      },
      channel.length + start.length,
    )
  }
}

function shownMessage({ channel, start, ...rest }: RawMessage): Heard {
  return { ...rest, kind: 'heard', source: exactText(channel), text: exactText(start) }
}
