import type { Bytes } from '../../../shared/bytes.ts'
import { ConnectFailure } from '../../../client/connect-failure.ts'
import { importMessages } from '../../messages/import.ts'
import { clockDifferenceMs } from '../../mover/clock-difference.ts'
import { refuseTarget, isLastingRefusal } from '../../mover/target-probe.ts'
import type { StepContext } from '../../operation/operation-context.ts'
import { BigValues } from '../../preflight/big-values.ts'
import { TribRefusal } from '../../refusal.ts'
import { whatIsThere, type CopyOutcome } from '../../safe-deletion.ts'
import { keyText } from '../../transcript/key-text.ts'
import type { TribNode } from '../../trib-node.ts'
import { readActivity } from '../../verify/activity.ts'
import { SlotOwners } from '../slot-owners.ts'

/** The nodes that serve the keys now. They may change while an import runs for days. */
export class ClusterSide {
  /** Between the first call of `hasChanged` and the last. */
  hasEvicted = false
  readonly big: BigValues
  private evictedCount = Infinity
  private readonly context: StepContext
  private owners: SlotOwners
  private signature = ''
  private connections: readonly TribNode[] = []
  private readonly clocks = new Map<string, number>()

  private constructor(context: StepContext, owners: SlotOwners, big: BigValues) {
    this.big = big
    this.context = context
    this.owners = owners
  }

  static async of(context: StepContext): Promise<ClusterSide> {
    const owners = await SlotOwners.of(context)
    return new ClusterSide(
      context,
      owners,
      await BigValues.at(await context.nodes.get(owners.nodeIds[0]!), context.settings),
    )
  }

  get slots(): readonly number[] {
    return this.owners.slots
  }

  nodes(): Promise<TribNode[]> {
    return this.context.nodes.all(this.owners.nodeIds)
  }

  /**
   * Whether another node serves a slot than at the last call, or a node was restarted or flushed. Then copies may be lost.
   */
  async hasChanged(): Promise<boolean> {
    await this.markStale()
    const nodes = await this.nodes()
    const readings = await Promise.all(nodes.map(readActivity))
    // Without INFO, a new connection is the only sign of a restart.
    const isReconnected = nodes.some((node, i) => readings[i] === undefined && !this.connections.includes(node))
    this.connections = nodes
    const runs = readings.map((reading) => `${reading?.runId} ${reading?.activity.flushes}`)
    const evictedCount = readings.reduce((sum, reading) => sum + (reading?.activity.evicted ?? 0), 0)
    this.hasEvicted ||= evictedCount > this.evictedCount
    this.evictedCount = evictedCount
    const before = this.signature
    this.signature = [this.owners.signature, ...runs].join()
    return isReconnected || this.signature !== before
  }

  /** @throws TribRefusal, ConnectFailure */
  async countPresent(keys: readonly Bytes[]): Promise<number> {
    let count = 0
    for (const [ownerId, own] of Map.groupBy(keys, (key) => this.owners.ownerOf(key)))
      count += (await whatIsThere(await this.context.nodes.get(ownerId), own)).length
    return count
  }

  /** Asks the nodes again who serves what. */
  async markStale(): Promise<void> {
    this.owners = await SlotOwners.of(this.context)
  }

  /**
   * Lets the owner of each key work on it.
   * @returns the outcome of each; `elsewhere` also for the keys of a node that can't be reached
   * @throws TribRefusal if a node refuses
   */
  async atOwners<T extends { readonly key: Bytes }, R extends CopyOutcome | undefined>(
    items: readonly T[],
    act: (owner: TribNode, own: readonly T[]) => Promise<readonly R[]>,
  ): Promise<Map<Bytes, R | CopyOutcome>> {
    const outcomes = new Map<Bytes, R | CopyOutcome>()
    const groups = Map.groupBy(items, ({ key }) => this.owners.ownerOf(key))
    await Promise.all(
      [...groups].map(async ([ownerId, own]) => {
        const answers = await this.atOwner(ownerId, own, act)
        for (const [i, { key }] of own.entries()) {
          const outcome = answers === undefined ? { kind: 'elsewhere' as const } : answers[i]
          if (outcome?.kind === 'refused') throw refuse(this.context.nodes.nameOf(ownerId), key, outcome.message)
          outcomes.set(key, outcome as R)
        }
      }),
    )
    return outcomes
  }

  private async atOwner<T, R>(
    ownerId: string,
    own: readonly T[],
    act: (owner: TribNode, own: readonly T[]) => Promise<readonly R[]>,
  ): Promise<readonly R[] | undefined> {
    let owner: TribNode | undefined
    try {
      owner = await this.context.nodes.get(ownerId)
      return await act(owner, own)
    } catch (error) {
      const isLost =
        owner === undefined
          ? error instanceof TribRefusal && error.code !== 'NO_AUTH'
          : error instanceof ConnectFailure && !owner.isOpen
      if (isLost) return undefined
      throw error
    }
  }

  /** How far a node's clock is ahead of the source's. */
  async clockAhead(source: TribNode, owner: TribNode): Promise<number> {
    const name = `${source.name} ${owner.name}`
    const known = this.clocks.get(name) ?? (await clockDifferenceMs(source, owner)) ?? 0
    this.clocks.set(name, known)
    return known
  }
}

function refuse(name: string, key: Bytes, message: Bytes): TribRefusal {
  if (isLastingRefusal(message)) return refuseTarget({ name }, message)
  return new TribRefusal('COMMAND_FAILED', [importMessages.keyRefused(name, keyText(key), message)])
}
