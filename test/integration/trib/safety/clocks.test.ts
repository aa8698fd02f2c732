import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { isMissing } from '../../../tools/support/program.ts'
import { diagnoseLive } from '../../../tools/support/doctor.ts'
import type { TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { variants } from '../../../tools/support/tier.ts'
import { FAKETIME, startWithClock } from '../../../tools/support/wrong-clock.ts'
import { ImportProcess } from '../live-import/import-process.ts'
import { namesIn, sizesOf, threePrimaries } from './filled-cluster.ts'
import { fill } from './import-lab.ts'
import { expectSuccess } from './move-lab.ts'

const WHAT = 'a node whose clock is wrong'
const NAMES = namesIn(100, 300)

it.skipIf(isKindMissing('redis-8.8', WHAT) || isMissing(FAKETIME, WHAT)).each([
  ['+400s', 'ahead of'],
  ['-400s', 'behind'],
])('keys keep their time to live at a target whose clock is off by %s', async (offset, words) => {
  const { cluster, source } = await threePrimaries('redis-8.8')
  const target = await startWithClock(offset)
  expectSuccess(await cluster.trib('add-node', `127.0.0.1:${target.port}`, cluster.address(0), '--yes'))
  await Promise.all(NAMES.map((name) => source.call('set', name, 'value', 'ex', 300)))
  const { code, stdout, stderr } = await cluster.trib(
    'reshard',
    cluster.address(0),
    '--to',
    await target.text('cluster', 'myid'),
    '--ranges',
    '0-99',
    '--yes',
  )
  expect([code, stdout + stderr, await sizesOf(source, target)]).toEqual([
    0,
    expect.stringContaining(`${words} that of`),
    [0, NAMES.length],
  ])
  for (const name of NAMES) expect(await target.call('ttl', name)).toSatisfy((ttl: number) => ttl > 200 && ttl <= 300)
})

it.skipIf(isKindMissing('redis-8.8', WHAT) || isMissing(FAKETIME, WHAT))(
  'a replica whose clock is ahead does not take over',
  async () => {
    const { cluster } = await threePrimaries('redis-8.8', 0, ['--repl-diskless-sync-delay', '0'])
    const replica = await startWithClock('+400s')
    expectSuccess(
      await cluster.trib(
        'add-node',
        `127.0.0.1:${replica.port}`,
        cluster.address(0),
        '--replica',
        '--master-id',
        cluster.ids[0]!,
        '--yes',
      ),
    )
    expect(await diagnoseLive([cluster.address(0)])).toContainEqual(
      expect.objectContaining({ rule: 'clock-skew', nodes: [`127.0.0.1:${replica.port}`] }),
    )
    expect(await cluster.trib('failover', `127.0.0.1:${replica.port}`, '--yes')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('expire early'),
    })
  },
)

// Valkey does not start under libfaketime.
for (const kind of variants(['redis-7.4', 'redis-8.8'], 'redis-7.4'))
  describe.skipIf(isKindMissing(kind, WHAT) || isMissing(FAKETIME, WHAT))(
    `fields that would expire at once on ${kind}`,
    () => {
      const REFUSED = { code: 1, stderr: expect.stringContaining('Fields of hashes would expire early') as string }

      async function writeLease(node: TestNode): Promise<void> {
        await node.call('hset', '{b}lease', 'kept', 1, 'holder', 'me')
        await node.call('hexpire', '{b}lease', 300, 'fields', 1, 'holder')
      }

      it('are neither moved nor repaired to a node whose clock is ahead', async () => {
        const { cluster, source } = await threePrimaries(kind)
        const target = await startWithClock('+400s', kind)
        const targetId = await target.text('cluster', 'myid')
        expectSuccess(await cluster.trib('add-node', `127.0.0.1:${target.port}`, cluster.address(0), '--yes'))
        await writeLease(source)
        expect(
          await cluster.trib('reshard', cluster.address(0), '--to', targetId, '--ranges', '3300', '--yes'),
        ).toMatchObject(REFUSED)
        await target.call('cluster', 'setslot', 3300, 'importing', cluster.ids[0]!)
        await source.call('cluster', 'setslot', 3300, 'migrating', targetId)
        const { code, stdout, stderr } = await cluster.trib('fix', cluster.address(0), '--yes')
        expect({ code, stderr: stdout + stderr }).toMatchObject(REFUSED)
        expect(await source.call('hlen', '{b}lease')).toBe(2)
      })

      it('are neither imported nor restored there', async () => {
        const { cluster, source } = await threePrimaries(kind)
        const [ahead, server] = [await startWithClock('+400s', kind), await startWithClock('+0s', kind, ['--save', ''])]
        const [address, backup] = [`127.0.0.1:${ahead.port}`, join(cluster.journalFolder, 'backup')]
        await Promise.all([source, server].map(writeLease))
        expectSuccess(await cluster.trib('backup', cluster.address(0), backup))
        expectSuccess(await cluster.trib('create', address, '--yes', '--wait'))
        for (const way of [[], ['--live']])
          expect(
            await cluster.trib('import', address, '--from', `127.0.0.1:${server.port}`, '--yes', ...way),
          ).toMatchObject(REFUSED)
        expect(await cluster.trib('restore', address, backup)).toMatchObject(REFUSED)
        expect(await sizesOf(server, ahead)).toEqual([1, 0])
      })

      it("do not go back to an import's source whose clock is ahead", async () => {
        const { cluster, source: owner } = await threePrimaries(kind)
        const server = await startWithClock('+400s', kind, ['--save', ''])
        await fill(
          server,
          Array.from({ length: 12_000 }, (_, i) => `{b}${i}`),
          'value',
        )
        const running = new ImportProcess(
          ['import', cluster.address(0), '--from', `127.0.0.1:${server.port}`, '--yes'],
          cluster.journalFolder,
        )
        await running.says('Migrating')
        await running.end('SIGINT')
        await writeLease(owner)
        const sizes = await sizesOf(server, owner)
        expect(await cluster.trib('rollback', running.operation!, '--yes')).toMatchObject(REFUSED)
        expect(await sizesOf(server, owner)).toEqual(sizes)
      })

      it('get a warning if the user may not compare the clocks', async () => {
        const { cluster, source } = await threePrimaries(kind)
        await writeLease(source)
        for (const node of cluster.nodes)
          await node.call('acl', 'setuser', 'limited', 'on', '>secret', '~*', '&*', '+@all', '-time')
        const { code, stdout, stderr } = await cluster.trib(
          'reshard',
          cluster.address(0),
          '--to',
          cluster.ids[1]!,
          '--ranges',
          '3300',
          '--yes',
          '--user',
          'limited',
          '-a',
          'secret',
        )
        expect([code, stdout + stderr]).toEqual([0, expect.stringContaining('may not compare the clocks')])
      })
    },
  )
