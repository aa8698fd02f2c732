import { describe, expect, it } from 'vitest'
import { logMessages } from '../../../../src-main/doctor/messages/log.ts'
import { stalledPrimary } from '../../../../src-main/doctor/rules/server/stalled-primary.ts'
import { findingsOf, server, snapshot } from '../../../tools/support/snapshots.ts'
import { log } from '../logs/log-text.ts'

const NOW_MS = Date.UTC(2026, 2, 1)
const config = { 'cluster-node-timeout': 5000, 'lazyfree-lazy-user-del': 'no', 'lazyfree-lazy-eviction': 'no' }
const ofNode = (parts) =>
  findingsOf(snapshot([server('a:1', { info: { cluster_enabled: 1 }, config, ...parts })], { takenAtMs: NOW_MS }), [
    stalledPrimary,
  ])
const ofLogs = (...logs) => findingsOf(snapshot([], { logs }), [stalledPrimary])
const slow = (durationMs: number, atMs = NOW_MS) => ({ slowCommands: [{ name: 'DEL', durationMs, atMs }] })

describe('stalled-primary', () => {
  it('offers a longer timeout and a lazy DEL for a slow one, but no lazy eviction', () => {
    const commands = ofNode(slow(2500))[0].remedy.flatMap((step) => step.commands ?? [])
    expect(commands.map(({ args }) => args.join(' '))).toEqual([
      'CONFIG SET cluster-node-timeout 8000',
      'CONFIG SET lazyfree-lazy-user-del yes',
    ])
  })

  it('ignores short stalls, old ones, and servers that nothing replaces', () => {
    expect([slow(2499), slow(9000, 0), { ...slow(9000), info: {} }].flatMap(ofNode)).toEqual([])
  })

  it('warns of delayed fsyncs only while they grow', () => {
    const info = { aof_delayed_fsync: 4 }
    expect(ofNode({ info })).toMatchObject([{ severity: 'info' }])
    expect(ofNode({ info, earlier: { info: { aof_delayed_fsync: 3 }, elapsedMs: 1000 } })).toMatchObject([
      { severity: 'warning' },
    ])
  })

  it('blames the disk for a failover in the log of the old primary, unless it restarted', () => {
    const fsync = '0 M Asynchronous AOF fsync is taking too long (disk is busy?).'
    const demoted = '30 M Configuration change detected. Reconfiguring myself as a replica of R'
    expect(ofLogs(log('p', fsync, demoted))).toMatchObject([
      { summary: logMessages.replacedAlive('p'), cause: logMessages.diskCause },
    ])
    expect(ofLogs(log('p', fsync, '29 M Ready to accept connections', demoted))).toMatchObject([
      { summary: logMessages.diskStalls('p') },
    ])
  })
})
