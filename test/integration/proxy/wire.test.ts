import { once } from 'node:events'
import { connect } from 'node:net'
import { setTimeout as delay } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import { NetworkPath } from '../../../src-main/client/transport/network-path.ts'
import type { UnnumberedTrace } from '../../../src-main/client/router/trace-log.ts'
import { ClusterProxy } from '../../../src-main/proxy/proxy.ts'
import { elementsOf } from '../../../src-main/proxy/reply-cutter.ts'
import { bytesOf } from '../../../src-main/proxy/replies.ts'
import type { ProxyMode } from '../../../src-main/proxy/report/report-data.ts'
import { startNodes } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, KIND_NAMES } from '../../tools/support/server-kinds.ts'
import { IS_FULL } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { Wire } from '../engine/differential/wire.ts'
import { TribCluster } from '../trib/trib-cluster.ts'

/* What a bare connection sees of a proxy. The keys a, b and c are on the third, the first and the second primary. */

for (const kind of ['redis-server', 'valkey-9', 'slotscope'] as const)
  describe.skipIf(isKindMissing(kind, 'a proxy on the wire'))(KIND_NAMES[kind], () => {
    let cluster: TribCluster

    beforeAll(
      async () =>
        void (cluster = await TribCluster.start(kind, {
          primaries: 3,
          replicas: 1,
          extra: ['--cluster-node-timeout', '30000'],
        })),
    )
    afterAll(() => cluster?.stop())

    async function start(mode: ProxyMode, traces: UnnumberedTrace[] = []): Promise<ClusterProxy> {
      const seed = { host: '127.0.0.1', port: cluster.nodes[0]!.port }
      const proxy = await ClusterProxy.start({
        seed,
        path: new NetworkPath({ seeds: [seed] }),
        mode,
        place: { host: '127.0.0.1', port: 0 },
        login: { kind: 'own' },
        onTrace: (trace) => traces.push(trace),
      })
      onTestFinished(() => proxy.close())
      for (const node of cluster.nodes.slice(0, 3)) await node.call('flushall')
      return proxy
    }

    async function wireTo(port: number, protocol: 2 | 3 = 2): Promise<(...lines: string[]) => Promise<string[]>> {
      const wire = await Wire.open(port, protocol)
      onTestFinished(() => wire.close())
      return (...lines) => wire.exchange(lines.map((line) => line.split(' ')))
    }

    /** All that a connection receives. */
    function tap(port: number, text: string): { heard(): string; write(text: string): void } {
      const socket = connect(port, '127.0.0.1').setEncoding('latin1')
      let heard = ''
      socket.on('data', (chunk: string) => (heard += chunk)).write(text)
      onTestFinished(() => void socket.destroy())
      return { heard: () => heard, write: (more) => void socket.write(more) }
    }

    const portFor = (proxy: ClusterProxy, index: number): number =>
      proxy.nodePorts.find(({ node }) => node.port === cluster.nodes[index]!.port)!.port

    describe('a recording proxy', () => {
      it.each([2, 3] as const)('names no node by its own port in RESP%i', async (protocol) => {
        const proxy = await start('recording')
        const say = await wireTo(proxy.port, protocol)
        const tables = await say('CLUSTER SLOTS', 'CLUSTER SHARDS', 'CLUSTER NODES')
        const others = await say(`CLUSTER REPLICAS ${cluster.ids[0]}`, 'GET a')
        for (const reply of [...tables, ...others])
          for (const { port } of cluster.nodes) expect(reply).not.toMatch(new RegExp(`:${port}[@\r]`))
        for (const reply of tables)
          for (const index of [0, 1, 2]) expect(reply).toMatch(new RegExp(`:${portFor(proxy, index)}[@\r]`))
        expect(others[1]).toBe(`-MOVED 15495 127.0.0.1:${portFor(proxy, 2)}\r\n`)
      })

      it('rewrites for a connection that has subscribed, too', async () => {
        const proxy = await start('recording')
        const { heard } = tap(proxy.port, 'HELLO 3\r\nSUBSCRIBE x\r\nSSUBSCRIBE a\r\nCLUSTER SLOTS\r\nPING\r\n')
        await until('all is answered', () => heard().endsWith('+PONG\r\n'))
        expect(heard()).toContain(`-MOVED 15495 127.0.0.1:${portFor(proxy, 2)}\r\n`)
        for (const { port } of cluster.nodes) expect(heard()).not.toContain(`:${port}\r`)
      })

      it('joins the hops of a command over connections, and reports what a careless client does', async () => {
        const traces: UnnumberedTrace[] = []
        const proxy = await start('recording', traces)
        const [first, third] = [await wireTo(portFor(proxy, 0)), await wireTo(portFor(proxy, 2))]
        await first('CLIENT SETINFO lib-name ioredis', 'SET a 1')
        await third('SET a 1')
        expect(traces.at(-1)).toMatchObject({
          command: 'SET a 1',
          slot: 15495,
          outcome: 'reply',
          hops: [
            {
              reason: 'slot-table',
              nodeId: cluster.ids[0],
              reply: { kind: 'moved', to: { port: cluster.nodes[2]!.port } },
            },
            { reason: 'moved', nodeId: cluster.ids[2], reply: { summary: 'OK' } },
          ],
        })
        await delay(1100)
        await first('MGET a b', 'GET a', 'STRLEN a', 'TYPE a')
        await first('GET a')
        await third(...Array.from({ length: 100 }, () => 'GET a'))
        for (let count = 0; count < 30; count++)
          await once(connect(proxy.port, '127.0.0.1').end('PING\r\n').resume(), 'close')
        await until('the short connections are counted', () => proxy.recorder.report.totals.shortConnections >= 30)
        const { findings, hotSlots } = proxy.recorder.report
        expect(findings.map(({ code, library, count }) => [code, library, count])).toEqual([
          ['moved-loop', 'ioredis', 1],
          ['stale-table', 'ioredis', 3],
          ['crossslot', 'ioredis', 1],
          ['churn', '', 30],
          ['hot-slot', '', 103],
        ])
        expect(findings[1]).toMatchObject({
          example: 'TYPE a',
          setting: expect.stringContaining('slotsRefreshInterval'),
        })
        expect(hotSlots[0]).toMatchObject({ slot: 15495, key: 'a' })
      })

      it('tells reads from replicas from commands that replicas send on', async () => {
        const proxy = await start('recording')
        const replicaPort = Number(/port=(\d+)/.exec(await cluster.nodes[0]!.text('info', 'replication'))![1])
        const door = await until(
          'the table has the replica',
          async () => (
            await (
              await wireTo(proxy.port)
            )('CLUSTER SLOTS'),
            proxy.nodePorts.find(({ node }) => node.port === replicaPort)
          ),
        )
        const say = await wireTo(door.port)
        await until(
          'the proxy knows it as a replica',
          async () => (await say('GET b'), proxy.recorder.report.totals.replicaMoved > 0),
        )
        proxy.recorder.clear()
        await say('READONLY', ...Array.from({ length: 300 }, () => 'GET b'), 'READWRITE', 'GET b')
        expect(proxy.recorder.report.totals).toMatchObject({ replicaReads: 300, replicaMoved: 1 })
      })

      it('keeps the order of a busy connection over its two links, and lets WAIT see all its writes', async () => {
        const proxy = await start('recording')
        const say = await wireTo(portFor(proxy, 0))
        const incrs = Array.from({ length: 400 }, () => 'INCR b')
        expect((await say(...incrs, 'PING', ...incrs, 'PING', ...incrs)).filter((reply) => reply[0] === ':')).toEqual(
          Array.from({ length: 1200 }, (_, at) => `:${at + 1}\r\n`),
        )
        const replicaPort = Number(/port=(\d+)/.exec(await cluster.nodes[0]!.text('info', 'replication'))![1])
        const { child } = cluster.nodes.find(({ port }) => port === replicaPort)!.process
        await until(
          'the replica has all',
          async () => (await (await wireTo(replicaPort))('READONLY', 'GET b'))[1] === '$4\r\n1200\r\n',
        )
        await say('PING')
        child.kill('SIGSTOP')
        const unseen = await say('INCR b', 'WAIT 1 200').finally(() => child.kill('SIGCONT'))
        expect([unseen, await say('WAIT 1 0', 'MULTI', 'INCR b', 'EXEC')]).toEqual([
          [':1201\r\n', ':0\r\n'],
          [':1\r\n', '+OK\r\n', '+QUEUED\r\n', '*1\r\n:1202\r\n'],
        ])
      })
    })

    describe('a single endpoint', () => {
      it('scans every key of every primary once', async () => {
        const say = await wireTo((await start('single')).port)
        const keys = Array.from({ length: 2000 }, (_, at) => `key:${at}`)
        await say(`MSET ${keys.map((key) => `${key} 1`).join(' ')}`)
        const found: string[] = []
        for (let cursor = '', isFirst = true; cursor !== '0'; isFirst = false) {
          const [next, names] = elementsOf((await say(`SCAN ${isFirst ? 0 : cursor} COUNT 100 MATCH key:*`))[0]!)
          cursor = bytesOf(next!)
          found.push(...elementsOf(names!).map(bytesOf))
        }
        expect(found.sort()).toEqual(keys.sort())
        expect(await say('DBSIZE', 'FLUSHALL', 'DBSIZE', 'RANDOMKEY')).toEqual([
          ':2000\r\n',
          '+OK\r\n',
          ':0\r\n',
          '$-1\r\n',
        ])
      })

      it.runIf(IS_FULL || kind === 'redis-server')('joins long lists of keys', async () => {
        const say = await wireTo((await start('single')).port)
        for (const tag of 'abc') await say(`EVAL for\ti=1,20000\tdo\tredis.call("set",KEYS[1]..i,1)end 1 {${tag}}`)
        expect(new Set(elementsOf((await say('KEYS *'))[0]!)).size).toBe(60_000)
      })

      it.skipIf(isKindMissing('redis-server', 'a subscriber beside a standalone server')).each([2, 3] as const)(
        'answers a subscriber in RESP%i as a standalone server does',
        async (protocol) => {
          const [alone] = await startNodes('redis-server', 1, ['--save', ''])
          onTestFinished(() => alone!.stop())
          const [ours, real] = await Promise.all(
            [(await start('single')).port, alone!.port].map(async (port) => {
              const { heard, write } = tap(
                port,
                `HELLO ${protocol}\r\nECHO begin\r\nUNSUBSCRIBE\r\nSUBSCRIBE a b a\r\nPSUBSCRIBE n*\r\nSSUBSCRIBE a b c\r\nGET a\r\nPING ready\r\n`,
              )
              const say = await wireTo(port)
              const counts: string[] = []
              await until('it has subscribed', () => heard().includes('ready'))
              for (const line of ['PUBLISH a first', 'PUBLISH news second', 'SPUBLISH c third']) {
                counts.push(...(await say(line)))
                await until('the message has come', () => heard().includes(line.split(' ')[2]!))
              }
              counts.push(...(await say('PUBSUB NUMSUB a x', 'PUBSUB SHARDNUMSUB b', 'PUBSUB NUMPAT')))
              write('UNSUBSCRIBE a b\r\nPUNSUBSCRIBE\r\nSUNSUBSCRIBE c x\r\nRESET\r\nECHO end\r\n')
              await until('it has left', () => heard().endsWith('end\r\n'))
              return [heard().split('begin')[1], counts]
            }),
          )
          expect(ours).toEqual(real)
        },
      )

      it('keeps watching a key after a SELECT that changes nothing', async () => {
        const say = await wireTo((await start('single')).port)
        expect((await say('WATCH a', 'SELECT 0', 'MULTI', 'INCR a', 'EXEC')).at(-1)).toBe('*1\r\n:1\r\n')
      })

      it('brings the keyspace notifications of all primaries', async () => {
        const { port } = await start('single')
        for (const node of cluster.nodes) await node.call('config', 'set', 'notify-keyspace-events', 'E$')
        const { heard } = tap(port, 'SUBSCRIBE __keyevent@0__:set\r\n')
        await until('it has subscribed', () => heard().endsWith(':1\r\n'))
        await (
          await wireTo(port)
        )('MSET a 1 b 2 c 3')
        await until('all three are told', () => heard().match(/message/g)?.length === 3)
      })

      it('blocks only the connection that asks for it, and takes nothing for one that has gone', async () => {
        const { port } = await start('single')
        const blocked = async (count: number): Promise<unknown> =>
          until(`${count} are blocked`, async () =>
            (await cluster.nodes[2]!.text('info', 'clients')).includes(`blocked_clients:${count}\r`),
          )
        const gone = connect(port, '127.0.0.1')
        gone.write('BLPOP a 0\r\n')
        await blocked(1)
        gone.destroy()
        await blocked(0)
        const popped = (await wireTo(port))('BLPOP a 0')
        await blocked(1)
        await (
          await wireTo(port)
        )('RPUSH a x')
        expect(await popped).toEqual(['*2\r\n$1\r\na\r\n$1\r\nx\r\n'])
      })

      it('follows a slot that is half moved, and aborts a transaction whose watched key has left', async () => {
        const proxy = await start('single')
        const [say, other] = [await wireTo(proxy.port), await wireTo(proxy.port)]
        const [source, target, slot] = [cluster.nodes[0]!, cluster.nodes[1]!, keySlot('{b}')]
        const migrate = (key: string): Promise<unknown> =>
          source.call('migrate', '127.0.0.1', target.port, key, 0, 5000)
        const [sha] = await say('SCRIPT LOAD return(redis.call("get",KEYS[1]))', 'MSET {b}1 one {b}2 two', 'WATCH {b}1')
        await target.call('script', 'flush')
        await target.call('cluster', 'setslot', slot, 'importing', cluster.ids[0]!)
        await source.call('cluster', 'setslot', slot, 'migrating', cluster.ids[1]!)
        await migrate('{b}1')
        expect(
          await say(
            'MULTI',
            'SET {b}1 never',
            'EXEC',
            'GET {b}1',
            'MULTI',
            'APPEND {b}1 !',
            'EXEC',
            `EVALSHA ${bytesOf(sha!)} 1 {b}1`,
          ),
        ).toEqual([
          '+OK\r\n',
          '+QUEUED\r\n',
          '*-1\r\n',
          '$3\r\none\r\n',
          '+OK\r\n',
          '+QUEUED\r\n',
          '*1\r\n:4\r\n',
          '$4\r\none!\r\n',
        ])
        const waiting = other('MGET {b}1 {b}2', 'SET {b}2 later')
        await delay(100)
        await migrate('{b}2')
        expect(await waiting).toEqual(['*2\r\n$4\r\none!\r\n$3\r\ntwo\r\n', '+OK\r\n'])
        await target.call('flushall')
        for (const node of [source, target]) await node.call('cluster', 'setslot', slot, 'stable')
      })

      it('serves what a client has sent before it closed, carries large values, and drops what is not RESP', async () => {
        const { port } = await start('single')
        const [big, say] = ['x'.repeat(3_000_000), await wireTo(port)]
        await once(
          connect(port, '127.0.0.1')
            .end(`${'INCR a\r\nMSET b 1 c 1\r\n'.repeat(200)}`)
            .resume(),
          'close',
        )
        expect(await say('GET a', `SET b ${big}`, 'MGET b c')).toEqual([
          '$3\r\n200\r\n',
          '+OK\r\n',
          `*2\r\n$${big.length}\r\n${big}\r\n$1\r\n1\r\n`,
        ])
        await once(connect(port, '127.0.0.1').end('POST / HTTP/1.1\r\nHost: x\r\n\r\nDEL a\r\n').resume(), 'close')
        const quitter = connect(port, '127.0.0.1').setEncoding('latin1')
        quitter.write('EXISTS a\r\nQUIT\r\nDEL a\r\n')
        expect((await quitter.toArray()).join('')).toBe(':1\r\n+OK\r\n')
        const { heard } = tap(port, '*1\r\nx\r\n')
        await until('it is told', () => heard().startsWith('-ERR Protocol error'))
        expect(await say('EXISTS a', 'SHUTDOWN', 'INFO cluster')).toEqual([
          ':1\r\n',
          expect.stringContaining('SHUTDOWN is not available'),
          expect.stringContaining('cluster_enabled:0'),
        ])
      })

      it('runs a script once, even if its own error sounds like one that passes', async () => {
        const say = await wireTo((await start('single')).port)
        expect(await say('EVAL redis.call("incr",KEYS[1]);return{err="TRYAGAIN\\32later"} 1 a', 'GET a')).toEqual([
          '-TRYAGAIN later\r\n',
          '$1\r\n1\r\n',
        ])
      })

      // The last one: it takes a primary away.
      it('flushes each primary once while it waits for one that is down', async () => {
        const { port } = await start('single')
        const first = cluster.nodes[0]!
        await first.call('set', 'b', 'before')
        await cluster.nodes[2]!.crash()
        tap(port, 'FLUSHALL\r\n')
        await until('the first primary is flushed', async () => (await first.call('exists', 'b')) === 0)
        await first.call('set', 'b', 'after')
        await delay(600)
        expect(await first.call('get', 'b')).toBe('after')
      })
    })
  })
