import { Duplex } from 'node:stream'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { ClusterClient } from '../../../src-main/client/router/cluster-client.ts'
import { NetworkPath } from '../../../src-main/client/transport/network-path.ts'
import type { NodeStream } from '../../../src-main/client/transport/node-stream.ts'
import { requestBytes } from '../../../src-main/resp/request-bytes.ts'
import { NodeConnection, type NodeConnectionOptions } from '../../../src-main/client/node-connection.ts'
import { MemoryNodes, nodeAt, OK, type Answer } from './memory-nodes.ts'

const opened: NodeConnection[] = []
beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }))
afterEach(() => {
  opened.splice(0).forEach((connection) => connection.close())
  vi.useRealTimers()
})
async function connect(path: NetworkPath, options: Partial<NodeConnectionOptions> = {}): Promise<NodeConnection> {
  const connection = await NodeConnection.open({ address: nodeAt(1), path, ...options })
  opened.push(connection)
  return connection
}
const answers: Answer = ([name]) => (name === 'HANG' ? undefined : OK)
const done = { type: 'simple', text: 'OK' }

describe('how long an answer may take', () => {
  it.each<[string, (connection: NodeConnection) => Promise<unknown>]>([
    ['a command', (connection) => connection.send(['PING'])],
    ['several at once', (connection) => connection.pipeline([['PING'], ['PING']])],
    ['encoded ones', (connection) => connection.exchange(requestBytes(['PING']).repeat(2), 2)],
    ['one whose bytes are wanted', (connection) => connection.exchangeRaw(requestBytes(['PING']))],
  ])('does not matter any more once it is there: %s', async (_, ask) => {
    const connection = await connect(new MemoryNodes(answers).path(), { commandTimeoutMs: 50 })
    await ask(connection)
    vi.advanceTimersByTime(1000)
    expect([connection.isOpen, await connection.send(['PING'])]).toEqual([true, done])
  })

  it.each<[string, (connection: NodeConnection) => Promise<unknown>]>([
    ['encoded ones', (connection) => connection.exchange(requestBytes(['PING']) + requestBytes(['HANG']), 2)],
    ['one whose bytes are wanted', (connection) => connection.exchangeRaw(requestBytes(['HANG']))],
    ['several at once', (connection) => connection.pipeline([['PING'], ['HANG']])],
  ])('is limited for all of them: %s', async (_, ask) => {
    const connection = await connect(new MemoryNodes(answers).path(), { commandTimeoutMs: 50 })
    const lost = expect(ask(connection)).rejects.toMatchObject({ reason: 'timeout', detail: 'no reply within 50 ms' })
    vi.advanceTimersByTime(49)
    await new Promise(setImmediate)
    expect(connection.isOpen).toBe(true)
    vi.advanceTimersByTime(1)
    await lost
  })

  it.each([
    [undefined, 5000],
    [300, 300],
  ])('has a limit while we log in, whatever commands may take (%o)', async (connectTimeoutMs, limitMs) => {
    for (const options of [{ credentials: { password: 'x' } }, { db: 3 }, { protocol: 3 as const }]) {
      const nodes = new MemoryNodes(() => undefined)
      const lost = expect(connect(nodes.path(), { ...options, connectTimeoutMs })).rejects.toMatchObject({
        reason: 'timeout',
        detail: `no reply within ${limitMs} ms`,
      })
      await new Promise(setImmediate)
      vi.advanceTimersByTime(limitMs)
      await lost
      expect(nodes.openCount).toBe(0)
    }
  })

  it('keeps no program running once the connection has ended', async () => {
    const connection = await connect(new MemoryNodes(answers).path(), { commandTimeoutMs: 50_000 })
    const lost = expect(connection.send(['HANG'])).rejects.toMatchObject({ reason: 'lost' })
    expect(vi.getTimerCount()).toBe(1)
    connection.close()
    await lost
    expect(vi.getTimerCount()).toBe(0)
  })
})

describe('a client without a limit for commands', () => {
  it.each<[string, (client: ClusterClient) => Promise<unknown>]>([
    ['to one node', (client) => client.sendTo(nodeAt(1), ['HANG'])],
    ['after ASKING', (client) => client.sendAskingTo(nodeAt(1), ['HANG'])],
    ['for the slot table', (client) => client.connect()],
  ])('has one of five seconds for its own questions, %s, and none for what the user sends', async (_, ask) => {
    const nodes = new MemoryNodes(([name]) => (name === 'COMMAND' ? OK : undefined))
    const client = new ClusterClient({ seed: nodeAt(1), path: nodes.path(), mode: 'smart' })
    const waiting = client.send(['BLPOP', 'a', '0'])
    await new Promise(setImmediate)
    vi.advanceTimersByTime(3_600_000)
    expect(nodes.openCount).toBe(1)
    const both = Promise.all([
      expect(ask(client)).rejects.toMatchObject({ reason: 'timeout', detail: 'no reply within 5000 ms' }),
      expect(waiting).rejects.toMatchObject({ reason: 'timeout' }),
    ])
    await new Promise(setImmediate)
    vi.advanceTimersByTime(5000)
    await both
    client.close()
  })
})

describe('a stream to a node', () => {
  const through = (stream: Duplex): NetworkPath =>
    new NetworkPath({
      tunnel: {
        forward: () =>
          Promise.resolve(
            Object.assign(stream, {
              setNoDelay: () => stream,
              setKeepAlive: () => stream,
              setTimeout: () => stream,
            }) as NodeStream,
          ),
        close: () => undefined,
      },
    })

  it('takes commands that belong together in one piece', async () => {
    const pieces: string[] = []
    const stream = new Duplex({
      read: () => undefined,
      writev: (chunks, written) => {
        pieces.push(chunks.map(({ chunk }) => String(chunk)).join(''))
        written()
      },
    })
    const connection = await connect(through(stream))
    void connection.pipeline([['ASKING'], ['GET', 'a']]).catch(() => undefined)
    void connection.send(['PING']).catch(() => undefined)
    await new Promise(setImmediate)
    expect(pieces).toEqual([requestBytes(['ASKING']) + requestBytes(['GET', 'a']), requestBytes(['PING'])])
  })

  it.each([
    ['Server closed the connection', undefined],
    ['Connection reset by peer', Object.assign(new Error('read ECONNRESET'), { code: 'ECONNRESET' })],
  ])('that has ended before anybody listened is told as such: %s', async (detail, error) => {
    const stream = new Duplex({ read: () => undefined, write: () => undefined }).on('error', () => undefined)
    stream.destroy(error)
    await new Promise(setImmediate)
    const connection = await connect(through(stream))
    expect(connection.isOpen).toBe(false)
    await expect(connection.send(['PING'])).rejects.toMatchObject({ reason: 'lost', detail, address: nodeAt(1) })
  })

  it('that breaks ends what waits, with the reason', async () => {
    const stream = new Duplex({ read: () => undefined, write: (_, __, written) => written() })
    const waiting = (await connect(through(stream))).send(['PING'])
    stream.destroy(Object.assign(new Error('write EPIPE'), { code: 'EPIPE' }))
    await expect(waiting).rejects.toMatchObject({ reason: 'lost', detail: 'Broken pipe' })
  })
})
