import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { isKindMissing } from '../../../../tools/support/server-kinds.ts'
import { until } from '../../../../tools/support/until.ts'
import { clusterOf, contentOf, fill, type Side, unfinishedOf } from './lab.ts'

const isMissing = ['redis-6.2', 'redis-8.8', 'valkey-9'].some((kind) => isKindMissing(kind, 'a restore by commands'))

async function restored(source: Side, target: Side, ...options: string[]) {
  const folder = join(source.journalFolder, 'backup')
  expect((await source.trib('backup', source.address(0), folder)).code).toBe(0)
  return target.trib('restore', target.address(0), folder, '--yes', ...options)
}

describe.skipIf(isMissing)('a backup whose dumps the cluster cannot load', { timeout: 120_000 }, () => {
  it.each([
    ['redis-8.8', 'valkey-9', true],
    ['valkey-9', 'redis-8.8', true],
    ['redis-8.8', 'redis-6.2', false],
  ])('goes from %s to %s by commands', async (from, to, hasFieldExpiries) => {
    const [source, target] = await Promise.all([clusterOf(from, 3), clusterOf(to, 4)])
    await fill(source, hasFieldExpiries)
    await source.redis.set('long', 'abc'.repeat(1_000_000))
    await target.redis.set('large', 'former')
    const { code, stdout, stderr } = await restored(source, target, '--replace')
    expect([code, stderr, stdout]).toEqual([0, '', expect.stringMatching(/by commands.*\[OK\] Verified/s)])
    expect(await contentOf(target, hasFieldExpiries)).toEqual(await contentOf(source, hasFieldExpiries))
    await target.trib('restore', '--replace', '--yes', target.address(0), /restore --replace \S+ (\S+)/.exec(stdout)[1])
    expect(await target.redis.get('large')).toBe('former')
  })

  it('has a list of more elements than Redis 6.2 takes in one command', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-6.2', 3)])
    await source.redis.eval(
      "for i = 1, 1100 do redis.call('rpush', KEYS[1], unpack({string.byte(string.rep('\\1', 1000), 1, -1)})) end",
      1,
      'b',
    )
    expect([(await restored(source, target)).stderr, await target.redis.llen('b')]).toEqual(['', 1_100_000])
  })

  it('is refused if its snapshot is followed by more', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('valkey-9', 3)])
    const [node] = source.nodes
    await node.call('set', 'b', 'old')
    await node.call('save')
    const more = Buffer.from('*3\r\n$3\r\nset\r\n$1\r\nb\r\n$3\r\nnew\r\n')
    writeFileSync(
      join(source.journalFolder, 'shard.rdb'),
      Buffer.concat([readFileSync(join(node.folder, 'dump.rdb')), more]),
    )
    const restore = (...options: string[]) =>
      target.trib('restore', target.address(0), source.journalFolder, ...options)
    expect([(await restore()).stderr, await target.keyTotal()]).toEqual([
      expect.stringContaining('goes on after its snapshot'),
      0,
    ])
    expect([(await restore('--partial')).code, await target.redis.get('b')]).toEqual([0, 'old'])
  })

  it('is not verified if keys are gone, although its own commands look like deletions', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('valkey-9', 3)])
    await Promise.all(Array.from({ length: 300 }, (_, at) => source.nodes[0].call('hset', `{b}${at}`, 'a', 1)))
    const running = restored(source, target, '--throttle', '100')
    // Keys that are being built count in DBSIZE under other names.
    const arrived = await until('some have arrived', async () => {
      const names = await target.nodes[0].call('keys', '{b}*')
      return names.length >= 100 && names
    })
    await target.nodes[0].call('del', ...arrived.slice(0, 60))
    expect((await running).stdout).not.toContain('[OK] Verified')
  })

  it('is refused beforehand if fields cannot expire there', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-6.2', 3)])
    await fill(source, true)
    expect([(await restored(source, target)).stderr, await target.keyTotal()]).toEqual([
      expect.stringContaining('has no HPEXPIRE'),
      0,
    ])
  })

  it('is not verified if a value has lost a part, also after a resume', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('valkey-9', 3)])
    await source.redis.xadd('b', '1-1', 'a', 1)
    await source.nodes[0].call('xgroup', 'create', 'b', 'group', 0)
    await source.nodes[0].call('xreadgroup', 'group', 'group', 'reader', 'streams', 'b', '>')
    await source.redis.xdel('b', '1-1')
    await source.redis.set('a', 'refused at first')
    await target.nodes[2].call('acl', 'setuser', 'default', '-set')
    expect(await restored(source, target)).toMatchObject({ code: 1, stdout: expect.stringContaining('1 stream loses') })
    await target.nodes[2].call('acl', 'setuser', 'default', '+set')
    const { code, stdout } = await target.trib('resume', await unfinishedOf(target), '--yes')
    expect([code, stdout]).toEqual([1, expect.stringMatching(/pending entries.*Not fully verified/s)])
    expect(stdout).not.toMatch(/\[OK\] (Verified|\d key)/)
  })
})
