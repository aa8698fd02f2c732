import { setTimeout as delay } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { variants } from '../../../tools/support/tier.ts'
import { until } from '../../../tools/support/until.ts'
import { TribCluster } from '../../trib/trib-cluster.ts'
import { BulkLab, type Standalone, verdictOf } from './bulk-lab.ts'

const WHAT = 'bulk work on keys that clients change'
const KINDS = variants(['redis-8.8', 'valkey-9'], 'redis-8.8')

let lab: BulkLab
beforeAll(async () => void (lab = await BulkLab.open()))
afterAll(() => lab.close())

/** Replaces one field of each hash by another, in one step, until the test ends. */
async function rotateFields({ port }: Standalone, keys: readonly string[], pauseMs: number): Promise<void> {
  const client = lab.client(port)
  const rotate = (turn: number) =>
    client
      .multi(
        keys.flatMap((key) => [
          ['hset', key, `t${turn + 1}`, 'v'],
          ['hdel', key, `t${turn}`],
          ['call', 'HEXPIRE', key, 9000, 'FIELDS', 1, `t${turn + 1}`],
        ]),
      )
      .exec()
  let isOver = false
  await rotate(0)
  const rotating = (async () => {
    for (let turn = 1; !isOver; turn++) await Promise.all([rotate(turn), delay(pauseMs)])
  })()
  onTestFinished(() => ((isOver = true), rotating))
}

for (const kind of KINDS)
  describe.skipIf(isKindMissing(kind, WHAT))(`on ${kind}`, () => {
    it('a hash whose fields are replaced all the time is copied as it was at some moment', async () => {
      const [source, target] = await Promise.all([lab.standalone(kind), lab.standalone(kind)])
      await source.client
        .pipeline(Array.from({ length: 900 }, (_, at) => ['hset', `user:${at}`, 'name', 'x']))
        .hset('account', 'owner', 'x')
        .exec()
      await rotateFields(source, ['tokens', 'account'], 50)
      for (let round = 0; round < 3; round++) {
        await target.client.flushall()
        const { state } = await lab.copy(source.id, target.id, {}, 'normal')
        expect([state, await target.client.hlen('tokens'), await target.client.hlen('account')]).toEqual([
          'complete',
          1,
          2,
        ])
      }
    })

    it('a field keeps the expiry of its own value', async () => {
      const source = await lab.standalone(kind)
      const keys = Array.from({ length: 200 }, (_, at) => `session:${at}`)
      const client = lab.client(source.port)
      const write = (turn: number) =>
        client
          .multi(
            keys.flatMap((key) =>
              turn % 2 === 0
                ? [['hset', key, 'f', 'lasting']]
                : [
                    ['hset', key, 'f', 'passing'],
                    ['call', 'HEXPIRE', key, 9000, 'FIELDS', 1, 'f'],
                  ],
            ),
          )
          .exec()
      let isOver = false
      await write(0)
      const writing = (async () => {
        for (let turn = 1; !isOver; turn++) await write(turn)
      })()
      onTestFinished(() => ((isOver = true), writing))
      for (let round = 0; round < 5; round++) {
        const { job, file } = await lab.export(source.id, 'jsonl', 'normal')
        const fields = file
          .toString()
          .trim()
          .split('\n')
          .flatMap((line) => (JSON.parse(line) as { value?: unknown[][] }).value ?? [])
        expect([
          job.state,
          fields.length,
          fields.filter(([, value, expiry]) => (value === 'passing') !== (expiry !== undefined)),
        ]).toEqual(['complete', 200, []])
      }
    })

    it('such a hash that is read in pieces has all its fields, or fails', async () => {
      const source = await lab.standalone(kind)
      await source.client.hset(
        'large',
        ...Array.from({ length: 2000 }, (_, at) => [`field:${at}`, 'x'.repeat(200)]).flat(),
      )
      await rotateFields(source, ['large'], 5)
      for (const id of [source.id, await lab.connectAs(source, '~* +@read +info +hello +ping')]) {
        const { job, file } = await lab.export(id, 'jsonl', 'normal')
        const fieldCount = file
          .toString()
          .trim()
          .split('\n')
          .reduce((sum, line) => sum + ((JSON.parse(line) as { value?: unknown[] }).value?.length ?? 0), 0)
        expect(job.state === 'complete' ? fieldCount : await lab.reasons(job)).toEqual(
          job.state === 'complete' ? 2001 : [expect.stringContaining('changed')],
        )
      }
    })

    it('an export passes over the draft of another job, and a table that is cut off replaces nothing', async () => {
      const { id, client } = await lab.standalone(kind)
      await client.mset('token', 'whole', `slotscope:draft:${crypto.randomUUID()}:1{0}`, 'half')
      expect((await lab.export(id)).job.total.done).toBe(1)
      const job = await lab.import(id, Buffer.from('key,value,ttl\nother,v,3600\ntoken,who'), true)
      expect([job.state, await lab.reasons(job), await client.get('token')]).toEqual([
        'incomplete',
        [expect.stringContaining('may be cut off')],
        'whole',
      ])
    })

    it('the highest expiry survives a copy and a file', async () => {
      const [source, target] = await Promise.all([lab.standalone(kind), lab.standalone(kind)])
      await source.client.pipeline().set('k', 'v').call('PEXPIREAT', 'k', '9223372036854775807').exec()
      const jobs = [
        await lab.copy(source.id, target.id),
        await lab.import(target.id, (await lab.export(source.id)).file, true),
      ]
      expect([jobs.map(({ state }) => state), (await target.client.ttl('k')) > 9e15]).toEqual([
        ['complete', 'complete'],
        true,
      ])
    })
  })

