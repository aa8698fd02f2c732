import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import type { Message } from '../../shared/message.ts'
import { keyText } from '../transcript/key-text.ts'
import type { LoadedNode } from '../cluster-view.ts'
import { scanKeys } from '../key-scan.ts'
import { backupMessages } from '../messages/backup.ts'
import { countSelected } from '../mover/slot-commands.ts'
import type { TribNode } from '../trib-node.ts'
import { readKeys } from './key-reader.ts'
import type { StoredKey } from './stored-key.ts'
import { keysInSlots } from '../slot-keys.ts'

const BATCH = 500
const NO_SLOTS: ReadonlySet<number> = new Set()

/** The keys that the primaries have in one database, including those in slots that are open or moving while they are read. */
export class ClusterKeys {
  readonly database: number
  /** Keys that were read from an importing node although the slot's owner sends no client there. */
  unreachableCount = 0
  private readonly primaries: readonly LoadedNode[]
  /** Keys that a node has listed, but redirects clients for, with that node. */
  private readonly elsewhere = new Map<Bytes, LoadedNode>()
  /** Those of them of which the slot's owner says that there is no such key. */
  private readonly denied = new Set<Bytes>()

  constructor(primaries: readonly LoadedNode[], database: number) {
    this.primaries = primaries
    this.database = database
  }

  /**
   * The keys that one of the primaries serves. What it has of slots that it imports may be copies, and is left for `readElsewhere`.
   * @throws TribRefusal, ConnectFailure
   */
  async *servedBy(primary: LoadedNode): AsyncGenerator<readonly StoredKey[]> {
    const node = await primary.node.inDatabase(this.database)
    for await (const keys of scanKeys(node)) {
      const { stored, elsewhere } = await readKeys(node, keys, NO_SLOTS)
      for (const key of elsewhere) this.elsewhere.set(key, primary)
      yield stored
    }
  }

  /**
   * Call this after all nodes have been read, because keys may have moved to one that was read before their owner.
   * @param saved the keys that are in the backup already
   * @returns whether there is anything left to read
   */
  async findElsewhere(saved: () => AsyncIterable<readonly StoredKey[]>): Promise<boolean> {
    for (const primary of this.primaries) {
      for (const { slot } of (await primary.node.view()).myself.importing)
        for (const key of await this.keysAt(primary, slot)) this.elsewhere.set(key, primary)
    }
    if (this.elsewhere.size > 0)
      for await (const keys of saved()) for (const { key } of keys) this.elsewhere.delete(key)
    return this.elsewhere.size > 0
  }

  /**
   * Those keys, from wherever they are now. The value at the slot's owner counts, as it does for clients.
   * @param lost is called with the name and node of each key that no client can reach
   */
  async *readElsewhere(lost: (sentence: Message) => void): AsyncGenerator<readonly StoredKey[]> {
    for (const isAsking of [false, true])
      for (const { node } of this.primaries) yield* this.readAt(await node.inDatabase(this.database), isAsking)
    // A key that was deleted or has expired is not lost. A key that its holder still has, but that no node serves, is.
    for (const [holder, own] of Map.groupBy(this.elsewhere.keys(), (key) => this.elsewhere.get(key)!)) {
      for (const [slot, keys] of Map.groupBy(own, keySlot)) {
        const there = new Set(await this.keysAt(holder, slot))
        for (const key of keys) if (there.has(key)) lost(backupMessages.unreachableKey(keyText(key), holder.node.name))
      }
    }
  }

  private async *readAt(node: TribNode, isAsking: boolean): AsyncGenerator<readonly StoredKey[]> {
    const keys = [...this.elsewhere.keys()]
    for (let at = 0; at < keys.length; at += BATCH) {
      const some = keys.slice(at, at + BATCH)
      const { stored, elsewhere } = await readKeys(node, some, isAsking ? new Set(some.map(keySlot)) : NO_SLOTS)
      for (const { key } of stored) this.elsewhere.delete(key)
      const redirected = new Set(elsewhere)
      if (isAsking) this.unreachableCount += stored.filter(({ key }) => this.denied.has(key)).length
      else for (const key of some) if (!redirected.has(key)) this.denied.add(key)
      yield stored
    }
  }

  private async keysAt({ node }: LoadedNode, slot: number): Promise<Bytes[]> {
    const holder = await node.inDatabase(this.database)
    const [count = 0] = await countSelected(holder, [slot])
    return count === 0 ? [] : (await keysInSlots(holder, [slot], [count]))[0]!
  }
}
