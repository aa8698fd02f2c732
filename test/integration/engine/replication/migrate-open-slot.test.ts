import { once } from 'node:events'
import { type AddressInfo, createServer, type Server } from 'node:net'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import { QuickCluster, type QuickNode } from '../../../tools/support/quick-cluster.ts'

const KEY = 'key'

let cluster: QuickCluster
let source: QuickNode
let target: Server
/** What clients do once the target has the key, and before it has said so. */
let meanwhile: () => Promise<unknown>
/** All that the target was sent. */
let sent: string

beforeAll(async () => {
  cluster = await QuickCluster.start(2)
  source = cluster.nodes[Math.floor(keySlot(KEY) / 8192)]!
  target = createServer((socket) =>
    socket.setEncoding('latin1').on('data', (data: string) => {
      sent += data
      const replies = data
        .split('*')
        .slice(1)
        .map((request) => (request.includes('\r\nDEL\r\n') ? ':1\r\n' : '+OK\r\n'))
        .join('')
      void (data.includes('RESTORE') ? meanwhile() : Promise.resolve()).finally(() => socket.write(replies))
    }),
  ).listen(0, '127.0.0.1')
  await once(target, 'listening')
})
afterAll(async () => {
  await cluster.stop()
  target.close()
})
beforeEach(() => {
  sent = ''
})

/** A second connection to the source: the first one waits for MIGRATE. */
async function whileUnderWay(act: (client: QuickNode['redis']) => Promise<unknown>): Promise<unknown> {
  const client = source.redis.duplicate()
  let seen: unknown
  meanwhile = async () => {
    meanwhile = () => Promise.resolve()
    seen = await act(client).catch(String)
  }
  await source.redis.cluster('SETSLOT', keySlot(KEY), 'STABLE')
  await source.redis.set(KEY, 'old')
  await source.redis.cluster(
    'SETSLOT',
    keySlot(KEY),
    'MIGRATING',
    cluster.nodes.find((node) => node !== source)!.nodeId,
  )
  expect(await source.redis.call('MIGRATE', '127.0.0.1', (target.address() as AddressInfo).port, KEY, 0, 5000)).toBe(
    'OK',
  )
  client.disconnect()
  return seen
}

describe('a key of an open slot that the target has already, and that a client deletes at the source', () => {
  it('is not found over there by the same client', async () => {
    expect(await whileUnderWay(async (client) => [await client.del(KEY), await client.get(KEY)])).toEqual([1, null])
    expect(sent).toContain('\r\nDEL\r\n')
    expect(await source.redis.get(KEY).catch(String)).toContain('ASK')
  })

  it('goes on with its new value when it is written anew', async () => {
    expect(await whileUnderWay(async (client) => [await client.del(KEY), await client.set(KEY, 'new')])).toEqual([
      1,
      'OK',
    ])
    expect(sent.split('RESTORE').at(-1)).toContain('new')
    expect(sent).not.toContain('\r\nDEL\r\n')
  })
})
