import { createContext } from 'svelte'
import type { Result } from '../../../src-main/contract/errors.ts'
import type { SlotKeys, SlotLoads, SlotMetric } from '../../../src-main/contract/model.ts'
import type { Bridge } from '../../bridge.ts'
import { slotOrKey } from './slot-grid.ts'
import type { SlotRange } from '../../../src-main/shared/slots.ts'
import { recall, remember } from '../../app/remembered.ts'

export const SHADINGS = ['owner', 'keys', 'memory', 'cpu', 'traffic'] as const
export type Shading = (typeof SHADINGS)[number]
type Failed = Extract<Result<unknown>, { ok: false }>

const KEYS_ASKED = 50

/** What the slot map shows, and what is selected in it. */
export class SlotMap {
  shading = $state<Shading>(recall('slotShading', SHADINGS) ?? 'keys')
  loads = $state.raw<SlotLoads | undefined>(undefined)
  /** The values of the metric in `loads`. They stay when an answer says that nothing has changed. */
  values = $state.raw<readonly number[] | undefined>(undefined)
  /** The start and end of the selection; equal for a single slot. */
  chosen = $state.raw<{ readonly anchor: number; readonly head: number } | undefined>(undefined)
  keys = $state.raw<SlotKeys | undefined>(undefined)
  keysFailure = $state.raw<Failed | undefined>(undefined)
  readingKeys = $state(false)
  /** Goes up with every jump to a slot, which makes the map scroll there. */
  jumps = $state(0)
  wanted = $state('')
  /** The search was for a number that is not a slot. */
  isBeyond = $state(false)
  readonly #bridge: Bridge
  #connectionId: string | undefined

  constructor(bridge: Bridge) {
    this.#bridge = bridge
  }

  get range(): SlotRange | undefined {
    const { chosen } = this
    return chosen && [Math.min(chosen.anchor, chosen.head), Math.max(chosen.anchor, chosen.head)]
  }

  /** The metric to load. The map of owners needs one too, because it shows the number of keys as text. */
  get metric(): SlotMetric {
    return this.shading === 'owner' ? 'keys' : this.shading
  }

  shadeBy(shading: Shading): void {
    this.shading = shading
    remember('slotShading', shading)
  }

  /** Switches to a connection and clears the selection from the previous one. */
  turnTo(connectionId: string): void {
    if (this.#connectionId === connectionId) return
    this.#connectionId = connectionId
    this.loads = this.values = undefined
    this.choose(undefined)
  }

  /** Loads the current metric. Called repeatedly while the map is visible. */
  async refresh(connectionId: string): Promise<void> {
    const { metric } = this
    const known = this.loads?.metric === metric ? this.loads.version : undefined
    const result = await this.#bridge.call('slots.load', {
      connectionId,
      metric,
      ...(known === undefined ? {} : { knownVersion: known }),
    })
    if (!result.ok || metric !== this.metric || connectionId !== this.#connectionId) return
    this.loads = result.value
    if (result.value.values !== undefined) this.values = result.value.values
  }

  choose(anchor: number | undefined, head = anchor): void {
    this.chosen = anchor === undefined || head === undefined ? undefined : { anchor, head }
    this.keys = this.keysFailure = undefined
  }

  jumpTo(slot: number): void {
    this.choose(slot)
    this.jumps++
  }

  /** Jumps to a slot, given by its number or by a key. */
  async find(text: string): Promise<Failed | undefined> {
    const target = slotOrKey(text)
    this.isBeyond = target !== undefined && 'beyond' in target
    if (target === undefined || 'beyond' in target) return undefined
    if ('slot' in target) {
      this.jumpTo(target.slot)
      return undefined
    }
    const result = await this.#bridge.call('slot.lookup', { keys: [target.key] })
    if (!result.ok) return result
    const [answer] = result.value
    if (answer !== undefined) this.jumpTo(answer.slot)
    return undefined
  }

  async readKeys(connectionId: string, slot: number): Promise<void> {
    this.readingKeys = true
    const result = await this.#bridge.call('slots.keys', { connectionId, slot, limit: KEYS_ASKED })
    this.readingKeys = false
    if (this.range?.[0] !== slot) return
    this.keys = result.ok ? result.value : undefined
    this.keysFailure = result.ok ? undefined : result
  }
}

export const [getSlotMap, setSlotMap] = createContext<SlotMap>()
