import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import type { SampledKey } from '../key-sample.ts'
import type { Activity } from './activity.ts'
import {
  countedTwice,
  hasImported,
  hasRefusedImport,
  totalActivity,
  volatileKeysGone,
  type NodeActivity,
} from './activity-log.ts'
import type { Snapshot } from './snapshot.ts'

/** All that a verdict rests on. */
export interface Evidence {
  readonly before: Snapshot
  readonly after: Snapshot
  /** What became of each key of `before.sample`; undefined where no node answered. */
  readonly found: readonly (SampledKey | undefined)[]
  /** Empty if this user may not read the servers' counters. */
  readonly activity: readonly NodeActivity[]
  readonly nowMs: number
  /** Only some slots were compared, while others may be at two nodes. The nodes' totals say nothing then. */
  readonly isPartial?: boolean | undefined
  /** How many keys may lie at nodes that don't serve their slots. Without it, as many as before. */
  readonly strays?: 'none' | 'any' | undefined
  /** The operation itself writes keys of these names, so they may have another type or expiry. */
  readonly mayOverwrite?: boolean | undefined
  /** The operation itself lets replicas take over, or restarts nodes. */
  readonly changesPrimaries?: boolean | undefined
}

export interface Verdict {
  /** unsure: keys are gone, and clients or expiry may have removed them, but the servers' counters don't show that they did. */
  readonly outcome: 'verified' | 'unsure' | 'failed'
  /** Whether more keys are gone than anything can account for. A verdict may fail for other reasons. */
  readonly hasLostKeys: boolean
  /** By how many keys the slots have shrunk, and which slots. */
  readonly fewerCount: number
  readonly slots: readonly number[]
  /** Keys of the sample that are gone although their time had not come. */
  readonly missing: readonly SampledKey[]
  /** Keys of the sample that have another type or expiry although no client has written. */
  readonly changed: readonly SampledKey[]
  /** How many keys were left where no client can reach them. */
  readonly strandedCount: number
  /** How many keys are gone of those whose slot was never known. */
  readonly lostHiddenCount: number
  readonly lostLibraries: readonly Bytes[]
  readonly activity: Activity
}

/** Clocks differ, and MIGRATE sends the time that is left, which is older by the time it arrives. */
const EXPIRY_SLACK_MS = 60_000
/** A key counts as due a little early, because its expiry was read over the network. */
const DUE_SLACK_MS = 1000
/** Without the servers' counters, clients are believed to have removed up to this share of the keys. */
const BLIND_SHARE = 0.1
const DISTURBED_SHARE = 0.25
/** If this share of a type's sample is gone, enough deleting commands don't prove that they were the cause. */
const SUSPECT_SHARE = 0.5
const SUSPECT_KEYS = 5

/** Whether every key that was there before is there now, has expired, or can have been removed by a client. */
export function judge(evidence: Evidence): Verdict {
  const { before, after, found } = evidence
  const activity = totalActivity(evidence.activity)
  const missing = before.sample.filter((key, i) => found[i]?.type === 'none' && !isDue(key, evidence.nowMs))
  const shortfalls = withoutNewlyHidden(shortfallsOf(before, after, missing), evidence)
  const fewerCount = sumOf([...shortfalls.values()])
  const facts = {
    fewerCount,
    slots: [...shortfalls.keys()].sort((a, b) => a - b),
    missing,
    changed: changedKeys(evidence, activity),
    strandedCount: strandedKeys(evidence),
    lostHiddenCount: evidence.isPartial === true ? 0 : lostHidden(evidence, activity),
    lostLibraries: activity.libraryRemovals > 0 ? [] : lostLibraries(before, after),
    activity,
  }
  const isBroken =
    facts.changed.length + facts.strandedCount + facts.lostHiddenCount + facts.lostLibraries.length > 0 ||
    evidence.activity.some(hasRefusedImport)
  const outcome = outcomeOf([...shortfalls.values()], missing, evidence, activity)
  return { ...facts, hasLostKeys: outcome === 'failed', outcome: isBroken ? 'failed' : outcome }
}

function isDue({ type, endsAtMs }: SampledKey, nowMs: number): boolean {
  return type === 'none' || (endsAtMs !== undefined && endsAtMs <= nowMs + DUE_SLACK_MS)
}

