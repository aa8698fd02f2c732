import { expect, it, onTestFinished } from 'vitest'
import { refuseOtherRoute } from '../../../../src-main/trib/mover/route-probe.ts'
import { TribNode } from '../../../../src-main/trib/trib-node.ts'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { startNode } from '../../../tools/support/redis-nodes.ts'
import { variants } from '../../../tools/support/tier.ts'
import { describeOn } from '../on-kinds.ts'
import { sizesOf, threePrimaries } from './filled-cluster.ts'
import { expectSuccess, fillSlots } from './move-lab.ts'

describeOn(
  variants(['valkey-8', 'valkey-9'], 'valkey-9'),
  'a target of %s that announces an address to clients',
  (kind) => {
    it('gets its keys', async () => {
      const { cluster, source, target } = await threePrimaries(kind)
      await target.call('config', 'set', 'cluster-announce-client-ipv4', '127.0.0.1')
      await fillSlots(source, [0, 1], 10)
      expectSuccess(
        await cluster.trib(
          'reshard',
          cluster.address(0),
          '--to',
          cluster.ids[1]!,
          '--ranges',
          '0',
          '--migration',
          'keys',
          '--yes',
        ),
      )
      expect([await sizesOf(source, target), await source.text('info', 'commandstats')]).toEqual([
        [10, 10],
        expect.stringMatching(/cmdstat_migrate:.*failed_calls=1\b/),
      ])
    })

    it.each(['+info', '-info'])('is told from other servers before any key leaves its source (%s)', async (rule) => {
      const { source, target } = await threePrimaries(kind)
      const [otherPort, freePort] = (await freePorts(2)) as [number, number]
      const other = await startNode(kind, otherPort, ['--save', ''])
      onTestFinished(() => other.stop())
      await fillSlots(source, [0], 1)
      await target.call('acl', 'setuser', 'default', rule)
      const [from, to] = (await Promise.all(
        [source, target].map(({ port }) => TribNode.connect({ host: '127.0.0.1', port }, {})),
      )) as [TribNode, TribNode]
      onTestFinished(() => [from, to].forEach((node) => node.close()))
      const probe = (port: number): Promise<void> => refuseOtherRoute(from, to, { host: '127.0.0.1', port }, undefined)
      await probe(target.port)
      // The other server has the key at the second try.
      for (const port of [otherPort, otherPort, freePort, source.port])
        await expect(probe(port)).rejects.toThrow('does not reach')
      expect(await sizesOf(source, target)).toEqual([1, 0])
    })
  },
)
