import { formatOf, typeOfPayload } from '../../engine/replication/rdb/payload-facts.ts'
import { valueOfDump } from '../../keys/bulk/dump-value.ts'
import { fieldExpiriesOf, type Value } from '../../keys/bulk/piece.ts'
import type { Message } from '../../shared/message.ts'
import { backupMessages } from '../messages/backup.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { lacksFieldExpiry, type Readability, readabilityAt } from '../preflight/readable.ts'
import { TribRefusal } from '../refusal.ts'
import { keyText } from '../transcript/key-text.ts'
import type { TribNode } from '../trib-node.ts'
import type { KeyOwners } from './key-owners.ts'
import type { StoredKey } from './stored-key.ts'

/** Finds the dumps of a backup that a primary can't load, and makes sure that commands can write their values. */
export class ForeignDumps {
  /** How many streams have pending entries whose messages are deleted. No command writes those. */
  lossyStreamCount = 0
  readonly #owners: KeyOwners
  readonly #folder: string
  /** By node and format. */
  readonly #readability = new Map<string, Readability>()
  readonly #withFieldExpiry = new Set<TribNode>()
  #keyCount = 0
  #hasStreams = false

  constructor(owners: KeyOwners, folder: string) {
    this.#owners = owners
    this.#folder = folder
  }

  get remarks(): Message[] {
    if (this.#keyCount === 0) return []
    return [
      backupMessages.restoredByCommands(this.#keyCount),
      ...(this.#hasStreams ? [backupMessages.streamsByCommands] : []),
      ...(this.lossyStreamCount > 0 ? [backupMessages.pendingLost(this.lossyStreamCount)] : []),
    ]
  }

  /** @throws TribRefusal TARGET_REFUSES for a value that can be written in neither way; ConnectFailure */
  async among(owner: TribNode, keys: readonly StoredKey[]): Promise<Set<StoredKey>> {
    const foreign = new Set<StoredKey>()
    for (const one of keys) {
      const id = `${owner.name} ${formatOf(one.dump)}`
      if (!this.#readability.has(id))
        this.#readability.set(id, await readabilityAt(owner, [{ type: typeOfPayload(one.dump), dump: one.dump }]))
      const found = this.#readability.get(id)!
      if (typeof found === 'string') continue
      await this.#refuseUnwritable(owner, one, found)
      foreign.add(one)
    }
    this.#keyCount += foreign.size
    return foreign
  }

  async #refuseUnwritable(
    owner: TribNode,
    { key, dump }: StoredKey,
    { type, reply }: Exclude<Readability, string>,
  ): Promise<void> {
    const value = valueOfDump(dump)
    if (value === undefined)
      throw new TribRefusal('TARGET_REFUSES', [
        preflightMessages.typeUnreadable(owner.name, type, this.#folder, reply),
        backupMessages.noCommandsFor(keyText(key)),
      ])
    this.#hasStreams ||= value.form === 'stream'
    if (hasDeletedPending(value)) this.lossyStreamCount++
    if (this.#withFieldExpiry.has(owner) || fieldExpiriesOf(value).length === 0) return
    for (const node of [owner, ...this.#owners.replicasOf(owner)])
      if (await lacksFieldExpiry(node))
        throw new TribRefusal('TARGET_REFUSES', [backupMessages.fieldsCannotExpire(node.name, keyText(key))])
    this.#withFieldExpiry.add(owner)
  }
}

function hasDeletedPending(value: Value): boolean {
  if (value.form !== 'stream') return false
  const ids = new Set(value.entries.map(([id]) => id))
  return value.state?.groups.some(({ pending }) => pending.some(([id]) => !ids.has(id))) === true
}
