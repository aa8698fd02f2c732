import { readSettledKeys, type Waiting } from '../node-keys.ts'
import type { TribNode } from '../trib-node.ts'

/**
 * How many keys a primary has that no slot's count shows. Since 8.4, Redis hides the keys of slots that it neither serves nor imports from
 * all commands but DBSIZE and INFO. Keys that it is trimming are waited for. During an atomic import the count says nothing.
 * @throws TribRefusal, ConnectFailure
 */
export async function countHiddenKeys(node: TribNode, context: Waiting): Promise<number> {
  return (await readSettledKeys(node, context)).hiddenCount
}
