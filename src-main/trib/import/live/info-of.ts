import { infoFields } from '../../../client/replies/info.ts'
import type { TribNode } from '../../trib-node.ts'

/** A section of INFO; empty if this user may not ask. @throws ConnectFailure */
export async function infoOf(node: TribNode, section: string): Promise<ReadonlyMap<string, string>> {
  return infoFields(await node.send(['INFO', section]))
}
