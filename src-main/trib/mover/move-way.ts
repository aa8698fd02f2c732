import type { Message } from '../../shared/message.ts'
import type { SlotMove } from '../plan/plan-primary.ts'
import { inEachDatabase, refuseMissingDatabases } from '../databases.ts'
import { slotsOf } from '../../shared/slots.ts'
import { moveMessages } from '../messages/move.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { roomAt } from '../preflight/room.ts'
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
  readonly why: Message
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
  keyByKey?: ReadonlyMap<number, Message>,
): Promise<ChosenWay> {
  await refuseMissingDatabases(source, target)
  const byKeys = (why: Message): ChosenWay => ({ way: 'keys', why })
  const asked = whyAskedForKeys(settings)
  if (asked !== undefined) return byKeys(asked)
  const dialect = await commonDialect(source, target)
  if (dialect === undefined) return byKeys(moveMessages.atomicNotOffered)
  // Valkey 9.1 sends writes that come after its snapshot without naming their database, so they end up in another one.
  if ((await inEachDatabase(source)).length > 1) return byKeys(moveMessages.keysInSeveralDatabases(source.name))
  const views = await Promise.all([source.view(), target.view()])
  // Servers refuse one kind of migration at a node where the other is under way.
  if (views.some(({ myself }) => myself.migrating.length > 0 || myself.importing.length > 0))
    return byKeys(moveMessages.slotOpen)
  // An atomic migration would silently drop keys that the target has of these slots. Key by key, they are compared.
  const owned = new Set(slotsOf(views[1]!.myself.slotRanges))
  const strays = await countKeys(
    target,
    move.slots.filter((slot) => !owned.has(slot)),
  )
  if (strays.some((count) => count > 0)) return byKeys(moveMessages.targetHasKeys(target.name))
  const obstacle = move.slots.map((slot) => keyByKey?.get(slot)).find((why) => why !== undefined)
  if (obstacle !== undefined) return byKeys(obstacle)
  // The preflight may have seen other settings, or a replica.
  if (settings.allowsEviction !== true && (await roomAt(target))?.evicts === true)
    return byKeys(preflightMessages.roomWatched(target.name))
  return { way: dialect, why: '' }
}

/** Undefined if the user's settings let slots move as a whole. */
export function whyAskedForKeys({ migration, batchKeys, keysPerSecond }: MoveSettings): Message | undefined {
  if (migration === 'keys') return moveMessages.keysAskedFor
  return batchKeys !== undefined || keysPerSecond !== undefined ? moveMessages.limitsAskedFor : undefined
}
