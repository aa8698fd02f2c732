import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { deploymentOf } from '../../../../src-main/doctor/deployment.ts'
import { unresolvedEvents } from '../../../../src-main/doctor/logs/log-events.ts'
import { log, read } from './log-text.ts'

const MESSAGE = 'Cluster state changed: fail'
const LINE = `7:M 01 Mar 2026 12:00:00.250 # ${MESSAGE}`
const AT_MS = Date.UTC(2026, 2, 1, 12, 0, 0, 250)

describe('a log line', () => {
  it.each([
    ['file', LINE],
    ['file', `> > ${LINE}\r`],
    ['redis-1', `\x1b[36mredis-1  |\x1b[0m ${LINE}`],
    ['redis_1', `redis_1 | 2026-03-01T12:00:00.250123456Z ${LINE}`],
    ['redis-0/redis', `[pod/redis-0/redis] ${LINE}`],
    ['db1 redis-server', `Mar  1 12:00:00 db1 redis-server[7]: ${LINE}`],
    ['file', `I0301 12:00:00.250000      12 run.go:40] ${LINE}`],
    ['file', `2026-03-01T12:00:00.25Z stdout F ${LINE}`],
    ['a.log', `a.log:120:${LINE}`],
    ['file', `7:M 2026-03-01T14:00:00.250+02:00 # ${MESSAGE}`],
    ['file', `7:M ${AT_MS} # ${MESSAGE}`],
    ['file', `pid=7 role=primary timestamp="01 Mar 2026 12:00:00.250" level=warning message="${MESSAGE}"`],
    ['file', JSON.stringify({ pid: 7, role: 'primary', timestamp: '01 Mar 2026 12:00:00.250', message: MESSAGE })],
    ['file', JSON.stringify({ log: `${LINE}\n`, stream: 'stdout' })],
  ])('of %s is read from %s', (address, line) => {
    expect(read([line])).toMatchObject([{ address, role: 'primary', events: [{ kind: 'cluster-down', atMs: AT_MS }] }])
  })

  it.each([
    ['[7] 01 Mar 12:00:00.250 * MASTER <-> SLAVE sync: Finished with success', 'synced'],
    ['Unrecoverable error: corrupted cluster config file.', 'corrupt-nodes-conf'],
    ['Mar  1 12:00:00 db1 kernel: [ 12.5] Out of memory: Killed process 9 (redis-rdb-bgsav)', 'oom-killed'],
    ['Mar  1 12:00:00 db1 redis[7]: Connection with primary lost.', 'primary-lost'],
  ])('%s is %s', (line, kind) => {
    expect(read([line])[0].events).toMatchObject([{ kind }])
  })

  it('is not the output of a command', () => {
    expect(read(['role:master', '# Server', 'sentinel monitor a 10.0.0.1 6379 2', '1) "name"', ''])).toEqual([])
  })

  it('is no event if the server ended its own child, and no dropped replica if it closed a subscriber', () => {
    const closed = '0 M Client id=1 addr=a:1 fd=1 flags=P omem=9 closed for overcoming of output buffer limits.'
    expect(log('a', '0 M Background saving terminated by signal 10', closed).events).toMatchObject([
      { kind: 'other-failure', lineNumber: 2 },
    ])
  })

  it.each([
    "Unable to AUTH to MASTER: -ERR unknown command 'AUTH', with args beginning with: 'hunter2'",
    "== CRITICAL == This replica is sending an error to its master: 'hunter2' after processing the command 'set'",
    "Error loading ACL rule '>hunter2' for the user named 'a'",
    'Closing client that reached max query buffer length: id=1 (qbuf initial bytes: "hunter2")',
    "REPLICAOF a:1 enabled (user request from 'id=1 name=hunter2')",
    'Client id=1 addr=a:1 name=hunter2 flags=S omem=9 user=hunter2 closed for overcoming of output buffer limits.',
  ])('keeps nothing that a client sent: %s', (message) => {
    const { events } = log('a', `0 S ${message}`)
    expect(events).toHaveLength(1)
    expect(JSON.stringify(events)).not.toContain('hunter2')
  })

  it('may be damaged anywhere', async () => {
    const damaged = fc
      .tuple(fc.nat(60), fc.string({ unit: 'binary' }), fc.nat(60))
      .map(([to, text, from]) => LINE.slice(0, to) + text + LINE.slice(from))
    await fc.assert(
      fc.property(fc.array(damaged), (lines) => {
        const logs = read(lines)
        expect(JSON.parse(JSON.stringify(logs))).toEqual(logs)
      }),
    )
  })
})

describe('a log', () => {
  it('goes on after a restart, and over the new year', () => {
    const [only, ...others] = read([
      `7:M 31 Dec 23:59:59.000 # ${MESSAGE}`,
      '9:C 01 Jan 00:00:01.000 # oO0OoO0OoO0Oo Redis is starting',
      '9:M 01 Jan 00:00:02.000 # Cluster state changed: ok',
    ])
    expect(others).toEqual([])
    expect(only.lastAtMs! - only.events[0].atMs!).toBe(3000)
  })

  it('ends where another pid begins or time goes back', () => {
    expect(
      read([LINE, LINE.replace('7:', '8:'), LINE, LINE.replace('12:', '11:')]).map(({ lineCount }) => lineCount),
    ).toEqual([2, 1, 1])
  })

  it('folds repeats, but not across a cure', () => {
    const failed = '0 M Background saving error'
    expect(log('a', failed, failed, '0 M DB saved on disk', failed).events).toMatchObject([
      { count: 2, isResolved: true },
      { kind: 'saved' },
      { count: 1, isResolved: false },
    ])
  })

  it('drops the oldest events of a frequent kind, and keeps a rare one', () => {
    const votes = Array.from({ length: 500 }, (_, epoch) => `1 M Failover auth granted to a for epoch ${epoch}`)
    const { events, droppedCount } = log('a', `0 M ${MESSAGE}`, ...votes)
    expect([events[0].kind, events[1].value, droppedCount]).toEqual(['cluster-down', 300, 300])
  })

  it('has no open problem that is days old, or that was cured for that node', () => {
    const marked = (seconds: number, id: string) => `${seconds} M Marking node ${id} as failing (quorum reached).`
    const logs = [log('a', marked(-200_000, 'old'), marked(0, 'b'), marked(0, 'c'), '1 M Clear FAIL state for node b')]
    expect(unresolvedEvents(deploymentOf({ source: 'text', servers: [], logs }), 'node-failed')).toMatchObject([
      { nodeId: 'c', node: 'a' },
    ])
  })
})
