import { describe, expect, it, onTestFinished } from 'vitest'
import { DEFAULT_MOVE_SETTINGS } from '../../../../src-main/trib/mover/move-settings.ts'
import { chooseWay } from '../../../../src-main/trib/mover/move-way.ts'
import { TribNode } from '../../../../src-main/trib/trib-node.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import type { TestNode } from '../../../tools/support/redis-nodes.ts'
import { until } from '../../../tools/support/until.ts'
import { ImportProcess } from '../live-import/import-process.ts'
import { itOn } from '../on-kinds.ts'
import { namesIn, sizesOf, threePrimaries } from './filled-cluster.ts'
import { fill, leaveRoom, numberIn, withServer } from './import-lab.ts'
import { expectSuccess, fillSlots, forgetEnd, slotRun, slowMigration, startMove, unfinished } from './move-lab.ts'

const WHAT = 'servers that change while trib works'
const inOneSlot = (count: number): string[] => Array.from({ length: count }, (_, i) => `{b}${i}`)

describe.skipIf(isKindMissing('redis-7.4', WHAT))('a password that changes', () => {
  it('stops a move with each key at one node', async () => {
    const { cluster, source, target } = await threePrimaries('redis-7.4')
    await fill(source, inOneSlot(4000), 'value')
    for (const node of cluster.nodes) await node.call('acl', 'setuser', 'mover', 'on', '>old', '~*', '&*', '+@all')
    const moving = new ImportProcess(
      [
        'reshard',
        cluster.address(0),
        '--to',
        cluster.ids[1]!,
        '--ranges',
        '3300',
        '--yes',
        '--user',
        'mover',
        '-a',
        'old',
        '--pipeline',
        '100',
        '--throttle',
        '1000',
      ],
      cluster.journalFolder,
    )
    await until('keys arrive', async () => (await sizesOf(target))[0]! > 500)
    for (const node of cluster.nodes) await node.call('acl', 'setuser', 'mover', 'resetpass', '>new')
    expect([await moving.end(), moving.output, await cluster.keyTotal()]).toEqual([
      1,
      expect.stringContaining('WRONGPASS'),
      4000,
    ])
    expectSuccess(
      await cluster.trib('resume', moving.operation!, '--user', 'mover', '-a', 'new', '--throttle', '100000'),
    )
    expect(await sizesOf(source, target)).toEqual([0, 4000])
  })

  it('stops an import at once, and a resume leaves no key at both ends', async () => {
    const { cluster, server, from } = await withServer()
    await fill(server, inOneSlot(4000), 'value')
    for (const node of cluster.nodes) await node.call('acl', 'setuser', 'mover', 'on', '>old', '~*', '&*', '+@all')
    const importing = new ImportProcess(
      [...from, '--user', 'mover', '-a', 'old', '--throttle', '1000'],
      cluster.journalFolder,
    )
    await until('keys arrive', async () => (await cluster.keyTotal()) > 500)
    for (const node of cluster.nodes) await node.call('acl', 'setuser', 'mover', 'resetpass', '>new')
    expect([await importing.end(), importing.output]).toEqual([1, expect.stringContaining('refuses the password')])
    expect(await cluster.keyTotal()).toBeLessThan(3000)
    expectSuccess(
      await cluster.trib('resume', importing.operation!, '--user', 'mover', '-a', 'new', '--throttle', '100000'),
    )
    expect([await cluster.keyTotal(), await sizesOf(server)]).toEqual([4000, [0]])
  })
})

