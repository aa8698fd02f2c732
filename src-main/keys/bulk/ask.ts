import type { Bytes } from '../../shared/bytes.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import { unlessLost } from '../../client/connect-failure.ts'
import type { NodeAddress } from '../../shared/address.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'

/** @returns nothing if the node doesn't answer */
export async function ask(
  cluster: ClusterConnections,
  node: NodeAddress,
  commands: readonly (readonly Bytes[])[],
): Promise<RespValue[]> {
  return (await unlessLost(cluster.sharedTo(node).then((connection) => connection.pipeline(commands)))) ?? []
}

export function wholeIn(text: string | undefined): number | undefined {
  return /^\d+$/.test(text ?? '') ? Number(text) : undefined
}
