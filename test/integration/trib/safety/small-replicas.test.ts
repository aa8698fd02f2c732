import { describe, expect, it, onTestFinished } from 'vitest'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { startNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { namesIn, sizesOf, threePrimaries, writeMixed } from './filled-cluster.ts'
import { expectSuccess } from './move-lab.ts'

const KIND = 'redis-7.4'
const VALUE = 'x'.repeat(10_000)

async function withSmallReplicaOf(primary: number) {
  const three = await threePrimaries(KIND, 1, ['--repl-diskless-sync-delay', '0'])
  const { cluster } = three
  expectSuccess(
    await cluster.trib(
      'add-node',
      cluster.address(3),
      cluster.address(0),
      '--replica',
      '--master-id',
      cluster.ids[primary]!,
      '--yes',
    ),
  )
  await cluster.nodes[3]!.call('config', 'set', 'maxmemory', '6mb', 'maxmemory-policy', 'allkeys-lru')
  return { ...three, refusal: [1, expect.stringMatching(`Node ${cluster.address(3)} has .* left under maxmemory`)] }
}

describe.skipIf(isKindMissing(KIND, 'a small replica'))(
  'a primary whose replica would evict keys after a failover',
  () => {
    it('gets no slots, unless that is allowed', async () => {
      const { cluster, source, target, refusal } = await withSmallReplicaOf(1)
      await writeMixed(source, namesIn(100, 1000), VALUE)
      const move = (...more: string[]) =>
        cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '0-99', '--yes', ...more)
      const { code, stderr } = await move()
      expect([code, stderr]).toEqual(refusal)
      expect((await move('--allow-eviction')).stdout).toContain('It will evict keys')
      expect(await sizesOf(source, target)).toEqual([0, 1000])
    })

    it('gets no import', async () => {
      const { cluster, refusal } = await withSmallReplicaOf(0)
      const server = await startNode(KIND, (await freePorts(1))[0]!, ['--save', ''])
      onTestFinished(() => server.stop())
      await writeMixed(server, namesIn(100, 1000), VALUE)
      const { code, stderr } = await cluster.trib(
        'import',
        cluster.address(0),
        '--from',
        `127.0.0.1:${server.port}`,
        '--yes',
      )
      expect([code, stderr]).toEqual(refusal)
    })
  },
)
