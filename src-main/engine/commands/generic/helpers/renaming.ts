import type { Bytes } from '../../../../shared/bytes.ts'
import type { CommandContext } from '../../context.ts'
import { noSuchKey } from '../../reply-errors.ts'
import { moveKey } from './key-place.ts'

/**
 * Renames a key, with its expiry. Returns false if `onlyIfAbsent` is set and the new name is taken.
 * @throws ReplyError if there is no such key (renameGenericCommand)
 */
export function renameKey(ctx: CommandContext, from: Bytes, to: Bytes, onlyIfAbsent: boolean): boolean {
  const { db } = ctx
  if (db.get(from) === undefined) throw noSuchKey()
  if (from === to) return !onlyIfAbsent
  if (onlyIfAbsent && db.has(to)) return false
  moveKey({ db, key: from }, { db, key: to })
  db.notify('generic', 'rename_from', from)
  db.notify('generic', 'rename_to', to)
  return true
}
