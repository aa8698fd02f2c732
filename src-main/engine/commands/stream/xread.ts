import type { CommandSpec } from '../command.ts'
import { streamKeyIndexes } from './helpers/read-options.ts'
import { readStreams } from './helpers/reading.ts'

export const xread: CommandSpec = {
  name: 'xread',
  arity: -4,
  flags: ['readonly', 'blocking', 'movablekeys'],
  acl: ['stream'],
  keys: [
    {
      notes: 'A group or consumer may be named `STREAMS`, too.',
      flags: ['RO', 'access', 'incomplete'],
      begin: { keyword: 'STREAMS', startFrom: 1 },
      find: { lastKey: -1, step: 1, limit: 2 },
    },
  ],
  findKeys: streamKeyIndexes,
  doc: {
    summary: 'Reads entries of several streams beyond the ids given, and waits for some if asked to.',
    since: '5.0.0',
    group: 'stream',
    syntax: '[COUNT count] [BLOCK milliseconds] <STREAMS key [key ...] id [id ...]>{streams}',
  },
  run: (ctx, args) => readStreams(ctx, args, false),
}
