import { afterAll, beforeAll, expect, it } from 'vitest'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import { parseClusterNodes } from '../../../src-main/client/replies/nodes.ts'
import { slotsOf } from '../../../src-main/shared/slots.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { hiddenKeyCount } from '../../tools/support/own-state.ts'
import { startNode, type TestNode } from '../../tools/support/redis-nodes.ts'
import { ALL_REAL_KINDS, isValkey } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { describeOn } from './on-kinds.ts'
import { CLUSTER_ARGUMENTS, TribCluster } from './trib-cluster.ts'

/** What src-main/trib/SERVERS.md says of servers, asked of those that are here: a new version that does otherwise is found by this. */
const KINDS = variants(ALL_REAL_KINDS, 'redis-6.2', 'redis-7.2', 'redis-8.6', 'valkey-9.0')
const EXTRA = ['--repl-diskless-sync-delay', '0']

describeOn(KINDS, '%s', (kind) => {
  const hidesStrays = kind === 'redis-8.6' || kind === 'redis-8.8'
  let cluster: TribCluster
  let owner: TestNode
  let other: TestNode
  let ownerId: string
  let otherId: string
  /** Tags of slots of the owner, each used by one test. */
  let tags: string[]

  beforeAll(async () => {
    cluster = await TribCluster.start(kind, { primaries: 3, extra: EXTRA })
    ;[owner, other] = cluster.nodes as [TestNode, TestNode]
    ;[ownerId, otherId] = cluster.ids as [string, string]
    const owned = new Set(slotsOf((await myself(owner)).slotRanges))
    tags = Array.from({ length: 400 }, (_, i) => `{t${i}}`).filter((tag) => owned.has(keySlot(tag)))
  }, 60_000)
  afterAll(() => cluster.stop())

  it('counts and names keys that have expired, and has none of them for anybody else', async () => {
    const { tag, slot } = next()
    await owner.call('debug', 'set-active-expire', '0')
    await owner.call('set', `${tag}gone`, 'v', 'PX', 1)
    await until('it has expired', async () => (await say(owner, 'pttl', `${tag}gone`)) === '-2')
    await owner.call('mset', `${tag}live`, 'v', `${tag}more`, 'v')
    await owner.call('set', `${tag}old`, 'v', 'PX', 1)
    await new Promise((resolve) => setTimeout(resolve, 20))
    expect(await say(owner, 'cluster', 'countkeysinslot', slot)).toBe('3')
    expect(await owner.call('cluster', 'getkeysinslot', String(slot), '9')).toContain(`${tag}old`)

    await open(slot)
    expect(await say(owner, 'exists', `${tag}old`)).toContain('ASK')
    expect(await say(owner, 'del', `${tag}live`, `${tag}old`)).toContain(kind === 'redis-6.2' ? 'ASK' : 'TRYAGAIN')
    expect(await say(owner, 'exists', `${tag}live`)).toBe('1')
    expect(await say(owner, 'cluster', 'countkeysinslot', slot)).toBe(kind === 'redis-6.2' ? '2' : '3')
    expect(await say(owner, 'migrate', '127.0.0.1', other.port, '', 0, 1000, 'keys', `${tag}old`)).toBe('NOKEY')
    expect(await say(owner, 'cluster', 'countkeysinslot', slot)).toBe('2')
    await close(slot)
    await owner.call('debug', 'set-active-expire', '1')
  })

  it('says by EXISTS whether it has a key, or who may', async () => {
    const { tag, slot } = next()
    await owner.call('set', `${tag}here`, 'v')
    expect([await say(owner, 'exists', `${tag}here`), await say(owner, 'exists', `${tag}none`)]).toEqual(['1', '0'])
    expect(await say(other, 'exists', `${tag}here`)).toContain('MOVED')
    await open(slot)
    expect(await say(owner, 'exists', `${tag}here`)).toBe('1')
    expect(await say(owner, 'exists', `${tag}none`)).toContain('ASK')
    expect(await say(other, 'exists', `${tag}here`)).toContain('MOVED')
    expect(await other.callAsking('exists', `${tag}here`)).toBe(0)
    await close(slot)
  })

  it(`keeps the keys of a slot it gave up before another took it, and can hand them on${hidesStrays ? ', but shows them only while it imports the slot' : ''}`, async () => {
    const { tag, slot } = next()
    await owner.call('set', `${tag}key`, 'v')
    await owner.call('cluster', 'delslots', String(slot))
    await take(other, slot)
    await until('the former owner has heard of the new one', async () => (await ownerIn(owner, slot)) === otherId)
    expect(await say(owner, 'cluster', 'countkeysinslot', slot)).toBe(hidesStrays ? '0' : '1')
    expect(await hiddenKeyCount(owner)).toBe(hidesStrays ? 1 : 0)
    expect(await say(owner, 'cluster', 'setslot', slot, 'importing', otherId)).toBe('OK')
    expect(await say(owner, 'cluster', 'countkeysinslot', slot)).toBe('1')
    expect(await say(owner, 'migrate', '127.0.0.1', other.port, '', 0, 5000, 'keys', `${tag}key`)).toBe('OK')
    expect(await say(owner, 'cluster', 'setslot', slot, 'stable')).toBe('OK')
    expect(await say(other, 'get', `${tag}key`)).toBe('v')
  })

  it(`${isValkey(kind) ? 'takes a slot itself' : 'waits for ever'} that it imports from a node which does not own it`, async () => {
    const { slot } = next()
    await owner.call('cluster', 'delslots', String(slot))
    await owner.call('cluster', 'setslot', String(slot), 'node', otherId)
    await owner.call('cluster', 'setslot', String(slot), 'importing', otherId)
    if (isValkey(kind)) await until('it has the slot again', async () => (await ownerIn(owner, slot)) === ownerId)
    else {
      await new Promise((resolve) => setTimeout(resolve, 2500)) // Each node has pinged each other by then.
      expect((await myself(owner)).importing).toEqual([{ slot, fromNodeId: otherId }])
      await owner.call('cluster', 'setslot', String(slot), 'stable')
      await take(owner, slot)
    }
  })

  it(`${isValkey(kind) ? 'holds SETSLOT back until its replica has it, and does nothing if it never does' : 'sets slots whatever its replicas do'}`, async () => {
    const { slot } = next()
    const replica = await startNode(kind, (await freePorts(1))[0]!, [...CLUSTER_ARGUMENTS, ...EXTRA])
    try {
      await replica.call('cluster', 'meet', '127.0.0.1', String(owner.port))
      await until('it replicates', async () => (await say(replica, 'cluster', 'replicate', ownerId)) === 'OK')
      await until('it is online', async () =>
        /slave0:.*state=online.*lag=[01]/.test(await owner.text('info', 'replication')),
      )
      await until('its primary has heard of it by gossip', async () =>
        (await owner.text('cluster', 'nodes')).includes(`slave ${ownerId}`),
      )
      process.kill(replica.process.pid!, 'SIGSTOP')
      const answer = await say(owner, 'cluster', 'setslot', slot, 'migrating', otherId)
      process.kill(replica.process.pid!, 'SIGCONT')
      expect(answer).toContain(isValkey(kind) ? 'NOREPLICAS' : 'OK')
      expect((await myself(owner)).migrating).toHaveLength(isValkey(kind) ? 0 : 1)
      await until('the replica is back', async () => (await say(owner, 'cluster', 'setslot', slot, 'stable')) === 'OK')
    } finally {
      await replica.stop()
    }
  })

  it('becomes a replica when it gives its last slot away, and loses every other key it has', async () => {
    const last = cluster.nodes[2]!
    const stray = next()
    await last.call('cluster', 'setslot', String(stray.slot), 'importing', ownerId)
    await last.callAsking('set', `${stray.tag}stray`, 'v')
    await last.call('cluster', 'setslot', String(stray.slot), 'stable')
    await take(other, ...slotsOf((await myself(last)).slotRanges))
    await until('it replicates the receiver', async () => (await myself(last)).primaryId === otherId)
    expect(await say(last, 'cluster', 'setslot', stray.slot, 'node', ownerId)).toContain(
      'Please use SETSLOT only with masters',
    )
    await until('it has the data of the receiver, and nothing else', async () =>
      (await last.text('info', 'replication')).includes('master_link_status:up'),
    )
    expect(await say(last, 'cluster', 'countkeysinslot', stray.slot)).toBe('0')
    expect(await hiddenKeyCount(last)).toBe(0)
  })

  function next(): { readonly tag: string; readonly slot: number } {
    const tag = tags.shift()!
    return { tag, slot: keySlot(tag) }
  }

  async function open(slot: number): Promise<void> {
    await other.call('cluster', 'setslot', String(slot), 'importing', ownerId)
    await owner.call('cluster', 'setslot', String(slot), 'migrating', otherId)
  }

  async function close(slot: number): Promise<void> {
    for (const node of [owner, other]) await node.call('cluster', 'setslot', String(slot), 'stable')
  }
})

