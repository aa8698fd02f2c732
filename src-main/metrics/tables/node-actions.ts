import { replyBytes } from '../../resp/reply-value.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { type Asker, itemsOf, numberOf } from './survey.ts'
import type { ActionOutcome } from './table-data.ts'

/** Slow commands may come at once, so the entries afterwards are told from the old ones by their ids. */
export async function resetSlowLog(asker: Asker): Promise<ActionOutcome | undefined> {
  const idsOf = async (count: string): Promise<number[] | undefined> => {
    const entries = await asker.ask('SLOWLOG', 'GET', count)
    return entries && itemsOf(entries).map((entry) => numberOf(itemsOf(entry)[0]) ?? 0)
  }
  const before = await idsOf('1')
  if (before === undefined || (await asker.ask('SLOWLOG', 'RESET')) === undefined) return undefined
  const [newestId = -1] = before
  const after = await idsOf('128')
  return after && (after.some((id) => id <= newestId) ? 'remains' : 'done')
}

/** Ids begin anew after a restart, and an address is used again, so both must match. */
export async function killClient(asker: Asker, id: Bytes, address: Bytes): Promise<ActionOutcome | undefined> {
  const killed = await asker.ask('CLIENT', 'KILL', 'ID', id, 'ADDR', address)
  if (killed === undefined) return undefined
  if (numberOf(killed) === 0) return 'gone'
  const listed = await asker.ask('CLIENT', 'LIST', 'ID', id)
  return listed && (replyBytes(listed) === '' ? 'done' : 'remains')
}
