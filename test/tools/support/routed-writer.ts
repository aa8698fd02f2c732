import { NodeConnection } from '../../../src-main/client/node-connection.ts'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import type { TestNode } from './redis-nodes.ts'

type Command = readonly string[]

const AT_ONCE = 20_000

/** Sends commands of bytes to the primaries of their keys, in a cluster whose slots stand still or to one server. @throws at the first error */
export async function writeRouted(seed: TestNode, commands: Iterable<Command>, db = 0): Promise<void> {
  const isCluster = (await seed.text('info', 'cluster')).includes('cluster_enabled:1')
  const ranges = isCluster ? await seed.call('cluster', 'slots') : [[0, 16383, ['', seed.port]]]
  const lanes = await Promise.all(
    (ranges as [number, number, [string, number]][]).map(async ([first, last, [, port]]) => ({
      first,
      last,
      queued: [] as Command[],
      connection: await NodeConnection.open({ address: { host: '127.0.0.1', port }, db }),
    })),
  )
  const send = async (lane: (typeof lanes)[number]): Promise<void> => {
    const sent = lane.queued.splice(0)
    for (const [at, reply] of (await lane.connection.pipeline(sent)).entries())
      if (reply.type === 'error') throw new Error(`${sent[at]!.join(' ').slice(0, 100)}: ${reply.message}`)
  }
  try {
    for (const command of commands) {
      const slot = keySlot(command[/^xgroup$/i.test(command[0]!) ? 2 : 1]!)
      const lane = lanes.find(({ first, last }) => first <= slot && slot <= last)!
      if (lane.queued.push(command) === AT_ONCE) await send(lane)
    }
    for (const lane of lanes) await send(lane)
  } finally {
    for (const { connection } of lanes) connection.close()
  }
}

/** Small keys: of ten, seven are strings, one is a string that expires, and two are collections. */
export function* smallKeys(count: number, expiresAtMs: number): Generator<Command> {
  for (let at = 0; at < count; at++) {
    if (at % 10 < 7) yield ['SET', `user:${at}`, `{"id":${at},"plan":"basic"}`]
    else if (at % 10 === 7) yield ['SET', `session:${at}`, at.toString(36), 'PXAT', String(expiresAtMs)]
    else if (at % 10 === 8) yield ['HSET', `cart:${at}`, 'apples', '3', 'pears', String(at)]
    else yield ['ZADD', `scores:${at}`, '1.5', 'ann', String(at), 'bob']
  }
}
