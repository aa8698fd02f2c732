import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { describe, expect, it, onTestFinished } from 'vitest'
import { slotscope } from '../../../../tools/support/program.ts'
import { startNodes } from '../../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../../tools/support/server-kinds.ts'
import { until } from '../../../../tools/support/until.ts'
import { clusterOf, contentOf, expectVerified, fill, importing, inBackground, unfinishedOf } from './lab.ts'

const LIBRARY = "#!lua name=lib\nredis.register_function('one', function() return 1 end)"
const isMissing = ['redis-6.2', 'redis-8.8', 'valkey-9'].some((kind) => isKindMissing(kind, 'an import from a cluster'))

/** Redis 8.8 removes only some of them a second. */
async function leaveEmptyHashes({ redis }): Promise<string[]> {
  const names = Array.from({ length: 900 }, (_, at) => `session:${at}`)
  await Promise.all(names.map((name) => redis.call('hsetex', name, 'px', 200, 'fields', 1, 'old', 1)))
  await until('they have expired', async () => (await redis.hkeys(names.at(-1))).length === 0)
  return names
}

describe.skipIf(isMissing)('a single copy of a cluster', { timeout: 120_000 }, () => {
  it.each([
    ['redis-6.2', 'redis-8.8', 'as dumps'],
    ['redis-8.8', 'valkey-9', 'by commands'],
  ])('goes from %s to %s %s, without PSYNC, MIGRATE or CONFIG', async (from, to, way) => {
    const [source, target] = await Promise.all([clusterOf(from, 3), clusterOf(to, 5)])
    const isNew = from !== 'redis-6.2'
    await fill(source, isNew)
    if (isNew) await source.nodes[1].call('function', 'load', LIBRARY)
    for (const node of [...source.nodes, ...target.nodes])
      await node.call('acl', 'setuser', 'default', '-psync', '-sync', '-migrate', '-config')
    const ended = await importing(source, target, '--copy')
    expectVerified(ended)
    expect(ended.stdout).toContain(way)
    expect(await contentOf(target, isNew)).toEqual(await contentOf(source, isNew))
    if (isNew) expect(await target.nodes[4].call('fcall', 'one', 0)).toBe(1)
  })

  it("takes only matching keys, and leaves the target's own until they are saved", async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3)])
    for (const key of ['a:1', 'a:2', 'a:3', 'b:1']) await source.redis.set(key, 'source')
    for (const key of ['a:1', 'a:own']) await target.redis.set(key, 'target')
    await target.redis.set('a:2', 'source')
    const values = () => Promise.all(['a:1', 'a:3', 'a:own', 'b:1'].map((key) => target.redis.get(key)))
    expect(await importing(source, target, '--copy', '--match', 'a:*')).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/1 key is not the same.*\n.*a:1/),
    })
    expect(await values()).toEqual(['target', 'source', 'target', null])
    const resumed = await target.trib('resume', await unfinishedOf(target), '--replace', '--yes')
    expectVerified(resumed)
    expect(await values()).toEqual(['source', 'source', 'target', null])
    const [, folder] = /restore --replace \S+ (\S+)/.exec(resumed.stdout)
    await target.trib('restore', '--replace', '--yes', target.address(0), folder)
    expect(await target.redis.get('a:1')).toBe('target')
  })

  it("leaves the target's own key that differs only in fields that expire", async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3)])
    await source.redis.call('hsetex', 'session', 'ex', 9000, 'fields', 1, 'theirs', 1)
    await target.redis.call('hsetex', 'session', 'ex', 9000, 'fields', 1, 'mine', 1)
    expect([(await importing(source, target, '--copy')).code, await target.redis.hkeys('session')]).toEqual([
      1,
      ['mine'],
    ])
  })

  it('takes a hash whose fields have all expired for gone', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('valkey-9', 3)])
    await source.redis.set('plain', 1)
    await leaveEmptyHashes(source)
    expectVerified(await importing(source, target, '--copy'))
    expect(await target.keyTotal()).toBe(1)
  })

  it('copies a key whose name such a hash has at the target', async () => {
    const [source, target] = await Promise.all([clusterOf('valkey-9', 3), clusterOf('redis-8.8', 3)])
    for (const name of await leaveEmptyHashes(target)) await source.redis.hset(name, 'new', 1)
    expectVerified(await importing(source, target, '--copy'))
    expect(await contentOf(target, true)).toEqual(await contentOf(source, true))
  })

  it('restores a key whose name such a hash has', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3)])
    const folder = join(source.journalFolder, 'backup')
    for (let at = 0; at < 900; at++) await source.redis.hset(`session:${at}`, 'new', 1)
    await source.trib('backup', source.address(0), folder)
    await leaveEmptyHashes(target)
    const { code, stdout, stderr } = await target.trib('restore', '--yes', target.address(0), folder)
    expect([code, await contentOf(target, true)], stdout + stderr).toEqual([0, await contentOf(source, true)])
  })

  it('accepts only the failures that it has stopped for', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('valkey-9', 3)])
    await source.nodes[0].call('arset', '{b}array', 0, 'x')
    expect((await importing(source, target, '--copy')).code).toBe(1)
    const accept = async () => target.trib('resume', await unfinishedOf(target), '--accept-missing-keys', '--yes')
    await Promise.all([source.redis.set('late', 'source'), target.redis.set('late', 'target')])
    expect(await accept()).toMatchObject({ code: 1, stderr: expect.stringMatching(/1 key is not.*\n.*late/) })
    expect((await accept()).code).toBe(0)
  })

  it('has no equal counts while slots have no primary', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3)])
    await Promise.all(source.nodes.slice(0, 2).map((node) => node.call('cluster', 'forget', source.ids[2])))
    await source.nodes[2].crash()
    const { code, stdout, stderr } = await slotscope(['compare', '--counts', source.address(0), target.address(0)])
    expect([code, stdout + stderr]).toEqual([1, expect.stringContaining('No primary serves')])
  })

  it('says if it cannot ask the target what it can load', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3)])
    await source.nodes[0].call('arset', '{b}array', 0, 'x')
    for (const node of target.nodes) await node.call('acl', 'setuser', 'default', '-restore', '-function|restore')
    expect((await importing(source, target, '--copy', '--dry-run')).stdout).toContain(
      "can't be asked with RESTORE: array",
    )
  })

  it('says beforehand what cannot be carried over, and is not verified without it', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-6.2', 3)])
    await source.redis.call('hsetex', 'hash', 'ex', 9000, 'fields', 1, 'a', 'b')
    await source.nodes[0].call('arset', '{b}array', 0, 'x')
    await source.redis.set('plain', 1)
    const { stdout } = await importing(source, target, '--copy', '--dry-run')
    expect(stdout).toMatch(/can't load them: array.*no HPEXPIRE.*about 3 keys/s)
    expect(await importing(source, target, '--copy')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('2 keys are not'),
    })
    const accepted = await target.trib('resume', await unfinishedOf(target), '--accept-missing-keys', '--yes')
    expect([accepted.code, accepted.stdout.includes('[OK]'), await target.redis.get('plain')]).toEqual([0, false, '1'])
  })

  it('copies a vector set once, and says that it cannot be compared', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3)])
    for (let at = 0; at < 300; at++) await source.nodes[0].call('vadd', 'b', 'values', 3, at, at % 7, 1, `point ${at}`)
    const { code, stdout, stderr } = await importing(source, target, '--copy')
    expect([code, stdout, stderr]).toEqual([
      1,
      expect.stringContaining('Vector sets are'),
      expect.stringContaining('unchecked'),
    ])
    expect([stdout.includes('again'), await target.nodes[0].call('vcard', 'b')]).toEqual([false, 300])
  })

  it('is not verified while the source hides stray keys', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3)])
    const [owner, other] = source.nodes
    await owner.call('set', 'b', 'the only copy')
    await other.call('cluster', 'setslot', 3300, 'importing', source.ids[0])
    await owner.call('migrate', '127.0.0.1', other.port, 'b', 0, 5000)
    await other.call('cluster', 'setslot', 3300, 'stable')
    expect(await importing(source, target, '--copy')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('Found 1 key on nodes'),
    })
  })

  it('is not verified while a replica lags, also if it had nothing to write itself', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3, 1)])
    for (const node of target.nodes) await node.call('config', 'set', 'cluster-node-timeout', 60_000)
    for (const node of target.nodes.slice(3))
      await until('it has synced', async () => (await node.text('info', 'replication')).includes('link_status:up'))
    for (const node of target.nodes.slice(3)) await node.call('client', 'pause', 100_000, 'write')
    await source.redis.set('b', 'new')
    await target.redis.set('b', 'new')
    expect(await importing(source, target, '--copy')).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('Not fully verified'),
    })
  })

  it('stops if a shard has lost its keys since the plan, and is not verified if the source evicts', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3)])
    const [node] = source.nodes
    const write = () =>
      Promise.all(Array.from({ length: 100 }, (_, at) => node.call('set', `{b}${at}`, 'x'.repeat(100_000))))
    const plan = join(target.journalFolder, 'plan.json')
    await write()
    await importing(source, target, '--copy', '--dry-run', '--plan-out', plan)
    await node.call('flushall')
    expect(await target.trib('import', target.address(0), '--plan', plan, '--yes')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('had 100 keys in slots 0-5460'),
    })
    await write()
    const run = inBackground(target, 'resume', await unfinishedOf(target), '--yes', '--throttle', '30')
    await until('it copies', async () => (await target.keyTotal()) > 0)
    await node.call('config', 'set', 'maxmemory-policy', 'allkeys-lru')
    await node.call(
      'config',
      'set',
      'maxmemory',
      Number(/used_memory:(\d+)/.exec(await node.text('info', 'memory'))[1]) - 500_000,
    )
    expect([await run.exited, run.running.output()]).toEqual([
      1,
      expect.stringMatching(/has evicted.*Not fully verified/s),
    ])
  })

  it('stops for each shard that loses its keys, although the loss of another one was accepted', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3)])
    const plan = join(target.journalFolder, 'plan.json')
    for (const [index, tag] of ['b', 'c', 'a'].entries())
      await Promise.all(Array.from({ length: 100 }, (_, at) => source.nodes[index].call('set', `{${tag}}${at}`, at)))
    await importing(source, target, '--copy', '--dry-run', '--plan-out', plan)
    await source.nodes[0].call('flushall')
    expect((await target.trib('import', target.address(0), '--plan', plan, '--yes')).stderr).toContain('slots 0-5460')
    await source.nodes[1].call('flushall')
    const resume = async () => target.trib('resume', await unfinishedOf(target), '--yes', '--accept-missing-keys')
    expect(await resume()).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(`${source.address(1)} has only 0 keys left`),
    })
    const { code, stdout, stderr } = await resume()
    expect([code, stdout + stderr]).toEqual([
      0,
      expect.stringMatching(/slots 0-5460.*slots 5461-.*Not fully verified/s),
    ])
  })

  it('stops before a key for which the target would evict, although its first elements are small', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-6.2', 3), clusterOf('redis-8.8', 3)])
    const plan = join(target.journalFolder, 'plan.json')
    await source.nodes[0].call('rpush', 'b', ...Array.from({ length: 20_000 }, (_, at) => at))
    await target.redis.set('{b}own', 1)
    await target.nodes[0].call('config', 'set', 'maxmemory-policy', 'allkeys-lru', 'maxmemory', '20mb')
    await importing(source, target, '--copy', '--dry-run', '--plan-out', plan)
    for (let at = 0; at < 30; at++) await source.nodes[0].call('rpush', 'b', randomBytes(1_000_000))
    const { code } = await target.trib('import', target.address(0), '--plan', plan, '--yes')
    expect([code, await target.redis.get('{b}own')]).toEqual([1, '1'])
    expect(await target.nodes[0].text('info', 'stats')).toContain('evicted_keys:0')
  })

  it('is refused if a target that evicts would not compress lists as the source does', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3)])
    await source.nodes[2].call('config', 'set', 'list-compress-depth', 1)
    await target.nodes[1].call('config', 'set', 'maxmemory-policy', 'allkeys-lru', 'maxmemory', '30mb')
    expect(await importing(source, target, '--copy')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('list-compress-depth'),
    })
  })

  it('still knows after a resume that a stream has lost its IDMP ids', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('valkey-9', 3)])
    await source.nodes[0].call('xadd', 'b', 'idmp', 'producer', 'id', '*', 'a', 1)
    const lost = { code: 1, stderr: expect.stringContaining('IDMP') }
    expect(await importing(source, target, '--copy')).toMatchObject(lost)
    expect(await target.trib('resume', await unfinishedOf(target), '--yes')).toMatchObject(lost)
  })

  it('takes a server without cluster mode the same way, if its dumps are refused or a pattern is given', async () => {
    const [[server], target] = await Promise.all([startNodes('redis-8.8', 1, ['--save', '']), clusterOf('valkey-9', 3)])
    onTestFinished(() => server.stop())
    const source = { nodes: [server], redis: new Redis(server.port), address: () => `127.0.0.1:${server.port}` }
    await fill(source, true).finally(() => source.redis.disconnect())
    for (const options of [[], ['--live']])
      expect(await importing(source, target, ...options)).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('--copy without --live'),
      })
    expectVerified(await importing(source, target, '--copy', '--match', 'list:*'))
    expect(await target.keyTotal()).toBe(300)
    await server.call('acl', 'setuser', 'reader', 'on', '>word', '~*', '+@read', '+@connection', '+info')
    const asReader = ['--copy', '--from-user', 'reader', '--from-pass', 'word', '--dry-run']
    expect((await importing(source, target, ...asReader)).stdout).toContain('by commands')
    expectVerified(await importing(source, target, '--copy'))
    expect(await contentOf(target, true)).toEqual(await contentOf(source, true))
  })

  it('refuses a move, the same cluster, and a target without room', async () => {
    const [source, target] = await Promise.all([clusterOf('redis-8.8', 3), clusterOf('redis-8.8', 3)])
    await source.redis.set('b', 'x'.repeat(9_000_000))
    await target.nodes[0].call('config', 'set', 'maxmemory', '8mb')
    expect((await importing(source, target)).stderr).toContain('give --copy or --live')
    expect((await importing(source, source, '--copy')).stderr).toContain('this cluster itself')
    expect([(await importing(source, target, '--copy')).code, await target.keyTotal()]).toEqual([1, 0])
  })
})
