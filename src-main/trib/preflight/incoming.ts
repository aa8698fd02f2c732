import type { Bytes } from '../../shared/bytes.ts'
import { least } from '../../shared/extremes.ts'
import type { KeyOwners } from '../backup/key-owners.ts'
import {
  formatOf,
  hasExpiringFields,
  leastMemoryBytes,
  typeOfPayload,
} from '../../engine/replication/rdb/payload-facts.ts'
import type { Message } from '../../shared/message.ts'
import type { StoredKey } from '../backup/stored-key.ts'
import type { TribListener } from '../event.ts'
import { lookAtKeys } from '../key-sample.ts'
import { scanKeys } from '../key-scan.ts'
import { keySizes } from '../mover/key-sizes.ts'
import type { MoveSettings } from '../mover/move-settings.ts'
import { LONG_TIMEOUT_MS } from '../mover/slot-commands.ts'
import { refuseStopped } from '../refusal.ts'
import { whatIsThere } from '../safe-deletion.ts'
import type { TribNode } from '../trib-node.ts'
import { refuseEarlyFieldExpiry, refuseEarlyRestoredFields } from './clocks.ts'
import {
  isLikeItsPrimary,
  mostPayloadBytes,
  refuseUnreadable,
  refuseUnreadableAtReplica,
  type Payload,
} from './readable.ts'
import { refuseLargerEncodings } from './encodings.ts'
import {
  bytesPerKey,
  keysToMeasure,
  refuseWithoutRoom,
  roomAt,
  SAMPLE_KEYS,
  smallestReplica,
  unknownRoom,
  unmeasuredWarning,
  type Room,
} from './room.ts'

/** What one primary would be sent. */
interface Share {
  /** One of each format. */
  readonly payloads: Map<string, Payload>
  /** Its own, or that of a replica which has less. */
  readonly room: Room | undefined
  /** Whose room that is. */
  readonly name: string
  /** What it needs beyond what it has. Only measured if it has a limit. */
  sizeBytes: number
}

interface SizedKey {
  readonly key: Bytes
  readonly sizeBytes: number
}

/** What a server needs for a key beside its name and value. */
const KEY_OVERHEAD_BYTES = 16

/** The preflight of keys that come from outside the cluster, by a restore or an import. */
export class IncomingKeys {
  /** How many keys of a server the cluster has already. An estimate if the server has more than are sampled. */
  presentCount = 0
  private readonly owners: KeyOwners
  private readonly shares: ReadonlyMap<TribNode, Share>
  /** Undefined for keys from files. */
  private server: TribNode | undefined

  private constructor(owners: KeyOwners, shares: ReadonlyMap<TribNode, Share>) {
    this.owners = owners
    this.shares = shares
  }

  /** @throws ConnectFailure */
  static async for(owners: KeyOwners): Promise<IncomingKeys> {
    const shares = await Promise.all(
      owners.nodes.map(async (node): Promise<[TribNode, Share]> => {
        const [room, small] = [await roomAt(node), await smallestReplica(node, owners.replicasOf(node))]
        const tightest =
          small !== undefined && small.room.freeBytes < (room?.freeBytes ?? Infinity)
            ? small
            : { name: node.name, room }
        return [node, { payloads: new Map(), ...tightest, sizeBytes: 0 }]
      }),
    )
    return new IncomingKeys(owners, new Map(shares))
  }

  /**
   * @param present those of the keys that the owner has already
   * @param foreign those that go by commands
   */
  addStored(
    owner: TribNode,
    keys: readonly StoredKey[],
    present: ReadonlySet<Bytes>,
    foreign: ReadonlySet<StoredKey>,
  ): void {
    const share = this.shares.get(owner)!
    for (const one of keys) {
      const { key, dump } = one
      const format = formatOf(dump)
      if (!foreign.has(one) && dump.length < (share.payloads.get(format)?.dump.length ?? Infinity))
        share.payloads.set(format, { type: typeOfPayload(dump), dump })
      if (share.room !== undefined && !present.has(key))
        share.sizeBytes += KEY_OVERHEAD_BYTES + key.length + leastMemoryBytes(dump)
    }
  }

