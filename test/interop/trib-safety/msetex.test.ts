import { setTimeout as delay } from 'node:timers/promises'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { TestNode } from '../../support/redis-nodes.ts'
import { isKindMissing } from '../../support/server-kinds.ts'
import { startRelay } from '../../support/tcp-relay.ts'
import { until } from '../../support/until.ts'
import { operationIn, sizesOf, slotsAt, threePrimaries } from './filled-cluster.ts'
import { fillSlots } from './move-lab.ts'

/** The key is of slot 3443, which stays at the first node. */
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
  return { cluster, source, target, move: (...more: string[]) => cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '0-1', '--yes', ...more) }
}

it.skipIf(isKindMissing('valkey-9', 'MSETEX'))('Valkey 9.1, which does not redirect MSETEX, moves no slot while clients send it, and verifies no move during which they do', async () => {
  const { source, target, move } = await filled('valkey-9')
  const refused = await whileWriting(source, move)
  expect([refused.code, refused.stderr, await slotsAt(source)]).toEqual([1, expect.stringContaining('Clients send MSETEX'), '0-5460'])
  const moving = move('--throttle', '5')
  await until('keys arrive', async () => (await sizesOf(target))[0]! > 0, 30_000)
  await write(source)
  const { code, stdout } = await moving
  expect([code, stdout.includes('[OK] Verified'), stdout]).toEqual([0, false, expect.stringContaining('Those writes may be lost')])
})

it.skipIf(isKindMissing('redis-8.8', 'MSETEX'))('Redis moves keys one by one while clients send MSETEX', async () => {
  const { source, target, move } = await filled('redis-8.8')
  const { stdout } = await whileWriting(source, move)
  expect([stdout, await target.call('cluster', 'migration', 'status', 'all')]).toEqual([expect.stringContaining('[OK] Verified'), []])
})

describe.each((['valkey-9', 'redis-8.8'] as const).filter((kind) => !isKindMissing(kind, 'MSETEX')))('%s', (kind) => {
  it('moves keys one by one if clients have sent MSETEX before', async () => {
    const { source, target, move } = await filled(kind)
    const { stdout } = await move()
    const migrations = await (kind === 'valkey-9' ? source.call('cluster', 'getslotmigrations') : target.call('cluster', 'migration', 'status', 'all'))
    expect([stdout, migrations, await sizesOf(source, target)]).toEqual([expect.stringContaining('[OK] Verified'), [], [1, 20]])
  })

  it('asks for the rights that this takes before it opens a slot', async () => {
    const { source, move } = await filled(kind)
    await source.call('acl', 'setuser', 'default', 'resetkeys', '~other*')
    const { code, stderr } = await move()
    expect([code, stderr, await slotsAt(source)]).toEqual([1, expect.stringContaining('may not access the key'), '0-5460'])
  })

  it('stops an atomic move during which they begin to', async () => {
    const { cluster, source, target } = await threePrimaries(kind)
    let written: Promise<unknown> | undefined
    for (const [node, other] of [[source, target], [target, source]] as const) {
      const relay = await startRelay(node.port, 0, '127.0.0.1', (chunk) => void (chunk.includes('SYNCSLOTS') && (written ??= write(source))))
      onTestFinished(() => relay.close())
      await node.call('config', 'set', 'cluster-announce-bus-port', node.port + 10_000, 'cluster-announce-port', relay.port)
      await until('the other knows the new port', async () => (await other.text('cluster', 'nodes')).includes(`:${relay.port}@`), 30_000)
    }
    await fillSlots(source, [0], 10)
    const { code, stderr } = await cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '0', '--yes')
    expect([await written, code, stderr]).toEqual([1, 1, expect.stringContaining('Those writes may be lost')])
    expect((await cluster.trib('resume', operationIn(stderr), '--yes')).stdout).toContain('Not fully verified')
  })
})