describe.skipIf(isKindMissing('redis-7.4', WHAT))('a node that is set to evict', () => {
  const STOPPED = expect.stringContaining('has been set to evict keys meanwhile')
  const limit = async (node: TestNode, roomBytes: number): Promise<unknown> =>
    node.call(
      'config',
      'set',
      'maxmemory-policy',
      'allkeys-lru',
      'maxmemory',
      (await numberIn(node, 'used_memory')) + roomBytes,
    )

  it.each([[[]], [['--pipeline', '200']]])('gets no more keys of a move, and so evicts none: %j', async (options) => {
    const { cluster, source, target } = await threePrimaries('redis-7.4')
    await fillSlots(source, slotRun(0, 40), 1000, 'v'.repeat(300))
    const { ended } = await startMove(cluster, '0-39', '--throttle', '10000', ...options)
    await until('keys arrive', async () => (await sizesOf(target))[0]! > 2000)
    await limit(target, 5_000_000)
    expect([await ended, await cluster.keyTotal()]).toMatchObject([{ code: 1, stderr: STOPPED }, 40_000])
    await limit(target, 100_000_000)
    expectSuccess(await cluster.trib('resume', await unfinished(cluster), '--throttle', '1000000'))
    expect(await sizesOf(source, target)).toEqual([0, 40_000])
  })

  it('gives its keys by MIGRATE from then on, which needs no room for replies', async () => {
    const { cluster, source, target } = await threePrimaries('redis-7.4')
    await fillSlots(source, slotRun(0, 40), 1000)
    const { ended } = await startMove(cluster, '0-39', '--throttle', '10000')
    await until('keys arrive', async () => (await sizesOf(target))[0]! > 2000)
    expect(await source.text('info', 'commandstats')).not.toMatch(/cmdstat_migrate:calls=\d\d/)
    await limit(source, 50_000_000)
    expectSuccess(await ended)
    expect(await source.text('info', 'commandstats')).toMatch(/cmdstat_migrate:calls=\d\d/)
    expect(await sizesOf(source, target)).toEqual([0, 40_000])
  })

  it('is named with all that it has evicted', async () => {
    const { cluster, source, target } = await threePrimaries('redis-7.4')
    await fillSlots(source, slotRun(0, 40), 1000, 'v'.repeat(300))
    const { ended } = await startMove(cluster, '0-39', '--throttle', '10000')
    await until('keys arrive', async () => (await sizesOf(target))[0]! > 8000)
    await limit(target, -1_500_000)
    const { code, stdout, stderr } = await ended
    const named = [...(stdout + stderr).matchAll(/has evicted (?:at least )?(\d+)/g)].map(([, count]) => Number(count))
    const evictedCount = await numberIn(target, 'evicted_keys')
    // Our own questions take memory, too.
    expect([code, Math.max(...named) / evictedCount]).toEqual([1, expect.closeTo(1, 1)])
  })

  it('gets no more keys of an import', async () => {
    const { cluster, server, from } = await withServer()
    await fill(server, namesIn(5000, 6000), 'v'.repeat(2000))
    const importing = new ImportProcess([...from, '--throttle', '1000'], cluster.journalFolder)
    await until('keys arrive', async () => (await cluster.keyTotal()) > 0)
    await limit(cluster.nodes[0]!, 6_000_000)
    expect([await importing.end(), importing.output]).toEqual([1, STOPPED])
    expect((await cluster.keyTotal()) + (await sizesOf(server))[0]!).toBe(6000)
  })

  itOn(['redis-8.8', 'valkey-9'], 'has its atomic migration cancelled: %s', async (kind) => {
    const { cluster, source, target } = await threePrimaries(kind)
    const { ended } = await slowMigration(cluster, 0)
    await limit(target, 50_000_000)
    expect([await ended, await sizesOf(source, target)]).toMatchObject([{ code: 1, stderr: STOPPED }, [40, 0]])
  })

  itOn(
    ['redis-8.8', 'valkey-9'],
    'does not get the rest of a migration that a killed process has left: %s',
    async (kind) => {
      const { cluster, source, target } = await threePrimaries(kind)
      const { ended, child } = await slowMigration(cluster, 0)
      child.kill('SIGKILL')
      await ended
      await limit(target, 50_000_000)
      await source.call('config', 'set', 'rdb-key-save-delay', 0)
      expect(await cluster.trib('resume', await unfinished(cluster))).toMatchObject({
        code: 0,
        stdout: expect.stringMatching(/cancell?ed/),
      })
      expect(await sizesOf(source, target)).toEqual([0, 40])
    },
  )

  itOn(['redis-8.8', 'valkey-9'], 'gets no atomic migration that the preflight has allowed: %s', async (kind) => {
    const { cluster, target } = await threePrimaries(kind)
    const [from, to] = await Promise.all(
      cluster.nodes.slice(0, 2).map(({ port }) => TribNode.connect({ host: '127.0.0.1', port }, {})),
    )
    onTestFinished(() => [from, to].forEach((node) => node!.close()))
    const move = { sourceId: cluster.ids[0]!, targetId: cluster.ids[1]!, slots: [0] }
    const way = async (): Promise<string> => (await chooseWay(move, from!, to!, DEFAULT_MOVE_SETTINGS, new Map())).way
    expect(await way()).not.toBe('keys')
    await limit(target, 50_000_000)
    expect(await way()).toBe('keys')
  })

  it('evicts nothing in a rollback that makes it a primary again', async () => {
    const { cluster, source, target } = await threePrimaries('redis-7.4')
    await fillSlots(source, [0], 10)
    expectSuccess(
      await cluster.trib('reshard', cluster.address(2), '--to', cluster.ids[1]!, '--ranges', '0-5460', '--yes'),
    )
    await until('it is a replica', async () => (await source.text('info', 'replication')).includes('role:slave'))
    await limit(source, 12_000_000)
    forgetEnd(cluster, 'reshard')
    await fillSlots(target, slotRun(1, 20), 100, 'v'.repeat(10_000))
    expect([await cluster.trib('rollback', await unfinished(cluster)), await cluster.keyTotal()]).toMatchObject([
      { code: 1, stderr: expect.stringContaining('would evict keys for the next ones') },
      2010,
    ])
  })
})

