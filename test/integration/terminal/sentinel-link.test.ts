import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { ClusterClient } from '../../../src-main/client/router/cluster-client.ts'
import { NetworkPath } from '../../../src-main/client/transport/network-path.ts'
import { PrimaryFinder } from '../../../src-main/topology/sentinel/primary-finder.ts'
import { NodeLink } from '../../../src-main/terminal/node-link.ts'
import { SentinelLink } from '../../../src-main/terminal/sentinel-link.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { isMissing } from '../../tools/support/program.ts'
import { startNode, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { startSentinels, type TestSentinel } from '../../tools/support/sentinel.ts'
import { until } from '../../tools/support/until.ts'
import { ourCli } from './cli-run.ts'
import { closeTerminals, terminal } from '../../unit/terminal/open-terminal.ts'

afterEach(closeTerminals)

describe.skipIf(isMissing('redis-server', 'a terminal that follows the primary of a real Sentinel'))(
  'a terminal with --sentinel',
  () => {
    let nodes: TestNode[] = []
    let sentinels: TestSentinel[] = []
    const cli = (...args: string[]) =>
      ourCli(['--sentinel', 'mymaster', '-p', String(sentinels[1]!.port), '-a', 'secret', '--no-auth-warning', ...args])

    beforeAll(async () => {
      const [first, second] = await freePorts(2)
      nodes = [
        await startNode('redis-server', first!, ['--save', '', '--repl-diskless-sync-delay', '0']),
        await startNode('redis-server', second!, ['--save', '', '--replicaof', `127.0.0.1 ${first}`]),
      ]
      await until(
        'it follows',
        async () => (await nodes[1]!.text('info', 'replication')).includes('master_link_status:up'),
        30_000,
      )
      // The servers need a password and the sentinels don't, as is usual.
      for (const node of nodes) await node.call('config', 'set', 'masterauth', 'secret', 'requirepass', 'secret')
      sentinels = await startSentinels(first!, { more: ['auth-pass mymaster secret'] })
    }, 60_000)
    afterAll(async () => {
      await Promise.all(sentinels.map((sentinel) => sentinel.stop()))
      await stopNodes(nodes)
    })

    it('talks to the primary, whoever that is', async () => {
      expect(await cli('set', 'user:1', 'Grace')).toEqual({ code: 0, stdout: 'OK\n', stderr: '' })
      expect((await cli('role')).stdout).toMatch(/^master\n/)
    })

    it('can be opened on a sentinel, too, which refuses the password of its servers', async () => {
      const client = new ClusterClient({
        seed: { host: '127.0.0.1', port: sentinels[0]!.port },
        credentials: { password: 'secret' },
        mode: 'follow',
      })
      expect(await client.send(['SENTINEL', 'CKQUORUM', 'mymaster'])).toMatchObject({ type: 'simple' })
      client.close()
    })

    it('says so if the sentinels know no such name, or if none answers', async () => {
      const unknown = await ourCli(['--sentinel', 'orders', '-p', String(sentinels[0]!.port), 'ping'])
      expect(unknown).toEqual({ code: 1, stdout: '', stderr: 'Error: this sentinel watches no primary named orders\n' })
      const noSentinel = await ourCli([
        '--sentinel',
        'mymaster',
        '-p',
        String(nodes[0]!.port),
        '-a',
        'secret',
        '--no-auth-warning',
        'ping',
      ])
      expect(noSentinel).toEqual({ code: 1, stdout: '', stderr: 'Error: it is no sentinel\n' })
      const [nobody] = await freePorts(1)
      expect((await ourCli(['--sentinel', 'mymaster', '-p', String(nobody), 'ping'])).stderr).toBe(
        `Could not connect to Redis at 127.0.0.1:${nobody}: Connection refused\n`,
      )
    })

    it('follows a failover, and tells it', async () => {
      const seeds = [{ host: '127.0.0.1', port: sentinels[0]!.port }]
      const credentials = { password: 'secret' }
      const finder = new PrimaryFinder({
        name: 'mymaster',
        sentinels: seeds,
        credentials,
        path: new NetworkPath({ seeds }),
      })
      const opened = terminal({ link: new SentinelLink(new NodeLink({ address: seeds[0]!, credentials }), finder) })
      await opened.type('', new RegExp(`:${nodes[0]!.port}> ?$`))
      expect(await opened.type('set user:2 Ada\r')).toContain('OK')
      await nodes[0]!.call('client', 'pause', '15000', 'all')
      await until(
        'the terminal has moved',
        () => opened.screen.text.trimEnd().endsWith(`127.0.0.1:${nodes[1]!.port}>`),
        30_000,
      )
      expect(opened.screen.text).toContain(`-> The primary is now 127.0.0.1:${nodes[1]!.port}`)
      expect(await opened.type('get user:2\r')).toContain('"Ada"')
      expect(await opened.type('set user:3 Linus\r')).toMatch(/set user:3 Linus\nOK/)
      expect((await cli('get', 'user:3')).stdout).toBe('Linus\n')
    }, 60_000)
  },
)
