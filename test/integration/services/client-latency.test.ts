import { createServer, type Server, type Socket } from 'node:net'
import { setTimeout as delay } from 'node:timers/promises'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { OperationPlan } from '../../../src-main/trib/api.ts'
import { ClientLatency, nodesConcerned } from '../../../src-main/trib/change/client-latency.ts'

let server: Server
let port: number
/** What the server does with a PING. */
let onPing: (answer: () => void) => void
let latency: ClientLatency | undefined
const sockets = new Set<Socket>()

beforeEach(async () => {
  onPing = (answer) => answer()
  server = createServer((socket) => {
    sockets.add(socket)
    socket.on('data', () => onPing(() => socket.write('+PONG\r\n')))
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  port = (server.address() as { port: number }).port
})
afterEach(async () => {
  latency?.stop()
  for (const socket of sockets) socket.destroy()
  await new Promise((resolve) => server.close(resolve))
})

async function firstSeen(): Promise<ClientLatency['seen']> {
  await new Promise<void>((resolve) => (latency = new ClientLatency([{ host: '127.0.0.1', port }], {}, resolve)))
  return latency!.seen
}

describe('how long clients wait while a cluster changes', () => {
  it('is what a PING takes', async () => {
    // Long enough to leave something after this process's own delays on a busy machine have been taken off.
    onPing = (answer) => void delay(1500).then(answer)
    const seen = await firstSeen()
    expect(seen).toMatchObject({ worstAt: `127.0.0.1:${port}` })
    expect(seen!.worstMs).toBeGreaterThan(100)
    expect(seen!.usualMs).toBe(seen!.worstMs)
  })

  it('does not count what this process was busy with', async () => {
    onPing = (answer) => {
      answer()
      const until = performance.now() + 300
      while (performance.now() < until) continue
    }
    expect((await firstSeen())!.worstMs).toBeLessThan(150)
  })

  it('is measured at the nodes that give, take or lead', () => {
    const nodes = ['a', 'b', 'c', 'd', 'e'].map((nodeId, i) => ({
      nodeId,
      host: 'h',
      port: i,
      role: 'primary' as const,
    }))
    const steps: OperationPlan['steps'] = [
      { do: 'move-slots', sourceId: 'a', targetId: 'c', ranges: [] },
      { do: 'failover', nodeId: 'e', primaryId: 'c', mode: 'plain' },
      { do: 'forget', nodeId: 'b' },
    ]
    expect(nodesConcerned({ version: 1, kind: 'reshard', nodes, steps }, undefined).map((node) => node.port)).toEqual([
      0, 2, 4,
    ])
    expect(nodesConcerned(undefined, undefined)).toEqual([])
  })
})