describe.skipIf(isKindMissing('redis-7.4', WHAT))('a target that fails over to a replica', () => {
  it.each(['of another shard', 'that was added later'])('%s must fail back before a resume', async (origin) => {
    const { cluster, source, target } = await threePrimaries('redis-7.4', 1, ['--repl-diskless-sync-delay', '0'])
    const addReplica = (at: number) =>
      cluster.trib(
        'add-node',
        cluster.address(3),
        cluster.address(0),
        '--replica',
        '--master-id',
        cluster.ids[at]!,
        '--yes',
      )
    if (origin === 'of another shard') expectSuccess(await addReplica(2))
    await fillSlots(source, slotRun(0, 40), 100)
    const { ended, child } = await startMove(cluster, '0-39', '--throttle', '500')
    await until('keys arrive', async () => (await sizesOf(target))[0]! > 0)
    child.kill('SIGINT')
    await ended
    const operation = await unfinished(cluster)
    expectSuccess(
      await (origin === 'of another shard'
        ? cluster.trib('replicate', cluster.address(0), cluster.ids[3]!, cluster.ids[1]!, '--yes')
        : addReplica(1)),
    )
    expectSuccess(await cluster.trib('failover', cluster.address(3), '--yes'))
    for (const verb of ['resume', 'rollback'])
      expect(await cluster.trib(verb, operation)).toMatchObject({
        code: 1,
        stderr: expect.stringContaining(`slotscope trib failover ${cluster.address(1)}`),
      })
    expectSuccess(await cluster.trib('failover', cluster.address(1), '--yes'))
    expectSuccess(await cluster.trib('resume', operation, '--throttle', '100000'))
    expect(await sizesOf(source, target)).toEqual([0, 4000])
  })
})

