import { connect, createServer, type Socket } from 'node:net'
import { setTimeout as delay } from 'node:timers/promises'
import { describe, expect, it, onTestFinished } from 'vitest'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { sizesOf, threePrimaries } from './filled-cluster.ts'
import { expectSuccess, fillSlots, openSlots, slotRun, startMove, unfinished } from './move-lab.ts'

const SLOTS = slotRun(0, 4)
const KEYS_A_SLOT = 50

/** An HTTP proxy that holds back one connection from its first request that matches, until `deliver` is called. */
async function stallingProxy(request: RegExp) {
  const stalled = Promise.withResolvers<{ cut(): void; goOn(): void; deliver(): Promise<void> }>()
  const sockets: Socket[] = []
  let isArmed = true
  const server = createServer((client) =>
    client.once('data', (head) => {
      const node = connect(Number(/:(\d+) /.exec(String(head))[1]), '127.0.0.1', () =>
        client.write('HTTP/1.1 200 OK\r\n\r\n'),
      )
      const closed = new Promise<void>((resolve) => node.on('close', () => resolve()))
      let held: Buffer[] | undefined
      for (const socket of [client, node]) sockets.push(socket.setNoDelay().on('error', () => socket.destroy()))
      node.on('data', (chunk) => client.writable && client.write(chunk)).on('close', () => client.destroy())
      client.on('close', () => held ?? node.end())
      client.on('data', (chunk) => {
        if (isArmed && request.test(String(chunk))) {
          ;[isArmed, held] = [false, []]
          stalled.resolve({
            cut: () => client.destroy(),
            goOn: () => {
              node.write(Buffer.concat(held))
              held = undefined
            },
            deliver: () => (node.end(Buffer.concat(held)), closed),
          })
        }
        if (held === undefined) node.write(chunk)
        else held.push(chunk)
      })
    }),
  )
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => {
    server.close()
    sockets.forEach((socket) => socket.destroy())
  })
  return {
    options: ['--migration', 'keys', '--proxy', `http://127.0.0.1:${server.address().port}`],
    stalled: stalled.promise,
  }
}

describe.each([
  { kind: 'redis-server', end: 'cut', then: 'resume', mayKill: true },
  { kind: 'redis-8.8', end: 'cut', then: 'resume', mayKill: false },
  { kind: 'redis-6.2', end: 'kill', then: 'rollback', mayKill: true },
  { kind: 'redis-server', end: 'kill', then: 'rollback', mayKill: false },
  { kind: 'redis-8.8', end: 'kill', then: 'fix', mayKill: true },
] as const)(
  'a hand-over on $kind that arrives after a $end, CLIENT KILL allowed: $mayKill',
  ({ kind, end, then, mayKill }) => {
    it.skipIf(isKindMissing(kind, 'a late hand-over'))(`deletes no key, before or after ${then}`, async () => {
      const { cluster, source, target } = await threePrimaries(kind)
      await fillSlots(source, SLOTS, KEYS_A_SLOT)
      if (!mayKill) for (const node of cluster.nodes) await node.call('acl', 'setuser', 'default', '-client|kill')
      const proxy = await stallingProxy(/cmsgpack/)
      const move = await startMove(cluster, `0-${SLOTS.at(-1)}`, ...proxy.options)
      const { cut, deliver } = await proxy.stalled
      if (end === 'cut') cut()
      else move.child.kill('SIGKILL')
      await move.ended

      if (end === 'cut') await deliver()
      const words = then === 'fix' ? ['fix', cluster.address(2), '--yes'] : [then, await unfinished(cluster)]
      expectSuccess(await cluster.trib(...words, ...(then === 'fix' ? [] : proxy.options.slice(2))))
      if (end === 'kill') await deliver()
      const [atSource, atTarget] = await sizesOf(source, target)
      expect([atSource + atTarget, await openSlots(cluster.nodes)]).toEqual([SLOTS.length * KEYS_A_SLOT, []])
    })
  },
)

it.skipIf(isKindMissing('redis-server', 'a late SETSLOT'))(
  'a target takes no slot after the move was rolled back',
  async () => {
    const { cluster, source, target } = await threePrimaries('redis-server')
    await fillSlots(source, SLOTS, KEYS_A_SLOT)
    const proxy = await stallingProxy(/\r\nNODE\r\n/)
    const move = await startMove(cluster, `0-${SLOTS.at(-1)}`, ...proxy.options)
    const { deliver } = await proxy.stalled
    move.child.kill('SIGKILL')
    await move.ended
    expectSuccess(await cluster.trib('rollback', await unfinished(cluster), ...proxy.options.slice(2)))
    await deliver()
    expect(await target.text('cluster', 'nodes')).toMatch(/myself.* connected 5461-10922\n/)
    await until('the nodes agree', async () => (await cluster.trib('check', cluster.address(2))).code === 0)
    expect(await sizesOf(source, target)).toEqual([SLOTS.length * KEYS_A_SLOT, 0])
  },
)

it.skipIf(isKindMissing('redis-server', 'a suspended move'))(
  'a hand-over that comes after its deadline deletes no key whose copy has gone meanwhile',
  async () => {
    const { cluster, source, target } = await threePrimaries('redis-server')
    await fillSlots(source, [0], KEYS_A_SLOT)
    const proxy = await stallingProxy(/cmsgpack/)
    const move = await startMove(cluster, '0', ...proxy.options)
    const { goOn } = await proxy.stalled
    await target.call('flushall')
    await delay(5100)
    goOn()
    await move.ended
    expect(await sizesOf(source, target)).toEqual([0, KEYS_A_SLOT])
  },
)
