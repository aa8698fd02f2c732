import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { makeCertificates } from '../../tools/support/certificates.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { isMissing, slotscope } from '../../tools/support/program.ts'
import { startNodes, untilClusterOk } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, KIND_NAMES, type ServerKind } from '../../tools/support/server-kinds.ts'
import { IS_FULL, variants } from '../../tools/support/tier.ts'
import { TribCluster } from '../trib/trib-cluster.ts'
import { clientAt, MODES, portFor, proxyFor } from './proxy-lab.ts'
import { CLOSED } from './raw-client.ts'

/* A client has the rights of a direct connection, and nothing that it does reaches another. The keys a, b and c are on the third, the first and the second primary. */

const refused = (code: string): unknown => expect.stringMatching(new RegExp(`^-${code}`))

for (const kind of ['redis-7.4', 'valkey-9'] as const)
  describe.skipIf(isKindMissing(kind, 'rights through a proxy'))(KIND_NAMES[kind], () => {
    let cluster: TribCluster
    const everywhere = (line: string): Promise<unknown> =>
      Promise.all(cluster.nodes.map((node) => node.call(...line.split(' '))))

    beforeAll(async () => void (cluster = await TribCluster.start(kind, { primaries: 3 })))
    afterEach(async () => {
      for (const line of [
        'ACL SETUSER default nopass',
        'ACL DELUSER app low',
        'CONFIG SET proto-max-bulk-len 512mb',
        'FLUSHALL',
      ])
        await everywhere(line)
    })
    afterAll(() => cluster?.stop())

    // Redis and Valkey differ here.
    it.each(MODES)('%s runs or aborts a transaction after MULTI or WATCH in it, as the server does', async (mode) => {
      const [proxied, direct] = [
        clientAt(portFor(await proxyFor(mode, [cluster.address(0)]), cluster.nodes[0]!)),
        clientAt(cluster.nodes[0]!.port),
      ]
      for (const nested of ['MULTI', 'WATCH b']) {
        const lines = ['DEL b', 'MULTI', 'INCR b', nested, 'EXEC', 'GET b', 'DEL b']
        expect(await proxied.say(...lines)).toEqual(await direct.say(...lines))
      }
    })

    describe.each(variants(MODES, kind === 'valkey-9' ? 'recording' : 'single'))('%s', (mode) => {
      const start = async (): Promise<number> => portFor(await proxyFor(mode, [cluster.address(0)]), cluster.nodes[0]!)

      it('asks a new connection for a password that was set while others were connected', async () => {
        const port = await start()
        const gets = Array.from({ length: 300 }, () => 'GET b')
        const earlier = clientAt(port)
        for (const line of ['SET b secret', ...gets, 'CONFIG GET requirepass']) await earlier.ask(line)
        await everywhere('ACL SETUSER default >pw')
        const later = clientAt(port)
        const replies = []
        for (const line of [...gets, 'CONFIG GET requirepass', 'MULTI', 'CLIENT ID', 'UNSUBSCRIBE'])
          replies.push((await later.ask(line)).slice(0, 7))
        expect(new Set(replies)).toEqual(new Set(['-NOAUTH']))
        expect(await earlier.say('GET b', 'RESET', 'GET b')).toEqual(['$6\r\nsecret', '+RESET', refused('NOAUTH')])
      })

      it('goes by the last login in HELLO, and by the rights to DISCARD and PING', async () => {
        await everywhere('ACL SETUSER app on >pw ~* &* +@all')
        await everywhere('ACL SETUSER low on >pw ~b &* +@all -discard -ping')
        const lines = [
          'HELLO 2 AUTH app pw AUTH low pw',
          'GET a',
          'MULTI',
          'SET b 1',
          'DISCARD',
          'SET b 3',
          'EXEC',
          'GET b',
          'SUBSCRIBE news',
          'PING',
        ]
        const [proxied, direct] = [
          await clientAt(await start()).say(...lines),
          await clientAt(cluster.nodes[0]!.port).say(...lines),
        ]
        expect(proxied.slice(1)).toEqual(direct.slice(1))
      })

      it('takes no large request before a login, and any first one where none is needed', async () => {
        const port = await start()
        const large = ['SET', 'b', 'x'.repeat(1_000_000)]
        expect(await clientAt(port).ask(large)).toBe('+OK')
        await everywhere('ACL SETUSER default >pw')
        const stranger = clientAt(port)
        expect(await stranger.ask('MULTI')).toEqual(refused('NOAUTH'))
        stranger.socket.write(`*3\r\n$3\r\nSET\r\n$1\r\nb\r\n$100000000\r\n${'x'.repeat(1_000_000)}`)
        expect(await stranger.read(2)).toEqual(['-ERR Protocol error: unauthenticated bulk length', CLOSED])
        expect(await clientAt(port).say('AUTH pw', large)).toEqual(['+OK', '+OK'])
      })

      it('lets a request that is too large for the node end nothing but its own connection', async () => {
        await everywhere('CONFIG SET proto-max-bulk-len 1mb')
        const port = await start()
        const [innocent, careless] = [clientAt(port), clientAt(port)]
        for (let count = 0; count < 250; count++) await Promise.all([innocent.ask('GET b'), careless.ask('GET b')])
        const incrs = Array.from({ length: 5000 }, () => 'INCR b')
        const [refusal, replies] = await Promise.all([
          careless.ask(['SET', '{b}big', 'x'.repeat(2_000_000)]),
          innocent.say(...incrs).then(async (first) => [...first, ...(await innocent.say(...incrs))]),
        ])
        expect(refusal).not.toBe('+OK')
        expect(replies).toEqual([...incrs, ...incrs].map((_, at) => `:${at + 1}`))
      })

      it('answers what need not block after a half-close, and takes nothing for what does', async () => {
        const port = await start()
        await clientAt(port).say('RPUSH b x', 'XADD {b}s 1-1 f v', 'XGROUP CREATE {b}s g 0')
        expect(await clientAt(port).sayLast('BLPOP b 1')).toEqual(['*2\r\n$1\r\nb\r\n$1\r\nx'])
        expect(await clientAt(port).sayLast('XREADGROUP GROUP g c STREAMS {b}s >', 'EXISTS b')).toEqual([
          expect.stringContaining('1-1'),
          ':0',
        ])
        expect(await clientAt(port).sayLast('BLPOP b 0')).toEqual([])
        expect(await clientAt(port).say('RPUSH b y', 'LLEN b')).toEqual([':1', ':1'])
      })

      it('gives no message after the last subscription has ended or was refused', async () => {
        await everywhere('ACL SETUSER low on >pw +@all resetchannels &busy')
        const [client, publisher] = [clientAt(await start()), clientAt(cluster.nodes[0]!.port)]
        const publishing = setInterval(() => publisher.write(...Array.from({ length: 20 }, () => 'PUBLISH busy x')), 1)
        onTestFinished(() => clearInterval(publishing))
        await client.ask('AUTH low pw')
        for (let round = 0; round < 30; round++) {
          client.write('SUBSCRIBE busy')
          await client.read(2)
          client.write('UNSUBSCRIBE')
          while (!(await client.read(1))[0]!.includes('unsubscribe'));
          expect([await client.ask('SUBSCRIBE busy other'), await client.ask('ECHO own')]).toEqual([
            refused('NOPERM'),
            '$3\r\nown',
          ])
        }
      })

      it('is not opened to others while the default user needs no password', async () => {
        await everywhere('ACL SETUSER app on >pw +cluster +command')
        const args = [
          'proxy',
          ...(mode === 'single' ? ['--single'] : []),
          '--port',
          '0',
          '--bind',
          '0.0.0.0',
          '--user',
          'app',
          cluster.address(0),
        ]
        expect(await slotscope(args, { env: { REDISCLI_AUTH: 'pw' }, timeoutMs: 20_000 })).toMatchObject({
          code: 1,
          stderr: expect.stringContaining('asks for none'),
        })
        onTestFinished(async () => void (await everywhere('ACL SETUSER default +ping')))
        await everywhere('ACL SETUSER default -ping')
        expect(await slotscope(args, { env: { REDISCLI_AUTH: 'pw' }, timeoutMs: 20_000 })).toMatchObject({
          code: 1,
          stderr: expect.stringContaining('asks for none'),
        })
      })

      it('keeps a lent login, however many logins a HELLO has', async () => {
        await everywhere('ACL SETUSER app on >pw ~* +@all')
        const proxy = await proxyFor(mode, ['--user', 'app', cluster.address(0)], {
          REDISCLI_AUTH: 'pw',
          SLOTSCOPE_PROXY_PASSWORD: 'own',
        })
        const replies = await clientAt(proxy.port).say(
          'HELLO 2 AUTH default x SETNAME n AUTH default own',
          'CLIENT GETNAME',
          'HELLO 2 AUTH default own WHAT',
          'ACL WHOAMI',
        )
        expect(replies.slice(1)).toEqual(['$1\r\nn', refused('ERR Syntax'), '$3\r\napp'])
      })

      it('follows no redirect that a script has made up', async () => {
        let visits = 0
        const elsewhere = createServer((socket) => void (visits++, socket.destroy()))
        await once(elsewhere.listen(0, '127.0.0.1'), 'listening')
        onTestFinished(() => void elsewhere.close())
        const madeUp = `MOVED 3300 127.0.0.1:${(elsewhere.address() as AddressInfo).port}`
        const replies = await clientAt(await start()).say(
          ['EVAL', 'redis.call("incr", KEYS[1]) return redis.error_reply(ARGV[1])', '1', 'b', madeUp],
          'GET b',
        )
        expect([replies, visits]).toEqual([[`-${madeUp}`, '$1\r\n1'], 0])
      })
    })

    describe.runIf(IS_FULL || kind === 'valkey-9')('a single endpoint', () => {
      const start = async (): Promise<number> => (await proxyFor('single', [cluster.address(0)])).port

      it('takes a new password on a connection whose old one has expired', async () => {
        await everywhere('ACL SETUSER app on >old ~* +@all')
        const client = clientAt(await start())
        await client.say('AUTH app old', 'GET b', 'WATCH b')
        await everywhere('ACL SETUSER app resetpass >new')
        expect(await client.say('BLPOP {b}q 0.01', 'AUTH app new', 'GET a', 'MULTI', 'INCR b', 'EXEC')).toEqual([
          '*-1',
          '+OK',
          '$-1',
          '+OK',
          '+QUEUED',
          '*1\r\n:1',
        ])
        await everywhere('ACL SETUSER app resetpass >newer')
        await everywhere('CLIENT KILL USER app')
        expect(await client.read(1)).toEqual([CLOSED])
      })

      it('replaces a link that a node has closed while the login is valid', async () => {
        await everywhere('ACL SETUSER app on >pw ~* +@all')
        const client = clientAt(await start())
        await client.say('AUTH app pw', 'GET b')
        await everywhere('CLIENT KILL USER app')
        expect(await client.say('GET b', 'ACL WHOAMI')).toEqual(['$-1', '$3\r\napp'])
      })

      it('refuses MULTI and UNSUBSCRIBE to a user without those rights', async () => {
        await everywhere('ACL SETUSER app on >pw ~* +@read')
        expect(
          (await clientAt(await start()).say('AUTH app pw', 'MULTI', 'GET a', 'EXEC', 'UNSUBSCRIBE')).slice(1),
        ).toEqual([refused('NOPERM'), '$-1', refused('EXECABORT .*NOPERM'), refused('NOPERM')])
      })

      it('asks again for a password that was lifted for a while', async () => {
        const port = await start()
        await everywhere('ACL SETUSER default >pw')
        const client = clientAt(port)
        expect(await client.ask('GET b')).toEqual(refused('NOAUTH'))
        await everywhere('ACL SETUSER default nopass')
        expect(await client.ask('GET a')).toBe('$-1')
        await everywhere('ACL SETUSER default >pw')
        expect(await client.say('GET a', 'AUTH pw', 'GET a')).toEqual([refused('NOAUTH'), '+OK', '$-1'])
      })

      it('subscribes as the user who has logged in last', async () => {
        await everywhere('ACL SETUSER app on >pw ~* &* +@all')
        await everywhere('ACL SETUSER low on >pw ~* resetchannels +@all')
        const port = await start()
        expect(
          (await clientAt(port).say('AUTH app pw', 'SUBSCRIBE x', 'UNSUBSCRIBE', 'AUTH low pw', 'SUBSCRIBE secret')).at(
            -1,
          ),
        ).toEqual(refused('NOPERM'))
        const listener = clientAt(port)
        await listener.say('HELLO 3 AUTH app pw', 'SUBSCRIBE secret')
        await everywhere('ACL SETUSER app resetchannels')
        expect(await listener.read(1)).toEqual([CLOSED])
      })

      it('does not hide that a node has dropped a subscriber', async () => {
        const proxy = await proxyFor('single', [cluster.address(0)])
        const listener = clientAt(proxy.port)
        await listener.ask('SUBSCRIBE news')
        await everywhere('CLIENT KILL TYPE pubsub')
        expect(await listener.read(1)).toEqual([CLOSED])
        expect(JSON.stringify((await proxy.stop()).findings)).toContain('a node has dropped its subscriptions')
      })

      it('runs EVALSHA in a transaction with the right to EVALSHA, also at a node that lacks the script', async () => {
        await everywhere('ACL SETUSER app on >pw ~* +@all -eval')
        await everywhere('ACL SETUSER low on >pw ~* +@all -evalsha')
        const port = await start()
        const evalsha = `EVALSHA ${(await clientAt(port).ask('SCRIPT LOAD return(7)')).slice(-40)} 1 a`
        await everywhere('SCRIPT FLUSH')
        expect((await clientAt(port).say('AUTH app pw', 'MULTI', evalsha, 'EXEC')).at(-1)).toBe('*1\r\n:7')
        expect((await clientAt(port).say('AUTH low pw', 'MULTI', evalsha, 'EXEC')).at(-1)).toEqual(refused('EXECABORT'))
      })

      it('lets nobody see a write of a pipeline before an earlier one at another node', async () => {
        const port = await start()
        const [producer, consumer] = [clientAt(port), clientAt(port)]
        await cluster.nodes[0]!.call('client', 'pause', 500, 'write')
        producer.write('SET b data', 'RPUSH a job')
        expect(await consumer.say('BLPOP a 10', 'GET b')).toEqual([expect.stringContaining('job'), '$4\r\ndata'])
      })

      it('says at once that a user may not follow a slot that moves', async () => {
        await everywhere('ACL SETUSER app on >pw ~* +@read +@write')
        const port = await start()
        await cluster.nodes[1]!.call('cluster', 'setslot', 3300, 'importing', cluster.ids[0]!)
        await cluster.nodes[0]!.call('cluster', 'setslot', 3300, 'migrating', cluster.ids[1]!)
        onTestFinished(async () => void (await everywhere('CLUSTER SETSLOT 3300 STABLE')))
        expect(await clientAt(port).say('AUTH app pw', 'SET b 1')).toEqual(['+OK', refused('NOPERM .*asking')])
      })

      it('gives NOSCRIPT to a user without EVAL, and keeps the subscription of one without UNSUBSCRIBE', async () => {
        await everywhere('ACL SETUSER app on >pw ~* &* +@all -eval -unsubscribe')
        const port = await start()
        const sha = (await clientAt(port).ask('SCRIPT LOAD return(7)')).slice(-40)
        await everywhere('SCRIPT FLUSH')
        const replies = await clientAt(port).say(
          'AUTH app pw',
          `EVALSHA ${sha} 1 a`,
          'SUBSCRIBE x',
          'UNSUBSCRIBE',
          'GET a',
        )
        expect(replies.slice(1)).toEqual([
          refused('NOSCRIPT'),
          expect.stringContaining('subscribe'),
          refused('NOPERM'),
          refused("ERR Can't execute 'get'"),
        ])
      })

      it('has each node check the login', async () => {
        await everywhere('ACL SETUSER app on >pw ~* +@all')
        const port = await start()
        await clientAt(port).say('AUTH app pw', 'SET a 1')
        await cluster.nodes[2]!.call('acl', 'setuser', 'app', 'off')
        expect(await clientAt(port).say('AUTH app pw', 'GET b', 'GET a')).toEqual(['+OK', '$-1', refused('WRONGPASS')])
      })

      it('runs no part of a write of which one key is forbidden, and no CLIENT command that is', async () => {
        await everywhere('ACL SETUSER app on >pw ~a +@all -client')
        const replies = await clientAt(await start()).say(
          'AUTH app pw',
          'SET a 1',
          'MSET a 2 b 2',
          'DEL a b',
          'GET a',
          'CLIENT SETNAME x',
        )
        expect(replies.slice(2)).toEqual([refused('NOPERM'), refused('NOPERM'), '$1\r\n1', refused('NOPERM')])
      })

      it('brings a message once that was published to a keyspace channel', async () => {
        const port = await start()
        const [listener, publisher] = [clientAt(port), clientAt(port)]
        await listener.ask('PSUBSCRIBE __key*')
        await publisher.say(
          'PUBLISH __keyspace@0__:x twice',
          'PUBLISH __keyspace@0__:x twice',
          'PUBLISH __keyspace@0__:x once',
        )
        const messages = [...(await listener.read(3)), ...(await listener.read(1, 1000))]
        expect(messages.map((message) => message.split('\n').at(-1))).toEqual(['twice', 'twice', 'once', '(late)'])
      })

      it.each(['NOSCRIPT mine', 'NOSCRIPT No matching script.'])(
        'runs a script once that returns %j',
        async (error) => {
          const client = clientAt(await start())
          const sha = (
            await client.ask(['SCRIPT', 'LOAD', `redis.call("incr", KEYS[1]) return redis.error_reply("${error}")`])
          ).slice(-40)
          expect(await client.say(`EVALSHA ${sha} 1 a`, 'GET a')).toEqual([`-${error}`, '$1\r\n1'])
        },
      )
    })
  })

