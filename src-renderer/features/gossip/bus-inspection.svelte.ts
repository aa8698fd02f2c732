import type { Result } from '../../../src-main/contract/errors.ts'
import type {
  GossipSnapshot,
  GossipSource,
  NewsKind,
  NewsRow,
  PacketDetails,
  PacketRow,
  PacketType,
  Spread,
} from '../../../src-main/contract/gossip.ts'
import type { Bridge } from '../../bridge.ts'

export type GossipFailure = Extract<Result<unknown>, { ok: false }>

/** News of one kind that come so close after each other don't replace the one that is shown: nobody could read it. */
const SAME_WAVE_MS = 2000

/** What the inspector shows of one cluster bus, and what the user has chosen in it. A new watch or simulation gets a new one. */
export class BusInspection {
  picture = $state.raw<GossipSnapshot | undefined>(undefined)
  packets = $state.raw<readonly PacketRow[]>([])
  spread = $state.raw<Spread | undefined>(undefined)
  /** Null if the packet that was asked for is no longer kept. */
  packet = $state.raw<PacketDetails | null | undefined>(undefined)
  packetType = $state<PacketType | 'all'>('all')
  newsKind = $state<NewsKind | 'all'>('all')
  /** Until the user chooses one, the newest is shown. */
  chosenNewsId = $state<number | undefined>(undefined)
  /** The list of packets stands still while the user is in it. */
  isHeld = $state(false)
  failure = $state.raw<GossipFailure | undefined>(undefined)
  readonly #bridge: Bridge
  readonly #of: GossipSource
  #looking: Promise<void> = Promise.resolve()

  constructor(bridge: Bridge, of: GossipSource) {
    this.#bridge = bridge
    this.#of = of
  }

  /** One look after the other, so that an older answer never replaces a newer one. */
  refresh(): Promise<void> {
    return (this.#looking = this.#looking.then(() => this.#look()))
  }

  showPackets(type: PacketType | 'all'): void {
    this.packetType = type
    this.isHeld = false
    void this.refresh()
  }

  hold(isHeld: boolean): void {
    const wasHeld = this.isHeld
    this.isHeld = isHeld && this.packets.length > 0
    if (wasHeld && !isHeld) void this.refresh()
  }

  showNews(kind: NewsKind | 'all'): void {
    this.newsKind = kind
    this.chooseNews(undefined)
  }

  chooseNews(newsId: number | undefined): void {
    this.chosenNewsId = newsId
    if (newsId === undefined) this.spread = undefined
    void this.refresh()
  }

  async choosePacket(packetId: number): Promise<void> {
    const result = await this.#bridge.call('gossip.packet', { of: this.#of, packetId })
    if (result.ok) this.packet = result.value
    else this.failure = result
  }

  async #look(): Promise<void> {
    const result = await this.#bridge.call('gossip.look', {
      of: this.#of,
      packets: this.isHeld ? 'held' : this.packetType,
      news: this.newsKind,
    })
    this.failure = result.ok ? undefined : result
    if (!result.ok) return
    this.picture = result.value
    if (!this.isHeld) this.packets = result.value.packets ?? this.packets
    const wanted = this.#wantedOf(result.value.news)
    if (wanted === undefined || (wanted.newsId === this.spread?.newsId && wanted.known === this.spread.known)) return
    const spread = await this.#bridge.call('gossip.spread', { of: this.#of, newsId: wanted.newsId })
    if (!spread.ok) this.failure = spread
    else if (spread.value !== null) this.spread = spread.value
  }

  #wantedOf(news: readonly NewsRow[]): NewsRow | undefined {
    if (this.chosenNewsId !== undefined) return news.find(({ newsId }) => newsId === this.chosenNewsId)
    const [newest] = news
    const shown = news.find(({ newsId }) => newsId === this.spread?.newsId)
    return shown !== undefined && shown.kind === newest?.kind && newest.firstMs - shown.firstMs < SAME_WAVE_MS
      ? shown
      : newest
  }
}
