import { createContext } from 'svelte'
import type { CallArgument } from '../../../../src-main/contract/contract.ts'
import type { Result } from '../../../../src-main/contract/errors.ts'
import type { Comparison, WeightedNode } from '../../../../src-main/contract/model.ts'
import { PARTITION_LIMITS } from '../../../../src-main/contract/partition.ts'
import type { Bridge } from '../../../bridge.ts'

type Nodes = readonly WeightedNode[]
type KeySource = CallArgument<'partition.keys'>

const THREE_NODES: Nodes = [0, 1, 2].map((id) => ({ id, weight: 1 }))

/** The state of the partitioning lab. */
export class Schemes {
  /** The nodes at the start and after each change. */
  history = $state.raw<readonly Nodes[]>([THREE_NODES])
  virtualNodes = $state(100)
  keys = $state.raw<{ readonly from: KeySource['from']; readonly name: string; readonly isSample: boolean }>({
    from: 'example',
    name: '',
    isSample: false,
  })
  comparison = $state.raw<Comparison | undefined>(undefined)
  failure = $state.raw<Extract<Result<unknown>, { ok: false }> | undefined>(undefined)
  isLoading = $state(false)
  readonly #bridge: Bridge
  #isComparing = false
  #isOutdated = false

  constructor(bridge: Bridge) {
    this.#bridge = bridge
  }

  get nodes(): Nodes {
    return this.history.at(-1)!
  }

  change(nodes: Nodes): void {
    this.history = [...this.history.slice(-PARTITION_LIMITS.changes), nodes]
    void this.compare()
  }

  undo(): void {
    if (this.history.length > 1) this.history = this.history.slice(0, -1)
    void this.compare()
  }

  /** @param name of the file or the cluster */
  async useKeys(source: KeySource, name: string): Promise<void> {
    this.isLoading = true
    const result = await this.#bridge.call('partition.keys', source)
    this.isLoading = false
    this.failure = result.ok ? undefined : result
    if (!result.ok) return
    this.keys = { from: source.from, name, isSample: result.value.isSample }
    await this.compare()
  }

  /** One call at a time: a slider changes faster than many keys are compared. */
  async compare(): Promise<void> {
    this.#isOutdated = true
    if (this.#isComparing) return
    this.#isComparing = true
    while (this.#isOutdated) {
      this.#isOutdated = false
      const result = await this.#bridge.call('partition.compare', {
        history: this.history.map((nodes) => [...nodes]),
        virtualNodes: this.virtualNodes,
      })
      if (result.ok) this.comparison = result.value
      else this.failure = result
    }
    this.#isComparing = false
  }
}

export const [getSchemes, setSchemes] = createContext<Schemes>()