/** New keys may hide a loss in a slot's count, but not in the sample. */
function shortfallsOf(before: Snapshot, after: Snapshot, missing: readonly SampledKey[]): Map<number, number> {
  const now = new Map(after.counts)
  const sampled = Map.groupBy(missing, ({ key }) => keySlot(key))
  const all = before.counts.map(([slot, count]): [number, number] => [
    slot,
    Math.max(count - (now.get(slot) ?? 0), sampled.get(slot)?.length ?? 0),
  ])
  return new Map(all.filter(([, count]) => count > 0))
}

/** A node that gives up its claim to a slot may hide its keys of it, until the next repair fetches them. */
function withoutNewlyHidden(shortfalls: Map<number, number>, evidence: Evidence): Map<number, number> {
  return evidence.strays === 'any' && sumOf([...shortfalls.values()]) <= newlyHiddenCount(evidence)
    ? new Map<number, number>()
    : shortfalls
}

export function newlyHiddenCount({ before, after }: Evidence): number {
  return sumOf(
    after.nodes.map(({ nodeId, hiddenCount }) =>
      Math.max(0, hiddenCount - (before.nodes.find((node) => node.nodeId === nodeId)?.hiddenCount ?? hiddenCount)),
    ),
  )
}

function strandedKeys({ before, after, strays }: Evidence): number {
  const earlier = sumOf(before.nodes.map(({ strayCount, doubtCount = 0 }) => strayCount + doubtCount))
  const now = sumOf(after.nodes.map(({ strayCount }) => strayCount))
  return strays === 'any' ? 0 : Math.max(0, now - (strays === 'none' ? 0 : earlier))
}

function outcomeOf(
  shortfalls: readonly number[],
  missing: readonly SampledKey[],
  evidence: Evidence,
  activity: Activity,
): Verdict['outcome'] {
  const fewerCount = sumOf(shortfalls)
  const due = dueKeys(evidence)
  if (missing.length === 0 && fewerCount <= due.sure) return 'verified'
  if (evidence.activity.length === 0)
    return fewerCount <= due.possible + BLIND_SHARE * keyCountOf(evidence.before) + SUSPECT_KEYS ? 'unsure' : 'failed'
  if (activity.streamErrors > 0) return 'failed'
  const removed = activity.removals + activity.deletes + activity.evicted
  // A key whose time had not come can only have expired if a client has changed that time.
  const shortened = activity.overwrites + activity.rareRemovals > 0 ? activity.expired : 0
  const expired = Math.max(activity.expired, due.sure)
  if (missing.length <= removed + shortened && fewerCount <= removed + expired) {
    // Deleting commands may have found nothing to delete, so they prove little where there is a likelier cause.
    const deletedCount = Math.max(missing.length, fewerCount - expired) - activity.evicted
    const isLarge = deletedCount > mostDoubt(evidence) + due.possible
    // Any cache has writes and expiries all the time, so these prove little, too.
    const isUnproven = missing.length - removed >= SUSPECT_KEYS || isSuspect(missing, evidence.before.sample)
    if (deletedCount <= 0 || !isDisturbed(evidence) || isAsPlanned(evidence))
      return isLarge || isUnproven ? 'unsure' : 'verified'
    return isLarge ? 'failed' : 'unsure'
  }
  const ofAnyType = doubtOf(shortfalls, evidence, activity)
  if (missing.filter(({ type }) => type !== 'hash').length > removed + shortened + ofAnyType) return 'failed'
  const doubt = Math.min(ofAnyType + hashesInDoubt(evidence.activity, activity), mostDoubt(evidence))
  return missing.length <= removed + shortened + doubt &&
    fewerCount <= removed + activity.expired + due.possible + doubt
    ? 'unsure'
    : 'failed'
}

/** After a restart, a flush or a failover, a large loss is far more likely their doing than that of a few commands. */
function mostDoubt(evidence: Evidence): number {
  return isDisturbed(evidence) && evidence.isPartial !== true ? largeLossOf(keyCountOf(evidence.before)) : Infinity
}

