import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import type { StepContext } from '../operation/operation-context.ts'
import type { TribNode } from '../trib-node.ts'
import { KeyMover } from './key-mover.ts'
import { migrationAddress } from './migration-address.ts'

export interface OpenSlotEnds {
  readonly source: TribNode
  /** With the same database selected. */
  readonly target: TribNode
  readonly targetId: string
}

/**
 * For keys of open slots that are at both nodes: leaves them only at the target, with the source's values. Those count, because clients are
 * served at the source as long as it has a key. The source's copy can't simply be kept and the target's deleted: a client may delete the
 * key at the source at this very moment and create it again at the target. MIGRATE skips keys that the source no longer has.
 * @throws TribRefusal, ConnectFailure
 */
export async function sendDoubledOn(
  keys: readonly Bytes[],
  { source, target, targetId }: OpenSlotEnds,
  context: StepContext,
): Promise<void> {
  if (keys.length === 0) return
  const targetAddress = await migrationAddress(source, target, targetId, context.access.credentials)
  // The callers have saved the values that differ.
  const mover = new KeyMover(
    { source, target, targetAddress, owner: 'source' },
    { ...context, asideFolder: undefined, settings: { ...context.settings, replace: true } },
  )
  await mover.move([...Map.groupBy(keys, keySlot).values()])
}
