import type { Bytes } from '../../engine/bytes.ts'
import type { RespValue } from '../../engine/resp/reply-value.ts'
import { unlessLost } from '../../explorer/connect-failure.ts'
import type { NodeAddress } from '../../explorer/hop-trace.ts'
import type { Reach } from '../../explorer/reach/reach.ts'

/** @returns nothing if the node doesn't answer */
export async function ask(
  reach: Reach,
  node: NodeAddress,
  commands: readonly (readonly Bytes[])[],
): Promise<RespValue[]> {
  return (await unlessLost(reach.sharedTo(node).then((connection) => connection.pipeline(commands)))) ?? []
}

export function wholeIn(text: string | undefined): number | undefined {
  return /^\d+$/.test(text ?? '') ? Number(text) : undefined
}
