import type { Seeded } from '../fuzz/seeded.ts'
import { exitsAsReplica, isLoadable, reversed, UPGRADES, type Versions } from '../support/kind-data.ts'
import { ALL_REAL_KINDS, type ServerKind } from '../support/server-kinds.ts'
import type { DrawnOperation } from './drawn-operation.ts'

export const NEWEST_KINDS: readonly ServerKind[] = ['redis-8.6', 'redis-8.8']
export const DRAWN_KINDS: readonly ServerKind[] = ['slotscope', ...ALL_REAL_KINDS]
/** By the last digit of the seed, so that any ten seeds in a row have three runs on the newest Redis alone and four on two versions. */
const TURNS = ['newest', 'mixed', 'other', 'mixed', 'newest', 'other', 'mixed', 'newest', 'mixed', 'other'] as const
/** Also two that write the same version of DUMP: with the same types, and with one type more. */
const PAIRS: readonly Versions[] = [
  ...UPGRADES,
  { from: 'valkey-9.0', to: 'valkey-9' },
  { from: 'redis-7.4', to: 'redis-8' },
]

/** `delayed`: its primary waits for more replicas before it sends its data; `locked out`: it has a wrong password for its primary. */
export type Replicas = 'none' | 'synced' | 'delayed' | 'locked out'

/** The `maxmemory` of all nodes that get keys. */
export interface MemoryLimit {
  readonly policy: 'noeviction' | 'allkeys-lru'
  /** There is less room than the keys take that are to come. */
  readonly isTight: boolean
}

/** A node has keys of slots that another one serves, and nobody else has them. Indexes of both. */
export interface Strays {
  readonly holder: number
  readonly owner: number
}

/** The operation's source is of the one kind, and all that gets data from it of the other. */
export function drawVersions(seed: number, random: Seeded): Versions {
  const turn = TURNS[seed % TURNS.length]!
  if (turn === 'mixed') return random.below(3) === 0 ? reversed(random.pick(PAIRS)) : random.pick(PAIRS)
  const kind = random.pick(turn === 'newest' ? NEWEST_KINDS : DRAWN_KINDS.filter((one) => !NEWEST_KINDS.includes(one)))
  return { from: kind, to: kind }
}

export function drawReplicas(random: Seeded, { name }: DrawnOperation, versions: Versions): Replicas {
  // Such a replica exits in its first sync, whatever trib does, unless that comes before the keys.
  if (name === 'failover' && exitsAsReplica(versions)) return 'synced'
  return random.pick<Replicas>(
    name === 'failover'
      ? ['synced', 'delayed', 'locked out']
      : ['none', 'none', 'none', 'none', 'synced', 'synced', 'synced', 'synced', 'delayed', 'locked out'],
  )
}

export function isUnsynced(replicas: Replicas): boolean {
  return replicas === 'delayed' || replicas === 'locked out'
}

export function drawMemoryLimit(random: Seeded, { name }: DrawnOperation): MemoryLimit | undefined {
  if (name === 'fix' || name === 'failover' || random.below(4) > 0) return undefined
  return { policy: random.pick(['noeviction', 'allkeys-lru'] as const), isTight: random.below(4) > 0 }
}

/** Only where their owner can load them: else no repair could bring them back. */
export function drawStrays(
  random: Seeded,
  { name, source, target }: DrawnOperation,
  versions: Versions,
): Strays | undefined {
  if (name === 'fix' || name === 'import' || random.below(4) > 0) return undefined
  const other = name === 'grow' ? 1 : target
  const atOther = isLoadable(reversed(versions)) ? [{ holder: other, owner: source }] : []
  const atSource = isLoadable(versions) ? [{ holder: source, owner: other }] : []
  return random.pick([...atOther, ...atSource])
}
