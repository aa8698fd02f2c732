import { describe, expect, it } from 'vitest'
import type { RespValue } from '../../../../src-main/resp/reply-value.ts'
import { databaseSizes } from '../../../../src-main/trib/databases.ts'
import type { MigrationEnds } from '../../../../src-main/trib/mover/atomic/atomic-server.ts'
import { redisMigration } from '../../../../src-main/trib/mover/atomic/redis-migration.ts'
import { valkeyMigration } from '../../../../src-main/trib/mover/atomic/valkey-migration.ts'
import type { TribNode } from '../../../../src-main/trib/trib-node.ts'

const SOURCE = '3a2b588ea8bf44759a535a44d83f8607803a021c'
const TARGET = '29f5851d50478a6b04821b2dc31d60c592450539'

describe('INFO keyspace', () => {
  it.each([
    ['Redis 3.0 to 7.2, Valkey 8', 'db0:keys=2,expires=1,avg_ttl=99800\r\n', [{ database: 0, keyCount: 2 }]],
    ['Redis 7.4 and later', 'db0:keys=2,expires=1,avg_ttl=0,subexpiry=0\r\n', [{ database: 0, keyCount: 2 }]],
    [
      'Valkey 9 with several databases',
      'db0:keys=2,expires=1,avg_ttl=99980,keys_with_volatile_items=0\r\ndb3:keys=1,expires=0,avg_ttl=0,keys_with_volatile_items=0\r\n',
      [
        { database: 0, keyCount: 2 },
        { database: 3, keyCount: 1 },
      ],
    ],
    ['an empty node', '', []],
  ])('of %s tells the keys of each database', async (_server, lines, sizes) => {
    expect(await databaseSizes(answering(bulk(`# Keyspace\r\n${lines}`)))).toEqual(sizes)
  })
})

describe('how atomic migrations stand', () => {
  it('is read from what Valkey 9.1 says at the source, the newest first', async () => {
    const reply = list(
      valkeyJob({
        name: 'aa3db0c4cab66001fc8c5185c9d78a112ecafe89',
        state: 'failed',
        message: 'Received error during handshake to target: -NOAUTH Authentication required.\r\n',
      }),
      valkeyJob({ name: '946eebcfd6961a8ab15993e724936dd255691769', state: 'success', message: '' }),
      valkeyJob({ name: 'c7cbd736a9e293c22bd28225cb84019d5987f268', state: 'snapshotting', message: '' }),
    )
    const reports = await valkeyMigration.reports(ends({ source: answering(reply) }))
    expect(reports.map(({ outcome }) => outcome)).toEqual(['failed', 'success', 'running'])
    expect(reports[0]).toMatchObject({
      name: 'aa3db0c4cab66001fc8c5185c9d78a112ecafe89',
      ranges: [[6000, 6001]],
      message: expect.stringContaining('NOAUTH') as string,
    })
  })

  it('is read from what Redis 8.4 says at the target, where a failed import is tried again', async () => {
    const reply = list(
      redisTask({ state: 'failed', last_error: 'timeout (state: connecting, rdb_channel_state: none)', retries: 2 }),
      redisTask({ state: 'completed', last_error: '', retries: 0 }),
      redisTask({ state: 'canceled', last_error: 'Cancelled due to user request', retries: 0 }),
    )
    const reports = await redisMigration.reports(ends({ target: answering(reply) }))
    expect(reports.map(({ outcome }) => outcome)).toEqual(['running', 'success', 'cancelled'])
    expect(reports[0]).toMatchObject({
      ranges: [
        [0, 100],
        [7, 7],
      ],
      retries: 2,
      message: expect.stringContaining('timeout') as string,
    })
  })
})

/** As CLUSTER GETSLOTMIGRATIONS of Valkey 9.1 writes it, in RESP2. */
function valkeyJob({ name, state, message }: { name: string; state: string; message: string }): RespValue {
  return fields({
    name,
    operation: 'EXPORT',
    slot_ranges: '6000-6001',
    target_node: TARGET,
    source_node: SOURCE,
    create_time: 1797572271,
    last_update_time: 1797572271,
    last_ack_time: 1797572271,
    state,
    message,
    cow_size: 0,
    remaining_repl_size: 0,
  })
}

/** As CLUSTER MIGRATION STATUS of Redis 8.4 writes it. */
function redisTask({ state, last_error, retries }: { state: string; last_error: string; retries: number }): RespValue {
  return fields({
    id: '24cf41718b20f7f05901743dffc40bc9b15db339',
    slots: '0-100 7-7',
    source: SOURCE,
    dest: TARGET,
    operation: 'import',
    state,
    last_error,
    retries,
    create_time: 1757934684000,
    start_time: 1757934684001,
    end_time: 1757934685000,
    write_pause_ms: 0,
  })
}

function fields(entries: Readonly<Record<string, string | number>>): RespValue {
  return list(
    ...Object.entries(entries).flatMap(([field, value]) => [
      bulk(field),
      typeof value === 'number' ? ({ type: 'integer', value: BigInt(value) } as const) : bulk(value),
    ]),
  )
}

function bulk(bytes: string): RespValue {
  return { type: 'bulk', bytes }
}

function list(...items: readonly RespValue[]): RespValue {
  return { type: 'array', items }
}

function answering(reply: RespValue): TribNode {
  return { name: 'node', send: async () => reply } as unknown as TribNode
}

function ends(nodes: Partial<Pick<MigrationEnds, 'source' | 'target'>>): MigrationEnds {
  const silent = answering({ type: 'nil' })
  return { source: silent, target: silent, ...nodes, sourceId: SOURCE, targetId: TARGET }
}
