import { createContext } from 'svelte'
import type { CallArgument } from '../../../src-main/contract/contract.ts'
import type { BusAccess, GossipSource, PlaybackPlan, Speed, Steering } from '../../../src-main/contract/gossip.ts'
import type { Bridge } from '../../bridge.ts'
import { BusInspection, type GossipFailure } from './bus-inspection.svelte.ts'

export type WantedPlayback = CallArgument<'gossip.play'>['what']
export type SandboxFault = CallArgument<'sandbox.fault'>['fault']

/** The state of the gossip inspector: the sandbox that is watched while the view is shown, and the simulation, which waits while it is not. */
export class Gossip {
  source = $state<GossipSource>('sandbox')
  /** Of the connection that is shown; undefined until it is known. */
  access = $state<BusAccess | undefined>(undefined)
  live = $state.raw<BusInspection | undefined>(undefined)
  played = $state.raw<{ readonly plan: PlaybackPlan; readonly inspection: BusInspection } | undefined>(undefined)
  form = $state({
    seed: 1,
    seedNodes: undefined as number | undefined,
    nodes: 100,
    kill: 10,
    nodeTimeoutMs: 15_000,
    isPaused: false,
  })
  speed = $state<Speed>(1)
  failure = $state.raw<GossipFailure | undefined>(undefined)
  readonly #bridge: Bridge
  #watchCount = 0

  constructor(bridge: Bridge) {
    this.#bridge = bridge
    // The services end a page's simulation with its link.
    bridge.onLink((status) => {
      if (status !== 'open') this.played = undefined
    })
  }

  get inspection(): BusInspection | undefined {
    return this.source === 'sandbox' ? this.live : this.played?.inspection
  }

  show(source: GossipSource): void {
    this.source = source
    this.failure = undefined
  }

  /** @returns a function that ends the watching */
  watch(connectionId: string): () => void {
    const count = ++this.#watchCount
    void this.#bridge.call('gossip.watch', { connectionId }).then((result) => {
      if (count !== this.#watchCount) return
      this.failure = result.ok ? undefined : result
      this.access = result.ok ? result.value : undefined
      if (this.access === 'built-in') this.live = new BusInspection(this.#bridge, 'sandbox')
    })
    return () => {
      this.#watchCount++
      this.access = this.live = undefined
      void this.#bridge.call('gossip.unwatch', {})
    }
  }

  async disturb(sandboxId: string, fault: SandboxFault): Promise<void> {
    const result = await this.#bridge.call('sandbox.fault', { sandboxId, fault })
    this.failure = result.ok ? undefined : result
  }

  async play(what: WantedPlayback, isPaused = this.form.isPaused): Promise<void> {
    const result = await this.#bridge.call('gossip.play', { what, speed: this.speed, isPaused })
    this.failure = result.ok ? undefined : result
    if (result.ok) this.played = { plan: result.value, inspection: new BusInspection(this.#bridge, 'simulator') }
  }

  async steer(steering: Steering): Promise<void> {
    if (steering.do === 'speed') this.speed = steering.speed
    const { played } = this
    if (played === undefined) return
    played.inspection.isHeld = false
    // If this fails, so does the look, which says why.
    await this.#bridge.call('gossip.steer', steering)
    await played.inspection.refresh()
  }

  async stop(): Promise<void> {
    this.played = this.failure = undefined
    await this.#bridge.call('gossip.stop', {})
  }
}

export const [getGossip, setGossip] = createContext<Gossip>()
