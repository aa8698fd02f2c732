import { keySlot } from '../../shared/key-slot.ts'
import { OTHER_TYPE } from '../../engine/replication/rdb/payload-facts.ts'
import type { Arrived, TribEvent } from '../event.ts'
import type { SampledKey } from '../key-sample.ts'
import { keyText } from '../transcript/key-text.ts'
import type { TribNode } from '../trib-node.ts'
import { readActivity } from './activity.ts'
import { firstReading, withReading, type NodeActivity } from './activity-log.ts'
import { Comparison, type Compared, type ComparisonContext } from './comparison.ts'
import type { Expectation } from './expectation.ts'
import { holdersAmong, reachable } from './holders.ts'
import type { VerifiedScope } from './scope.ts'
import { findKeys, takeSnapshot, type Snapshot } from './snapshot.ts'
import { isDisturbed, judge, largeLossOf, type Evidence } from './verdict.ts'

type Facts = Omit<Arrived, 'isComplete' | 'absentCount'>

interface WatchedSource {
  readonly node: TribNode
  /** Undefined if this user may not read its counters. */
  readonly activity: NodeActivity | undefined
}

/** What the cluster must hold once keys from outside have arrived. It is judged like the snapshot before a move. */
export class Arrivals {
  private readonly expected: Snapshot
  private readonly facts: Facts
  private readonly source: WatchedSource | undefined
  private readonly startedAtMs: number
  private ownSourceDeletes = 0
  private usesCommands: Expectation['usesCommands']

  private constructor(expected: Snapshot, facts: Facts, source: WatchedSource | undefined, startedAtMs: number) {
    this.expected = expected
    this.facts = facts
    this.source = source
    this.startedAtMs = startedAtMs
  }

  /** Call it before the first key is sent. @throws TribRefusal, ConnectFailure */
  static async begin(
    { read, replaces, libraries, source, usesCommands }: Expectation,
    scope: VerifiedScope,
    context: ComparisonContext,
  ): Promise<Arrivals> {
    const startedAtMs = Date.now()
    const reading = source && (await readActivity(source))
    const coming = await read()
    const holders = holdersAmong(await reachable(context.nodes, scope.nodeIds), context.nodes)
    const { replacing = [], yielding = [] } = Object.groupBy(coming.sample, ({ key }) =>
      replaces(key) ? 'replacing' : 'yielding',
    )
    const there = await findKeys(holders, yielding)
    const sample = [
      ...replacing,
      ...yielding.map((one, i) => ((there[i]?.type ?? 'none') === 'none' ? one : there[i]!)),
    ]
    const counts = new Map([...sample.map(({ key }) => [keySlot(key), 0] as const), ...coming.lastingCounts])
    const { nodes } = await takeSnapshot(holders, { slots: [], sampleSize: 0 })
    const expected = {
      nodes: nodes.map((node) => ({ ...node, libraries })),
      counts: [...counts],
      sharedSlots: [],
      sample,
    }
    const types = [...new Set(coming.sample.map(({ type }) => keyText(type)))].sort()
    const facts = { keyCount: coming.keyCount, sampleCount: sample.length, types, libraryCount: libraries.length }
    const arrivals = new Arrivals(
      expected,
      facts,
      source && { node: source, activity: reading && firstReading(source.name, reading) },
      startedAtMs,
    )
    arrivals.usesCommands = usesCommands
    return arrivals
  }

  /** The source counts trib's own DEL commands with those of clients. */
  note(event: TribEvent): void {
    if (event.kind === 'deletion' && event.node === this.source?.node.name) this.ownSourceDeletes += event.keys.length
  }

  /**
   * @param activity what the cluster's nodes have counted since the operation began
   * @throws TribRefusal, ConnectFailure
   */
  async compare(
    activity: Comparison['activity'],
    scope: VerifiedScope,
    context: ComparisonContext,
  ): Promise<Compared & { readonly arrived: Arrived }> {
    const slots = this.expected.counts.map(([slot]) => slot)
    const { evidence: seen } = await new Comparison(this.expected, activity, { ...scope, slots }, context).compareAll()
    const atSource = await this.sourceActivity()
    const evidence: Evidence = {
      ...seen,
      // Stray keys are compared by the verification of the whole operation.
      after: { ...seen.after, nodes: seen.after.nodes.map((node) => ({ ...node, strayCount: 0 })) },
      found: seen.found.map((found, i) => found && this.asExpected(found, this.expected.sample[i]!)),
      activity:
        this.source !== undefined && atSource === undefined
          ? []
          : [...seen.activity.map(withoutRestores), ...(atSource === undefined ? [] : [atSource])],
      mayOverwrite: false,
    }
    const judged = judge(evidence)
    // Outside a cluster, one command may remove keys of any number of slots.
    const isExcused =
      judged.outcome === 'failed' &&
      judged.changed.length + judged.lostLibraries.length === 0 &&
      atSource !== undefined &&
      (atSource.since.deletes > atSource.ownDeletes || atSource.since.flushes > 0)
    const isLost =
      judged.outcome !== 'verified' && isDisturbed(seen) && judged.fewerCount > largeLossOf(this.facts.keyCount)
    const isUnexplained = judged.outcome === 'verified' && judged.fewerCount > 0 && this.usesCommands?.() === true
    const verdict = isLost
      ? { ...judged, outcome: 'failed' as const, hasLostKeys: true }
      : isExcused || isUnexplained
        ? { ...judged, outcome: 'unsure' as const }
        : judged
    return {
      evidence,
      verdict,
      arrived: {
        ...this.facts,
        isComplete: verdict.outcome === 'verified' && (verdict.fewerCount === 0 || verdict.activity.evicted === 0),
        absentCount: verdict.fewerCount,
      },
    }
  }

  private async sourceActivity(): Promise<NodeActivity | undefined> {
    if (this.source?.activity === undefined) return undefined
    const now = await readActivity(this.source.node)
    // What a replica's primary deletes is deleted here, too.
    return (
      now && {
        ...withReading({ ...this.source.activity, ownDeletes: this.ownSourceDeletes }, now, false),
        wasPrimary: true,
      }
    )
  }

  /** Evens out what could not be known beforehand: the name of a module's type, and when a time to live would begin. */
  private asExpected(found: SampledKey, { type, endsAtMs }: SampledKey): SampledKey {
    if (found.type === 'none') return found
    const laterMs = (found.endsAtMs ?? Infinity) - (endsAtMs ?? 0)
    const isOnTime = endsAtMs !== undefined && laterMs >= 0 && laterMs <= Date.now() - this.startedAtMs
    return { ...found, type: type === OTHER_TYPE ? type : found.type, endsAtMs: isOnTime ? endsAtMs : found.endsAtMs }
  }
}

/** The keys come by RESTORE, so these commands don't show that clients have written. */
function withoutRestores(node: NodeActivity): NodeActivity {
  return { ...node, since: { ...node.since, overwrites: node.since.overwrites - node.since.restores } }
}
