import { callsIn, databaseSizesIn } from '../../client/replies/info.ts'
import { bytesAhead, type Copy, MIN_BYTES_PER_KEY } from './sync-loss.ts'

/** One of these changes any number of keys in a few bytes. */
const BULK_COMMANDS = ['cmdstat_flushall', 'cmdstat_flushdb', 'cmdstat_swapdb', 'cmdstat_trimslots']

type Info = Copy['info']

/**
 * How many keys `info` has that `other` surely lacks, database by database: the writes between their offsets cannot explain them.
 * @param earlier samples of the same two servers
 */
export function surplusKeyCount(info: Info, other: Info, earlier: readonly (Info | undefined)[] = []): number {
  // The two were not asked at the same moment, so either can be ahead.
  const gapBytes = (bytesAhead(info, other) ?? Infinity) + (bytesAhead(other, info) ?? Infinity)
  if (gapBytes > 0 && (mayHaveLaterBulk(info, earlier[0], other) || mayHaveLaterBulk(other, earlier[1], info))) return 0
  const theirs = new Map(databaseSizesIn(other).map(({ db, keyCount }) => [db, keyCount]))
  const count = databaseSizesIn(info).reduce(
    (sum, { db, keyCount }) => sum + Math.max(0, keyCount - (theirs.get(db) ?? 0)),
    0,
  )
  return Math.max(0, count - Math.ceil(gapBytes / MIN_BYTES_PER_KEY))
}

/** Whether a server may have run a bulk command that the other has not reached. Those before a sample that the other has passed do not count. */
function mayHaveLaterBulk(info: Info, earlier: Info | undefined, other: Info): boolean {
  const passed = earlier && bytesAhead(earlier, other) === 0 ? earlier : undefined
  return BULK_COMMANDS.some((field) => callsIn(info.get(field)) !== callsIn(passed?.get(field)))
}
