import { keyFilesIn } from '../backup/backup-folder.ts'
import { KeyOwners } from '../backup/key-owners.ts'
import { KeyRestorer } from '../backup/key-restorer.ts'
import { overwrittenByImport } from '../backup/overwritten-values.ts'
import type { OperationContext } from '../operation/operation-context.ts'

/**
 * The end of a rollback: brings back what `--replace` had overwritten. A key that is there stays, so the value that was saved first counts.
 * @throws TribRefusal, ConnectFailure
 */
export async function restoreOverwritten(context: OperationContext): Promise<void> {
  const { onEvent, signal } = context
  const folders = overwrittenByImport(context)?.folders ?? []
  if (folders.length === 0) return
  const restorer = new KeyRestorer(await KeyOwners.of(context), { onEvent, signal })
  for (const folder of folders) await restorer.restoreFiles(folder, keyFilesIn(folder))
  onEvent({ kind: 'note', text: `Of what --replace had overwritten: ${restorer.summary} The former values stay in ${folders.join(', ')}` })
}