  /**
   * Adds the keys of a server's selected database, judging by a sample if there are many.
   * @throws TribRefusal, ConnectFailure
   */
  async addServer(
    source: TribNode,
    { replace, signal }: { readonly replace: boolean; readonly signal?: AbortSignal | undefined },
  ): Promise<void> {
    this.server = source
    const shares = [...this.shares.values()]
    const most = await keysToMeasure(source, least(shares.map(({ room }) => room?.freeBytes ?? Infinity)))
    const mostBytes = await mostPayloadBytes(source)
    let seenCount = 0
    for await (const keys of scanKeys(source)) {
      refuseStopped(signal)
      const sizes = await keySizes(source, keys)
      const usualBytes = sizes.includes(0) ? await bytesPerKey(source) : 0
      const sized = keys.map((key, i) => ({ key, sizeBytes: sizes[i] || usualBytes }))
      for (const [owner, own] of this.owners.group(sized)) {
        if (seenCount < SAMPLE_KEYS)
          await this.addPayloads(
            source,
            owner,
            own.filter(({ sizeBytes }) => sizeBytes <= mostBytes),
          )
        await this.addSizes(owner, own, replace)
      }
      if ((seenCount += keys.length) >= most) break
    }
    const scale = seenCount < most ? 1 : (await source.databaseSize()) / seenCount
    this.presentCount = Math.round(scale * this.presentCount)
    for (const share of shares) share.sizeBytes *= scale
  }

  private async addPayloads(source: TribNode, owner: TribNode, keys: readonly SizedKey[]): Promise<void> {
    const { payloads } = this.shares.get(owner)!
    for (const one of await lookAtKeys(
      source,
      keys.map(({ key }) => key),
    )) {
      if (one === undefined || one.type === 'none' || payloads.has(one.type)) continue
      const dump = await source.send(['DUMP', one.key], LONG_TIMEOUT_MS)
      if (dump.type === 'bulk') payloads.set(one.type, { type: one.type, dump: dump.bytes })
    }
  }

  /** A key that is overwritten needs only what it is larger by. */
  private async addSizes(owner: TribNode, keys: readonly SizedKey[], replace: boolean): Promise<void> {
    const share = this.shares.get(owner)!
    const present = await whatIsThere(
      owner,
      keys.map(({ key }) => key),
    )
    this.presentCount += present.length
    if (share.room === undefined) return
    const sizes = replace ? await keySizes(owner, present) : []
    const freed = new Map(present.map((key, i) => [key, sizes[i] || Infinity]))
    for (const { key, sizeBytes } of keys) share.sizeBytes += Math.max(0, sizeBytes - (freed.get(key) ?? 0))
  }

  /** @throws TribRefusal TARGET_REFUSES if a primary cannot load its keys, or has no room for them; ConnectFailure */
  async refuseUnfit(
    sourceName: string,
    { settings, onEvent }: { readonly settings?: MoveSettings | undefined; readonly onEvent: TribListener },
    ifUnreadable?: Message,
  ): Promise<void> {
    for (const [owner, { payloads, name, room, sizeBytes }] of this.shares) {
      await refuseUnreadable(owner, [...payloads.values()], sourceName, ifUnreadable)
      for (const replica of this.owners.replicasOf(owner))
        if (!(await isLikeItsPrimary(replica, owner)))
          await refuseUnreadableAtReplica(replica, owner, [...payloads.values()], sourceName)
      const warning =
        room === undefined
          ? await unknownRoom(owner)
          : refuseWithoutRoom(name, room, Math.round(sizeBytes), settings?.allowsEviction === true)
      if (this.server !== undefined && room !== undefined)
        await refuseLargerEncodings(this.server, owner, room, settings?.allowsEviction === true)
      const unmeasured = this.server && room && (await unmeasuredWarning(this.server, name, room))
      for (const text of [warning ?? unmeasured, await this.refuseEarlyExpiry(owner, [...payloads.values()])])
        if (text !== undefined) onEvent({ kind: 'warning', text })
    }
  }

  private async refuseEarlyExpiry(owner: TribNode, payloads: readonly Payload[]): Promise<Message | undefined> {
    if (this.server !== undefined) return refuseEarlyFieldExpiry(this.server, owner)
    if (payloads.some(({ dump }) => hasExpiringFields(dump))) await refuseEarlyRestoredFields(owner)
    return undefined
  }
}
