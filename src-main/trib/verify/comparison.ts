import { setTimeout as delay } from 'node:timers/promises'
import { keySlot } from '../../shared/key-slot.ts'
import type { TribEvent } from '../event.ts'
import { waitForTrim } from '../node-keys.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { waitFor } from '../operation/wait-joined.ts'
import { slotsOf } from '../../shared/slots.ts'
import { verifyMessages } from '../messages/verify.ts'
import { readActivity } from './activity.ts'
import { firstReading, withReading, type NodeActivity } from './activity-log.ts'
import { holdersAmong, reachable, shardMembers, unlessGone } from './holders.ts'
import type { VerifiedScope } from './scope.ts'
import { findKeys, takeSnapshot, type Holder, type Snapshot } from './snapshot.ts'
import { judge, type Evidence, type Verdict } from './verdict.ts'

export type ComparisonContext = Pick<OperationContext, 'nodes' | 'onEvent' | 'signal'>

export interface Compared {
  readonly evidence: Evidence
  readonly verdict: Verdict
}

/** A node deletes what it has given away when it hears of the new owner, and that may take a moment. So one bad look is not the last. */
const LOOKS = 3
const PAUSE_MS = 300

/** A snapshot of some shards, and what their servers have counted since, to compare them with later. */
export class Comparison {
  readonly before: Snapshot
  private readonly scope: VerifiedScope
  private readonly context: ComparisonContext
  private readonly memberIds: readonly string[]
  private readonly log: Map<string, NodeActivity>
  /** Readings are taken one after the other, for each is added to the last. */
  private reading: Promise<unknown> = Promise.resolve()

  constructor(
    before: Snapshot,
    activity: Readonly<Record<string, NodeActivity>>,
    scope: VerifiedScope,
    context: ComparisonContext,
  ) {
    this.before = before
    this.log = new Map(Object.entries(activity))
    this.scope = scope
    this.context = context
    this.memberIds = shardMembers(context.nodes, scope.nodeIds)
  }

  /** The counters are read first, so that they cover all that happens after the keys were counted. @throws TribRefusal, ConnectFailure */
  static async begin(scope: VerifiedScope, context: ComparisonContext): Promise<Comparison> {
    const { nodes } = context
    const all = await reachable(nodes, shardMembers(nodes, scope.nodeIds))
    const holders = holdersAmong(all, nodes, scope.successorIds)
    if (scope.slots === undefined) await Promise.all(holders.map(({ node }) => waitForTrim(node, context)))
    const readings = await Promise.all(all.map(({ node }) => unlessGone(() => readActivity(node))))
    const activity = all.flatMap(({ node, myself }, i) =>
      readings[i] === undefined ? [] : [[myself.nodeId, firstReading(node.name, readings[i])] as const],
    )
    return new Comparison(await takeSnapshot(holders, scope), Object.fromEntries(activity), scope, context)
  }

  /** By node id. */
  get activity(): Readonly<Record<string, NodeActivity>> {
    return Object.fromEntries(this.log)
  }

  /** The servers count trib's own DEL and FLUSHALL commands with those of clients. This is all that a comparison learns from the mover. */
  note(event: TribEvent): void {
    if (event.kind !== 'deletion') return
    for (const [nodeId, known] of this.log) {
      if (known.name !== event.node) continue
      const since = { ...known.since, flushes: known.since.flushes - (event.isFlush === true ? 1 : 0) }
      this.log.set(nodeId, {
        ...known,
        since,
        ownDeletes: known.ownDeletes + (event.commandCount ?? event.keys.length),
      })
    }
  }

  /**
   * Adds what the servers have counted since they were last asked.
   * @param nodeIds only these; a node that hangs would hold up whoever waits for all
   */
  async readCounters(nodeIds: readonly string[] = this.memberIds, isAfterCrash = false): Promise<void> {
    const read = (nodeId: string): Promise<void> =>
      unlessGone(async () => {
        const now = await readActivity(await this.context.nodes.get(nodeId))
        const known = this.log.get(nodeId)
        if (now !== undefined)
          this.log.set(
            nodeId,
            known === undefined
              ? firstReading(this.context.nodes.nameOf(nodeId), now)
              : withReading(known, now, isAfterCrash),
          )
      })
    const done = this.reading.then(() => Promise.all(nodeIds.map(read)))
    this.reading = done.catch(() => undefined)
    await done
  }

