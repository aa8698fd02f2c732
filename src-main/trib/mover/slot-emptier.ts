import { inEachDatabase } from '../databases.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import type { TribNode } from '../trib-node.ts'
import { KeyMover, type MoveEnds } from './key-mover.ts'
import { countKeys, countSelected } from './slot-commands.ts'
import { listNames, namesAtOnce } from '../slot-keys.ts'

/** How many keys of one slot are fetched at once. */
const FETCH_KEYS = 4000

type Ends = Omit<MoveEnds, 'owner'>

/** Moves the keys of open slots with MIGRATE, in every database, until the source has none. */
export class SlotEmptier {
  /** Slots of chunks that are too large for one write. */
  readonly heavy = new Set<number>()
  private readonly ends: Ends
  private readonly context: OperationContext
  /** By database. */
  private readonly keyMovers = new Map<number, KeyMover>()

  constructor(ends: Ends, context: OperationContext) {
    this.ends = ends
    this.context = context
  }

  /** @param reopen opens the slots that the source has closed, and says whether there were any */
  async empty(slots: readonly number[], reopen: () => Promise<boolean>): Promise<void> {
    for (;;) {
      const left = await countKeys(this.ends.source, slots)
      const busy = slots.filter((_, i) => left[i]! > 0)
      // A count of 0 holds only if the source still has the slots open, for otherwise it takes new keys.
      if (!(await reopen()) && busy.length === 0) return
      // The slots are open by now, so the source gets no new keys of them: every database that has any is among these.
      for (const source of await inEachDatabase(this.ends.source)) await this.moveSelected(source, busy)
    }
  }

  private async moveSelected(source: TribNode, slots: readonly number[]): Promise<void> {
    const counts = await countSelected(source, slots)
    const limits = new Map(
      slots.flatMap((slot, i) => (counts[i]! > 0 ? [[slot, Math.min(counts[i]!, FETCH_KEYS)] as const] : [])),
    )
    for await (const portion of listNames(source, limits, await namesAtOnce(source, limits))) {
      const areLight = !portion.keys().some((slot) => this.heavy.has(slot))
      await (await this.keyMoverFor(source)).move([...portion.values()], { areLight })
    }
  }

  private async keyMoverFor(source: TribNode): Promise<KeyMover> {
    const known = this.keyMovers.get(source.database)
    if (known !== undefined) return known
    const mover = new KeyMover(
      {
        source,
        target: await this.ends.target.inDatabase(source.database),
        targetAddress: this.ends.targetAddress,
        owner: 'source',
      },
      this.context,
    )
    this.keyMovers.set(source.database, mover)
    return mover
  }
}
