import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { ProfileStore } from '../../../src-main/profiles/profile-store.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { isMissing, slotscope, startSlotscope } from '../../tools/support/program.ts'
import { startNodes, stopNodes, type TestNode, untilClusterOk } from '../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'
import { clientAt, proxyFor } from './proxy-lab.ts'

describe.skipIf(isKindMissing('redis-7.4', 'the report of a proxy'))('before one node with all slots', () => {
  let node: TestNode

  beforeAll(async () => {
    node = (await startNodes('redis-7.4', 1))[0]!
    await node.call('cluster', 'addslotsrange', 0, 16383)
    await untilClusterOk([node])
  })
  afterAll(() => stopNodes([node]))

  it('the report names the keys of a refused transaction, and has advice that fits scripts and queues', async () => {
    const proxy = await proxyFor('single', [`127.0.0.1:${node.port}`])
    await clientAt(proxy.port).say(
      'CLIENT SETINFO lib-name redis-py',
      'MULTI',
      'SET a 1',
      'SET {a}2 1',
      'SET b 1',
      'EXEC',
    )
    await clientAt(proxy.port).say(
      'CLIENT SETINFO lib-name ioredis',
      'EVAL return 2 bull:q:wait bull:q:meta',
      'CLIENT LIST',
      ...Array.from({ length: 100 }, () => 'LLEN bull:{q}:wait'),
    )
    expect((await proxy.stop()).findings).toEqual([
      expect.objectContaining({
        code: 'crossslot-script',
        library: 'ioredis',
        advice: expect.stringContaining('prefix'),
      }),
      expect.objectContaining({
        code: 'crossslot-transaction',
        example: 'MULTI ... a ... b ... EXEC',
        setting: 'client.pipeline(transaction=False)',
      }),
      expect.objectContaining({ code: 'not-available', example: 'CLIENT LIST' }),
      expect.objectContaining({ code: 'hot-tag', level: 'note', advice: expect.stringContaining('keep the tag') }),
    ])
  })

  it('the report says what the proxy cannot see', async () => {
    const proxy = startSlotscope(['proxy', '--port', String(await freePortRow(4)), `127.0.0.1:${node.port}`])
    await until('it is ready', () => proxy.output().includes('Proxy ready'))
    await proxy.stop('SIGINT')
    expect(proxy.output()).toContain('Nothing stands out. The proxy does not see commands that a client refuses itself')
  })

  it('the report does not pass over errors for which it has no advice', async () => {
    const port = await freePortRow(4)
    const proxy = startSlotscope(['proxy', '--port', String(port), `127.0.0.1:${node.port}`])
    await until('it is ready', () => proxy.output().includes('Proxy ready'))
    await clientAt(port).say('SET text a', 'INCR text')
    await proxy.stop('SIGINT')
    expect(proxy.output()).toContain('\nSome commands ended in an error: --trace shows them. The proxy does not see')
  })

  it.skipIf(isMissing('prlimit', 'a proxy without file descriptors'))(
    'a proxy that has run out of file descriptors blames no node, and serves again once clients have left',
    async () => {
      const proxy = await proxyFor('single', [`127.0.0.1:${node.port}`])
      const { pid } = proxy.process.child
      const clients = Array.from({ length: 20 }, () => clientAt(proxy.port))
      const socketCount = readdirSync(`/proc/${pid}/fd`).length + clients.length
      await until('all are accepted', () => readdirSync(`/proc/${pid}/fd`).length >= socketCount)
      execFileSync('prlimit', ['--pid', String(pid), `--nofile=${socketCount + 5}`])
      const replies = await Promise.all(clients.map((client) => client.ask('SET a 1')))
      expect(new Set(replies.map((reply) => (/EMFILE|Too many open files/.test(reply) ? 'EMFILE' : reply)))).toEqual(
        new Set(['+OK', 'EMFILE']),
      )
      for (const client of clients) client.close()
      await until('it serves again', async () => (await clientAt(proxy.port).ask('SET a 1')) === '+OK')
      expect((await proxy.stop()).outages).toEqual([])
    },
  )

  it('a saved connection is taken whole or refused, and a read-only one keeps the order of a subscriber’s replies', async () => {
    const home = mkdtempSync(join(tmpdir(), 'slotscope-proxy-'))
    onTestFinished(() => rmSync(home, { recursive: true }))
    const saved = {
      name: 'guarded',
      seeds: [{ host: '127.0.0.1', port: node.port }],
      environment: 'none',
      readOnly: true,
      trustsAnnounced: false,
      natMap: [],
    } as const
    new ProfileStore(join(home, 'connections.json')).addAll([saved, { ...saved, name: 'third', db: 3 }])
    const env = { SLOTSCOPE_HOME: home }
    const refusalOf = async (...args: string[]): Promise<string> =>
      (await slotscope(['proxy', '--port', '0', '--connection', ...args], { env })).stderr
    expect([await refusalOf('third'), await refusalOf('guarded', '--tls')]).toEqual([
      expect.stringContaining('saved with database 3'),
      expect.stringContaining('its own settings for TLS'),
    ])
    const client = clientAt((await proxyFor('recording', ['--connection', 'guarded'], env)).port)
    await client.say('SUBSCRIBE news', 'UNSUBSCRIBE')
    expect(await client.say('EXISTS none', 'DEL none', 'PING')).toEqual([
      ':0',
      expect.stringContaining('DEL was not sent'),
      '+PONG',
    ])
  })

  it('SCAN has cursors of 64 bits, also where the server uses all of them', async () => {
    const HIGH = 2n ** 63n
    const shifted = (cursor: string, by: bigint): string =>
      ((text) => `$${text.length}\r\n${text}\r\n`)(cursor === '0' ? '0' : String(BigInt(cursor) + by))
    const service = createServer((inside) => {
      const outside = connect(node.port, '127.0.0.1')
        .on('error', () => inside.destroy())
        .on('close', () => inside.destroy())
      inside
        .setEncoding('latin1')
        .on('error', () => outside.destroy())
        .on('close', () => outside.destroy())
      inside.on('data', (text: string) =>
        outside.write(
          text.replace(/(?<=SCAN\r\n)\$\d+\r\n(\d+)\r\n/, (_, cursor: string) => shifted(cursor, -HIGH)),
          'latin1',
        ),
      )
      outside.setEncoding('latin1').on('data', (text: string) =>
        inside.write(
          text.replace(/(?<=^\*2\r\n)\$\d+\r\n(\d+)\r\n/, (_, cursor: string) => shifted(cursor, HIGH)),
          'latin1',
        ),
      )
    })
    await once(service.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => void service.close())
    await node.call('config', 'set', 'cluster-announce-port', (service.address() as AddressInfo).port)
    const keys = Array.from({ length: 300 }, (_, at) => `scanned:${at}`)
    for (const key of keys) await node.call('set', key, 1)
    const { port } = await proxyFor('single', [`127.0.0.1:${node.port}`])
    const found: string[] = []
    let cursor = '0'
    do {
      const reply = await clientAt(port).ask(`SCAN ${cursor} COUNT 50`)
      cursor = reply.split('\r\n')[2]!
      expect(BigInt(cursor)).toBeLessThan(HIGH)
      found.push(...(reply.match(/scanned:\d+/g) ?? []))
    } while (cursor !== '0')
    expect(found.sort()).toEqual(keys.sort())
  })
})
