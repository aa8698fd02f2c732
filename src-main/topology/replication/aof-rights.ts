import { versionNumber } from '../../client/server-facts.ts'

type Fields = ReadonlyMap<string, string>

/** The fixes are redis#14545 and valkey#3984. */
const FIRST_AFFECTED = 7_000_000
const FIXED_REDIS = 8_006_000
const FIXED_VALKEY = 9_001_002
/** Any other denial may matter: a transaction in the file has SELECT too, and @dangerous has SORT and RESTORE. */
const NOT_IN_AOF =
  /^-(@admin|@pubsub|@read|acl|client|cluster|config|debug|keys|module|monitor|replicaof|shutdown|slaveof)(\||$)/
/** Despite its fix, Redis checks the BY and GET of SORT against the rights of `default`. */
const DENIES_SORT = /^-(sort|@(all|write|set|sortedset|list|slow|dangerous))$/

/** These versions check the commands of a transaction in an append-only file against the rights of `default`. */
export function wouldSkipWrites({ info, users }: Partial<Record<'info' | 'users', Fields | undefined>>): boolean {
  const [redis = 0, valkey] = ['redis_version', 'valkey_version'].map((name) => versionNumber(info?.get(name)))
  const isAffected = valkey === undefined ? redis >= FIRST_AFFECTED : valkey < FIXED_VALKEY
  const rules = users?.get('default')?.replace(/ \(.*/, '').split(' ')
  if (!isAffected || rules === undefined || info?.get('server_name') === 'slotscope') return false
  const isLimit = (rule: string): boolean =>
    redis >= FIXED_REDIS ? DENIES_SORT.test(rule) : /^(-|db=|resetdbs)/.test(rule) && !NOT_IN_AOF.test(rule)
  return !rules.includes('~*') || !rules.includes('+@all') || rules.some(isLimit)
}
