import { Seeded } from '../fuzz/seeded.ts'
import { isLoadable, reversed, type Versions } from '../support/kind-data.ts'
import { isValkey } from '../support/server-kinds.ts'
import {
  drawMemoryLimit,
  drawReplicas,
  drawStrays,
  drawVersions,
  type MemoryLimit,
  NEWEST_KINDS,
  type Replicas,
  type Strays,
} from './drawn-hazards.ts'
import { drawOperation, type DrawnOperation } from './drawn-operation.ts'

/** `cut`: all of trib's connections are closed by their nodes; `lost`: the one it has just used. */
export const INTERRUPTION_KINDS = ['SIGINT', 'SIGKILL', 'lost', 'cut', 'restart', 'failover', 'full'] as const
export type InterruptionKind = (typeof INTERRUPTION_KINDS)[number]

/** What happens to a run of trib, and when. */
export interface Interruption {
  readonly kind: InterruptionKind
  /** After so many commands that it sent once its work had begun. */
  readonly afterCommands: number
  /** Index of the node that it happens to, where it happens to one. */
  readonly node: number
  /** The next run begins at once, and not when the cluster has come to rest. */
  readonly isHasty: boolean
}

/** All that a seed decides. */
export interface Draw {
  readonly seed: number
  readonly versions: Versions
  readonly operation: DrawnOperation
  readonly interruptions: readonly Interruption[]
  /** Index of the first interruption that strikes a rollback; undefined where the operation is to be finished. */
  readonly rollbackFrom: number | undefined
  readonly replicas: Replicas
  readonly memoryLimit: MemoryLimit | undefined
  readonly strays: Strays | undefined
  readonly hasLibrary: boolean
  readonly keyCount: number
  readonly writerCount: number
}

const MAX_INTERRUPTIONS = 5

/** Each question has chance of its own, so that a new answer to one leaves the others as they were. */
export function chance(seed: number, question: number): Seeded {
  return new Seeded(Math.imul(seed, 0x9e3779b1) + question)
}

/** What is there before trib begins. */
type Setting = Pick<Draw, 'versions' | 'operation' | 'replicas' | 'memoryLimit' | 'strays'>

export function drawRun(seed: number): Draw {
  const setting = drawSetting(seed)
  const random = chance(seed, 3)
  const count = random.below(MAX_INTERRUPTIONS + 1)
  const interruptions = Array.from({ length: count }, () => drawInterruption(random, setting))
  const isRolledBack = count > 0 && random.below(3) === 0
  return {
    seed,
    ...setting,
    hasLibrary: chance(seed, 10).below(2) === 0,
    interruptions,
    rollbackFrom: isRolledBack ? 1 + random.below(count) : undefined,
    keyCount: random.pick(
      setting.versions.from === 'slotscope' ? [500, 1000, 2000] : [500, 500, 2000, 2000, 4000, 12_000],
    ),
    writerCount: isBlindAfterFailover(setting, interruptions) ? 0 : random.below(4),
  }
}

function drawSetting(seed: number): Setting {
  const versions = drawVersions(seed, chance(seed, 1))
  // A repair may bring keys either way.
  const operation = drawOperation(
    chance(seed, 2),
    isLoadable(versions) && isLoadable(reversed(versions)) ? [] : ['fix'],
  )
  return {
    versions,
    operation,
    replicas: drawReplicas(chance(seed, 7), operation, versions),
    memoryLimit: drawMemoryLimit(chance(seed, 8), operation),
    strays: drawStrays(chance(seed, 9), operation, versions),
  }
}

/** Not those that cost keys whatever trib does. */
function isHarmless(kind: InterruptionKind, setting: Setting): boolean {
  const { operation, replicas, memoryLimit } = setting
  if (kind === 'full') return memoryLimit === undefined && operation.name !== 'failover'
  if (kind === 'restart') return !losesStrays(setting) && operation.name !== 'failover'
  if (kind === 'failover') return !losesStrays(setting) && operation.name !== 'failover' && replicas === 'synced'
  return true
}

/** Valkey and the newest Redis delete keys of slots that others own when they start, or take over: what a repair was to bring back is gone then, whoever repairs. */
function losesStrays({ versions: { from, to }, operation, strays }: Setting): boolean {
  return (
    (operation.name === 'fix' || strays !== undefined) &&
    [from, to].some((kind) => isValkey(kind) || NEWEST_KINDS.includes(kind))
  )
}

/**
 * Only Valkey 8 and later tell replicas which slots are open. Elsewhere the new primary of an open slot does not send clients after the keys
 * that have gone ahead until trib goes on: a client that writes meanwhile makes a second value, and nobody can say which one should live.
 * So does a repair that finds a slot without an owner in the moment of a failover.
 */
function isBlindAfterFailover(
  { versions: { from, to }, operation: { name } }: Setting,
  interruptions: readonly Interruption[],
): boolean {
  return interruptions.some((one) => one.kind === 'failover') && (name === 'fix' || !isValkey(from) || !isValkey(to))
}

function drawInterruption(random: Seeded, setting: Setting): Interruption {
  const { source, target } = setting.operation
  const kind = random.pick(INTERRUPTION_KINDS.filter((one) => isHarmless(one, setting)))
  const node =
    kind === 'full' ? target : kind === 'failover' && target > 2 ? source : random.pick([source, source, target])
  // As often within the first ten commands as between the hundredth and the thousandth.
  const afterCommands = Math.ceil(10 ** (random.below(3000) / 1000))
  return { kind, afterCommands, node, isHasty: random.below(4) === 0 }
}
