import type { Bytes } from '../../shared/bytes.ts'
import { keepAside } from '../backup/keep-aside.ts'
import { stepMessages } from '../messages/step.ts'
import { shortenFarExpiries } from '../mover/far-expiries.ts'
import { migrateCommand } from '../mover/migrate-command.ts'
import { migrationAddress } from '../mover/migration-address.ts'
import { commandFailed, LONG_TIMEOUT_MS } from '../mover/slot-commands.ts'
import type { StepContext, StepSpec } from '../operation/operation-context.ts'
import type { SettleKeyStep } from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'
import { dropCopies } from '../safe-deletion.ts'
import type { TribNode } from '../trib-node.ts'

/**
 * Settles a key that two nodes have with different values, as the user has decided. The value that loses is saved to disk before it is
 * deleted, in the format of a backup.
 */
export const settleKey: StepSpec<SettleKeyStep> = {
  async perform(step, context) {
    const key = Buffer.from(step.key, 'base64').toString('latin1')
    const [holder, owner] = await Promise.all(
      [step.holderId, step.ownerId].map(async (nodeId) => (await context.nodes.get(nodeId)).inDatabase(step.database)),
    )
    const { asideFolder, onEvent } = context
    if (asideFolder === undefined) throw new TribRefusal('NOT_REPAIRED', [stepMessages.noFolderForValue])
    const kept = await keepAside(step.keeps === 'owner' ? holder! : owner!, [key], asideFolder)
    if (kept.length > 0) onEvent({ kind: 'note', text: `*** The other value is kept in ${asideFolder}` })
    if (step.keeps === 'owner') await dropCopies({ holder: holder!, owner: owner!, keys: [key], onEvent })
    else await overwrite(holder!, owner!, key, step, context)
  },
  undo: async () => undefined, // The user has decided, and the other value is in the file.
}

async function overwrite(
  holder: TribNode,
  owner: TribNode,
  key: Bytes,
  { ownerId, database }: SettleKeyStep,
  { settings, access, onEvent }: StepContext,
): Promise<void> {
  await shortenFarExpiries(holder, [key], onEvent)
  const target = await migrationAddress(holder, owner, ownerId, access.credentials)
  const reply = await holder.send(
    migrateCommand({
      target,
      db: database,
      keys: [key],
      timeoutMs: settings.migrateTimeoutMs,
      replace: true,
      credentials: access.credentials,
    }),
    LONG_TIMEOUT_MS,
  )
  if (reply.type === 'error') throw commandFailed(holder, 'MIGRATE', reply)
}