describe.skipIf(isKindMissing('valkey-9', WHAT))('in a cluster', () => {
  async function start(): Promise<TribCluster> {
    const cluster = await TribCluster.start('valkey-9', {
      primaries: 3,
      replicas: 1,
      extra: ['--cluster-node-timeout', '60000'],
    })
    onTestFinished(() => cluster.stop())
    return cluster
  }

  it('a job notices a moved slot of which its own node has not heard', async () => {
    const { nodes, ids } = await start()
    const isOfSecond = await Promise.all(
      nodes.map(async (node) => (await node.text('info', 'replication')).includes(`master_port:${nodes[1]!.port}\r`)),
    )
    const deaf = nodes[isOfSecond.indexOf(true)]!
    const id = await lab.connect(deaf.port)
    await deaf.call('debug', 'drop-cluster-packet-filter', -2)
    for (const node of [nodes[2]!, nodes[0]!]) await node.call('cluster', 'setslot', 3300, 'node', ids[2]!)
    expect(verdictOf((await lab.export(id)).job)).toEqual(['incomplete', expect.stringContaining('Slots were moving')])
  })

  it('a job scans again after a slot has left and come back', async () => {
    const { nodes, ids } = await start()
    const [id, client] = [await lab.connect(nodes[0]!.port), lab.client(nodes[0]!.port)]
    await client.mset(Array.from({ length: 3000 }, (_, at) => [`{f}${at}`, 'v']).flat())
    const jobId = await lab.start(
      id,
      { kind: 'export', filter: { pattern: '' }, format: 'jsonl', path: `${lab.home}/back.jsonl` },
      'gentle',
    )
    await until('it is under way', async () => (await lab.report(jobId)).total.done > 0)
    for (const [to, from] of [
      [2, 0],
      [0, 2],
    ] as const) {
      for (const node of [nodes[to]!, nodes[from]!]) await node.call('cluster', 'setslot', 3300, 'node', ids[to]!)
      await nodes[to]!.call('cluster', 'bumpepoch')
    }
    await until(
      'the first has a new epoch',
      async () =>
        (await nodes[0]!.text('cluster', 'bumpepoch')).startsWith('BUMPED') ||
        !/cluster_my_epoch:1\r/.test(await nodes[0]!.text('cluster', 'info')),
    )
    await lab.ended(jobId)
    // Two scans, each of a sample and one page.
    expect(Number(/cmdstat_scan:calls=(\d+)/.exec(await nodes[1]!.text('info', 'commandstats'))![1])).toBe(4)
  })

  it('an export is incomplete if it has read a primary that it had not seen at its start', async () => {
    const cluster = await TribCluster.start('valkey-9', { primaries: 3, spare: 1 })
    onTestFinished(() => cluster.stop())
    const { nodes, ids } = cluster
    expect((await cluster.trib('add-node', cluster.address(3), cluster.address(0), '--yes')).code).toBe(0)
    const id = await lab.connect(nodes[0]!.port)
    await lab.client(nodes[0]!.port).mset(Array.from({ length: 5000 }, (_, at) => [`{f}${at}`, 'v']).flat())
    const jobId = await lab.start(
      id,
      { kind: 'export', filter: { pattern: '' }, format: 'jsonl', path: `${lab.home}/grown.jsonl` },
      'normal',
    )
    await until('it is under way', async () => (await lab.report(jobId)).total.done > 0)
    await nodes[3]!.call('cluster', 'setslot', 3300, 'importing', ids[0]!)
    for (const node of nodes.toReversed()) await node.call('cluster', 'setslot', 3300, 'node', ids[3]!)
    expect(verdictOf(await lab.ended(jobId))).toEqual([
      'incomplete',
      expect.stringMatching(/did not answer before|Slots were moving/),
    ])
  })

  it('a rename into another slot keeps the key until a replica has the copy', async () => {
    const { nodes } = await start()
    const connectionId = await lab.connect(nodes[0]!.port)
    const rename = (key: string, to: string) =>
      lab.page.value('values.edit', { connectionId, key, edit: { kind: 'rename', to } })
    await nodes[0]!.call('mset', '{b}1', 'v', '{b}2', 'v')
    expect(await rename('{b}1', '{a}1')).toBe('done')
    for (const node of nodes.slice(3)) await node.call('config', 'set', 'masteruser', 'nobody', 'masterauth', 'wrong')
    await nodes[2]!.call('client', 'kill', 'type', 'replica')
    await until('the replica is gone', async () =>
      (await nodes[2]!.text('info', 'replication')).includes('connected_slaves:0'),
    )
    expect([await rename('{b}2', '{a}2'), await nodes[0]!.call('keys', '*')]).toEqual(['both', ['{b}2']])
  })

  it('a rename into a moving slot waits for the replica of the importing node', async () => {
    const { nodes, ids } = await start()
    const connectionId = await lab.connect(nodes[0]!.port)
    const rename = (key: string, to: string) =>
      lab.page.value('values.edit', { connectionId, key, edit: { kind: 'rename', to } })
    await nodes[0]!.call('mset', '{b}1', 'v', '{b}2', 'v')
    await nodes[1]!.call('cluster', 'setslot', 15495, 'importing', ids[2]!)
    await nodes[2]!.call('cluster', 'setslot', 15495, 'migrating', ids[1]!)
    expect(await rename('{b}1', '{a}1')).toBe('done')
    for (const node of nodes.slice(3)) await node.call('config', 'set', 'masteruser', 'nobody', 'masterauth', 'wrong')
    await nodes[1]!.call('client', 'kill', 'type', 'replica')
    await until('the replica is gone', async () =>
      (await nodes[1]!.text('info', 'replication')).includes('connected_slaves:0'),
    )
    expect([await rename('{b}2', '{a}2'), await nodes[0]!.call('keys', '*')]).toEqual(['both', ['{b}2']])
  })
})
