import { GlobPattern } from '../../../engine/commands/arguments/glob-pattern.ts'
import { stateAt } from '../../../keys/bulk/source-state.ts'
import { LENGTH_COMMANDS } from '../../../keys/values/key-head.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import type { Message } from '../../../shared/message.ts'
import { bytesFromExact, exactText } from '../../../shared/quoting/exact-text.ts'
import { LAST_SLOT, type SlotRange, slotsOf } from '../../../shared/slots.ts'
import type { KeyOwners } from '../../backup/key-owners.ts'
import { countsBySlot, lookAtKeys, sampleNames } from '../../key-sample.ts'
import { listedKeys } from '../../key-scan.ts'
import { importMessages } from '../../messages/import.ts'
import { keySizes } from '../../mover/key-sizes.ts'
import { countSelected, LONG_TIMEOUT_MS } from '../../mover/slot-commands.ts'
import {
  isLikeItsPrimary,
  refuseUnreadableAtReplica,
  lacksFieldExpiry,
  mostPayloadBytes,
  type Payload,
  readabilityAt,
} from '../../preflight/readable.ts'
import {
  bytesPerKey,
  refuseWithoutRoom,
  roomAt,
  smallestReplica,
  unknownRoom,
  unmeasuredWarning,
} from '../../preflight/room.ts'
import { refuseLargerEncodings } from '../../preflight/encodings.ts'
import { whatIsThere } from '../../safe-deletion.ts'
import type { TribNode } from '../../trib-node.ts'
import type { ImportSide } from './open-side.ts'

/** Of each primary. */
const SAMPLE_KEYS = 3000
const VECTOR_SET = 'vectorset'

interface Sample {
  readonly sample: readonly Bytes[]
  readonly keyCount: number
  readonly slotRanges: readonly SlotRange[]
}

async function sampleOfSlots(primary: TribNode): Promise<Sample> {
  const { slotRanges } = (await primary.view()).myself
  const slots = slotsOf(slotRanges)
  const counts = await countSelected(primary, slots)
  const sample: Bytes[] = []
  for await (const { database, names } of sampleNames(primary, countsBySlot(slots, counts), SAMPLE_KEYS))
    if (database === primary) sample.push(...names)
  return { sample, slotRanges, keyCount: counts.reduce((sum, count) => sum + count, 0) }
}

async function sampleOfScan(server: TribNode): Promise<Sample> {
  const slotRanges = [[0, LAST_SLOT] as const]
  const sample: Bytes[] = []
  for await (const keys of listedKeys(server))
    if (sample.push(...keys) >= SAMPLE_KEYS) return { sample, slotRanges, keyCount: await server.databaseSize() }
  return { sample, slotRanges, keyCount: sample.length }
}

/** What a source would send to a cluster, judged by a sample. */
export class ClusterSurvey {
  keyCount = 0
  sizeBytes = 0
  /** How many of the keys the target has already. */
  presentCount = 0
  /** With all their keys, whatever the pattern. */
  readonly shards: Omit<Sample, 'sample'>[] = []
  readonly #owners: KeyOwners
  readonly #pattern: GlobPattern
  readonly #neededBytes = new Map<TribNode, number>()
  /** One of each type. */
  readonly #payloads = new Map<Bytes, Payload>()

  constructor(owners: KeyOwners, pattern: string) {
    this.#owners = owners
    this.#pattern = new GlobPattern(bytesFromExact(pattern || '*'))
  }