describe.skipIf(isKindMissing('redis-7.4', WHAT))('an import', () => {
  async function stoppedHalfway(...options: string[]) {
    const lab = await withServer()
    await fill(lab.server, namesIn(5000, 3000), 'imported')
    if (options.includes('--replace')) await fill(lab.cluster.nodes[0]!, namesIn(5000, 300), 'former')
    const importing = new ImportProcess(
      [...lab.from, '--yes', '--throttle', '1000', ...options],
      lab.cluster.journalFolder,
    )
    await until('keys arrive', async () => (await lab.cluster.keyTotal()) > 1200)
    await importing.end('SIGINT')
    return { ...lab, operation: importing.operation!, owner: lab.cluster.nodes[0]! }
  }

  it('copies again what a node has lost before the resume', async () => {
    const { cluster, operation, owner } = await stoppedHalfway('--copy')
    await owner.call('flushall')
    expect([(await cluster.trib('resume', operation, '--throttle', '100000')).code, await cluster.keyTotal()]).toEqual([
      0, 3000,
    ])
  })

  it('gives the overwritten values back in a rollback', async () => {
    const { cluster, operation, owner, server } = await stoppedHalfway('--replace')
    expect(await cluster.trib('rollback', operation)).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('[OK] Verified: 300 keys before and 300 after'),
    })
    expect([
      new Set(await Promise.all(namesIn(5000, 300).map((name) => owner.text('get', name)))),
      await sizesOf(server),
    ]).toEqual([new Set(['former']), [3000]])
  })

  it('names keys that clients have left at the source', async () => {
    const { cluster, server, from } = await withServer()
    await fill(server, namesIn(5000, 2000), 'value')
    const importing = new ImportProcess([...from, '--throttle', '1000'], cluster.journalFolder)
    await until('keys arrive', async () => (await cluster.keyTotal()) > 1000)
    await fill(server, namesIn(5000, 200, 'late'), 'value')
    expect([await importing.end(), importing.output]).toEqual([
      0,
      expect.stringMatching(/still has \d+ keys, such as late:.*Not fully verified/s),
    ])
  })

  it("copies again, before a switch-over, what was deleted behind the cluster's own keys", async () => {
    const { cluster, server, live } = await withServer()
    const [owner, names] = [cluster.nodes[0]!, namesIn(5000, 300)]
    await Promise.all([
      fill(server, names.slice(0, 150), 'value', 'ex', 3600),
      fill(server, names.slice(150), 'value'),
      fill(owner, namesIn(5000, 300, 'own'), 'value'),
    ])
    const importing = live()
    await importing.says('now follows')
    await Promise.all(names.slice(100, 200).map((name) => owner.call('del', name)))
    importing.answer('yes')
    expect([await importing.end(), await cluster.keyTotal()], importing.output).toEqual([0, 600])
  })
})

describe.skipIf((['redis-7.4', 'redis-8.8'] as const).some((kind) => isKindMissing(kind, WHAT)))(
  'one large key among many',
  () => {
    it('is found before a move leaves its target over maxmemory', async () => {
      const { cluster, source, target } = await threePrimaries('redis-8.8')
      await fill(source, namesIn(5000, 40_000), 'v')
      await source.call('setrange', '{b}large', 20_000_000, 'x')
      await leaveRoom(target, 15_000_000, 'noeviction')
      const refused = await cluster.trib(
        'reshard',
        cluster.address(0),
        '--to',
        cluster.ids[1]!,
        '--ranges',
        '0-4999',
        '--yes',
      )
      expect([refused.code, refused.stderr, await sizesOf(target)]).toEqual([
        1,
        expect.stringContaining('left under maxmemory'),
        [0],
      ])
    })

    it('counts once in the room that an import needs', async () => {
      const { cluster, server, from } = await withServer()
      await fill(server, namesIn(16_384, 40_000), 'v')
      for (const key of inOneSlot(20)) await server.call('setrange', key, 500_000, 'x')
      await leaveRoom(cluster.nodes[0]!, 25_000_000, 'noeviction')
      expectSuccess(await cluster.trib(...from, '--dry-run'))
      await leaveRoom(cluster.nodes[0]!, 9_000_000, 'noeviction')
      expect((await cluster.trib(...from, '--dry-run')).code).toBe(1)
    })
  },
)
