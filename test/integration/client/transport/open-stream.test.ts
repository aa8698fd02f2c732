import dns from 'node:dns/promises'
import { syncBuiltinESMExports } from 'node:module'
import { createServer, Socket, type AddressInfo, type Server } from 'node:net'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { openTcp, opened } from '../../../../src-main/client/transport/node-stream.ts'

const AT = { host: 'redis.test', port: 6379 }
const servers: Server[] = []
const real = dns.lookup
/** Names lead where a test says. */
function resolveBy(lookup: () => Promise<unknown>): void {
  dns.lookup = lookup as unknown as typeof real
  syncBuiltinESMExports()
}
afterEach(() => {
  dns.lookup = real
  syncBuiltinESMExports()
  servers.splice(0).forEach((server) => server.close())
})

describe('a server with a name', () => {
  it('is reached at the first of its addresses that answers', async () => {
    const server = createServer((socket) => socket.on('error', () => undefined).end()).listen(0, '127.0.0.1')
    servers.push(server)
    await new Promise((resolve) => server.once('listening', resolve))
    resolveBy(() =>
      Promise.resolve([
        { address: '127.0.0.2', family: 4 },
        { address: '127.0.0.1', family: 4 },
      ]),
    )
    const socket = await openTcp({ host: 'redis.test', port: (server.address() as AddressInfo).port }, 5000)
    expect(socket.remoteAddress).toBe('127.0.0.1')
    socket.destroy()
  })

  it('is given up when nobody knows the name, or nobody says so in time', async () => {
    resolveBy(() => Promise.reject(Object.assign(new Error('getaddrinfo ENOTFOUND'), { code: 'ENOTFOUND' })))
    await expect(openTcp(AT, 5000)).rejects.toMatchObject({
      reason: 'unreachable',
      detail: 'Name or service not known',
      address: AT,
    })
    resolveBy(() => new Promise(() => undefined))
    await expect(openTcp(AT, 10)).rejects.toMatchObject({
      reason: 'timeout',
      detail: 'Connection timed out',
      address: AT,
    })
  })
})

describe('a socket that is about to open', () => {
  beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }))
  afterEach(() => void vi.useRealTimers())

  it('is there once it is open, for as long as it lives, and its errors end nothing', async () => {
    const socket = new Socket()
    const open = opened(socket, 'connect', AT, 100)
    socket.emit('connect')
    expect(await open).toBe(socket)
    vi.advanceTimersByTime(1000)
    expect(socket.destroyed).toBe(false)
    socket.destroy(new Error('late'))
    await new Promise((resolve) => socket.once('close', resolve))
  })

  it.each<[string, (socket: Socket) => unknown, object]>([
    ['takes too long', () => vi.advanceTimersByTime(100), { reason: 'timeout', detail: 'Connection timed out' }],
    [
      'is refused',
      (socket) => socket.emit('error', Object.assign(new Error('x'), { code: 'ECONNREFUSED' })),
      { reason: 'unreachable', detail: 'Connection refused' },
    ],
    ['is closed without a word', (socket) => socket.destroy(), { reason: 'lost', detail: 'Connection reset by peer' }],
  ])('fails and is closed where it %s', async (_, happen, failure) => {
    const socket = new Socket()
    const open = opened(socket, 'secureConnect', AT, 100)
    vi.advanceTimersByTime(99)
    expect(socket.destroyed).toBe(false)
    happen(socket)
    await expect(open).rejects.toMatchObject({ ...failure, address: AT })
    expect([socket.destroyed, vi.getTimerCount()]).toEqual([true, 0])
  })
})
