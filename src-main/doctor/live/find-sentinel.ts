import type { NodePool } from '../../client/node-pool.ts'
import { itemsOf, numberOf } from '../../metrics/tables/survey.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { HELLO_CHANNEL, nextHello, senderOfHello } from '../../topology/sentinel/sentinel-hello.ts'
import type { ServerAsker } from './server-asker.ts'

/** One of the sentinels that monitor a server, if there are any. @throws ConnectFailure */
export async function findSentinel(asker: ServerAsker, pool: NodePool): Promise<NodeAddress | undefined> {
  const [, listenerCount] = itemsOf(await asker.ask('PUBSUB', 'NUMSUB', HELLO_CHANNEL))
  if (!numberOf(listenerCount)) return undefined
  const closed = new Promise<undefined>((resolve) => asker.connection.onClosed(() => resolve(undefined)))
  const hello = await Promise.race([nextHello(asker.connection.address, pool, () => true), closed])
  return senderOfHello(hello ?? '')
}
