import type { Bytes } from '../../engine/bytes.ts'
import type { KeyOwners } from '../backup/key-owners.ts'
import { formatOf, leastMemoryBytes, typeOfPayload } from '../../engine/replication/rdb/payload-facts.ts'
import type { StoredKey } from '../backup/stored-key.ts'
import type { TribListener } from '../event.ts'
import { lookAtKeys } from '../key-sample.ts'
import { scanKeys } from '../key-scan.ts'
import { keySizes } from '../mover/big-keys.ts'
import type { MoveSettings } from '../mover/move-settings.ts'
import { PATIENT_MS } from '../mover/slot-commands.ts'
import { whatIsThere } from '../safe-deletion.ts'
import type { TribNode } from '../trib-node.ts'
import { areAlike, MOST_PAYLOAD_BYTES, refuseUnreadable, refuseUnreadableAtReplica, type Payload } from './readable.ts'
import { bytesPerKey, refuseWithoutRoom, roomAt, unknownRoom, type Room } from './room.ts'

/** What one primary would be sent. */
interface Share {
  /** One of each format. */
  readonly payloads: Map<string, Payload>
  readonly room: Room | undefined
  /** Of the keys that it lacks. Only measured if it has a limit. */
  sizeBytes: number
}

/** What a server needs for a key beside its name and value. */
const KEY_OVERHEAD_BYTES = 16
const SAMPLE_KEYS = 10_000

/** The preflight of keys that come from outside the cluster, by a restore or an import. */
export class IncomingKeys {
  /** How many keys of a server the cluster has already. An estimate if the server has more than are sampled. */
  presentCount = 0
  private readonly owners: KeyOwners
  private readonly shares: ReadonlyMap<TribNode, Share>

  private constructor(owners: KeyOwners, shares: ReadonlyMap<TribNode, Share>) {
    this.owners = owners
    this.shares = shares
  }

  /** @throws ConnectFailure */
  static async for(owners: KeyOwners): Promise<IncomingKeys> {
    const shares = await Promise.all(owners.nodes.map(async (node): Promise<[TribNode, Share]> => [node, { payloads: new Map(), room: await roomAt(node), sizeBytes: 0 }]))
    return new IncomingKeys(owners, new Map(shares))
  }

  /** @param present those of the keys that the owner has already */
  addStored(owner: TribNode, keys: readonly StoredKey[], present: ReadonlySet<Bytes>): void {
    const share = this.shares.get(owner)!
    for (const { key, dump } of keys) {
      const format = formatOf(dump)
      if (dump.length < (share.payloads.get(format)?.dump.length ?? Infinity)) share.payloads.set(format, { type: typeOfPayload(dump), dump })
      if (share.room !== undefined && !present.has(key)) share.sizeBytes += KEY_OVERHEAD_BYTES + key.length + leastMemoryBytes(dump)
    }
  }

  /** Adds the keys of a server's selected database, judging by a sample. @throws TribRefusal, ConnectFailure */
  async addServer(source: TribNode): Promise<void> {
    const names: Bytes[] = []
    for await (const keys of scanKeys(source)) if (names.push(...keys) >= SAMPLE_KEYS) break
    const scale = names.length < SAMPLE_KEYS ? 1 : (await source.databaseSize()) / names.length
    const sizes = await keySizes(source, names)
    const sample = (await lookAtKeys(source, names)).flatMap((one, i) => (one === undefined || one.type === 'none' ? [] : [{ ...one, sizeBytes: sizes[i]! }]))
    const usualBytes = sizes.includes(0) ? await bytesPerKey(source) : 0
    for (const [owner, own] of this.owners.group(sample)) {
      const share = this.shares.get(owner)!
      for (const [type, keys] of Map.groupBy(own.filter(({ sizeBytes }) => sizeBytes <= MOST_PAYLOAD_BYTES), (one) => one.type)) {
        const dump = await source.send(['DUMP', keys[0]!.key], PATIENT_MS)
        if (dump.type === 'bulk') share.payloads.set(type, { type, dump: dump.bytes })
      }
      const present = new Set(await whatIsThere(owner, own.map(({ key }) => key)))
      this.presentCount += Math.round(scale * present.size)
      if (share.room === undefined) continue
      for (const { key, sizeBytes } of own) if (!present.has(key)) share.sizeBytes += scale * (sizeBytes || usualBytes)
    }
  }

  /** @throws TribRefusal TARGET_REFUSES if a primary cannot load its keys, or has no room for them; ConnectFailure */
  async refuseUnfit(sourceName: string, { settings, onEvent }: { readonly settings?: MoveSettings | undefined; readonly onEvent: TribListener }): Promise<void> {
    for (const [owner, { payloads, room, sizeBytes }] of this.shares) {
      await refuseUnreadable(owner, [...payloads.values()], sourceName)
      for (const replica of this.owners.replicasOf(owner)) if (!(await areAlike(replica, owner))) await refuseUnreadableAtReplica(replica, [...payloads.values()], sourceName)
      const warning = room === undefined ? await unknownRoom(owner) : refuseWithoutRoom(owner.name, room, Math.round(sizeBytes), settings?.allowsEviction === true)
      if (warning !== undefined) onEvent({ kind: 'warning', text: warning })
    }
  }
}
