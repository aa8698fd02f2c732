import { plural } from '../../shared/plural.ts'
import type { Arrived, Verified } from '../event.ts'

/** What was compared, and what came of it. */
export function verifiedLines(verified: Verified): string[] {
  const { isComplete, keysBefore, keysAfter, slotCount, nodes, sampleCount, types, libraryCount, writtenOffCount } =
    verified
  const parts = [
    `${plural(keysBefore, 'key')} before and ${keysAfter} after, counted in ${plural(slotCount, 'slot')} at ${plural(nodes.length, 'node')}`,
    ...(sampleCount === 0 ? [] : [`type and expiry of ${plural(sampleCount, 'key')} (${types.join(', ')})`]),
    ...(libraryCount === undefined || libraryCount === 0
      ? []
      : [plural(libraryCount, 'function library', 'function libraries')]),
  ]
  return [
    `${isComplete ? '[OK] Verified' : '[WARNING] Not fully verified'}: ${parts.join('; ')}.`,
    ...(verified.arrived === undefined ? [] : [arrivedLine(verified.arrived)]),
    ...goneLines(verified),
    ...verified.divergedReplicas.map(
      (name) => `     Replica ${name} has failed to run commands of its master, and may lack keys. Its log says why.`,
    ),
    ...(writtenOffCount === 0
      ? []
      : [`     This leaves out ${plural(writtenOffCount, 'key')} that an earlier verification found missing.`]),
  ]
}

function arrivedLine({ isComplete, keyCount, sampleCount, types, libraryCount, absentCount }: Arrived): string {
  const sample = sampleCount === 0 ? '' : `, type and expiry of ${sampleCount} (${types.join(', ')})`
  const libraries =
    libraryCount === 0 ? '' : `, ${plural(libraryCount, 'function library', 'function libraries')} at each primary`
  const cause = isComplete
    ? 'as clients or expiry have removed as many'
    : "and the servers' counters do not show that clients or expiry removed them"
  return `     Of the ${plural(keyCount, 'key')} that were to arrive: counts by slot${sample}${libraries}.${absentCount === 0 ? '' : ` Not there: ${absentCount}, ${cause}.`}`
}

function goneLines({ fewerCount, meanwhile }: Verified): string[] {
  if (fewerCount === 0)
    return (meanwhile?.evicted ?? 0) === 0
      ? []
      : [`     The servers evicted ${plural(meanwhile!.evicted, 'key')} meanwhile.`]
  const gone = `     At least ${plural(fewerCount, 'key')} went meanwhile.`
  if (meanwhile === undefined)
    return [`${gone} This user may not read INFO, which would show whether clients deleted them.`]
  const evicted = meanwhile.evicted === 0 ? '' : `, ${meanwhile.evicted} evicted`
  return [
    `${gone} The servers counted ${meanwhile.expired} expired${evicted}, and ${plural(meanwhile.deletingCommands, 'deleting command')} of clients.`,
  ]
}
