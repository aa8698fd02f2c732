import { type SourceState, stateAt } from '../../../keys/bulk/source-state.ts'
import { formatAddress } from '../../../shared/address.ts'
import type { Message } from '../../../shared/message.ts'
import { rangesHave, rangesText, type SlotRange, slotsOf } from '../../../shared/slots.ts'
import { importMessages } from '../../messages/import.ts'
import { verifyMessages } from '../../messages/verify.ts'
import { countSelected } from '../../mover/slot-commands.ts'
import type { StepContext } from '../../operation/operation-context.ts'
import type { ImportClusterStep } from '../../plan/step.ts'
import type { TribNode } from '../../trib-node.ts'
import type { AcceptedLosses } from './accepted-losses.ts'
import type { ImportSide } from './open-side.ts'
import { withPrimaries } from './source-nodes.ts'

/** Clients may well have deleted most of so few. */
export const FEW_KEYS = 10
export const shrunkCause = (slotRanges: readonly SlotRange[]): string => `shrunk: ${rangesText(slotRanges)}`

/** Tells whether a source has lost keys before they were copied. No comparison shows that, since neither side has them. */
export class SourceWatch {
  readonly #source: ImportSide
  readonly #step: ImportClusterStep
  readonly #context: StepContext
  readonly #accepted: AcceptedLosses
  readonly #states: Promise<(SourceState | undefined)[]>
  readonly #acceptedLosses = new Map<string, Message>()

  constructor(source: ImportSide, step: ImportClusterStep, context: StepContext, accepted: AcceptedLosses) {
    this.#accepted = accepted
    this.#source = source
    this.#step = step
    this.#context = context
    this.#states = Promise.all(source.cluster.primaries.map((node) => stateAt(source.cluster, node)))
  }

  /** Call it when the source was not followed all the time. @throws TribRefusal if a shard has less than half of the plan's keys */
  async refuseShrunk(): Promise<void> {
    const { shards = [], db } = this.#step
    const isCluster = this.#source.cluster.topology.kind === 'cluster'
    const counts = await withPrimaries(this.#source, async (nodes) =>
      (await Promise.all(nodes.map(async (node) => keyCountsAt(await node.inDatabase(db), isCluster)))).flat(),
    )
    const losses = new Map<string, Message>()
    for (const { slotRanges, keyCount } of shards) {
      const leftCount = counts.reduce((sum, [slot, count]) => (rangesHave(slotRanges, slot) ? sum + count : sum), 0)
      if (keyCount - leftCount < FEW_KEYS || 2 * leftCount >= keyCount) continue
      const loss = importMessages.sourceHasShrunk(this.#source.name, rangesText(slotRanges), keyCount, leftCount)
      losses.set(shrunkCause(slotRanges), loss)
    }
    this.#accepted.refuse(
      [...losses.keys()],
      [...losses.values()].map((loss) => importMessages.shrunkRefusal(loss)),
    )
    for (const [cause, loss] of losses) this.#acceptedLosses.set(cause, loss)
  }

  async doubts(): Promise<Message[]> {
    const states = this.#context.settings.allowsEviction === true ? [] : await this.#states
    const evictions = states.map(async (before) => {
      const now = before && (await stateAt(this.#source.cluster, before.node))
      const count = (now?.evictedCount ?? NaN) - (before?.evictedCount ?? NaN)
      return count > 0 ? verifyMessages.evicted(formatAddress(now!.node), count) : undefined
    })
    return [...this.#acceptedLosses.values(), ...(await Promise.all(evictions))].filter((doubt) => doubt !== undefined)
  }
}

/** Without cluster mode, all keys count as those of slot 0. @throws TribRefusal, ConnectFailure */
async function keyCountsAt(node: TribNode, isCluster: boolean): Promise<[slot: number, count: number][]> {
  if (!isCluster) return [[0, await node.databaseSize()]]
  const slots = slotsOf((await node.view()).myself.slotRanges)
  return (await countSelected(node, slots)).map((count, index) => [slots[index]!, count])
}
