import { describe, expect, it, onTestFinished } from 'vitest'
import { freePorts } from '../../support/free-ports.ts'
import { startNode } from '../../support/redis-nodes.ts'
import { isKindMissing } from '../../support/server-kinds.ts'
import { until } from '../../support/until.ts'
import { namesIn, operationIn, sizesOf, threePrimaries, writeMixed } from './filled-cluster.ts'

const KIND = 'redis-7.4'

describe.skipIf(isKindMissing(KIND, 'a source that restarts'))('an import whose source comes back empty', () => {
  it.each([[[]], [['--copy']]])('is not verified by its resume (%j)', async (options) => {
    const { cluster, source: owner } = await threePrimaries(KIND)
    const server = await startNode(KIND, (await freePorts(1))[0]!, ['--save', ''])
    onTestFinished(() => server.stop())
    await writeMixed(server, namesIn(5000, 3000))
    const importing = cluster.trib('import', cluster.address(0), '--from', `127.0.0.1:${server.port}`, '--throttle', '200', '--yes', ...options)
    await until('keys arrive', async () => (await sizesOf(owner))[0]! > 0, 30_000)
    await server.crash()
    const { stderr } = await importing
    const again = await startNode(KIND, server.port, ['--save', ''])
    onTestFinished(() => again.stop())
    const { stdout } = await cluster.trib('resume', operationIn(stderr), '--yes')
    expect([stdout.includes('[OK] Verified'), stdout]).toEqual([false, expect.stringContaining('was restarted during this import. It had 3000 keys at first')])
  })
})
