import { inEachDatabase, refuseMissingDatabases } from '../databases.ts'
import type { StepContext } from '../operation/operation-context.ts'
import { BigValues } from '../preflight/big-values.ts'
import { KeyMover } from './key-mover.ts'
import { migrationAddress } from './migration-address.ts'
import { countKeys } from './slot-commands.ts'
import { someKeysInSlot } from '../slot-keys.ts'

const FETCH_KEYS = 1000

/**
 * Moves all keys that a node has of one slot to another node, without changing who serves the slot. The first node must own the slot or be
 * importing it, or it would answer MIGRATE with MOVED.
 * @returns how many keys it had
 */
export async function gatherKeys(
  slot: number,
  sourceId: string,
  targetId: string,
  context: StepContext,
): Promise<number> {
  const [node, owner] = await Promise.all([context.nodes.get(sourceId), context.nodes.get(targetId)])
  await refuseMissingDatabases(node, owner)
  const targetAddress = await migrationAddress(node, owner, targetId, context.access.credentials)
  const [count = 0] = await countKeys(node, [slot])
  const big = await BigValues.at(owner, context.settings)
  for (const source of await inEachDatabase(node)) {
    const mover = new KeyMover(
      { source, target: await owner.inDatabase(source.database), targetAddress, owner: 'target' },
      context,
    )
    for (;;) {
      const keys = await someKeysInSlot(source, slot, FETCH_KEYS)
      if (keys.length === 0) break
      await big.refuseKeysAt(source, keys)
      await mover.move([keys])
    }
  }
  return count
}
