import { setTimeout as delay } from 'node:timers/promises'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'
import { TribCluster } from '../trib/trib-cluster.ts'
import { clientAt, hurry, MODES, portFor, proxyFor, SLOW_SCRIPTS } from './proxy-lab.ts'
import { LATE } from './raw-client.ts'

/* The key a is on the third primary, b on the first. */

describe.skipIf(isKindMissing('redis-7.4', 'clients that close'))('a client that closes', () => {
  let cluster: TribCluster

  beforeAll(async () => {
    cluster = await TribCluster.start('redis-7.4', { primaries: 3, extra: ['--cluster-node-timeout', '60000'] })
  })
  beforeEach(async () => {
    for (const node of cluster.nodes) {
      node.process.child.kill('SIGCONT')
      await node.call('client', 'unpause')
      await node.call('flushall')
    }
  })
  afterAll(() => cluster?.stop())

  describe.each(MODES)('%s', (mode) => {
    it('has nothing run late that waited for a connection, and all that did not wait, before what others send', async () => {
      const node = cluster.nodes[0]!
      await Promise.all(cluster.nodes.map((each) => each.call('acl', 'setuser', 'app', 'on', '>pw', '~*', '+@all')))
      const port = portFor(
        await proxyFor(mode, ['--lend-login', '--user', 'app', cluster.address(0)], { REDISCLI_AUTH: 'pw' }),
        node,
      )
      const reader = clientAt(port)
      await reader.ask('GET b')
      node.process.child.kill('SIGSTOP')
      const impatient = clientAt(port)
      expect(await impatient.ask('SET b abandoned', 400)).toBe(LATE)
      impatient.close()
      await delay(200)
      node.process.child.kill('SIGCONT')
      await delay(300)
      expect(await reader.ask('EXISTS b')).toBe(':0')

      const hasty = clientAt(port)
      const sent = hasty.sayLast(...Array.from({ length: 10 }, () => ['MULTI', 'INCR b', 'EXEC']).flat())
      await until('its first commands are answered', () => hasty.replies.length > 0 || hasty.isClosed)
      expect([await reader.ask('GET b'), (await sent).length]).toEqual(['$2\r\n10', 30])
    })

    it('has nothing run after a short timeout, although the node goes on a moment later', async () => {
      const node = cluster.nodes[0]!
      const impatient = clientAt(portFor(await proxyFor(mode, [cluster.address(0)]), node))
      await impatient.ask('GET b')
      await node.call('client', 'pause', 60_000, 'write')
      impatient.write('INCR b')
      await until('the node has put it off', async () =>
        (await node.text('info', 'clients')).includes('blocked_clients:1'),
      )
      await delay(150)
      impatient.close()
      await delay(500)
      await node.call('client', 'unpause')
      expect(await node.call('exists', 'b')).toBe(0)
    })

    it('has nothing run of a pipeline that is longer than the proxy reads ahead', async () => {
      const node = cluster.nodes[0]!
      const port = portFor(await proxyFor(mode, [cluster.address(0)]), node)
      const impatient = clientAt(port)
      await impatient.ask('GET b')
      await node.call('client', 'pause', 60_000, 'write')
      await impatient.flood(['SET', 'b', 'x'.repeat(100_000)], 25)
      await delay(1000)
      impatient.close()
      await until(
        'the node has dropped it',
        async () => (await node.text('info', 'clients')).includes('blocked_clients:0'),
        5000,
      )
      await node.call('client', 'unpause')
      expect(await clientAt(port).ask('EXISTS b')).toBe(':0')
    })

    it('has its reset passed on to the node', async () => {
      const node = cluster.nodes[0]!
      await node.call('config', 'set', 'loglevel', 'verbose')
      const impatient = clientAt(portFor(await proxyFor(mode, [cluster.address(0)]), node))
      await impatient.ask('GET b')
      await node.call('client', 'pause', 60_000, 'write')
      expect(await impatient.ask('INCR b', 400)).toBe(LATE)
      const logLength = node.process.output().length
      impatient.socket.resetAndDestroy()
      await until(
        'the node has seen a reset',
        () => node.process.output().includes('Reading from client: Connection reset by peer', logLength),
        5000,
      )
      await node.call('client', 'unpause')
      expect(await node.call('exists', 'b')).toBe(0)
    })

    it('has nothing run that a paused node had put off, and all that it sent without a wait for replies', async () => {
      const node = cluster.nodes[0]!
      const port = portFor(await proxyFor(mode, [cluster.address(0)]), node)
      const impatient = clientAt(port)
      await impatient.ask('GET b')
      await node.call('client', 'pause', 60_000, 'write')
      expect(await impatient.ask('INCR b', 400)).toBe(LATE)
      impatient.close()
      await until(
        'the node has dropped it',
        async () => (await node.text('info', 'clients')).includes('blocked_clients:0'),
        5000,
      )
      await node.call('client', 'unpause')
      for (let count = 0; count < 200; count++) await delay(2, clientAt(port).socket.end('INCR b\r\n'))
      const reader = clientAt(port)
      await until('each has run', async () => (await reader.ask('GET b')) === '$3\r\n200')
    })
  })

  it('overwrites no later write with a slow pipeline through a single endpoint', async () => {
    const { port } = await proxyFor('single', [cluster.address(0)])
    const [closing, later] = [clientAt(port), clientAt(port)]
    await later.ask('GET c')
    const sent = closing.sayLast(...SLOW_SCRIPTS, 'SET c abandoned')
    await until('its first command is answered', () => closing.replies.length > 1)
    expect(await later.ask('SET c acknowledged')).toBe('+OK')
    await hurry(cluster.nodes[2]!)
    expect((await sent).at(-1)).toContain('It has not run')
    expect(await later.ask('GET c')).toBe('$12\r\nacknowledged')
  })
})
