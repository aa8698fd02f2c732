import type { NodePool } from '../../client/node-pool.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { withTimeout } from '../../shared/timeout.ts'
import { addressOf } from '../replication/server-report.ts'
import { Subscriptions } from '../subscriptions.ts'

/** The channel of each watched server on which sentinels introduce themselves to each other every two seconds. */
export const HELLO_CHANNEL = '__sentinel__:hello'
const HELLO_WITHIN_MS = 2500

/** The sentinels that watch a server, and the name under which they do. */
export interface Watchers {
  readonly group: string
  readonly sentinelIds: readonly string[]
}

/** The sentinel that sent a hello: `IP,PORT,ID,EPOCH,NAME,PRIMARY-IP,PRIMARY-PORT,CONFIG-EPOCH`. Undefined if it is no valid hello. */
export function senderOfHello(message: string): NodeAddress | undefined {
  const parts = message.split(',')
  return parts.length === 8 ? addressOf(parts[0], parts[1]) : undefined
}

/** Whether one of these sentinels watches the server that answers from here. That needs no run id, but the right to subscribe. */
export async function isWatchedBy(
  { group, sentinelIds }: Watchers,
  server: NodeAddress,
  source: Pick<NodePool, 'open'>,
): Promise<boolean> {
  const isTheirs = (hello: string): boolean => {
    const [, , sentinelId, , name] = hello.split(',')
    return name === group && !!sentinelId && sentinelIds.includes(sentinelId)
  }
  return (await nextHello(server, source, isTheirs)) !== undefined
}

/** @returns undefined if no wanted one comes in time */
export function nextHello(
  server: NodeAddress,
  source: Pick<NodePool, 'open'>,
  isWanted: (hello: string) => boolean,
): Promise<string | undefined> {
  const { promise, resolve } = Promise.withResolvers<string>()
  const hellos = new Subscriptions(source, HELLO_CHANNEL, ({ text }) => {
    if (isWanted(text)) resolve(text)
  })
  hellos.listenTo([server])
  return withTimeout(promise, HELLO_WITHIN_MS).finally(() => hellos.close())
}
