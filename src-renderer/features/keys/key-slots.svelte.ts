import { SvelteMap } from 'svelte/reactivity'
import type { CommandTrace, KeySlotAnswer } from '../../../src-main/contract/model.ts'
import type { Bridge } from '../../bridge.ts'

const KEYS_ASKED = 100
const KEYS_KEPT = 2_000
const TRACES_ASKED = 5

/** The slots of keys in refused commands, because a CROSSSLOT error does not say which key is in which slot. */
export class KeySlots {
  readonly #answers = new SvelteMap<string, KeySlotAnswer>()
  readonly #bridge: Bridge

  constructor(bridge: Bridge) {
    this.#bridge = bridge
  }

  /** The known slots of a trace's keys; empty if the error was not CROSSSLOT. */
  of(trace: CommandTrace): readonly KeySlotAnswer[] {
    if (trace.outcome !== 'crossslot') return []
    return trace.keys.map((key) => this.#answers.get(key)).filter((answer) => answer !== undefined)
  }

  /** Looks up the keys of the newest refused commands in advance, so that the answer is there when the user looks. */
  async askFor(traces: readonly CommandTrace[]): Promise<void> {
    const refused = traces.filter((trace) => trace.outcome === 'crossslot').slice(-TRACES_ASKED)
    const wanted = refused.flatMap((trace) => trace.keys.slice(0, KEYS_ASKED))
    const keys = wanted.filter((key, index) => !this.#answers.has(key) && wanted.indexOf(key) === index)
    if (keys.length === 0) return
    const result = await this.#bridge.call('slot.lookup', { keys })
    if (!result.ok) return
    if (this.#answers.size + keys.length > KEYS_KEPT) this.#answers.clear()
    for (const answer of result.value) this.#answers.set(answer.key, answer)
  }
}
