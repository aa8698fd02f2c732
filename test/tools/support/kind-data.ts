import { clusterDatabases, expiresFields, KIND_NAMES, type ServerKind } from './server-kinds.ts'

/** `idmp`: a stream that remembers the ids which its producers gave. */
export type NewType = 'vectorset' | 'idmp' | 'array'

/** Data goes from servers of one kind to those of another, or of the same. */
export interface Versions {
  readonly from: ServerKind
  readonly to: ServerKind
}

/** What meets in a cluster during an upgrade, the older one first. */
export const UPGRADES: readonly Versions[] = [
  { from: 'redis-6.2', to: 'redis-7.4' },
  { from: 'redis-7.4', to: 'redis-8.8' },
  { from: 'redis-8.6', to: 'redis-8.8' },
  { from: 'redis-7.2', to: 'valkey-9.0' },
  { from: 'valkey-8', to: 'valkey-9' },
]

const VALKEY_9_DUMPS = 80
/** The last that Redis and Valkey have in common. */
const COMMON_DUMPS = 11
/** Embedded nodes meet no other kind in these tests. */
const DUMP_VERSIONS: Readonly<Partial<Record<ServerKind, number>>> = {
  'redis-6.2': 9,
  'redis-server': 10,
  'redis-7.2': 11,
  'redis-7.4': 12,
  'redis-8': 12,
  'redis-8.6': 13,
  'redis-8.8': 14,
  'valkey-8': 11,
  'valkey-9.0': VALKEY_9_DUMPS,
  'valkey-9': VALKEY_9_DUMPS,
}
const NEW_TYPES: Readonly<Partial<Record<ServerKind, readonly NewType[]>>> = {
  'redis-8': ['vectorset'],
  'redis-8.6': ['vectorset', 'idmp'],
  'redis-8.8': ['vectorset', 'idmp', 'array'],
}

export function reversed({ from, to }: Versions): Versions {
  return { from: to, to: from }
}

export function isMixed({ from, to }: Versions): boolean {
  return from !== to
}

export function versionsName({ from, to }: Versions): string {
  return from === to ? KIND_NAMES[from] : `${KIND_NAMES[from]} to ${KIND_NAMES[to]}`
}

/** Whether the one can load all that the other may hold. Tests know it from this table, so that they can judge what trib finds out by asking. */
export function isLoadable({ from, to }: Versions): boolean {
  if (from === to) return true
  const [written, known] = [DUMP_VERSIONS[from]!, DUMP_VERSIONS[to]!]
  const isKnown = known === VALKEY_9_DUMPS ? written <= COMMON_DUMPS || written === known : written <= known
  return isKnown && (NEW_TYPES[from] ?? []).every((type) => NEW_TYPES[to]?.includes(type))
}

/** Whether the one reads the other's RDB up to a key of a module that it lacks, and exits there. */
export function exitsAsReplica(versions: Versions): boolean {
  return DUMP_VERSIONS[versions.from] === DUMP_VERSIONS[versions.to] && !isLoadable(versions)
}

/** All that a server can hold, as options of `drawPeopleKeys`. */
export function newestData(kind: ServerKind): {
  readonly hasFieldExpiry: boolean
  readonly newTypes: readonly NewType[]
} {
  return { hasFieldExpiry: expiresFields(kind), newTypes: NEW_TYPES[kind] ?? [] }
}

export function hasFunctions(kind: ServerKind): boolean {
  return kind !== 'redis-6.2'
}

/** How many databases all nodes of a cluster have. */
export function commonDatabases({ from, to }: Versions): number {
  return Math.min(clusterDatabases(from), clusterDatabases(to))
}
