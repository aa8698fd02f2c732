import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { startNode, type TestNode, untilClusterOk } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { ImportProcess } from '../live-import/import-process.ts'
import { CLUSTER_ARGUMENTS, type TribCluster } from '../trib-cluster.ts'
import { fill, withServer } from './import-lab.ts'
import { expectSuccess } from './move-lab.ts'

const namesWith = (tag: string, count: number): string[] => Array.from({ length: count }, (_, i) => `{${tag}}${i}`)
const NAMES = namesWith('b', 3000)
const valuesAt = async (node: TestNode): Promise<unknown[]> => [
  ...new Set((await node.call('mget', ...NAMES)) as unknown[]),
]

/** The first primary comes back with what it has last saved. */
async function restartFirst({ nodes: [first, ...others] }: TribCluster): Promise<TestNode> {
  await first!.crash()
  const node = await startNode(first!.kind, first!.port, CLUSTER_ARGUMENTS, first!.folder)
  onTestFinished(() => node.stop())
  await untilClusterOk([node, ...others])
  return node
}

describe.skipIf(isKindMissing('redis-7.4', 'overwritten values that come back'))(
  'a primary that comes back with older data',
  () => {
    async function resumedImport(ownNames: readonly string[], ...options: string[]) {
      const { cluster, server, from } = await withServer()
      await Promise.all([fill(cluster.nodes[0]!, ownNames, 'former'), fill(server, NAMES, 'new')])
      await cluster.nodes[0]!.call('save')
      const running = new ImportProcess(
        [...from, '--replace', '--yes', '--throttle', '500', ...options],
        cluster.journalFolder,
      )
      await running.says('Migrating')
      await running.end('SIGINT')
      const owner = await restartFirst(cluster)
      const resume = (...more: string[]) =>
        cluster.trib('resume', running.operation!, '--yes', '--throttle', '100000', ...more)
      const { code, stdout, stderr } = await resume()
      return { owner, code, output: stdout + stderr, resume }
    }

    it('gets the keys of an import with --copy again', async () => {
      expect(await valuesAt((await resumedImport(NAMES, '--copy')).owner)).toEqual(['new'])
    })

    it('keeps an import that has moved them from being verified', async () => {
      expect((await resumedImport(NAMES)).output).toMatch(/the same value as before the import[^]*Not fully verified/)
    })

    it('does not hide the loss of imported keys behind its own in the same slot', async () => {
      const { code, output, resume } = await resumedImport(NAMES.map((name) => `${name}own`))
      expect([code, output]).toEqual([1, expect.stringMatching(/the cluster lacks \d+ keys that had arrived/)])
      expect(await resume('--accept-missing-keys')).toMatchObject({
        code: 0,
        stdout: expect.stringContaining('Not fully verified') as string,
      })
    })

    it('stops a restore, whose resume writes them again', async () => {
      const { cluster } = await withServer()
      const backup = join(cluster.journalFolder, 'backup')
      await Promise.all([fill(cluster.nodes[0]!, NAMES, 'new'), fill(cluster.nodes[1]!, namesWith('c', 15_000), 'new')])
      expectSuccess(await cluster.trib('backup', cluster.address(0), backup))
      await fill(cluster.nodes[0]!, NAMES, 'former')
      await cluster.nodes[0]!.call('save')
      const running = new ImportProcess(
        ['restore', cluster.address(1), backup, '--replace', '--yes', '--throttle', '2000'],
        cluster.journalFolder,
      )
      await until('the first has its keys', async () => (await valuesAt(cluster.nodes[0]!)).join() === 'new', 30_000)
      await cluster.nodes[1]!.call('client', 'pause', 60_000, 'write')
      const owner = await restartFirst(cluster)
      await cluster.nodes[1]!.call('client', 'unpause')
      expect([await running.end(), running.output]).toEqual([
        1,
        expect.stringContaining('have their former values again'),
      ])
      expectSuccess(await cluster.trib('resume', running.operation!, '--yes'))
      expect(await valuesAt(owner)).toEqual(['new'])
    })
  },
)
