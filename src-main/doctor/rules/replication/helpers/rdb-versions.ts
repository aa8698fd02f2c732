import { versionNumber } from '../../../../client/server-facts.ts'
import { readsRdbVersion } from '../../../../trib/preflight/readable.ts'
import type { ServerSnapshot } from '../../../snapshot.ts'
import { keyspaceCount } from '../../server/helpers/counters.ts'
import type { Link } from './links.ts'

/** The version of RDB from each release on, the newest first. That of releases after those that the tests run is unknown. */
type Releases = readonly (readonly [firstRelease: number, rdbVersion: number | undefined])[]

const REDIS: Releases = [
  [8_009_000, undefined],
  [8_008_000, 14],
  [8_006_000, 13],
  [7_004_000, 12],
  [7_002_000, 11],
  [7_000_000, 10],
  [5_000_000, 9],
  [4_000_000, 8],
  [3_002_000, 7],
]
const VALKEY: Releases = [
  [9_002_000, undefined],
  [9_000_000, 80],
  [7_002_000, 11],
]
/** Valkey 9.1 sends this version to replicas that don't know its own, as long as no hash field expires. */
const FALLBACK = { firstRelease: 9_001_000, rdbVersion: 11 }

function rdbVersionOf({ info }: ServerSnapshot): number | undefined {
  const isValkey = info?.has('valkey_version')
  if (!isValkey && (info?.get('server_name') ?? 'redis') !== 'redis') return undefined
  const release = versionNumber(info?.get(isValkey ? 'valkey_version' : 'redis_version')) ?? 0
  return (isValkey ? VALKEY : REDIS).find(([first]) => release >= first)?.[1]
}

/** Whether the replica would refuse the format of a full sync. False if that is unknown. */
export function refusesFormat({ replica, primary }: Link): boolean {
  const [own, sent] = [rdbVersionOf(replica), rdbVersionOf(primary)]
  if (own === undefined || sent === undefined || replica.config?.get('rdb-version-check') === 'relaxed') return false
  const fallsBack =
    (versionNumber(primary.info?.get('valkey_version')) ?? 0) >= FALLBACK.firstRelease &&
    !keyspaceCount(primary.info, 'keys_with_volatile_items')
  return !readsRdbVersion(own, fallsBack ? FALLBACK.rdbVersion : sent)
}
