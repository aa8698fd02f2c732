import { ReplyError } from '../../reply-error.ts'
import { firstKey, type CommandSpec } from '../command.ts'
import { existingString } from '../string/helpers/string-key.ts'
import { readOperations } from './helpers/bitfield-operations.ts'
import { operate } from './bitfield.ts'

export const bitfieldRo: CommandSpec = {
  name: 'bitfield_ro',
  arity: -2,
  flags: ['readonly', 'fast'],
  acl: ['bitmap'],
  keys: firstKey('RO', 'access'),
  doc: {
    summary: 'Reads integers of any width within a string.',
    since: '6.0.0',
    group: 'bitmap',
    complexity: 'O(1) per operation',
    syntax: 'key [GET encoding offset [GET encoding offset ...]{get-block}]',
  },
  run(ctx, args) {
    const operations = readOperations(ctx, args)
    if (operations.some(({ kind }) => kind !== 'get'))
      throw new ReplyError('ERR BITFIELD_RO only supports the GET subcommand')
    const bytes = Buffer.from(existingString(ctx.db, args[1]!) ?? '', 'latin1')
    ctx.reply.array(operations.length)
    for (const operation of operations) operate(ctx, bytes, operation)
  },
}
