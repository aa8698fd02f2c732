import { describe, expect, it } from 'vitest'
import { replicationFactsIn } from '../../../../src-main/topology/replication/replication-info.ts'
import type { ReplicationFacts } from '../../../../src-main/topology/replication/replication-data.ts'
import { resyncOf } from '../../../../src-main/topology/replication/resync.ts'

const [OLD, NEW, OTHER] = ['a', 'b', 'c'].map((digit) => digit.repeat(40)) as [string, string, string]
/** Took over at offset 500, and holds the bytes 401 to 1000. */
const primary: ReplicationFacts = {
  historyId: NEW,
  earlier: { historyId: OLD, untilOffset: 501 },
  offset: 1000,
  backlog: { sizeBytes: 600, heldBytes: 600, firstOffset: 401 },
  resyncs: { full: 0, partial: 0 },
  link: undefined,
}

describe('what a replica gets when it comes back', () => {
  it.each([
    ['what it missed, as long as the backlog has it', NEW, 400, { how: 'partial', why: 'backlog', missedBytes: 600 }],
    ['nothing, if it missed nothing', NEW, 1000, { how: 'partial', why: 'backlog', missedBytes: 0 }],
    ['everything, once a byte of that is gone', NEW, 399, { how: 'full', why: 'overrun', missedBytes: 601 }],
    ['everything, if it has more than the primary', NEW, 1001, { how: 'full', why: 'ahead', missedBytes: 0 }],
    [
      'what it missed, if it copied the old primary until the failover',
      OLD,
      500,
      { how: 'partial', why: 'failover', missedBytes: 500 },
    ],
    [
      'everything, if it copied the old primary for longer',
      OLD,
      501,
      { how: 'full', why: 'history', missedBytes: undefined },
    ],
    [
      'everything, if its data comes from elsewhere',
      OTHER,
      500,
      { how: 'full', why: 'history', missedBytes: undefined },
    ],
  ] as const)('is %s', (_, historyId, offset, resync) => {
    expect(resyncOf({ historyId, offset }, primary)).toEqual(resync)
  })

  it('is everything without a backlog', () => {
    expect(resyncOf({ historyId: NEW, offset: 900 }, { ...primary, backlog: undefined })).toEqual({
      how: 'full',
      why: 'no-backlog',
      missedBytes: 100,
    })
  })
})

describe('the replication section of INFO', () => {
  const factsOf = (text: string): ReplicationFacts | undefined =>
    replicationFactsIn(new Map(text.split('\n').map((line) => line.split(':') as [string, string])))

  it('tells how much of a full copy has arrived', () => {
    const copying =
      'role:slave\nmaster_link_status:down\nmaster_sync_in_progress:1\nmaster_sync_total_bytes:200\nmaster_sync_read_bytes:50\nmaster_link_down_since_seconds:3\nslave_repl_offset:0\nslave_read_only:1'
    expect(factsOf(copying)?.link).toEqual({
      state: 'sync',
      silentSeconds: undefined,
      downSeconds: 3,
      copied: 0.25,
      isReadOnly: true,
      next: undefined,
    })
    expect(factsOf(copying.replace('total_bytes:200', 'total_bytes:0'))?.link?.copied).toBeUndefined()
  })

  it('may be missing, odd or from an old version', () => {
    expect(factsOf('redis_version:7.0.15')).toBeUndefined()
    expect(
      factsOf('role:master\nmaster_replid:odd\nmaster_repl_offset:-1\nrepl_backlog_active:1\nrepl_backlog_size:x'),
    ).toEqual({
      historyId: '',
      earlier: undefined,
      offset: 0,
      backlog: undefined,
      resyncs: { full: 0, partial: 0 },
      link: undefined,
    })
  })
})

describe('each field of that section', () => {
  const FIELDS = {
    role: 'master',
    master_replid: NEW,
    master_replid2: OLD,
    second_repl_offset: '501',
    master_repl_offset: '1000',
    slave_repl_offset: '990',
    sync_full: '2',
    sync_partial_ok: '3',
    repl_backlog_active: '1',
    repl_backlog_size: '800',
    repl_backlog_histlen: '600',
    repl_backlog_first_byte_offset: '401',
    master_last_io_seconds_ago: '4',
    master_link_down_since_seconds: '9',
    master_sync_total_bytes: '10',
    master_sync_read_bytes: '11',
    slave_read_only: '0',
  }
  const FACTS = {
    ...primary,
    backlog: { sizeBytes: 800, heldBytes: 600, firstOffset: 401 },
    resyncs: { full: 2, partial: 3 },
  }

  it.each<[Record<string, string>, object]>([
    [{}, {}],
    [{ master_replid2: '0'.repeat(40) }, { earlier: undefined }],
    [{ second_repl_offset: '-1' }, { earlier: undefined }],
    [{ repl_backlog_active: '0' }, { backlog: undefined }],
    [{ repl_backlog_size: '1mb' }, { backlog: undefined }],
    [{ repl_backlog_histlen: '' }, { backlog: undefined }],
    [{ repl_backlog_first_byte_offset: '' }, { backlog: undefined }],
    [
      { role: 'slave', master_link_status: 'up' },
      { offset: 990, link: { state: 'connected', silentSeconds: 4, isReadOnly: false } },
    ],
    [
      { role: 'slave', master_link_status: 'down' },
      { offset: 990, link: { state: 'connect', downSeconds: 9, isReadOnly: false } },
    ],
    [
      { role: 'slave', master_sync_in_progress: '1' },
      { offset: 990, link: { state: 'sync', downSeconds: 9, copied: 1, isReadOnly: false } },
    ],
  ])('changes only what it is about: %j', (fields, facts) => {
    expect(replicationFactsIn(new Map(Object.entries({ ...FIELDS, ...fields })))).toEqual({ ...FACTS, ...facts })
  })
})
