import { randomBytes } from 'node:crypto'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { TestNode } from '../../../tools/support/redis-nodes.ts'
import { variants } from '../../../tools/support/tier.ts'
import { until } from '../../../tools/support/until.ts'
import { describeOn } from '../on-kinds.ts'
import { TribCluster } from '../trib-cluster.ts'
import {
  expectServed,
  expectSuccess,
  fillSlots,
  openSlots,
  replicaOf,
  type RunningMove,
  slotRun,
  startMove,
  unfinished,
} from './move-lab.ts'

const KEYS_EACH = 100
/** Large enough that each key is sent by itself, so the source soon notices a target that has gone. */
const VALUE = randomBytes(10_000).toString('hex')

const tasksOf = async (node: TestNode): Promise<Record<string, string>[]> =>
  ((await node.call('cluster', 'migration', 'status', 'all')) as string[][]).map((fields) =>
    Object.fromEntries(fields.flatMap((name, i) => (i % 2 === 0 ? [[name, fields[i + 1]!] as const] : []))),
  )
const activeTasks = async (node: TestNode): Promise<unknown[]> =>
  (await tasksOf(node)).filter(({ state }) => state !== 'completed' && state !== 'canceled')
const slowDown = (node: TestNode, keyDelayMs: number): Promise<unknown> =>
  node.call('config', 'set', 'rdb-key-save-delay', keyDelayMs * 1000)

describeOn(variants(['redis-8.6', 'redis-8.8'], 'redis-8.6'), 'an atomic migration at %s', (kind) => {
  let cluster: TribCluster
  let source: TestNode
  let target: TestNode

  beforeAll(async () => {
    cluster = await TribCluster.start(kind, { primaries: 3, replicas: 1 })
    ;[source, target] = [cluster.nodes[0]!, cluster.nodes[1]!]
  })
  afterAll(() => cluster.stop())

  /** Resolves in the midst of the first snapshot, which takes ten seconds a slot. Later ones are not slowed. */
  async function midway(slots: readonly number[], ...options: string[]): Promise<RunningMove> {
    await fillSlots(source, slots, KEYS_EACH, VALUE)
    const before = Number(await target.call('dbsize'))
    await slowDown(source, 100)
    const move = await startMove(cluster, `${slots[0]!}-${slots.at(-1)!}`, ...options)
    await until(
      'keys arrive',
      async () => Number(/keys=(\d+)/.exec(await target.text('info', 'keyspace'))?.[1]) > before,
    )
    await slowDown(source, 0)
    return move
  }

  it('has its keys counted once by info, and after Ctrl-C and rollback does not stand in the way of a move key by key', async () => {
    const slots = slotRun(0, 2)
    const { child, ended } = await midway(slots)
    const { stdout } = await cluster.trib('info', cluster.address(2))
    child.kill('SIGINT')
    expect((await ended).code).toBe(1)
    expect.soft(stdout).toContain(`[OK] ${slots.length * KEYS_EACH} keys in 3 masters.`)
    expectSuccess(await cluster.trib('rollback', await unfinished(cluster)))
    expect.soft(await activeTasks(source)).toEqual([])
    expectSuccess(await (await startMove(cluster, '0-1', '--throttle', '5000')).ended)
    await expectServed(target, slots, KEYS_EACH)
  })

  it('that somebody cancels at the target goes on key by key', async () => {
    const slots = slotRun(10, 2)
    const { ended } = await midway(slots)
    await target.call('cluster', 'migration', 'cancel', 'all')
    const finished = await ended
    expectSuccess(finished)
    expect(finished.stdout + finished.stderr).toContain('key by key, because')
    await expectServed(target, slots, KEYS_EACH)
    expect(await activeTasks(source)).toEqual([])
  })

  it('waits for another import that is being tried again, and does not cancel it', async () => {
    const other = cluster.nodes[2]!
    await other.call('debug', 'asm-failpoint', 'migrate-main-channel', 'wait-rdbchannel')
    const id = await target.text('cluster', 'migration', 'import', 16_000, 16_000)
    await until('it has failed', async () => (await tasksOf(target))[0]!['state'] === 'failed')
    await fillSlots(source, [20], KEYS_EACH)
    await target.call('config', 'resetstat')
    const { ended } = await startMove(cluster, '20-20')
    const calls = async (name: string): Promise<number> =>
      Number(new RegExp(`cluster\\|${name}:calls=(\\d+)`).exec(await target.text('info', 'commandstats'))?.[1])
    await until(
      'trib has asked several times',
      async () => (await calls('migration')) >= 2 || (await calls('info')) >= 30,
    )
    await other.call('debug', 'asm-failpoint', '', '')
    expectSuccess(await ended)
    expect((await tasksOf(target)).find((task) => task['id'] === id)).toMatchObject({ state: 'completed' })
    await expectServed(target, [20], KEYS_EACH)
  })

  it('that gives way to single keys leaves no slot open when the source refuses, not of the next chunk either', async () => {
    await source.call('acl', 'setuser', 'default', '-cluster|setslot')
    const { code } = await (await startMove(cluster, '100-299', '--migration', 'keys')).ended
    await source.call('acl', 'setuser', 'default', '+cluster|setslot')
    expect(code).toBe(1)
    expect(await openSlots([source, target])).toEqual([])
  })

  it('is followed to its end when the source dies and its replica takes over', async () => {
    const slots = slotRun(30, 2)
    const successor = await replicaOf(cluster, 0)
    await until(
      'the replica is in sync',
      async () => (await successor.text('info', 'replication')).includes('master_link_status:up'),
      30_000,
    )
    const { ended } = await midway(slots, '--migration', 'atomic')
    await until(
      'the replica has the keys',
      async () => (await successor.call('dbsize')) === (await source.call('dbsize')),
    )
    // kill -9 would leave the child that sends the snapshot. A plain shutdown waits for replicas, and a retry completes meanwhile.
    await source.call('config', 'set', 'shutdown-on-sigterm', 'nosave now')
    await source.stop()
    await successor.call('cluster', 'failover', 'takeover')
    expectSuccess(await ended)
    await expectServed(target, slots, KEYS_EACH)
    expect(await activeTasks(target)).toEqual([])
    expect((await tasksOf(target))[0]).toMatchObject({ source: await successor.text('cluster', 'myid') })
  })
})
