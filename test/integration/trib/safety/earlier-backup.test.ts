import type { ChildProcess } from 'node:child_process'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { slotscope } from '../../../tools/support/program.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { leaveStrays, namesIn, sizesOf, threePrimaries, writeMixed } from './filled-cluster.ts'
import { expectSuccess } from './move-lab.ts'

async function backedUp() {
  const { cluster, source } = await threePrimaries('redis-7.4')
  const folder = join(cluster.journalFolder, 'backup')
  await writeMixed(source, namesIn(5000, 100))
  await source.call('function', 'load', '#!lua name=own\nredis.register_function("own", function() return 1 end)')
  expectSuccess(await cluster.trib('backup', cluster.address(0), folder))
  return { cluster, source, folder }
}

describe.skipIf(isKindMissing('redis-7.4', 'earlier backups'))('a backup', () => {
  it('fails if a slot has moved there and back while it read', async () => {
    const { cluster, source } = await threePrimaries('redis-7.4')
    await source.call('debug', 'populate', 100_000, '{b}')
    let paused: ChildProcess | undefined
    const onOutput = (text: string, child: ChildProcess): void => {
      if (paused === undefined && text.includes('Saving keys')) (paused = child).kill('SIGSTOP')
    }
    const backingUp = slotscope(['trib', 'backup', cluster.address(0), join(cluster.journalFolder, 'backup')], {
      onOutput,
      timeoutMs: 60_000,
    })
    await until('it reads', () => paused)
    for (const to of [2, 1])
      expectSuccess(
        await cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[to]!, '--ranges', '6000', '--yes'),
      )
    paused!.kill('SIGCONT')
    expect(await backingUp).toMatchObject({ code: 1, stderr: expect.stringContaining('moved while keys were read') })
  })

  it('outlasts the next one of a node that has lost its keys', async () => {
    const { cluster, source, folder } = await backedUp()
    await source.call('flushall')
    expect((await cluster.trib('backup', cluster.address(0), folder)).stdout).toContain(
      `kept in ${join(folder, 'earlier')}`,
    )
    for (const [path, keyCount] of [
      [folder, 0],
      [join(folder, 'earlier'), 100],
    ] as const) {
      expectSuccess(await cluster.trib('restore', cluster.address(0), path, '--yes'))
      expect(await sizesOf(source)).toEqual([keyCount])
    }
  })

  it('that has taken the place of another is not resumed with', async () => {
    const { cluster, source, folder } = await backedUp()
    await source.call('acl', 'setuser', 'default', '-restore', '-set')
    const { stderr } = await cluster.trib('restore', cluster.address(0), folder, '--yes')
    await source.call('acl', 'setuser', 'default', '+restore', '+set')
    await source.call('set', 'b', 'one more')
    expectSuccess(await cluster.trib('backup', cluster.address(0), folder))
    expect(await cluster.trib('resume', /trib resume (\S+)/.exec(stderr)![1]!)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('has changed since this restore was planned'),
    })
  })

  it('says that its resume does not overwrite keys, whatever that is told', async () => {
    const { cluster, source, folder } = await backedUp()
    await source.call('flushall')
    await source.call('acl', 'setuser', 'default', '-restore', '-set')
    const { stderr } = await cluster.trib('restore', cluster.address(0), folder, '--yes')
    await source.call('acl', 'setuser', 'default', '+restore', '+set')
    expect((await cluster.trib('resume', /trib resume (\S+)/.exec(stderr)![1]!, '--replace')).stdout).toContain(
      'planned without --replace',
    )
  })

  it('is not whole without its function libraries', async () => {
    const { cluster, folder } = await backedUp()
    rmSync(join(folder, 'functions.jsonl'))
    expect(await cluster.trib('restore', cluster.address(0), folder, '--yes')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('functions.jsonl is missing'),
    })
  })

  it('that has overwritten keys says so when its restore is rolled back', async () => {
    const { cluster, source, folder } = await backedUp()
    await source.call('acl', 'setuser', 'default', '-restore', '-set')
    const { stderr } = await cluster.trib('restore', cluster.address(0), folder, '--replace', '--yes')
    const { stdout } = await cluster.trib('rollback', /trib resume (\S+)/.exec(stderr)![1]!, '--yes')
    expect(stdout).toMatch(/does not bring back the values.*restore --replace.*Not fully verified/s)
  })
})

it.skipIf(isKindMissing('redis-8.8', 'hidden keys'))(
  'a backup fails at keys that a node hides, also while a client writes there',
  async () => {
    const { cluster, source } = await threePrimaries('redis-8.8')
    await writeMixed(source, namesIn(5000, 5000))
    await leaveStrays(source, cluster.ids[2]!, ['{a}stray'])
    let isOver = false
    const backingUp = cluster
      .trib('backup', cluster.address(0), join(cluster.journalFolder, 'backup'))
      .finally(() => (isOver = true))
    while (!isOver) await source.call('incr', 'b')
    expect(await backingUp).toMatchObject({ code: 1, stderr: expect.stringContaining('slots that it does not serve') })
  },
)
