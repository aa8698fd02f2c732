import type { NodeAddress } from '../../shared/address.ts'
import { addressOf } from '../replication/server-report.ts'

/** The channel of each watched server on which sentinels introduce themselves to each other every two seconds. */
export const HELLO_CHANNEL = '__sentinel__:hello'

/** The sentinel that sent a hello: `IP,PORT,ID,EPOCH,NAME,PRIMARY-IP,PRIMARY-PORT,CONFIG-EPOCH`. Undefined if it is no valid hello. */
export function senderOfHello(message: string): NodeAddress | undefined {
  const parts = message.split(',')
  return parts.length === 8 ? addressOf(parts[0], parts[1]) : undefined
}
