import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { slotscope } from '../../../tools/support/program.ts'
import { until } from '../../../tools/support/until.ts'
import { describeOn } from '../../trib/on-kinds.ts'
import { threePrimaries } from '../../trib/safety/filled-cluster.ts'
import { fillSlots, keysOfSlots, startMove } from '../../trib/safety/move-lab.ts'

const WARNING = 'Warning: slots moved meanwhile'

describeOn(['redis-6.2', 'redis-8.8', 'valkey-9'], 'a slot that stays open on %s', (kind) => {
  it('makes --scan warn and --rdb keep nothing, but only while its keys move', async () => {
    const { cluster, source, target } = await threePrimaries(kind, 0, ['--repl-diskless-sync-delay', '0'])
    const file = join(cluster.journalFolder, 'dump.rdb')
    const cli = (...words: string[]) => slotscope(['cli', '-p', String(target.port), ...words])
    await fillSlots(source, [0], 5000)
    const { child, ended } = await startMove(cluster, '0', '--throttle', '100', '--pipeline', '1')
    onTestFinished(() => void child.kill('SIGKILL'))
    await until('keys arrive', async () => (await keysOfSlots(target, [0])) > 0, 30_000)

    expect((await cli('--scan', '--count', '1000', '-i', '0.2')).stderr).toContain(WARNING)
    await source.call('config', 'set', 'rdb-key-save-delay', 100)
    expect([await cli('--rdb', file), existsSync(file)]).toMatchObject([
      { code: 1, stderr: expect.stringContaining(WARNING) },
      false,
    ])

    child.kill('SIGKILL')
    await ended
    const { stdout, stderr } = await cli('--scan')
    expect([new Set(stdout.trim().split('\n')).size, stderr]).toEqual([
      5000,
      expect.stringMatching(/^Warning: slots are open.*\n$/),
    ])
    expect([(await cli('--rdb', file)).code, existsSync(file)]).toEqual([0, true])
    expect(await cli('--rdb', file)).toMatchObject({ code: 1, stderr: expect.stringContaining('is there already') })
  })
})

describeOn(['redis-server'], 'a node that has forgotten a primary, on %s', (kind) => {
  it('makes --scan warn, and --rdb keep the earlier files', async () => {
    const { cluster, source } = await threePrimaries(kind, 0, ['--repl-diskless-sync-delay', '0'])
    const cli = (...words: string[]) => slotscope(['cli', '-p', String(source.port), ...words])
    const save = () => cli('--rdb', join(cluster.journalFolder, 'dump.rdb'))
    expect([(await save()).code, (await save()).code]).toEqual([0, 0])
    await source.call('cluster', 'forget', cluster.ids[1])
    expect((await cli('--scan')).stderr).toContain('knows no owner of slots 5461-10922')
    expect(await save()).toMatchObject({ code: 1, stderr: expect.stringContaining('is there already') })
  })
})
