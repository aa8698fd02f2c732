import { spawn } from 'node:child_process'
import { connect, createServer, type Socket } from 'node:net'
import { setTimeout as delay } from 'node:timers/promises'
import { afterEach, describe, expect, it } from 'vitest'
import { firstToAnswer } from '../../../../src-main/client/transport/first-to-answer.ts'
import { openTcp } from '../../../../src-main/client/transport/node-stream.ts'
import { freePorts } from '../../../tools/support/free-ports.ts'

const cleanups: (() => void)[] = []
afterEach(() => {
  for (const cleanup of cleanups.splice(0)) cleanup()
})

const SERVER =
  "const [port, host] = process.argv.slice(1); require('node:net').createServer().listen({ port, host, backlog: 1 }, () => console.log('listening'))"

/** A server whose queue is full: the system answers the next who comes only after it has been asked again, a second later. */
async function slowServer(host: string, port: number): Promise<() => void> {
  const child = spawn(process.execPath, ['-e', SERVER, String(port), host], { stdio: ['ignore', 'pipe', 'inherit'] })
  cleanups.push(() => child.kill('SIGKILL'))
  await new Promise((resolve) => child.stdout.once('data', resolve))
  child.kill('SIGSTOP')
  for (let isFull = false; !isFull;) {
    const socket = connect({ host, port })
    socket.on('error', () => undefined)
    cleanups.push(() => socket.destroy())
    isFull = await Promise.race([
      new Promise<boolean>((resolve) => socket.once('connect', () => resolve(false))),
      delay(200, true),
    ])
  }
  return () => child.kill('SIGCONT')
}

const never = (): AbortSignal => new AbortController().signal

describe('a name with several addresses', () => {
  it('is reached by a slow one, though the next refuses', async () => {
    const [port] = (await freePorts(1)) as [number]
    const letGo = await slowServer('127.0.0.2', port)
    const socket = firstToAnswer(['127.0.0.2', '127.0.0.3'], port, never())
    await delay(400)
    letGo()
    expect((await socket).remoteAddress).toBe('127.0.0.2')
    ;(await socket).destroy()
  })

  it('is reached by the next while the first says nothing, and the first is let go', async () => {
    const [port] = (await freePorts(1)) as [number]
    await slowServer('127.0.0.2', port)
    const server = createServer((socket) => socket.on('error', () => undefined).end('here')).listen(port, '127.0.0.3')
    cleanups.push(() => server.close())
    const socket = await firstToAnswer(['127.0.0.2', '127.0.0.3'], port, never())
    expect(socket.remoteAddress).toBe('127.0.0.3')
    socket.destroy()
  })

  it('fails with what the first said, when all refuse', async () => {
    const [port] = (await freePorts(1)) as [number]
    await expect(firstToAnswer(['127.0.0.2', '127.0.0.3'], port, never())).rejects.toMatchObject({
      code: 'ECONNREFUSED',
      address: '127.0.0.2',
    })
  })
})

describe('a connection', () => {
  it('to a server that never answers is given up when the time is over, not before', async () => {
    const [port] = (await freePorts(1)) as [number]
    await slowServer('127.0.0.2', port)
    const startedAt = performance.now()
    await expect(openTcp({ host: '127.0.0.2', port }, 600)).rejects.toMatchObject({ reason: 'timeout' })
    expect(performance.now() - startedAt).toBeGreaterThan(590)
  })

  it('passes on what comes before anybody reads', async () => {
    const server = createServer((socket) => socket.on('error', () => undefined).end('here')).listen(0, '127.0.0.1')
    cleanups.push(() => server.close())
    await new Promise((resolve) => server.once('listening', resolve))
    const { port } = server.address() as { port: number }
    const socket: Socket = await openTcp({ host: 'localhost', port }, 2000)
    expect(String((await socket.toArray())[0])).toBe('here')
  })
})
