import type { Keyspace } from '../../../keyspace/keyspace.ts'
import type { CommandContext } from '../../context.ts'
import type { Bytes } from '../../../../shared/bytes.ts'
import { isKeyword } from '../../arguments/keyword.ts'
import { syntaxError } from '../../reply-errors.ts'

/**
 * Checks the option of FLUSHDB and FLUSHALL. SYNC and ASYNC make no difference here: emptying the dataset is quick, and the garbage collector frees
 * the values later.
 * @throws ReplyError for anything else (getFlushCommandFlags)
 */
export function checkFlushMode(args: readonly Bytes[]): void {
  if (args.length > 2) throw syntaxError()
  if (args.length === 2 && !isKeyword(args[1], 'sync') && !isKeyword(args[1], 'async')) throw syntaxError()
}

/** Empties a database. Redis counts its keys as freed in the background, unless a transaction or script has to wait for that (flushCommandCommon). */
export function flush({ client, node }: CommandContext, db: Keyspace, args: readonly Bytes[]): void {
  const count = db.clear()
  if (isKeyword(args[1], 'async') || isKeyword(args[0], client.lastCommand)) node.stats.lazilyFreedValues += count
}
