import { setTimeout as delay } from 'node:timers/promises'
import { describe, expect, it, onTestFinished } from 'vitest'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { startRelay } from '../../../tools/support/tcp-relay.ts'
import { until } from '../../../tools/support/until.ts'
import { operationIn, threePrimaries } from './filled-cluster.ts'
import { fillSlots, startMove, unfinished } from './move-lab.ts'

/** With the source's last word before the target takes over, and the setting that limits its pause. */
const SERVERS = [
  ['redis-8.8', 'STREAM-EOF', 'cluster-slot-migration-write-pause-timeout'],
  ['valkey-9', 'FAILOVER-GRANTED', 'cluster-manual-failover-timeout'],
] as const

/** Begins a move, and resolves when its target hangs at the hand-off. */
async function hangAtHandOff([kind, lastWord, setting]: (typeof SERVERS)[number]) {
  const { cluster, source, target } = await threePrimaries(kind, 0, [
    '--cluster-node-timeout',
    '30000',
    `--${setting}`,
    '1000',
  ])
  let isFrozen = false
  const freeze = (chunk: Buffer): void => {
    if (!isFrozen && chunk.includes(lastWord)) isFrozen = target.process.child.kill('SIGSTOP')
  }
  onTestFinished(() => void target.process.child.kill('SIGCONT'))
  for (const [node, other] of [
    [source, target],
    [target, source],
  ] as const) {
    const relay = await startRelay(node.port, 0, '127.0.0.1', freeze)
    onTestFinished(() => relay.close())
    await node.call(
      'config',
      'set',
      'cluster-announce-bus-port',
      node.port + 10_000,
      'cluster-announce-port',
      relay.port,
    )
    await until(
      'the other knows the new port',
      async () => (await other.text('cluster', 'nodes')).includes(`:${relay.port}@`),
      30_000,
    )
  }
  await fillSlots(source, [3300], 10)
  const move = await startMove(cluster, '3300')
  await until('the target hangs', () => isFrozen, 60_000)
  return { cluster, source, target, move }
}

describe.skipIf(SERVERS.some(([kind]) => isKindMissing(kind, 'a late hand-off'))).each(SERVERS)(
  'on %s, a target that hangs at the hand-off until its source takes writes again',
  (...server) => {
    it('is no success', async () => {
      const { cluster, source, target, move } = await hangAtHandOff(server)
      expect(await source.call('set', 'b', 'acknowledged')).toBe('OK')
      target.process.child.kill('SIGCONT')
      const { code, stderr } = await move.ended
      expect([code, stderr]).toEqual([1, expect.stringContaining('Those writes may be lost')])
      expect((await cluster.trib('resume', operationIn(stderr), '--yes')).stdout).not.toContain('[OK] Verified')
    })

    it('is no success after trib was killed meanwhile', async () => {
      const { cluster, source, target, move } = await hangAtHandOff(server)
      move.child.kill('SIGKILL')
      await move.ended
      expect(await source.call('set', 'b', 'acknowledged')).toBe('OK')
      await delay(300)
      target.process.child.kill('SIGCONT')
      await until('the target serves the slot', async () => (await target.call('exists', 'b')) === 0)
      const { stdout, stderr } = await cluster.trib('resume', await unfinished(cluster), '--yes')
      expect(stdout).toContain('Those writes may be lost')
      // Redis keeps the slot's keys at the source.
      expect(stdout + stderr).toMatch(server[0] === 'valkey-9' ? /Not fully verified/ : /Verification failed/)
    })
  },
)