  /** Compares everything. @throws TribRefusal if a shard doesn't answer; ConnectFailure */
  compareAll(strays: Evidence['strays'] = this.scope.slots && 'any'): Promise<Compared> {
    return this.markStale({ before: this.before, strays, isPartial: this.scope.slots !== undefined }, async () => {
      const holders = await this.allHolders()
      if (this.scope.slots === undefined) await Promise.all(holders.map(({ node }) => waitForTrim(node, this.context)))
      return this.withSlotsElsewhere(holders, await takeSnapshot(holders, { slots: this.scope.slots, sampleSize: 0 }))
    })
  }

  /** Others may have given slots of a stopped move to a third shard. Their keys are looked for there. */
  private async withSlotsElsewhere(
    holders: readonly Holder[],
    after: Snapshot,
  ): Promise<[readonly Holder[], Snapshot]> {
    const { nodes } = this.context
    const served = new Set(holders.flatMap(({ myself }) => slotsOf(myself.slotRanges)))
    const slots = new Set(this.scope.sampledSlots?.filter((slot) => !served.has(slot)))
    if (slots.size === 0) return [holders, after]
    const outside = nodes.members.map(({ nodeId }) => nodeId).filter((nodeId) => !this.memberIds.includes(nodeId))
    const owners = holdersAmong(await reachable(nodes, outside), nodes).filter(({ myself }) =>
      slotsOf(myself.slotRanges).some((slot) => slots.has(slot)),
    )
    const all = [...holders, ...owners]
    const { counts } = await takeSnapshot(all, { slots: [...slots], sampleSize: 0 })
    return [all, { ...after, counts: [...after.counts.filter(([slot]) => !slots.has(slot)), ...counts] }]
  }

  /** Compares slots that one node has just been given. Where no key is lacking, that costs one count and no look at the others. */
  async compareSlots(slots: readonly number[], ownerId: string): Promise<Compared> {
    const owner = this.log.get(ownerId)
    if (owner !== undefined) this.log.set(ownerId, { ...owner, isTarget: true })
    const shared = new Set(this.before.sharedSlots)
    const wanted = new Set(slots.filter((slot) => !shared.has(slot)))
    const counts = this.before.counts.filter(([slot]) => wanted.has(slot))
    const before = {
      nodes: [],
      sharedSlots: [],
      counts,
      sample: this.before.sample.filter(({ key }) => wanted.has(keySlot(key))),
    }
    return this.markStale(
      { before, isPartial: true },
      async () => {
        const node = await this.context.nodes.get(ownerId)
        const holders = [{ node, ...(await node.view()) }]
        return [
          holders,
          { ...(await takeSnapshot(holders, { slots: counts.map(([slot]) => slot), sampleSize: 0 })), nodes: [] },
        ]
      },
      [ownerId],
    )
  }

  private async markStale(
    given: Pick<Evidence, 'before' | 'strays' | 'isPartial'>,
    look: () => Promise<[readonly Holder[], Snapshot]>,
    firstIds?: readonly string[],
  ): Promise<Compared> {
    for (let count = 1; ; count++) {
      const [holders, after] = await look()
      const found = await findKeys(holders, given.before.sample)
      const judged = async (nodeIds?: readonly string[]): Promise<Compared> => {
        await this.readCounters(nodeIds)
        const evidence = {
          ...given,
          after,
          found,
          activity: [...this.log.values()],
          nowMs: Date.now(),
          mayOverwrite: this.scope.mayOverwrite,
          changesPrimaries: this.scope.changesPrimaries,
        }
        return { evidence, verdict: judge(evidence) }
      }
      const first = await judged(firstIds)
      const compared = firstIds !== undefined && first.verdict.outcome === 'failed' ? await judged() : first
      if (compared.verdict.outcome !== 'failed' || count === LOOKS) return compared
      await delay(PAUSE_MS)
    }
  }

  /** Waits for the owners of all slots that had keys. Keys at a node that doesn't answer are neither lost nor verified. */
  private async allHolders(): Promise<Holder[]> {
    const { nodes } = this.context
    let holders: Holder[] = []
    await waitFor(this.context, async () => {
      const all = await reachable(nodes, this.memberIds)
      holders = holdersAmong(all, nodes, this.scope.successorIds)
      const served = new Set(holders.flatMap(({ myself }) => slotsOf(myself.slotRanges)))
      const silentId = this.memberIds.find((nodeId) => !all.some(({ myself }) => myself.nodeId === nodeId))
      const unserved = this.before.counts.find(([slot]) => !served.has(slot))
      return silentId === undefined || unserved === undefined
        ? undefined
        : verifyMessages.slotUnverifiable(unserved[0], nodes.nameOf(silentId))
    })
    return holders
  }
}
