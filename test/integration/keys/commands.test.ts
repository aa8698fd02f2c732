import type { Cluster } from 'ioredis'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { english } from '../../../src-main/shared/message.ts'
import { isKindMissing, KIND_NAMES } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { WorkbenchLab } from '../services/workbench-lab.ts'
import { TribCluster } from '../trib/trib-cluster.ts'
import { receiveText, sendText } from './page-texts.ts'

let lab: WorkbenchLab
beforeAll(async () => {
  lab = await WorkbenchLab.open({ name: 'commands', replicas: 0 })
}, 120_000)
afterAll(() => lab?.close())

for (const kind of variants(['redis-6.2', 'redis-8.8', 'valkey-9'], 'redis-6.2', 'redis-8.8'))
  describe.skipIf(isKindMissing(kind, 'the command editor'))(
    `commands on ${KIND_NAMES[kind]}`,
    { timeout: 60_000 },
    () => {
      let cluster: TribCluster, client: Cluster, connectionId: string
      const connect = async (more = {}) =>
        (await lab.page.value('connection.open', { host: '127.0.0.1', port: cluster.nodes[0].port, ...more }))
          .connectionId
      beforeAll(async () => {
        cluster = await TribCluster.start(kind, { primaries: 3, extra: ['--cluster-node-timeout', '30000'] })
        client = cluster.client()
        connectionId = await connect()
      }, 120_000)
      afterAll(async () => {
        client?.disconnect()
        await cluster?.stop()
      })
      beforeEach(() => Promise.all(cluster.nodes.map((node) => node.call('flushall'))).then(() => undefined))

      const check = async (text: string, more = {}) =>
        lab.page.value('commands.check', { connectionId, transfer: await sendText(lab.page, text), ...more })
      const ended = (planId: string) =>
        until('the run has ended', async () => {
          const report = await lab.page.value('commands.report', { planId })
          return report.state === 'ended' && report
        })
      async function run(text: string, { goesOn = false, ...more } = {}) {
        const { planId, problems } = await check(text, more)
        expect(problems).toEqual([])
        await lab.page.value('commands.run', { planId, goesOn })
        return ended(planId)
      }
      async function asUser(...rules: string[]) {
        for (const node of cluster.nodes)
          await node.call('acl', 'setuser', 'some', 'reset', 'on', '>pw', '~*', '+@all', ...rules)
        const id = await connect({ username: 'some', password: 'pw' })
        onTestFinished(() => lab.page.value('connection.close', { connectionId: id }))
        return { connectionId: id }
      }

      it('says where each line goes, and runs it there', async () => {
        const lines = ['SET a "é\\n"', '# a note', 'EVAL "return 1" 1 b', 'DBSIZE']
        const home = { host: '127.0.0.1', port: cluster.nodes[1].port }
        const routes = await lab.page.value('commands.route', { connectionId, lines, home })
        const ports = [2, 0, 1].map((index) => cluster.nodes[index].port)
        expect(routes.map((route) => route && [route.slot, route.node.port])).toEqual([
          [15495, ports[0]],
          null,
          [3300, ports[1]],
          [undefined, ports[2]],
        ])
        const { results } = await run(lines.join('\n'), { home })
        expect(results.map(({ line, node, reply }) => [line, node.port, reply])).toEqual([
          [1, ports[0], 'OK'],
          [3, ports[1], '(integer) 1'],
          [4, ports[2], '(integer) 0'],
        ])
        expect(await client.get('a')).toBe('é\n')
      })

      it('sends nothing while a line is wrong', async () => {
        const wrong = [
          'SET a "open',
          'SETT a 1',
          'GET',
          'MGET a b',
          'SELECT 1',
          'SUBSCRIBE c',
          'CLIENT REPLY OFF',
          'SET a \0',
          '*3',
          'EXEC',
        ]
        const { planId, problems } = await check(['SET first 1', ...wrong, 'MULTI', 'SET a 1', 'SET b 1'].join('\n'))
        expect(problems.map(({ line }) => line)).toEqual([2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 14, 12])
        expect(await lab.page.call('commands.run', { planId, goesOn: true })).toMatchObject({ ok: false })
        expect(await cluster.keyTotal()).toBe(0)
      })

      it('lists the first writes, and says if they may reach another database or server', async () => {
        const lines = [
          'EVAL "redis.call(\'SELECT\', 3)" 0',
          'MIGRATE 127.0.0.1 1 a 0 9 AUTH secret',
          'EVAL "return 1" 0',
        ]
        const plans = []
        for (const line of lines) plans.push(await check(`GET a\n${line}`))
        expect(plans.map((plan) => plan.changesOtherDatabases)).toEqual([true, true, false])
        expect(plans[1].firstWrites).toEqual([expect.stringMatching(/^MIGRATE 127.0.0.1 1 a (?!.*secret)/)])
      })

      it('shows each command that writes, however many others come before it', async () => {
        const sets = Array.from({ length: 20 }, (_, at) => `SET n:${at} v`)
        const { firstWrites, writeCount } = await check([...sets, 'flushdb', ...sets, 'DEL a', 'DEL b'].join('\n'))
        expect([firstWrites, writeCount]).toEqual([[...sets.slice(0, 8), 'flushdb', 'DEL a'], 43])
      })

      it('shows letters of any script as letters, and escapes what can’t be seen', async () => {
        const lines = ['RPUSH 用户:1 "李 四" "\\xff" a\u202eb', 'LRANGE 用户:1 0 -1'].join('\n')
        expect((await check(lines)).firstWrites).toEqual([String.raw`RPUSH 用户:1 "李 四" "\xff" "a\xe2\x80\xaeb"`])
        expect((await run(lines)).results[1]).toMatchObject({
          command: 'LRANGE 用户:1 0 -1',
          reply: ['1) "李 四"', String.raw`2) "\xff"`, String.raw`3) "a\xe2\x80\xaeb"`].join('\n'),
        })
      })

      it('runs a script once that returns a redirect of its own after a write', async () => {
        const script = `redis.call('incr', KEYS[1]) return redis.error_reply('MOVED 1 ${cluster.address(2)}')`
        expect([(await run(`EVAL "${script}" 1 a`)).counts.error, await client.get('a')]).toEqual([1, '1'])
      })

      it('takes no comment after a command for keys, and writes none into copied commands', async () => {
        const { problems } = await check('DEL {a}:9 # {a}\nDEL {a}:9; GET {a}')
        expect(problems.map(({ problem }) => english(problem).slice(0, 5))).toEqual(['The #', 'The ;'])
        const items = ['#', 'a;', '//', '--x', '|', 'b#', 'last']
        await client.rpush('#list', ...items)
        const asked = { connectionId, key: '#list' }
        const text = await receiveText(lab.page, await lab.page.value('values.asCommands', asked))
        await client.del('#list')
        await run(text)
        expect(await client.lrange('#list', 0, -1)).toEqual(items)
      })

      it('stops at the first error unless it is to go on, and runs a plan once', async () => {
        const text = 'INCR n\nLPUSH n x\nINCR n'
        expect(await run(text)).toMatchObject({ counts: { ok: 1, error: 1, unknown: 0 }, nextLine: 3 })
        const { planId } = await check(text)
        await lab.page.value('commands.run', { planId, goesOn: true })
        expect((await ended(planId)).counts).toEqual({ ok: 2, error: 1, unknown: 0 })
        expect(await lab.page.call('commands.run', { planId, goesOn: true })).toMatchObject({ ok: false })
        expect(await client.get('n')).toBe('3')
      })

      it('runs a long file in order, and lists its errors also after many replies', async () => {
        const lines = Array.from({ length: 30_000 }, (_, at) => `RPUSH l${at % 7} ${at}`)
        const report = await run([...lines, 'INCR l0'].join('\n'), { goesOn: true })
        expect([report.counts, report.results.at(-1).line]).toEqual([{ ok: 30_000, error: 1, unknown: 0 }, 30_001])
        expect(await client.lrange('l3', 0, -1)).toEqual(
          lines.filter((line) => line.includes('l3')).map((line) => line.split(' ')[2]),
        )
      })

      it('runs a transaction as a whole or not at all, and counts the errors inside', async () => {
        const text = 'MULTI\nINCR {t}a\nLPUSH {t}a x\nEXEC'
        expect((await run(text)).counts).toEqual({ ok: 1, error: 1, unknown: 0 })
        expect((await run(text, await asUser('-multi'))).counts).toEqual({ ok: 0, error: 2, unknown: 0 })
        const after = await run(`${text}\nSET {t}b 1`, { goesOn: true, ...(await asUser('-lpush')) })
        expect([after.counts.error, await client.mget('{t}a', '{t}b')]).toEqual([2, ['1', '1']])
      })

      it('names the nodes that are written to, and refuses WAIT, which would ask another node', async () => {
        const { writtenNodes } = await check('GET b\nSET a 1\nINCR a')
        expect(writtenNodes.map(({ port }) => port)).toEqual([cluster.nodes[2].port])
        expect((await check('SET a 1\nWAIT 1 10')).problems.map(({ line }) => line)).toEqual([2])
      })

      it('names no line to go on from that would skip or repeat a command', async () => {
        const own = await asUser()
        const goOn = async (text: string, goesOn: boolean) => {
          await cluster.nodes[2].call('acl', 'setuser', 'some', 'on')
          const { planId } = await check(text, own)
          await cluster.nodes[2].call('acl', 'setuser', 'some', 'off')
          await lab.page.value('commands.run', { planId, goesOn })
          return ended(planId)
        }
        expect(await goOn('SET b 1\nSET a 1\nSET c 1', false)).toMatchObject({ nextLine: 2, doubts: [] })
        const { nextLine, doubts } = await goOn('SET b 1\nSET a 1\nSET c 1', true)
        expect([nextLine, english(doubts[0])]).toEqual([undefined, expect.stringContaining('lines 2 to 3')])
      })

      it('makes no duplicate for which a node would evict other keys', async () => {
        const node = cluster.nodes[2]
        await client.rpush('a', ...Array(6000).fill('small value'), ...Array(100).fill('x'.repeat(100_000)))
        const usedBytes = Number(/used_memory:(\d+)/.exec(await node.text('info', 'memory'))![1])
        onTestFinished(() => node.call('config', 'set', 'maxmemory', 0).then(() => undefined))
        await node.call('config', 'set', 'maxmemory-policy', 'allkeys-lru')
        await node.call('config', 'set', 'maxmemory', usedBytes + 8_000_000)
        const edit = { kind: 'duplicate', to: '{a}2' }
        expect((await lab.page.call('values.edit', { connectionId, key: 'a', edit })).message).toContain('might evict')
        expect(await node.call('keys', '*')).toEqual(['a'])
      })

      it('leaves no garbage of a page of long members, for which a full node would evict keys', async () => {
        for (let at = 1; at <= 100; at++) await client.xadd('a', `${at}-0`, 'f', String(at).padEnd(100_000))
        const scriptBytes = async () =>
          Number(/used_memory_lua:(\d+)/.exec(await cluster.nodes[2].text('info', 'memory'))![1])
        expect((await lab.page.value('values.members', { connectionId, key: 'a', type: 'stream' })).rows).toHaveLength(
          100,
        )
        expect(await scriptBytes()).toBeLessThan(500_000)
      })

      it('says that the commands of a stream lack a pending entry whose message is deleted', async () => {
        await client.xadd('s', '1-1', 'f', 1)
        await client.xgroup('CREATE', 's', 'g', 0)
        await client.xreadgroup('GROUP', 'g', 'c', 'STREAMS', 's', '>')
        const isLacking = async () => (await lab.page.value('values.asCommands', { connectionId, key: 's' })).isLacking
        expect([await isLacking(), await client.xdel('s', '1-1'), await isLacking()]).toEqual([false, 1, true])
      })

      it('refuses a command without a key in a transaction that goes to the node of its keys', async () => {
        const { problems } = await check('MULTI\nFLUSHDB\nSET a 1\nPUBLISH c 1\nEXEC\nMULTI\nDBSIZE\nEXEC')
        expect(problems.map(({ line }) => line)).toEqual([2])
      })

      it('refuses at once to duplicate a key into a slot that is moving', async () => {
        const [from, to] = cluster.nodes
        const slot = await client.cluster('KEYSLOT', 'b')
        await client.hset('a', 'f', 1)
        await to.call('cluster', 'setslot', slot, 'importing', await from.text('cluster', 'myid'))
        await from.call('cluster', 'setslot', slot, 'migrating', await to.text('cluster', 'myid'))
        onTestFinished(async () => {
          for (const node of [from, to]) await node.call('cluster', 'setslot', slot, 'stable')
        })
        const asked = { ...(await asUser()), key: 'a', edit: { kind: 'duplicate', to: 'b' } }
        await expect(lab.page.value('values.edit', asked)).rejects.toThrow('is moving')
        expect(await cluster.keyTotal()).toBe(1)
      })

      it('follows ASK and MOVED with a transaction', async () => {
        const slot = await client.cluster('KEYSLOT', 'b')
        const [from, to] = cluster.nodes
        const [fromId, toId] = [await from.text('cluster', 'myid'), await to.text('cluster', 'myid')]
        const text = 'MULTI\nINCR b\nINCR b\nEXEC'
        const { planId } = await check(text)
        const assign = (id: string) =>
          Promise.all([to, from].map((node) => node.call('cluster', 'setslot', slot, 'node', id)))
        await to.call('cluster', 'setslot', slot, 'importing', fromId)
        await from.call('cluster', 'setslot', slot, 'migrating', toId)
        await lab.page.value('commands.run', { planId, goesOn: false })
        expect(await ended(planId)).toMatchObject({
          counts: { ok: 2, error: 0 },
          results: [{ node: { port: to.port } }],
        })
        await assign(toId)
        expect([(await run(text)).counts.ok, await to.text('get', 'b')]).toEqual([2, '4'])
      })

      it('says of a command that is stopped before its answer that it may have run', async () => {
        const { planId } = await check('BLPOP q 0\nSET after 1')
        expect((await lab.page.value('commands.run', { planId, goesOn: false })).state).toBe('running')
        await until('it blocks', async () =>
          (await cluster.nodes[2].text('info', 'clients')).includes('blocked_clients:1'),
        )
        expect((await lab.page.value('values.head', { connectionId, key: 'q' })).type).toBe('none')
        await lab.page.value('commands.stop', { planId })
        expect(await ended(planId)).toMatchObject({ counts: { ok: 0, unknown: 1 }, nextLine: 2 })
        expect(await cluster.keyTotal()).toBe(0)
      })

      it('runs a script at the node of its keys', async () => {
        const script = { keys: '{u}1 "{u} 2"', args: '"a b"' }
        const { results } = await run("redis.call('SET', KEYS[2], ARGV[1])\nreturn #KEYS", { script })
        expect([results[0].reply, await client.get('{u} 2')]).toEqual(['(integer) 2', 'a b'])
        expect((await check('return 1', { script: { keys: 'a b', args: '' } })).problemCount).toBe(1)
        expect((await check('return 1', { script: { keys: 'a', args: '"\\u4e2d"' } })).problemCount).toBe(1)
        expect((await check('return 1', { script: { keys: '{a}1, {a}2', args: '' } })).problemCount).toBe(1)
        const long = await check(`return 1 --${'x'.repeat(500)}`, { script: { keys: 'a', args: 'v' } })
        expect(long.firstWrites).toEqual([expect.stringMatching(/^EVAL .{20,40} 1 a v$/)])
        expect((await check('SET a "\\u4e2d"')).problemCount).toBe(1)
      })

      it('writes nothing on a read-only connection, also if it becomes one after the check', async () => {
        const own = await asUser()
        const { planId } = await check('SET a 1', own)
        await lab.page.value('connection.update', { ...own, readOnly: true })
        expect(await lab.page.call('commands.run', { planId, goesOn: false })).toMatchObject({ code: 'READ_ONLY' })
        expect((await check('GET a\nSET a 1\nFLUSHALL', own)).problems.map(({ line }) => line)).toEqual([2, 3])
        expect([(await run('GET a', own)).results[0].reply, await cluster.keyTotal()]).toEqual(['(nil)', 0])
      })

      it('takes a read-only script that manages the cluster for a write, and names other databases', async () => {
        const own = await asUser()
        await lab.page.value('connection.update', { ...own, readOnly: true })
        const script = { keys: '', args: '' }
        expect((await check("return redis.call('CLUSTER', 'DELSLOTS', 1)", { ...own, script })).problemCount).toBe(1)
        const changesOthers = async (text: string) => (await check(text)).changesOtherDatabases
        expect([await changesOthers('FLUSHDB'), await changesOthers('flushall')]).toEqual([false, true])
      })

      it('follows redirects for a user who may not run COMMAND', async () => {
        expect((await run('SET a 1\nSET b 2', await asUser('-command'))).counts.ok).toBe(2)
        expect([await client.get('a'), await client.get('b')]).toEqual(['1', '2'])
      })

      it('makes a key anew from what "Copy as commands" gives, and duplicates it', async () => {
        const odd = Buffer.from('"a\' \r\n\xff\0', 'latin1')
        await client.set('string é', Buffer.concat([odd, Buffer.alloc(300_000, 'x')]), 'EX', 1000)
        await client.rpush('list', odd, '', '# 键')
        await client.hset('hash', odd, odd)
        await client.zadd('zset', '-inf', odd, 0.1, 'b')
        await client.xadd('stream', '1-1', 'f', odd)
        await client.xgroup('CREATE', 'stream', 'g', 0)
        await client.xreadgroup('GROUP', 'g', 'c', 'STREAMS', 'stream', '>')
        const reads = {
          'string é': ['GET'],
          list: ['LRANGE', 0, -1],
          hash: ['HGETALL'],
          zset: ['ZRANGE', 0, -1, 'WITHSCORES'],
          stream: ['XPENDING', 'g'],
        }
        for (const [key, [name, ...rest]] of Object.entries(reads)) {
          const read = async (each: string) => [
            await client.callBuffer(name, each, ...rest),
            (await client.ttl(each)) > 900,
          ]
          const duplicate = () =>
            lab.page.value('values.edit', { connectionId, key, edit: { kind: 'duplicate', to: `${key}2` } })
          const before = await read(key)
          const text = await receiveText(lab.page, await lab.page.value('values.asCommands', { connectionId, key }))
          expect([await duplicate(), await duplicate(), await read(`${key}2`)]).toEqual(['done', 'exists', before])
          await client.del(key)
          expect([(await run(text)).counts.error, await read(key)]).toEqual([0, before])
        }
      })

      it('leaves the groups of a stream alone on which the commands of an empty one are run', async () => {
        await client.xadd('empty', 'MAXLEN', 0, '1-1', 'f', 1)
        const asked = { connectionId, key: 'empty' }
        const text = await receiveText(lab.page, await lab.page.value('values.asCommands', asked))
        await client.del('empty')
        expect([(await run(text)).counts.error, await client.type('empty')]).toEqual([0, 'stream'])
        await client.xgroup('CREATE', 'empty', 'new', 0)
        await run(text, { goesOn: true })
        expect((await client.xinfo('GROUPS', 'empty')).map((group) => group[1])).toEqual(['new'])
      })
    },
  )

