import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, type RespValue } from '../../resp/reply-value.ts'
import { ConnectFailure, refusalFailure } from '../connect-failure.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { clientMessages } from '../messages.ts'

/**
 * Checks that the node at a mapped address is the one in the map. A port forward may lead elsewhere by now, and two clusters must
 * never be mixed. Does nothing if no id is expected.
 * @throws ConnectFailure with reason `wrong-node`, or with the reason why the node did not give its id
 */
export async function checkIdentity(
  address: NodeAddress,
  expectedId: string | undefined,
  ask: (args: readonly Bytes[]) => Promise<RespValue>,
): Promise<void> {
  if (expectedId === undefined) return
  const reply = await ask(['CLUSTER', 'MYID'])
  if (reply.type === 'error') throw refusalFailure(reply.message, address)
  const nodeId = replyBytes(reply) ?? ''
  if (nodeId !== expectedId)
    throw new ConnectFailure(
      'wrong-node',
      address,
      clientMessages.otherNodeId(expectedId.slice(0, 8), nodeId.slice(0, 8)),
    )
}
