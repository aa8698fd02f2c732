import { setTimeout as delay } from 'node:timers/promises'
import { expect, it } from 'vitest'
import type { TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { describeOn } from '../on-kinds.ts'
import { operationIn, sizesOf, slotsAt, threePrimaries } from './filled-cluster.ts'
import { fillSlots, slowMigration } from './move-lab.ts'

/** That of the key that is written. It is at the first node. */
const SLOT = 3443
const write = (node: TestNode): Promise<unknown> => node.call('msetex', 1, '{user1000}', 'value')

async function whileWriting<T>(node: TestNode, act: () => Promise<T>): Promise<T> {
  let isOver = false
  const acting = act().finally(() => (isOver = true))
  while (!isOver) await Promise.all([write(node), delay(5)])
  return acting
}

async function filled(kind: 'valkey-9' | 'redis-8.8') {
  const { cluster, source, target } = await threePrimaries(kind)
  await fillSlots(source, [0, 1], 10)
  await write(source)
  return {
    cluster,
    source,
    target,
    move: (...more: string[]) =>
      cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '0-1', '--yes', ...more),
  }
}

it.skipIf(isKindMissing('valkey-9', 'MSETEX'))(
  'Valkey 9.1, which does not redirect MSETEX, moves no slot while clients send it, and verifies no move during which they do',
  async () => {
    const { source, target, move } = await filled('valkey-9')
    const refused = await whileWriting(source, move)
    expect([refused.code, refused.stderr, await slotsAt(source)]).toEqual([
      1,
      expect.stringContaining('Clients send MSETEX'),
      '0-5460',
    ])
    const moving = move('--throttle', '4', '--pipeline', '1')
    await until('keys arrive', async () => (await sizesOf(target))[0]! > 0, 30_000)
    await write(source)
    expect(await slotsAt(source)).not.toBe('2-5460')
    const { code, stdout } = await moving
    expect([code, stdout.includes('[OK] Verified'), stdout]).toEqual([
      0,
      false,
      expect.stringContaining('Those writes may be lost'),
    ])
  },
)

it.skipIf(isKindMissing('redis-8.8', 'MSETEX'))('Redis moves keys one by one while clients send MSETEX', async () => {
  const { source, target, move } = await filled('redis-8.8')
  const { stdout } = await whileWriting(source, move)
  expect([stdout, await target.call('cluster', 'migration', 'status', 'all')]).toEqual([
    expect.stringContaining('[OK] Verified'),
    [],
  ])
})

describeOn(['valkey-9', 'redis-8.8'], '%s', (kind) => {
  it('moves keys one by one if clients have sent MSETEX before', async () => {
    const { source, target, move } = await filled(kind)
    const { stdout } = await move()
    const migrations = await (kind === 'valkey-9'
      ? source.call('cluster', 'getslotmigrations')
      : target.call('cluster', 'migration', 'status', 'all'))
    expect([stdout, migrations, await sizesOf(source, target)]).toEqual([
      expect.stringContaining('[OK] Verified'),
      [],
      [1, 20],
    ])
  })

  it('asks for the rights that this takes before it opens a slot', async () => {
    const { source, move } = await filled(kind)
    await source.call('acl', 'setuser', 'default', 'resetkeys', '~other*')
    const { code, stderr } = await move()
    expect([code, stderr, await slotsAt(source)]).toEqual([
      1,
      expect.stringContaining('may not access the key'),
      '0-5460',
    ])
  })

  it('goes on key by key if they begin to during an atomic migration', async () => {
    const { cluster, source, target } = await threePrimaries(kind)
    const { ended } = await slowMigration(cluster, SLOT)
    await write(source)
    const { stdout } = await ended
    expect([stdout, await target.call('get', '{user1000}')]).toEqual([
      expect.stringMatching(/clients send MSETEX.*\[OK\] Verified/s),
      'value',
    ])
  })

  it('stops if the migration has ended before trib could cancel it', async () => {
    const { cluster, source, target } = await threePrimaries(kind)
    const { child, ended } = await slowMigration(cluster, SLOT)
    child.kill('SIGSTOP')
    await write(source)
    await until('the slot has moved', async () => (await slotsAt(target)).includes(String(SLOT)), 30_000).finally(() =>
      child.kill('SIGCONT'),
    )
    const { code, stderr } = await ended
    expect([code, stderr]).toEqual([1, expect.stringContaining('Those writes may be lost')])
    expect((await cluster.trib('resume', operationIn(stderr), '--yes')).stdout).toContain('Not fully verified')
  })
})
