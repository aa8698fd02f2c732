import { randomBytes } from 'node:crypto'
import { mkdirSync, copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { sizesOf } from './filled-cluster.ts'
import { fill, leaveRoom, numberIn, withServer } from './import-lab.ts'
import { expectSuccess } from './move-lab.ts'

const TOO_BIG = { code: 1, stderr: expect.stringContaining('a replica might replace that node') as string }

/** About 45 MB, where a node timeout of 3 s allows 37.5 MB. Its payload is a tenth of that. */
async function writeBigSet(node: TestNode): Promise<void> {
  for (let first = 0; first < 800_000; first += 100_000)
    await node.call(
      'eval',
      "for i = ARGV[1] + 1, ARGV[1] + 100000 do redis.call('sadd', KEYS[1], 'm' .. i) end",
      1,
      'b',
      first,
    )
}

async function withReplica() {
  const lab = await withServer(1)
  const { cluster } = lab
  expectSuccess(
    await cluster.trib(
      'add-node',
      cluster.address(3),
      cluster.address(0),
      '--replica',
      '--master-id',
      cluster.ids[0]!,
      '--yes',
    ),
  )
  return { ...lab, owner: cluster.nodes[0]! }
}

async function backupOf(server: TestNode, parent: string): Promise<string> {
  const folder = join(parent, 'backup')
  await server.call('save')
  mkdirSync(folder)
  copyFileSync(join(server.folder, 'dump.rdb'), join(folder, 'dump.rdb'))
  return folder
}

describe.skipIf(isKindMissing('redis-7.4', 'big values'))(
  'a value that would stop a primary until it is replaced',
  () => {
    it('is not restored, nor sent by a dry run, until the advice is followed', async () => {
      const { cluster, server, owner } = await withReplica()
      await writeBigSet(server)
      const restoring = ['restore', cluster.address(0), await backupOf(server, cluster.journalFolder)]
      const refused = await cluster.trib(...restoring)
      expect(refused).toMatchObject(TOO_BIG)
      expectSuccess(await cluster.trib(...restoring, '--dry-run', '--move-big-keys'))
      expect(await owner.text('info', 'commandstats')).not.toContain('cmdstat_restore')
      expectSuccess(
        await cluster.trib(
          'set-timeout',
          cluster.address(0),
          /cluster-node-timeout to (\d+)/.exec(refused.stderr)![1]!,
        ),
      )
      expectSuccess(await cluster.trib(...restoring))
      expect(await owner.call('scard', 'b')).toBe(800_000)
    })

    it('stops a live import', async () => {
      const { cluster, server, owner, from } = await withReplica()
      await writeBigSet(server)
      expect([await cluster.trib(...from, '--live', '--yes'), await sizesOf(owner)]).toMatchObject([TOO_BIG, [0]])
    })

    it('stays at its holder in a repair', async () => {
      const { cluster, owner } = await withReplica()
      const holder = cluster.nodes[1]!
      await holder.call('cluster', 'setslot', 3300, 'importing', cluster.ids[0]!)
      await holder.callAsking('setrange', 'b', '40000000', 'x')
      await holder.call('cluster', 'setslot', 3300, 'stable')
      const { code, stdout, stderr } = await cluster.trib(
        'fix',
        cluster.address(0),
        '--yes',
        '--search-multiple-owners',
      )
      expect([{ code, stderr: stdout + stderr }, await sizesOf(owner, holder)]).toMatchObject([TOO_BIG, [0, 1]])
    })
  },
)

describe.skipIf(isKindMissing('redis-7.4', 'big values'))(
  'a hash whose few large fields a sample of five misses',
  () => {
    async function writeUnevenHash(node: TestNode): Promise<void> {
      await Promise.all(Array.from({ length: 20_000 }, (_, i) => node.call('hset', 'b', `field${i}`, 'value')))
      for (let i = 0; i < 4; i++) await node.call('hset', 'b', `blob${i}`, randomBytes(2_000_000).toString('hex'))
    }

    it.each(['reshard', 'import'])('does not make the target of %s evict', async (command) => {
      const { cluster, server, from } = await withServer()
      const [owner, other] = [cluster.nodes[0]!, cluster.nodes[1]!]
      const [source, target, tag] = command === 'import' ? [server, owner, 'b'] : [owner, other, 'c']
      await writeUnevenHash(source)
      await fill(
        target,
        Array.from({ length: 1000 }, (_, i) => `{${tag}}${i}`),
        'value',
      )
      await leaveRoom(target, 10_000_000)
      const args =
        command === 'import' ? from : ['reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '3300']
      expect(await cluster.trib(...args, '--yes')).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('It would evict keys') as string,
      })
      expect([await numberIn(target, 'evicted_keys'), await sizesOf(source, target)]).toEqual([0, [1, 1000]])
    })
  },
)

it.skipIf(isKindMissing('redis-7.4', 'big values'))(
  'dry runs send a node that evicts no value that is larger than its room',
  async () => {
    const { cluster, server, from } = await withServer()
    const owner = cluster.nodes[0]!
    await server.call('set', 'b', randomBytes(1_700_000).toString('hex'))
    await fill(
      owner,
      Array.from({ length: 1000 }, (_, i) => `{b}${i}`),
      'value',
    )
    const backup = await backupOf(server, cluster.journalFolder)
    await leaveRoom(owner, 2_000_000)
    for (const args of [from, ['restore', cluster.address(0), backup]])
      expect((await cluster.trib(...args, '--dry-run')).stderr).toContain('It would evict keys')
    expect(await numberIn(owner, 'evicted_keys')).toBe(0)
  },
)

it.skipIf(isKindMissing('redis-7.4', 'big values'))(
  'without MEMORY USAGE, a string is judged by its length, and other keys get a warning',
  async () => {
    const { cluster } = await withServer()
    const [source, target] = [cluster.nodes[0]!, cluster.nodes[1]!]
    await source.call('setrange', 'b', 15_000_000, 'x')
    await source.call('hset', 'f', 'field', 'value')
    await fill(
      source,
      Array.from({ length: 5000 }, (_, i) => `{bar}${i}`),
      'value',
    )
    for (const node of cluster.nodes) await node.call('acl', 'setuser', 'default', '-memory')
    await leaveRoom(target, 8_000_000)
    const move = async (key: string) =>
      cluster.trib(
        'reshard',
        cluster.address(0),
        '--to',
        cluster.ids[1]!,
        '--ranges',
        await source.text('cluster', 'keyslot', key),
        '--yes',
      )
    expect(await move('b')).toMatchObject({ code: 1, stderr: expect.stringContaining('It would evict keys') as string })
    const { code, stdout, stderr } = await move('f')
    expect([code, stdout + stderr, await numberIn(target, 'evicted_keys')]).toEqual([
      0,
      expect.stringContaining('may not measure keys'),
      0,
    ])
  },
)
