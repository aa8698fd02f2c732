import { describe, expect, it } from 'vitest'
import type { RespValue } from '../../../../src-main/resp/reply-value.ts'
import { CommandTable } from '../../../../src-main/client/commands/command-table.ts'
import { isKnownToLook, refusalOf } from '../../../../src-main/client/commands/command-effect.ts'

const FLAGS: Readonly<Record<string, string>> = {
  get: 'readonly fast',
  set: 'write',
  psync: 'admin readonly',
  shutdown: 'admin',
  pfcount: 'readonly may_replicate',
  publish: 'pubsub',
  eval: 'noscript',
  fcall: 'may_replicate',
  object: '',
  config: 'admin',
  newer: 'may_replicate',
}
const text = (bytes: string): RespValue => ({ type: 'bulk', bytes })
const TABLE = CommandTable.fromReply({
  type: 'array',
  items: Object.entries(FLAGS).map(([name, flags]) => ({
    type: 'array',
    items: [text(name), text(''), { type: 'array', items: flags.split(' ').map(text) }],
  })),
})
const sent = (name: string, why: string): string => `${name} was not sent: this connection is read-only, and ${why}.`
const ONLY_LOOK = 'this subcommand may change something'

describe('a read-only connection', () => {
  it.each([
    'get k',
    'GET k',
    'pfcount k',
    'object x',
    'monitor',
    'auth x',
    'HELLO 3',
    'multi',
    'exec',
    'subscribe c',
    'config get x',
    'CONFIG',
    'client list',
    'cluster nodes',
    'cluster migration status',
    'acl log',
    'acl whoami',
    'sentinel config get x',
    'memory usage k',
    'slowlog get',
    'script exists x',
    'function list',
    'latency doctor',
    'debug object k',
  ])('sends %s', (line) => {
    expect(refusalOf(line.split(' '), TABLE)).toBeUndefined()
  })

  it.each([
    ['set k v', sent('SET', 'it writes (COMMAND says: write)')],
    ['psync ? -1', sent('PSYNC', 'it manages the server (COMMAND says: admin)')],
    ['shutdown', sent('SHUTDOWN', 'it manages the server (COMMAND says: admin)')],
    ['config set x y', sent('CONFIG', ONLY_LOOK)],
    ['client kill x', sent('CLIENT', ONLY_LOOK)],
    ['acl log reset', sent('ACL', ONLY_LOOK)],
    ['acl LOG RESET', sent('ACL', ONLY_LOOK)],
    ['cluster migration start', sent('CLUSTER', ONLY_LOOK)],
    ['cluster failover', sent('CLUSTER', ONLY_LOOK)],
    ['sentinel config set x', sent('SENTINEL', ONLY_LOOK)],
    ['debug sleep 1', sent('DEBUG', ONLY_LOOK)],
    ['publish c m', sent('PUBLISH', 'it may write or send messages to applications')],
    ['eval x 0', sent('EVAL', 'it may write or send messages to applications')],
    ['newer x', sent('NEWER', 'it may write or send messages to applications')],
    ['renamed x', sent('RENAMED', 'this node does not know the command, so its effect is unknown')],
    [`${'x'.repeat(70)}`, sent('X'.repeat(64), 'this node does not know the command, so its effect is unknown')],
  ])('does not send %s', (line, refusal) => {
    expect(refusalOf(line.split(' '), TABLE)).toBe(refusal)
  })

  it('sends only what looks on every server where the node does not tell what its commands do', () => {
    const why = 'the server does not say what its commands do (this user may not run COMMAND)'
    for (const table of [undefined, CommandTable.fromReply({ type: 'nil' })])
      expect([refusalOf(['GET', 'k'], table), refusalOf(['PING'], table), refusalOf(['INFO'], table)]).toEqual([
        sent('GET', why),
        undefined,
        undefined,
      ])
    expect(refusalOf([], undefined)).toBe(sent('', why))
  })

  it('knows by itself what only looks', () => {
    expect(
      [
        'ping',
        'cluster nodes',
        'cluster',
        'cluster failover',
        'get k',
        'acl log',
        'acl log reset',
        'sentinel config get',
      ].map((line) => isKnownToLook(line.split(' '))),
    ).toEqual([true, true, true, false, false, true, false, true])
    expect(isKnownToLook([])).toBe(false)
  })
})