export function largeLossOf(keyCount: number): number {
  return DISTURBED_SHARE * keyCount + SUSPECT_KEYS
}

/** Whether a primary was restarted, flushed or replaced. */
export function isDisturbed({ activity }: Pick<Evidence, 'activity'>): boolean {
  return activity.some(
    (node) =>
      node.wasPrimary &&
      (node.hasRestarted || node.since.flushes > 0 || (!node.startedAsPrimary && node.last.isPrimary)),
  )
}

/** Whether clients or expiry can have removed any key at all, as far as the servers' counters tell. */
export function mayHaveRemovedKeys(nodes: readonly NodeActivity[]): boolean {
  const { deletes, removals, rareRemovals, expired, evicted } = totalActivity(nodes)
  return (
    nodes.length === 0 ||
    deletes + removals + rareRemovals + expired + evicted > 0 ||
    nodes.some(({ last }) => last.volatileKeys + last.volatileHashes > 0)
  )
}

/** A planned restart hands a primary's slots to a replica first, and no plan flushes a node. */
function isAsPlanned({ changesPrimaries, activity, before }: Evidence): boolean {
  const serving = new Set(before.nodes.filter(({ servesSlots }) => servesSlots).map(({ name }) => name))
  return (
    changesPrimaries === true &&
    !activity.some(
      (node) =>
        node.since.flushes > 0 ||
        (node.hasRestarted && node.startedAsPrimary && node.last.isPrimary && serving.has(node.name)),
    )
  )
}

/** How many keys clients may have removed beyond one for each command. */
function doubtOf(
  shortfalls: readonly number[],
  { activity: nodes, before, isPartial }: Evidence,
  { deletes, rareRemovals, fieldExpiries }: Activity,
): number {
  const primaries = nodes.filter(({ wasPrimary }) => wasPrimary)
  const twice = countedTwice(nodes)
  const emptiedSlots = deletes + twice.deletes + sumOf(primaries.map(({ unsureDeletes }) => unsureDeletes))
  const inLargest = sumOf([...shortfalls].sort((a, b) => b - a).slice(0, emptiedSlots))
  // Applications renew expiries all the time, so those commands must not excuse any number of keys.
  const rare = Math.min(rareRemovals - fieldExpiries, isPartial === true ? Infinity : largeLossOf(keyCountOf(before)))
  return inLargest + rare + twice.removals + sumOf(primaries.map(({ unseenRemovals }) => unseenRemovals))
}

/** How many hashes may have gone with their last field. */
function hashesInDoubt(nodes: readonly NodeActivity[], { fieldExpiries }: Activity): number {
  return fieldExpiries + sumOf(nodes.map(({ wasPrimary, last }) => (wasPrimary ? last.volatileHashes : 0)))
}

/**
 * How many keys were due to expire. Servers count none that they drop while they load or import it. The sample shows some for sure, and
 * lets us estimate the rest.
 */
function dueKeys({ before, found, nowMs, activity, isPartial }: Evidence): {
  readonly sure: number
  readonly possible: number
} {
  const { sample } = before
  const sure = sample.filter((key, i) => isDue(key, nowMs) && (found[i]?.type ?? 'none') === 'none').length
  const unsampled = keyCountOf(before) - sample.length
  const hasVolatile =
    sample.some((key) => key.type === 'none' || key.endsAtMs !== undefined) ||
    activity.some(({ last, since }) => last.volatileKeys + since.expired > 0)
  if (unsampled <= 0 || !hasVolatile) return { sure, possible: sure }
  const mostInSample = sure + 4 * Math.sqrt(sure) + 10
  const estimate = Math.ceil(unsampled * Math.min(1, mostInSample / Math.max(1, sample.length)))
  return { sure, possible: sure + Math.min(estimate, isPartial === true ? Infinity : volatileKeysGone(activity)) }
}

function isSuspect(missing: readonly SampledKey[], sample: readonly SampledKey[]): boolean {
  const sampled = Map.groupBy(sample, ({ type }) => type)
  return [...Map.groupBy(missing, ({ type }) => type)].some(
    ([type, gone]) => gone.length >= SUSPECT_KEYS && gone.length >= SUSPECT_SHARE * sampled.get(type)!.length,
  )
}

