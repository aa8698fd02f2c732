import { setTimeout as delay } from 'node:timers/promises'
import { Redis } from 'ioredis'
import { expect, it, onTestFinished } from 'vitest'
import { PROVEN_COMMANDS } from '../../../../src-main/trib/mover/atomic/proven-commands.ts'
import { UnsafeWrites } from '../../../../src-main/trib/mover/atomic/unsafe-writes.ts'
import { TribNode } from '../../../../src-main/trib/trib-node.ts'
import type { TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { variants } from '../../../tools/support/tier.ts'
import { until } from '../../../tools/support/until.ts'
import { describeOn } from '../on-kinds.ts'
import { threePrimaries } from './filled-cluster.ts'
import { fillSlots, slowMigration, unfinished } from './move-lab.ts'
import { WRITE_CASES } from './write-cases.ts'

/** That of the tag `{user1000}`. It is at the first node. */
const SLOT = 3443
const NEWEST = ['redis-8.8', 'valkey-9'] as const

/** The string `v` in RDB 6. */
const PAYLOAD = Buffer.from('000176060007e5a632ec6db65d', 'hex')

const keyOf = (i: number): string => `{user1000}case${i}.`

function send(client: Redis, i: number, line: string): Promise<unknown> {
  const [name, ...args] = line.replaceAll('@', keyOf(i)).split(' ')
  return client.call(name!, ...args.map((arg) => (arg === 'PAYLOAD' ? PAYLOAD : arg)))
}

/** Digests leave out when a key expires. */
async function stateOf(node: TestNode, i: number): Promise<string> {
  return JSON.stringify(
    await Promise.all(
      [keyOf(i), `${keyOf(i)}2`].flatMap((key) => [
        node.call('debug', 'digest-value', key),
        node.call('pexpiretime', key),
      ]),
    ),
  )
}

it('every proven command has a case', () => {
  expect(new Set(WRITE_CASES.map(({ write }) => write.split(' ')[0]))).toEqual(PROVEN_COMMANDS)
})

describeOn(variants(['redis-8.6', 'valkey-9.0', ...NEWEST], ...NEWEST), 'an atomic migration of %s', (kind) => {
  it('passes on every proven command, alone and in a transaction', async () => {
    const { cluster, source, target } = await threePrimaries(kind)
    const client = new Redis({ port: source.port })
    onTestFinished(() => client.disconnect())
    const cases = [...WRITE_CASES, ...WRITE_CASES]
    const states = (node: TestNode): Promise<string[]> => Promise.all(cases.map((_, i) => stateOf(node, i)))
    for (const [i, { setup }] of cases.entries()) for (const line of setup) await send(client, i, line)
    const before = await states(source)
    const { ended } = await slowMigration(cluster, SLOT, '--migration', 'atomic')
    await Promise.all([
      ...cases.flatMap(({ write }, i) => [i === WRITE_CASES.length && client.call('multi'), send(client, i, write)]),
      client.call('exec'),
    ])
    const written = await states(source)
    const { code, stdout } = await ended
    const moved = await states(target)
    expect([code, stdout]).toEqual([0, expect.not.stringContaining('may be lost')])
    expect(cases.filter((_, i) => written[i] === before[i])).toEqual([])
    expect(cases.flatMap(({ write }, i) => (moved[i] === written[i] ? [] : [[write, written[i], moved[i]]]))).toEqual(
      [],
    )
  })
})

describeOn(NEWEST, 'scripts at %s', (kind) => {
  const count = (node: TestNode): Promise<unknown> =>
    Promise.all([
      node.call('multi'),
      node.call('eval', 'return 1', 0),
      node.call('incr', '{user1000}'),
      node.call('exec'),
    ])

  it('cancel an atomic migration, and what follows them in a transaction is kept', async () => {
    const { cluster, source, target } = await threePrimaries(kind)
    const { ended } = await slowMigration(cluster, SLOT)
    await count(source)
    expect([(await ended).stdout, await target.call('get', '{user1000}')]).toEqual([
      expect.stringMatching(/clients send EVAL.*\[OK\] Verified/s),
      '1',
    ])
  })

  it('leave one that was asked for not fully verified', async () => {
    const { cluster, source } = await threePrimaries(kind)
    const { ended } = await slowMigration(cluster, SLOT, '--migration', 'atomic')
    await count(source)
    expect((await ended).stdout).toMatch(/Clients sent EVAL.*Not fully verified/s)
  })

  it('are noticed if they begin again after a look that found none', async () => {
    const { source } = await threePrimaries(kind)
    const node = await TribNode.connect({ host: '127.0.0.1', port: source.port }, {})
    onTestFinished(() => node.close())
    await count(source)
    expect([await UnsafeWrites.running(node), await UnsafeWrites.running(node)]).toEqual([undefined, undefined])
    await count(source)
    let isOver = false
    const looking = UnsafeWrites.running(node).finally(() => (isOver = true))
    while (!isOver) await Promise.all([count(source), delay(20)])
    expect(await looking).toEqual({ command: 'EVAL', isDropped: false })
  })

  it.each([0, 1])('make keys move one by one if node %i does not describe its commands', async (at) => {
    const { cluster, source } = await threePrimaries(kind)
    await fillSlots(source, [0], 10)
    await cluster.nodes[at]!.call('acl', 'setuser', 'default', '-command')
    const { stdout } = await cluster.trib(
      'reshard',
      cluster.address(0),
      '--to',
      cluster.ids[1]!,
      '--ranges',
      '0',
      '--dry-run',
      '--json',
    )
    expect(stdout).toMatch(/"way":"keys".*may not run COMMAND INFO/s)
  })

  it('make keys move one by one only while clients keep sending them', async () => {
    const { cluster, source } = await threePrimaries(kind)
    await fillSlots(source, [0], 10)
    const plan = async (): Promise<string> =>
      (
        await cluster.trib(
          'reshard',
          cluster.address(0),
          '--to',
          cluster.ids[1]!,
          '--ranges',
          '0',
          '--dry-run',
          '--json',
        )
      ).stdout
    let isOver = false
    const planning = plan().finally(() => (isOver = true))
    while (!isOver) await Promise.all([count(source), delay(20)])
    expect([await planning, await plan()]).toEqual([
      expect.stringContaining('Clients send EVAL'),
      expect.stringContaining('"way":"atomic"'),
    ])
  })
})

describeOn(NEWEST, 'MSETEX at %s, after trib was killed in an atomic migration,', (kind) => {
  async function killedAndWritten() {
    const lab = await threePrimaries(kind)
    const { ended, child } = await slowMigration(lab.cluster, SLOT)
    child.kill('SIGKILL')
    await ended
    await lab.source.call('msetex', 1, '{user1000}late', 'value')
    return { ...lab, resume: async () => lab.cluster.trib('resume', await unfinished(lab.cluster)) }
  }

  it('is kept if a resume comes in time', async () => {
    const { source, target, resume } = await killedAndWritten()
    await source.call('config', 'set', 'rdb-key-save-delay', 0)
    expect([(await resume()).code, await target.call('get', '{user1000}late')]).toEqual([0, 'value'])
  })

  it('is warned of if the migration has ended', async () => {
    const { source, resume } = await killedAndWritten()
    await until('the source has given its keys away', async () => (await source.call('dbsize')) === 0, 30_000)
    expect((await resume()).stdout).toMatch(/Clients sent MSETEX.*Not fully verified/s)
  })
})

describeOn(NEWEST, 'a field of a hash at %s', (kind) => {
  it.each([
    ['hpersist', '{user1000}', 'fields', '1', 'field'],
    ['hsetnx', '{user1000}', 'other', 'value'],
  ])('is moved key by key if it has an expiry, and gets %s during an atomic migration', async (...write) => {
    const { cluster, source, target } = await threePrimaries(kind)
    await source.call('hsetex', '{user1000}', 'ex', 9000, 'fields', 1, 'field', 'value')
    const { ended } = await slowMigration(cluster, SLOT)
    await source.call(...write)
    expect([(await ended).stdout, await target.call('hget', '{user1000}', 'field')]).toEqual([
      expect.stringMatching(/key by key, because.*clients send H.*\[OK\] Verified/s),
      'value',
    ])
  })
})

it.skipIf(isKindMissing('redis-8.8', 'VADD'))(
  'an element that is changed during an atomic migration keeps its new vector',
  async () => {
    const { cluster, source, target } = await threePrimaries('redis-8.8')
    const add = (x: number): Promise<unknown> =>
      source.call('vadd', '{user1000}', 'values', 2, x, 0, 'element', 'noquant')
    await add(1)
    await source.call('config', 'resetstat')
    const { ended } = await slowMigration(cluster, SLOT)
    await add(-1)
    expect([(await ended).stdout, await target.call('vemb', '{user1000}', 'element')]).toEqual([
      expect.stringContaining('[OK] Verified'),
      ['-1', '0'],
    ])
  },
)