it.skipIf(isKindMissing('redis-8.8', 'a released entry'))(
  'claims an entry that XNACK has released',
  async () => {
    const cluster = await TribCluster.start('redis-8.8', { primaries: 3 })
    onTestFinished(() => cluster.stop())
    const node = cluster.nodes[2]
    const { connectionId } = await lab.page.value('connection.open', { host: '127.0.0.1', port: node.port })
    for (const line of [
      'XADD a 1-1 f 1',
      'XGROUP CREATE a g 0',
      'XREADGROUP GROUP g c STREAMS a >',
      'XNACK a g FAIL IDS 1 1-1',
    ])
      await node.call(...line.split(' '))
    const [{ id, idleMs, consumer }] = (await lab.page.value('values.group', { connectionId, key: 'a', group: 'g' }))
      .pending
    const edit = { kind: 'claim', group: 'g', id, seenIdleMs: idleMs, seenConsumer: consumer, consumer: 'next' }
    expect(await lab.page.value('values.edit', { connectionId, key: 'a', edit })).toBe('done')
    expect((await node.call('xpending', 'a', 'g', '-', '+', 1))[0][1]).toBe('next')
  },
  60_000,
)

it.skipIf(isKindMissing('redis-8.8', 'a failover before a run'))(
  'sends nothing if the node for commands without keys was replaced since the check',
  async () => {
    const cluster = await TribCluster.start('redis-8.8', { primaries: 3, replicas: 1 })
    onTestFinished(() => cluster.stop())
    const home = { host: '127.0.0.1', port: cluster.nodes[0].port }
    const { connectionId } = await lab.page.value('connection.open', home)
    const transfer = await sendText(lab.page, 'SET a 1\nCONFIG SET maxclients 777')
    const { planId } = await lab.page.value('commands.check', { connectionId, transfer, home })
    const port = await until(
      'it has a replica',
      async () => /port=(\d+),state=online/.exec(await cluster.nodes[0].text('info', 'replication'))?.[1],
    )
    await cluster.nodes.find((node) => node.port === Number(port)).call('cluster', 'failover', 'takeover')
    await until(
      'the app has seen it',
      async () => !(await lab.page.call('commands.route', { connectionId, lines: [], home })).ok,
    )
    expect((await lab.page.call('commands.run', { planId, goesOn: false })).message).toContain('nothing was sent')
    expect(await cluster.nodes[2].call('dbsize')).toBe(0)
  },
  60_000,
)

it('reads files as people save them, and names an unknown encoding', async () => {
  const read = async (bytes: Buffer) =>
    lab.page.call('commands.readFile', { transfer: await sendText(lab.page, bytes) })
  for (const bytes of [Buffer.from('\ufeffSET a é\r\nGET a\r\n'), Buffer.from('\ufeffSET a é\rGET a\r', 'utf16le')])
    expect(await receiveText(lab.page, (await read(bytes)).value)).toBe('SET a é\nGET a\n')
  expect((await read(Buffer.from('SET a é\n', 'latin1'))).message).toContain('UTF-8')
  expect((await read(Buffer.alloc(8 * 2 ** 20 + 1, 'x'))).message).toContain('up to 8 MB')
})