describe.skipIf(isMissing('openssl', 'certificates as logins'))('a node that asks for a certificate', () => {
  async function start(kind: ServerKind, ...more: string[]): Promise<string[]> {
    const files = makeCertificates()
    onTestFinished(() => files.remove())
    const [tlsPort] = await freePorts(1)
    const tls = [
      '--tls-port',
      String(tlsPort),
      '--tls-cluster',
      'yes',
      '--tls-cert-file',
      files.certFile,
      '--tls-key-file',
      files.keyFile,
      '--tls-ca-cert-file',
      files.caFile,
      ...more,
    ]
    const node = (
      await startNodes(kind, 1, [
        '--cluster-enabled',
        'yes',
        '--save',
        '',
        '--user',
        'client',
        'on',
        '>pw',
        '~*',
        '+@all',
        ...tls,
      ])
    )[0]!
    onTestFinished(() => node.stop())
    await node.call('cluster', 'addslots', ...Array.from({ length: 16384 }, (_, slot) => slot))
    await untilClusterOk([node])
    await node.call('config', 'set', 'requirepass', 'secret')
    return [
      '--tls',
      '--cacert',
      files.caFile,
      '--cert',
      files.clientCertFile,
      '--key',
      files.clientKeyFile,
      `127.0.0.1:${tlsPort}`,
    ]
  }

  it.skipIf(isKindMissing('redis-6.2', 'certificates as logins'))(
    'lets clients log in although it wants a login for RESET',
    async () => {
      const toNode = await start('redis-6.2')
      for (const mode of MODES)
        expect(
          await clientAt((await proxyFor(mode, toNode, { REDISCLI_AUTH: 'secret' })).port).say(
            'GET a',
            'AUTH secret',
            'GET a',
          ),
        ).toEqual([refused('NOAUTH'), '+OK', '$-1'])
    },
  )

  it.skipIf(isKindMissing('valkey-9', 'certificates as logins'))(
    'serves no client if it takes that of the proxy for a login and has no RESET',
    async () => {
      const toNode = await start('valkey-9', '--tls-auth-clients-user', 'CN', '--rename-command', 'reset', 'hidden')
      for (const mode of MODES)
        expect(await clientAt((await proxyFor(mode, toNode)).port).ask('GET a')).toContain('has no RESET')
    },
  )

  for (const kind of ['valkey-9', 'redis-8.8'] as const)
    it.skipIf(isKindMissing(kind, 'certificates as logins'))(
      `does not take that of the proxy for its clients: ${kind}`,
      async () => {
        const toNode = await start(kind, '--tls-auth-clients-user', 'CN')
        for (const mode of MODES) {
          expect(await clientAt((await proxyFor(mode, toNode)).port).say('GET a', 'AUTH secret', 'ACL WHOAMI')).toEqual(
            [refused('NOAUTH'), '+OK', '$7\r\ndefault'],
          )
          expect(await clientAt((await proxyFor(mode, ['--lend-login', ...toNode])).port).ask('ACL WHOAMI')).toBe(
            '$6\r\nclient',
          )
        }
      },
    )
})
