import { describe, expect, it, onTestFinished } from 'vitest'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { startNode, untilClusterOk } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { operationIn, sizesOf, threePrimaries } from './filled-cluster.ts'
import { withServer } from './import-lab.ts'
import { expectSuccess, fillSlots, startMove } from './move-lab.ts'

const WHAT = 'users who lack a command'

/** Resolves when the slot has been read, and its copies wait at the target. */
async function whileCopying(rule: string) {
  const { cluster, source, target } = await threePrimaries('redis-7.4')
  await fillSlots(source, [0], 100)
  await source.call('acl', 'setuser', 'default', rule)
  await target.call('client', 'pause', 30_000, 'write')
  const { ended } = await startMove(cluster, '0')
  await until('the copies wait', async () => /flags=\w*b.*cmd=restore/.test(await target.text('client', 'list')))
  const deleteTen = async (): Promise<unknown> =>
    source.call('unlink', ...((await source.call('cluster', 'getkeysinslot', 0, 10)) as string[]))
  return { cluster, source, target, ended, deleteTen }
}

describe.skipIf(isKindMissing('redis-7.4', WHAT))(
  'a key that a client deletes after it was copied stays deleted',
  () => {
    it.each(['-eval', '-del', '-exists'])('in a move by a user with %s', async (rule) => {
      const { source, target, ended, deleteTen } = await whileCopying(rule)
      await deleteTen()
      await target.call('client', 'unpause')
      expectSuccess(await ended)
      expect(await sizesOf(source, target)).toEqual([0, 90])
    })

    it('if the cluster is down at the hand-over', async () => {
      const { cluster, source, target, ended, deleteTen } = await whileCopying('on')
      await deleteTen()
      await source.call('cluster', 'delslots', 5000)
      await until('it is down', async () => (await source.text('cluster', 'info')).includes('cluster_state:fail'))
      await target.call('client', 'unpause')
      const { code, stderr } = await ended
      expect([code, stderr]).toEqual([1, expect.stringContaining('does not say which keys it has: CLUSTERDOWN')])
      await source.call('cluster', 'addslots', 5000)
      await untilClusterOk([source, target])
      expectSuccess(await cluster.trib('resume', operationIn(stderr), '--yes'))
      expect(await sizesOf(source, target)).toEqual([0, 90])
    })
  },
)

it.skipIf(isKindMissing('redis-6.2', WHAT))(
  'a live import from Redis 6.2 keeps expiring keys for a user without TIME',
  async () => {
    const { cluster, source: owner } = await threePrimaries('redis-6.2')
    const server = await startNode('redis-6.2', (await freePorts(1))[0]!, ['--save', ''])
    onTestFinished(() => server.stop())
    await server.call('set', '{b}', 'session', 'ex', 9000)
    await server.call('acl', 'setuser', 'default', '-time')
    expectSuccess(
      await cluster.trib('import', cluster.address(0), '--from', `127.0.0.1:${server.port}`, '--live', '--yes'),
    )
    expect(await owner.call('ttl', '{b}')).toBeGreaterThan(8900)
  },
)

it.skipIf(isKindMissing('redis-7.4', WHAT))('a live import by a user without DBSIZE ends, and says why', async () => {
  const { cluster, server, from } = await withServer()
  await server.call('set', 'key', 'value')
  await server.call('acl', 'setuser', 'default', '-dbsize')
  expect(await cluster.trib(...from, '--live', '--yes')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('replied to DBSIZE: NOPERM'),
  })
})
