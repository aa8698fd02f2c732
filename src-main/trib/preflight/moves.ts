import { uniqueMessages, type Message } from '../../shared/message.ts'
import { commonDialect } from '../mover/atomic/offered-dialect.ts'
import type { MoveSettings } from '../mover/move-settings.ts'
import { whyAskedForKeys } from '../mover/move-way.ts'
import type { ComingMove, Finding } from './coming-move.ts'
import {
  refuseForbiddenKeys,
  refuseWithoutMigrate,
  refuseWithoutPttl,
  refuseWithoutRestore,
  refuseWithoutSelect,
} from './key-rights.ts'
import {
  checkFields,
  checkFunctions,
  checkLastSlot,
  checkPersistence,
  checkReplicas,
  checkTypes,
  checkWayBack,
} from './move-data.ts'
import {
  checkAof,
  checkClocks,
  checkCommands,
  checkCommandTable,
  checkDatabases,
  checkMsetex,
  checkPendingEntries,
  checkSourceReplicas,
  checkThreads,
  checkTotal,
  checkUnsafeWrites,
  checkVersion,
  checkWrites,
} from './move-method.ts'
import { checkReplicaRoom, checkRoom } from './move-room.ts'

/** What the preflight found that is no reason to refuse. */
export interface Preflight {
  /** By slot: why it must not move as a whole. */
  readonly keyByKey: ReadonlyMap<number, Message>
  readonly warnings: readonly Message[]
}

/**
 * Asks the servers whether these moves can be done without losing a key. Changes nothing.
 * @throws TribRefusal TARGET_REFUSES, ConnectFailure
 */
export async function preflightMoves(
  moves: readonly ComingMove[],
  settings: MoveSettings,
  signal?: AbortSignal,
): Promise<Preflight> {
  const keyByKey = new Map<number, Message>()
  const warnings: Message[] = []
  const take = (some: readonly ComingMove[], { obstacle, warning }: Finding): void => {
    if (obstacle !== undefined) for (const { slots } of some) for (const slot of slots) keyByKey.set(slot, obstacle)
    if (warning !== undefined) warnings.push(warning)
  }
  for (const move of moves)
    for (const check of [
      checkVersion,
      checkWrites,
      checkMsetex,
      checkThreads,
      checkCommandTable,
      checkCommands,
      checkAof,
      checkFields,
      checkClocks,
      checkDatabases,
      checkRights,
      checkTypes,
      checkReplicas,
      checkSourceReplicas,
      checkWayBack,
      checkFunctions,
      checkPersistence,
    ])
      take([move], await check(move, settings))
  for (const [target, own] of Map.groupBy(moves, (move) => move.target)) {
    take(own, await checkRoom(target, own, settings, signal))
    take(own, await checkReplicaRoom(target, own, settings, signal))
    take(own, await checkTotal(target, own))
  }
  for (const [source, own] of Map.groupBy(moves, (move) => move.source)) take(own, await checkLastSlot(source, own))
  await Promise.all(
    [...Map.groupBy(moves, (move) => move.source)].map(async ([source, own]) => {
      const areAtomic = await Promise.all(
        own.map(
          async (move) => !move.slots.some((slot) => keyByKey.has(slot)) && (await mayGoAtomically(move, settings)),
        ),
      )
      if (!areAtomic.includes(true)) return
      take(own, await checkUnsafeWrites(source, settings))
      take(own, await checkPendingEntries(source, own, settings))
    }),
  )
  for (const move of moves)
    if (move.slots.some((slot) => keyByKey.has(slot)) && (await mayGoAtomically(move, settings)))
      take([move], await refuseWithoutRights(move))
  return { keyByKey, warnings: uniqueMessages(warnings) }
}

/** A move that another check sends key by key is asked when all have run. */
async function checkRights(move: ComingMove, settings: MoveSettings): Promise<Finding> {
  return (await mayGoAtomically(move, settings)) ? {} : refuseWithoutRights(move)
}

async function mayGoAtomically({ source, target }: ComingMove, settings: MoveSettings): Promise<boolean> {
  return whyAskedForKeys(settings) === undefined && (await commonDialect(source, target)) !== undefined
}

async function refuseWithoutRights({ source, target, slots }: ComingMove): Promise<Finding> {
  await refuseWithoutSelect(target)
  await refuseWithoutRestore(source, target, slots)
  await refuseForbiddenKeys(source, target, slots)
  await refuseWithoutPttl(source, slots)
  return { warning: await refuseWithoutMigrate(source, target, slots) }
}
