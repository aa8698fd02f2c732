import { PrimaryCheck } from '../../explorer/reach/primary-check.ts'
import { applyEdit } from './edits.ts'
import { type KeyLine, ValueRefusal } from './key-line.ts'
import type { Edit, EditOutcome } from './value-data.ts'

/**
 * An edit that is `done` only if its server is still the primary afterwards. A replaced primary of a cluster redirects writes. Any other
 * takes them for some seconds more, and then drops them.
 * @throws ValueRefusal, ConnectFailure: nothing was changed then
 */
export async function applyLastingEdit(line: KeyLine, edit: Edit): Promise<EditOutcome> {
  const { reach } = line
  if (reach.topology.kind === 'cluster') return applyEdit(line, edit)
  if (reach.sentinelGroup !== undefined) await reach.askSentinels()
  const [primary] = reach.primaries
  if (primary !== undefined && !reach.staysPrimary(primary)) throw new ValueRefusal('Sentinels are replacing the primary, so nothing was written. Try again in a moment.')
  const check = new PrimaryCheck(reach)
  if (primary !== undefined) check.note(primary)
  const outcome = await applyEdit(line, edit)
  return outcome === 'done' && (await check.doubts()).length > 0 ? 'unconfirmed' : outcome
}
