import { ReplyError } from '../../reply-error.ts'
import { firstKey, type CommandSpec } from '../command.ts'
import { moveKey } from './helpers/key-place.ts'
import { isClusterMode, readDatabase, sameObject } from './helpers/other-database.ts'

export const move: CommandSpec = {
  name: 'move',
  arity: 3,
  flags: ['write', 'fast'],
  acl: ['keyspace'],
  keys: firstKey('RW', 'access', 'update'),
  doc: {
    summary: 'Moves a key to another database.',
    since: '1.0.0',
    group: 'generic',
    complexity: 'O(1)',
    syntax: 'key db',
  },
  run(ctx, args) {
    if (isClusterMode(ctx)) throw new ReplyError('ERR MOVE is not allowed in cluster mode')
    const key = args[1]!
    const target = readDatabase(ctx, args[2]!)
    if (target === ctx.db) throw sameObject()
    const moves = ctx.db.get(key) !== undefined && !target.has(key)
    if (moves) {
      moveKey({ db: ctx.db, key }, { db: target, key })
      ctx.db.notify('generic', 'move_from', key)
      target.notify('generic', 'move_to', key)
    }
    ctx.reply.integer(moves ? 1 : 0)
  },
}
