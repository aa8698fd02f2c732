import { formatAddress } from '../../shared/address.ts'
import type { TribEvent, TribListener } from '../event.ts'
import type { MoveMeter } from '../mover/move-meter.ts'
import { countSelected } from '../mover/slot-commands.ts'
import { slotsOf } from '../../shared/slots.ts'
import type { NodePool } from './node-pool.ts'

type Migration = Extract<TribEvent, { readonly kind: 'migration' }>

const SAY_EVERY_MS = 1000
/** States in which a migration has ended, in the words of both dialects. */
const OVER = /success|complete|fail|cancel/i

/**
 * Slots that move as a whole count for the meter only once they have arrived, which may take minutes. Until then, this counts the keys that
 * their target has already, and adds them to the progress.
 */
export class ArrivingKeys {
  private readonly nodes: NodePool
  private readonly onEvent: TribListener
  private readonly meter: Pick<MoveMeter, 'progress'>
  private readonly underWay = new Map<string, Migration>()
  private timer: NodeJS.Timeout | undefined

  constructor(nodes: NodePool, meter: Pick<MoveMeter, 'progress'>, onEvent: TribListener) {
    this.nodes = nodes
    this.meter = meter
    this.onEvent = onEvent
  }

  /** Is told every event, and picks out the migrations. */
  note(event: TribEvent): void {
    if (event.kind !== 'migration') return
    const name = `${event.source} ${event.target}`
    if (OVER.test(event.state)) this.underWay.delete(name)
    else this.underWay.set(name, event)
    if (this.underWay.size === 0) this.stop()
    else this.timer ??= setTimeout(() => void this.tell(), SAY_EVERY_MS)
  }

  stop(): void {
    clearTimeout(this.timer)
    this.timer = undefined
    this.underWay.clear()
  }

  private async tell(): Promise<void> {
    const { timer } = this
    const looked = [...this.underWay.values()]
    // If a target doesn't answer now, that is for the migration to deal with.
    const arrived = await Promise.all(looked.map((migration) => this.keysAtTarget(migration).catch(() => 0)))
    const isCurrent =
      looked.length === this.underWay.size && looked.every((one) => [...this.underWay.values()].includes(one))
    const progress = this.meter.progress()
    // The last key counts only when the slots have been handed over. The meter hears of that.
    const keysDone = Math.min(progress.keyCount - 1, progress.keysDone + arrived.reduce((sum, count) => sum + count, 0))
    if (isCurrent && keysDone > progress.keysDone) this.onEvent({ kind: 'progress', ...progress, keysDone })
    // Otherwise everything has ended meanwhile, and may have begun anew.
    if (this.timer === timer) this.timer = setTimeout(() => void this.tell(), SAY_EVERY_MS)
  }

  private async keysAtTarget({ target, ranges }: Migration): Promise<number> {
    const member = this.nodes.members.find((node) => formatAddress(node) === target)
    if (member === undefined) return 0
    // The target doesn't count these keys as its own yet, so it can't say which databases have them. Only the selected one is counted.
    return (await countSelected(await this.nodes.get(member.nodeId), slotsOf(ranges))).reduce(
      (sum, count) => sum + count,
      0,
    )
  }
}
