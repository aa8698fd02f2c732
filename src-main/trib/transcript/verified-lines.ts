import type { Arrived, Verified } from '../event.ts'
import { counted } from './counted.ts'

/** What was compared, and what came of it. */
export function verifiedLines(verified: Verified): string[] {
  const { isComplete, keysBefore, keysAfter, slotCount, nodes, sampleCount, types, libraryCount, writtenOffCount } =
    verified
  const parts = [
    `${counted(keysBefore, 'key')} before and ${keysAfter} after, counted in ${counted(slotCount, 'slot')} at ${counted(nodes.length, 'node')}`,
    ...(sampleCount === 0 ? [] : [`type and expiry of ${counted(sampleCount, 'key')} (${types.join(', ')})`]),
    ...(libraryCount === undefined || libraryCount === 0
      ? []
      : [`${libraryCount} function ${libraryCount === 1 ? 'library' : 'libraries'}`]),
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
      : [`     This leaves out ${counted(writtenOffCount, 'key')} that an earlier verification found missing.`]),
  ]
}

function arrivedLine({ isComplete, keyCount, sampleCount, types, libraryCount, absentCount }: Arrived): string {
  const sample = sampleCount === 0 ? '' : `, type and expiry of ${sampleCount} (${types.join(', ')})`
  const libraries =
    libraryCount === 0
      ? ''
      : `, ${libraryCount} function ${libraryCount === 1 ? 'library' : 'libraries'} at each primary`
  const cause = isComplete
    ? 'as clients or expiry have removed as many'
    : "and the servers' counters do not show that clients or expiry removed them"
  return `     Of the ${counted(keyCount, 'key')} that were to arrive: counts by slot${sample}${libraries}.${absentCount === 0 ? '' : ` Not there: ${absentCount}, ${cause}.`}`
}

function goneLines({ fewerCount, meanwhile }: Verified): string[] {
  if (fewerCount === 0)
    return (meanwhile?.evicted ?? 0) === 0
      ? []
      : [`     The servers evicted ${counted(meanwhile!.evicted, 'key')} meanwhile.`]
  const gone = `     At least ${counted(fewerCount, 'key')} went meanwhile.`
  if (meanwhile === undefined)
    return [`${gone} This user may not read INFO, which would show whether clients deleted them.`]
  const evicted = meanwhile.evicted === 0 ? '' : `, ${meanwhile.evicted} evicted`
  return [
    `${gone} The servers counted ${meanwhile.expired} expired${evicted}, and ${counted(meanwhile.deletingCommands, 'deleting command')} of clients.`,
  ]
}
