import type { Bytes } from '../../../../shared/bytes.ts'
import { integerFromText } from '../../../keyspace/integer-text.ts'
import type { Keyspace } from '../../../keyspace/keyspace.ts'
import { ReplyError } from '../../../reply-error.ts'
import type { CommandContext } from '../../context.ts'
import { notAnInteger } from '../../reply-errors.ts'

const INT32_MIN = -2147483648
const INT32_MAX = 2147483647

export const sameObject = (): ReplyError => new ReplyError('ERR source and destination objects are the same')

export function isClusterMode(ctx: CommandContext): boolean {
  return ctx.node.config.get('cluster-enabled') === 'yes'
}

/**
 * Reads the number of a database. In cluster mode, `databases` still sets the allowed range, although there is only database 0 (selectDb).
 * @throws ReplyError if the text is no 32-bit integer or the number is out of range
 */
export function readDatabaseIndex(ctx: CommandContext, text: Bytes): number {
  const index = integerFromText(text)
  if (index === undefined) throw notAnInteger()
  if (index < INT32_MIN || index > INT32_MAX) {
    throw new ReplyError(`ERR value is out of range, value must between ${INT32_MIN} and ${INT32_MAX}`)
  }
  const count = isClusterMode(ctx) ? 1 : ctx.node.databases.length
  if (index < 0 || index >= count) throw new ReplyError('ERR DB index is out of range')
  return Number(index)
}

/** The database with this number. Not for cluster mode, where only database 0 exists. @throws ReplyError like {@link readDatabaseIndex} */
export function readDatabase(ctx: CommandContext, text: Bytes): Keyspace {
  return ctx.node.databases[readDatabaseIndex(ctx, text)]!
}