/** The reply as text, an error's words included. */
async function say(node: TestNode, ...args: (string | number)[]): Promise<string> {
  return node.text(...args).catch((error: unknown) => String(error))
}

async function myself(node: TestNode): Promise<ReturnType<typeof parseClusterNodes>[number]> {
  return parseClusterNodes(await node.text('cluster', 'nodes')).find(({ flags }) => flags.has('myself'))!
}

/** Who serves a slot in one node's eyes. */
async function ownerIn(node: TestNode, slot: number): Promise<string | undefined> {
  return parseClusterNodes(await node.text('cluster', 'nodes')).find(({ slotRanges }) =>
    slotRanges.some(([first, last]) => first <= slot && slot <= last),
  )?.nodeId
}

/** Makes a node the owner, with an epoch above all others. In one transaction: a heartbeat in between would give the slots back. */
async function take(node: TestNode, ...slots: readonly number[]): Promise<void> {
  const commands = [
    ['multi'],
    ['cluster', 'delslots', ...slots],
    ['cluster', 'addslots', ...slots],
    ['cluster', 'bumpepoch'],
    ['exec'],
  ]
  const replies = await Promise.all(commands.map((command) => node.call(...command)))
  expect(replies.at(-1)).toEqual(['OK', 'OK', expect.any(String)])
}
