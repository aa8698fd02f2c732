import { expect, it } from 'vitest'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { sizesOf, threePrimaries } from './filled-cluster.ts'
import { fillSlots, startMove } from './move-lab.ts'

it.skipIf(isKindMissing('redis-7.4', 'a MIGRATE that times out'))(
  'a key that is deleted while its MIGRATE has timed out is named, and the move is not fully verified',
  async () => {
    const { cluster, source, target } = await threePrimaries('redis-7.4')
    await fillSlots(source, [0], 40)
    const { ended } = await startMove(cluster, '0', '--pipeline', '10', '--throttle', '10', '--timeout', '1000')
    await until('the first keys have moved', async () => (await sizesOf(target))[0]! > 1)
    // The next MIGRATE waits at the source until the target has stopped.
    await source.call('client', 'pause', 30_000, 'write')
    await until('it waits', async () => /flags=\w*b.*cmd=migrate/.test(await source.text('client', 'list')))
    const [key] = (await source.call('cluster', 'getkeysinslot', 0, 1)) as [string]
    target.process.child.kill('SIGSTOP')
    await source.call('client', 'unpause')
    await until('it has timed out', async () => (await source.text('info', 'errorstats')).includes('IOERR'))
    await source.call('del', key)
    target.process.child.kill('SIGCONT')
    const { code, stdout } = await ended
    expect([code, stdout]).toEqual([0, expect.stringContaining(`May be back although it was deleted: ${key}`)])
    expect(stdout).toContain('Not fully verified')
  },
)
