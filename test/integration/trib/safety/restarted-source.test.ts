import { describe, expect, it, onTestFinished } from 'vitest'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { startNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { namesIn, operationIn, sizesOf, threePrimaries, writeMixed } from './filled-cluster.ts'

const KIND = 'redis-7.4'

/** An import that its source's crash has stopped, and the empty server that has that address now. */
async function stoppedImport(options: readonly string[] = []) {
  const { cluster, source: owner } = await threePrimaries(KIND)
  const server = await startNode(KIND, (await freePorts(1))[0]!, ['--save', ''])
  onTestFinished(() => server.stop())
  await writeMixed(server, namesIn(5000, 3000))
  const importing = cluster.trib(
    'import',
    cluster.address(0),
    '--from',
    `127.0.0.1:${server.port}`,
    '--throttle',
    '200',
    '--yes',
    ...options,
  )
  await until('keys arrive', async () => (await sizesOf(owner))[0]! > 0, 30_000)
  await server.crash()
  const operationId = operationIn((await importing).stderr)
  const again = await startNode(KIND, server.port, ['--save', ''])
  onTestFinished(() => again.stop())
  return { cluster, owner, again, operationId }
}

describe.skipIf(isKindMissing(KIND, 'a source that restarts'))('an import', () => {
  it.each([[[]], [['--copy']]])(
    'is not verified by its resume if its source comes back empty (%j)',
    async (options) => {
      const { cluster, operationId } = await stoppedImport(options)
      const { stdout } = await cluster.trib('resume', operationId, '--yes')
      expect([stdout.includes('[OK] Verified'), stdout]).toEqual([
        false,
        expect.stringContaining('was restarted or replaced since this import began. It has 0 keys'),
      ])
    },
  )

  it.each(['resume', 'rollback'])(
    'leaves another server at that address alone in a %s, unless the user insists',
    async (command) => {
      const { cluster, owner, again, operationId } = await stoppedImport()
      await writeMixed(again, namesIn(5000, 50, 'other'))
      const sizes = await sizesOf(owner, again)
      const { code, stderr } = await cluster.trib(command, operationId, '--yes')
      expect([code, stderr, await sizesOf(owner, again)]).toEqual([
        1,
        expect.stringContaining('Make sure that it is the same server'),
        sizes,
      ])
      await cluster.trib(command, operationId, '--yes', '--accept-missing-keys')
      expect(await sizesOf(command === 'resume' ? again : owner)).toEqual([0])
    },
  )
})
