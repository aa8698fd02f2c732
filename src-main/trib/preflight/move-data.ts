import { refuseMissingDatabases } from '../databases.ts'
import { librariesIfListed, notIn } from '../function-libraries.ts'
import { countsBySlot } from '../key-sample.ts'
import { commonDialect } from '../mover/atomic/offered-dialect.ts'
import { librariesObstacle, replacedLibrariesText } from '../mover/atomic/sent-libraries.ts'
import type { MoveSettings } from '../mover/move-settings.ts'
import { countKeys } from '../mover/slot-commands.ts'
import { settingOf } from '../node-settings.ts'
import { slotsOf } from '../../shared/slots.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { TribRefusal } from '../refusal.ts'
import { keyText } from '../transcript/key-text.ts'
import type { TribNode } from '../trib-node.ts'
import { refuseEarlyFieldExpiry } from './clocks.ts'
import type { ComingMove, Finding } from './coming-move.ts'
import { refuseReplicaWithoutModules } from './module-keys.ts'
import { weakerPersistenceWarning } from './persistence.ts'
import {
  areAlike,
  isLikeItsPrimary,
  modulesLacking,
  noWayBackWarning,
  payloadsOf,
  readabilityAt,
  refuseUnreadable,
  refuseUnreadableAtReplica,
} from './readable.ts'

/** Key by key, a key that the target can't load stays at the source. An atomic migration completes without it. */
export async function checkTypes({ source, target, slots }: ComingMove): Promise<Finding> {
  const [isAlike, lacking] = await Promise.all([areAlike(source, target), modulesLacking(source, target)])
  if (isAlike && (lacking ?? []).length === 0) return {}
  const counts = countsBySlot(slots, await countKeys(source, slots))
  const payloads = await payloadsOf(source, counts)
  const found =
    counts.size > 0 ? await refuseUnreadable(target, payloads, source.name) : await readabilityAt(target, payloads)
  if (found === 'readable' && lacking?.length === 0) return {}
  const obstacle = preflightMessages.mayNotLoad(target.name, source.name)
  return {
    obstacle,
    warning:
      (lacking ?? []).length === 0
        ? undefined
        : preflightMessages.lacksModules(target.name, source.name, lacking!.map(keyText).join(', ')),
  }
}

export async function checkFields({ source, target }: ComingMove): Promise<Finding> {
  return { warning: await refuseEarlyFieldExpiry(source, target) }
}

export async function checkWayBack({ source, target }: ComingMove): Promise<Finding> {
  if (await areAlike(source, target)) return {}
  if (typeof (await readabilityAt(source, await payloadsOf(target, new Map()))) === 'string') return {}
  return { warning: noWayBackWarning(source, target) }
}

/** A newcomer gets its libraries before its slots. */
export async function checkFunctions(
  { source, target, isNewcomer }: ComingMove,
  settings: MoveSettings,
): Promise<Finding> {
  const [own, there] = await Promise.all([librariesIfListed(source), librariesIfListed(target)])
  const different = isNewcomer === true || own === undefined || there === undefined ? [] : notIn(own, there)
  const warning = preflightMessages.lacksLibraries(target.name, source.name, different.map(keyText).join(', '))
  if (different.length > 0) return { warning, obstacle: warning }
  if ((await commonDialect(source, target)) !== 'redis') return {}
  if (settings.migration === 'atomic' && own !== undefined && there !== undefined)
    return own.size === 0 ? {} : { warning: replacedLibrariesText(source, target) }
  return { obstacle: await librariesObstacle(source, target, settings) }
}

/** A replica skips a key that it can't load, and stays connected. The next failover would lose it. */
export async function checkReplicas({ source, target, slots, targetReplicas }: ComingMove): Promise<Finding> {
  for (const replica of targetReplicas) {
    await refuseMissingDatabases(source, replica)
    if ((await isLikeItsPrimary(replica, source)) || (await isLikeItsPrimary(replica, target))) continue
    const counts = countsBySlot(slots, await countKeys(source, slots))
    if (counts.size > 0) await refuseUnreadableAtReplica(replica, target, await payloadsOf(source, counts), source.name)
  }
  return {}
}

/** A primary that gives away its last slot becomes a replica of the receiver, and drops its own libraries. */
export async function checkLastSlot(source: TribNode, moves: readonly ComingMove[]): Promise<Finding> {
  const leaving = new Set(moves.flatMap(({ slots }) => slots))
  const owned = slotsOf((await source.view()).myself.slotRanges)
  if (owned.length === 0 || !owned.every((slot) => leaving.has(slot))) return {}
  if ((await settingOf(source, 'cluster-allow-replica-migration')) !== 'no') {
    await refuseReplicaWithoutModules(source, moves.at(-1)!.target, preflightMessages.forbidReplicaMigration)
  }
  const [own, ...others] = await Promise.all([source, ...moves.map(({ target }) => target)].map(librariesIfListed))
  if (own === undefined)
    return {
      warning: preflightMessages.librariesUnknown(source.name),
    }
  const only = [...own]
    .filter(([name, code]) => others.every((there) => there !== undefined && there.get(name) !== code))
    .map(([name]) => name)
  if (only.length === 0) return {}
  throw new TribRefusal('TARGET_REFUSES', [preflightMessages.losesLibraries(source.name, only.map(keyText).join(', '))])
}

export async function checkPersistence({ source, target }: ComingMove): Promise<Finding> {
  return { warning: await weakerPersistenceWarning(source, target) }
}