function changedKeys(evidence: Evidence, activity: Activity): SampledKey[] {
  const { activity: nodes, mayOverwrite } = evidence
  const hasWriters =
    activity.overwrites + activity.rareRemovals + activity.removals + activity.deletes + activity.evicted > 0
  return mayOverwrite === true ||
    hasWriters ||
    nodes.length === 0 ||
    nodes.some((node) => node.hasRestarted || node.unsureDeletes > 0)
    ? []
    : differingKeys(evidence)
}

/**
 * Keys of the sample with another type or expiry, if clients are unlikely to have changed so many. A target counts the commands of an atomic
 * migration as writes, so only those at the other nodes are an explanation.
 */
export function unexplainedChanges(evidence: Evidence): SampledKey[] {
  if (evidence.mayOverwrite === true || evidence.activity.length === 0) return []
  const differing = differingKeys(evidence)
  const { overwrites, rareRemovals } = totalActivity(evidence.activity.filter((node) => !hasImported(node)))
  const volatileCount = evidence.before.sample.filter(
    (key) => key.endsAtMs !== undefined && !isDue(key, evidence.nowMs),
  ).length
  return differing.length - overwrites - rareRemovals >= Math.max(SUSPECT_KEYS, SUSPECT_SHARE * volatileCount)
    ? differing
    : []
}

function differingKeys({ before, found, nowMs }: Evidence): SampledKey[] {
  return before.sample.filter((key, i) => {
    const now = found[i]
    if (now === undefined || now.type === 'none' || isDue(key, nowMs)) return false
    return now.type !== key.type || !isSameEnd(now.endsAtMs, key.endsAtMs)
  })
}

/** Times that are over 285,000 years away are all alike. */
function isSameEnd(oneMs: number | undefined, otherMs: number | undefined): boolean {
  if (oneMs === undefined || otherMs === undefined) return oneMs === otherMs
  return Math.abs(oneMs - otherMs) <= EXPIRY_SLACK_MS || Math.min(oneMs, otherMs) > Number.MAX_SAFE_INTEGER
}

/** Hidden keys that come to light raise the count of their slot, unless its owner has them already. */
function lostHidden({ before, after, activity: nodes }: Evidence, activity: Activity): number {
  const vanished =
    sumOf(before.nodes.map((node) => node.hiddenCount)) - sumOf(after.nodes.map((node) => node.hiddenCount))
  if (vanished <= 0 || nodes.length === 0) return 0
  const earlier = new Map(before.counts)
  const gained = sumOf(after.counts.map(([slot, count]) => Math.max(0, count - (earlier.get(slot) ?? 0))))
  return Math.max(
    0,
    vanished -
      gained -
      Math.max(0, doubledCountOf(after) - doubledCountOf(before)) -
      activity.duplicates -
      activity.expired -
      activity.evicted -
      activity.deletes -
      activity.removals -
      sumOf(nodes.map(({ ownDeletes }) => ownDeletes)),
  )
}

/** Copies that were counted at a node, but not in their slot, because another node has the same key. */
function doubledCountOf(snapshot: Snapshot): number {
  return sumOf(snapshot.nodes.map(({ keyCount, hiddenCount }) => keyCount - hiddenCount)) - keyCountOf(snapshot)
}

/** Libraries that a node has lost while it serves slots, or that no node has any more. One that leaves the cluster drops its own. */
function lostLibraries(before: Snapshot, after: Snapshot): Bytes[] {
  if (after.nodes.some(({ libraries }) => libraries === undefined)) return []
  const anywhere = after.nodes.flatMap(({ libraries = [] }) => libraries)
  const lost = before.nodes.flatMap(({ nodeId, libraries = [] }) => {
    const now = after.nodes.find((node) => node.nodeId === nodeId && node.servesSlots)?.libraries ?? anywhere
    return libraries.filter((name) => !now.includes(name))
  })
  return [...new Set(lost)]
}

export function keyCountOf({ counts }: Snapshot): number {
  return sumOf(counts.map(([, count]) => count))
}

function sumOf(numbers: readonly number[]): number {
  return numbers.reduce((sum, one) => sum + one, 0)
}