  /** @param primary with the source's database selected @throws TribRefusal, ConnectFailure */
  async add(primary: TribNode, isCluster: boolean): Promise<void> {
    const { sample, slotRanges, keyCount } = await (isCluster ? sampleOfSlots(primary) : sampleOfScan(primary))
    this.shards.push({ slotRanges, keyCount })
    const scale = keyCount / Math.max(1, sample.length)
    const keys = sample.filter((key) => this.#pattern.matches(key))
    const [sizes, usualBytes, mostBytes] = [
      await keySizes(primary, keys),
      await bytesPerKey(primary),
      await mostPayloadBytes(primary),
    ]
    const sized = keys.map((key, index) => ({ key, sizeBytes: scale * (sizes[index] || usualBytes) }))
    for (const [owner, own] of this.#owners.group(sized)) await this.#addShare(owner, own, scale)
    await this.#addPayloads(
      primary,
      keys.filter((_, index) => sizes[index]! <= mostBytes),
    )
  }

  /**
   * Whether sizes at a primary of the source tell what its keys need at the target.
   * @returns warnings @throws TribRefusal TARGET_REFUSES if a primary could evict for larger ones; ConnectFailure
   */
  async refuseMisleadingSizes(source: TribNode, allowsEviction: boolean): Promise<Message[]> {
    const warnings: (Message | undefined)[] = []
    for (const owner of this.#owners.nodes) {
      const room = (await roomAt(owner)) ?? (await smallestReplica(owner, this.#owners.replicasOf(owner)))?.room
      if (room === undefined) continue
      await refuseLargerEncodings(source, owner, room, allowsEviction)
      warnings.push(await unmeasuredWarning(source, owner.name, room))
    }
    return warnings.filter((warning) => warning !== undefined).slice(0, 1)
  }

  /** @returns warnings @throws TribRefusal TARGET_REFUSES if a primary has no room; ConnectFailure */
  async refuseWithoutRoom(allowsEviction: boolean): Promise<Message[]> {
    const warnings: (Message | undefined)[] = []
    for (const [owner, sizeBytes] of this.#neededBytes) {
      const [room, replica] = [await roomAt(owner), await smallestReplica(owner, this.#owners.replicasOf(owner))]
      warnings.push(await unknownRoom(owner))
      for (const each of [room && { name: owner.name, room }, replica])
        warnings.push(each && refuseWithoutRoom(each.name, each.room, Math.round(sizeBytes), allowsEviction))
    }
    return warnings.filter((warning) => warning !== undefined)
  }

  /**
   * What can't be carried over, and whether the rest goes as dumps.
   * @throws TribRefusal TARGET_REFUSES if a replica would skip what its primary takes; ConnectFailure
   */
  async limits({ cluster, name }: ImportSide): Promise<{ warnings: Message[]; usesDumps: boolean }> {
    const [refused, unasked] = [new Set<Bytes>(), new Set<Bytes>()]
    for (const owner of this.#owners.nodes) {
      const taken: Payload[] = []
      for (const payload of this.#payloads.values()) {
        const found = await readabilityAt(owner, [payload])
        if (found === 'unknown') unasked.add(payload.type)
        if (typeof found === 'string') taken.push(payload)
        else refused.add(payload.type)
      }
      for (const replica of this.#owners.replicasOf(owner))
        if (!(await isLikeItsPrimary(replica, owner))) await refuseUnreadableAtReplica(replica, owner, taken, name)
    }
    const lost = [...refused].filter((type) => !LENGTH_COMMANDS.has(type) || type === 'array')
    const warnings = lost.length === 0 ? [] : [importMessages.typesNotCarried(lost.map(exactText).join(', '))]
    if (unasked.size > 0) warnings.push(importMessages.typesNotAsked([...unasked].map(exactText).join(', ')))
    if (this.#payloads.has(VECTOR_SET) && !refused.has(VECTOR_SET)) warnings.push(importMessages.vectorSetsNotCompared)
    const states = await Promise.all(cluster.primaries.map((node) => stateAt(cluster, node)))
    if (states.some((state) => state?.hasExpiringFields) && (await this.#lacksFieldExpiry()))
      warnings.push(importMessages.fieldExpiriesNotCarried)
    return { warnings, usesDumps: refused.size === 0 }
  }

  async #lacksFieldExpiry(): Promise<boolean> {
    return (
      await Promise.all(
        this.#owners.nodes.flatMap((owner) => [owner, ...this.#owners.replicasOf(owner)]).map(lacksFieldExpiry),
      )
    ).includes(true)
  }

  async #addShare(owner: TribNode, keys: readonly { key: Bytes; sizeBytes: number }[], scale: number): Promise<void> {
    const present = new Set(
      await whatIsThere(
        owner,
        keys.map(({ key }) => key),
      ),
    )
    this.keyCount += scale * keys.length
    this.presentCount += scale * present.size
    for (const { key, sizeBytes } of keys) {
      this.sizeBytes += sizeBytes
      if (!present.has(key)) this.#neededBytes.set(owner, (this.#neededBytes.get(owner) ?? 0) + sizeBytes)
    }
  }

  async #addPayloads(primary: TribNode, keys: readonly Bytes[]): Promise<void> {
    for (const one of await lookAtKeys(primary, keys)) {
      if (one === undefined || one.type === 'none' || this.#payloads.has(one.type)) continue
      const dump = await primary.send(['DUMP', one.key], LONG_TIMEOUT_MS)
      if (dump.type === 'bulk') this.#payloads.set(one.type, { type: one.type, dump: dump.bytes })
    }
  }
}
