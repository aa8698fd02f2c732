import type { SlotMove } from '../plan/plan-primary.ts'
import { inEachDatabase, refuseMissingDatabases } from '../databases.ts'
import { slotsOf } from '../../shared/slots.ts'
import type { TribNode } from '../trib-node.ts'
import type { AtomicDialect } from './atomic/atomic-server.ts'
import { commonDialect } from './atomic/offered-dialect.ts'
import type { MoveSettings } from './move-settings.ts'
import { countKeys } from './slot-commands.ts'

/** How slots move: as a whole with the commands of one dialect, or key by key with SETSLOT and MIGRATE or RESTORE. */
export type MoveWay = 'keys' | AtomicDialect

export interface ChosenWay {
  readonly way: MoveWay
  /** Why the slots don't move as a whole; empty if they do. */
  readonly why: string
}

/**
 * Chooses the way for one move, by what the user asked for, what both nodes offer, and the current state of the slots.
 * @param keyByKey what the preflight found, by slot
 * @throws TribRefusal, ConnectFailure
 */
export async function chooseWay(
  move: SlotMove,
  source: TribNode,
  target: TribNode,
  settings: MoveSettings,
  keyByKey?: ReadonlyMap<number, string>,
): Promise<ChosenWay> {
  await refuseMissingDatabases(source, target)
  const byKeys = (why: string): ChosenWay => ({ way: 'keys', why })
  const asked = whyAskedForKeys(settings)
  if (asked !== undefined) return byKeys(asked)
  const dialect = await commonDialect(source, target)
  if (dialect === undefined) return byKeys('The nodes do not both offer atomic slot migration (Valkey 9, Redis 8.4).')
  // Valkey 9.1 sends writes that come after its snapshot without naming their database, so they end up in another one.
  if ((await inEachDatabase(source)).length > 1)
    return byKeys(
      `${source.name} has keys in several databases, and servers mix up writes to them when slots move as a whole.`,
    )
  const views = await Promise.all([source.view(), target.view()])
  // Servers refuse one kind of migration at a node where the other is under way.
  if (views.some(({ myself }) => myself.migrating.length > 0 || myself.importing.length > 0))
    return byKeys('A slot is open at one of the nodes.')
  // An atomic migration would silently drop keys that the target has of these slots. Key by key, they are compared.
  const owned = new Set(slotsOf(views[1]!.myself.slotRanges))
  const strays = await countKeys(
    target,
    move.slots.filter((slot) => !owned.has(slot)),
  )
  if (strays.some((count) => count > 0)) return byKeys(`${target.name} has keys of these slots already.`)
  const obstacle = move.slots.map((slot) => keyByKey?.get(slot)).find((why) => why !== undefined)
  if (obstacle !== undefined) return byKeys(obstacle)
  return { way: dialect, why: '' }
}

/** Undefined if the user's settings let slots move as a whole. */
export function whyAskedForKeys({ migration, batchKeys, keysPerSecond }: MoveSettings): string | undefined {
  if (migration === 'keys') return 'Moving key by key was asked for (--migration keys).'
  return batchKeys !== undefined || keysPerSecond !== undefined
    ? 'Limits for single keys were asked for (--throttle, --pipeline).'
    : undefined
}
