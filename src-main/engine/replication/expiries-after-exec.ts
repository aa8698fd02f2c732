import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import type { Keyspace } from '../keyspace/keyspace.ts'
import { HashValue } from '../keyspace/types/hash-value.ts'
import { fieldExpiryCommands } from './field-expiry-commands.ts'

/*
 * A replica discards a whole transaction if it doesn't know one of its commands, and those before Redis 7.4 and Valkey 9 know none that
 * changes a field's expiry. So replicas get a transaction without them, and then the expiries as the transaction has left them.
 */

interface Change {
  readonly dbIndex: number
  readonly args: readonly Bytes[]
}

/** The position of the first field in each of the commands. */
const FIRST_FIELD: ReadonlyMap<string, number> = new Map([
  ['hpexpireat', 5],
  ['hpersist', 4],
])
const TO_OTHER_KEY: ReadonlySet<string> = new Set(['rename', 'renamenx', 'copy'])
const TO_OTHER_DATABASE: ReadonlySet<string> = new Set(['move', 'swapdb', 'copy'])

export function changesFieldExpiry({ args }: Change): boolean {
  return FIRST_FIELD.has(asciiLower(args[0]!))
}

/** The commands that replace a finished transaction's changes of expiries, wherever it has moved or copied their hashes since. */
export function* expiriesAfter(transaction: readonly Change[], databases: readonly Keyspace[]): Generator<Change> {
  const fieldsByKey = changedFields(transaction)
  const mayBeAnywhere = transaction.some(({ args }) => TO_OTHER_DATABASE.has(asciiLower(args[0]!)))
  for (const dbIndex of mayBeAnywhere ? databases.keys() : new Set(transaction.map((change) => change.dbIndex)))
    for (const [key, fields] of fieldsByKey) {
      const hash = databases[dbIndex]!.slots.get(keySlot(key), key)
      if (!(hash instanceof HashValue)) continue
      const lasting = [...fields].filter((field) => hash.has(field) && hash.expiresAtMs(field) === undefined)
      if (lasting.length > 0) yield { dbIndex, args: ['HPERSIST', key, 'FIELDS', String(lasting.length), ...lasting] }
      for (const args of fieldExpiryCommands(key, hash, fields)) yield { dbIndex, args }
    }
}

function changedFields(transaction: readonly Change[]): Map<Bytes, Set<Bytes>> {
  const fieldsByKey = new Map<Bytes, Set<Bytes>>()
  const add = (key: Bytes, fields: Iterable<Bytes>): void => {
    const known = fieldsByKey.get(key) ?? new Set<Bytes>()
    for (const field of fields) known.add(field)
    fieldsByKey.set(key, known)
  }
  for (const { args } of transaction) {
    const name = asciiLower(args[0]!)
    if (FIRST_FIELD.has(name)) add(args[1]!, args.slice(FIRST_FIELD.get(name)))
    else if (TO_OTHER_KEY.has(name) && fieldsByKey.has(args[1]!)) add(args[2]!, fieldsByKey.get(args[1]!)!)
  }
  return fieldsByKey
}
