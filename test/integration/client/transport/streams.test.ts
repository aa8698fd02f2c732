import { mkdtempSync, rmSync } from 'node:fs'
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, describe, expect, it } from 'vitest'
import { firstToAnswer } from '../../../../src-main/client/transport/first-to-answer.ts'
import { openTcp } from '../../../../src-main/client/transport/node-stream.ts'
import { isOwnSocket, noteOwnSocket } from '../../../../src-main/client/own-sockets.ts'
import { until } from '../../../tools/support/until.ts'

const folder = mkdtempSync(join(tmpdir(), 'slotscope-streams-'))
const servers: Server[] = []
const sockets = new Set<Socket>()
afterEach(async () => {
  for (const socket of sockets) socket.destroy()
  sockets.clear()
  await Promise.all(servers.splice(0).map((server) => new Promise((resolve) => server.close(resolve))))
  rmSync(folder, { recursive: true, force: true })
})

/** A server that greets, on a port of its own or at a path. */
async function greeting(path?: string): Promise<number> {
  const server = createServer((socket) => {
    sockets.add(socket.on('error', () => undefined))
    socket.write('hello')
  })
  servers.push(server)
  await new Promise<void>((resolve) =>
    path === undefined ? server.listen(0, '127.0.0.1', resolve) : server.listen(path, resolve),
  )
  return path === undefined ? (server.address() as AddressInfo).port : 0
}
async function closedPort(): Promise<number> {
  const port = await greeting()
  await new Promise((resolve) => servers.pop()!.close(resolve))
  return port
}
const heard = (socket: Socket): Promise<string> => {
  sockets.add(socket)
  return new Promise((resolve) => socket.once('data', (data) => resolve(String(data))))
}

describe('the way to a server', () => {
  it('is by address, by name, or by the path of a socket', async () => {
    const port = await greeting()
    expect(await heard(await openTcp({ host: '127.0.0.1', port }, 5000))).toBe('hello')
    expect(await heard(await openTcp({ host: 'localhost', port }, 5000))).toBe('hello')
    const path = join(mkdtempSync(`${folder}-`), 'redis.sock')
    await greeting(path)
    expect(await heard(await openTcp({ host: path, port: 0 }, 5000))).toBe('hello')
    rmSync(join(path, '..'), { recursive: true, force: true })
  })

  it('is told to be closed where nobody listens', async () => {
    const port = await closedPort()
    await expect(openTcp({ host: '127.0.0.1', port }, 5000)).rejects.toMatchObject({
      reason: 'unreachable',
      detail: 'Connection refused',
      address: { port },
    })
    await expect(openTcp({ host: join(folder, 'gone.sock'), port: 0 }, 5000)).rejects.toMatchObject({
      reason: 'unreachable',
      detail: 'No such file or directory',
    })
  })
})

describe('several addresses of one name', () => {
  it('are tried one after another, the next at once where one is closed', async () => {
    const port = await greeting()
    expect((await firstToAnswer(['127.0.0.2', '127.0.0.1'], port, new AbortController().signal)).remoteAddress).toBe(
      '127.0.0.1',
    )
  })

  it("that are all closed are the first one's error", async () => {
    const port = await closedPort()
    await expect(firstToAnswer(['127.0.0.2', '127.0.0.1'], port, new AbortController().signal)).rejects.toMatchObject({
      code: 'ECONNREFUSED',
      address: '127.0.0.2',
    })
  })

  it('are tried no longer than anybody waits', async () => {
    const giveUp = new AbortController()
    const trying = firstToAnswer(['127.0.0.1'], await greeting(), giveUp.signal)
    giveUp.abort(new Error('too late'))
    await expect(trying).rejects.toThrow('too late')
  })
})

describe('our own sockets', () => {
  it('are known by their address until they close', async () => {
    const server = { host: '127.0.0.1', port: await greeting() }
    const socket = await openTcp(server, 5000)
    const address = `127.0.0.1:${socket.localPort}`
    expect(isOwnSocket(address, server)).toBe(false)
    noteOwnSocket(socket, server)
    expect(isOwnSocket(address, server)).toBe(true)
    expect(isOwnSocket(address, { ...server, port: server.port + 1 }), 'at another server').toBe(false)
    socket.destroy()
    await until('it is closed', () => !isOwnSocket(address, server))
    noteOwnSocket(socket, server)
    expect(isOwnSocket(address, server)).toBe(false)
  })
})
