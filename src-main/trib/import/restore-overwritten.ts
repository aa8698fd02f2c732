import type { Bytes } from '../../engine/bytes.ts'
import { keyFilesIn, LIBRARY_FILE } from '../backup/backup-folder.ts'
import { KeyOwners } from '../backup/key-owners.ts'
import { KeyRestorer } from '../backup/key-restorer.ts'
import { readLibraryFile } from '../backup/library-file.ts'
import { overwrittenByImport } from '../backup/overwritten-values.ts'
import { carryLibraries, presentPrimaries } from '../carry-libraries.ts'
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

/**
 * The same for function libraries.
 * @param isOwn whether this code is the import's copy of a library that the source still has
 * @returns the names of those that have their former code again
 * @throws TribRefusal, ConnectFailure
 */
export async function restoreReplacedLibraries(isOwn: (name: Bytes, code: Bytes) => boolean, context: OperationContext): Promise<Bytes[]> {
  const { asideFolder, onEvent, verification } = context
  const former = new Map(asideFolder === undefined ? [] : readLibraryFile(asideFolder, LIBRARY_FILE).toReversed())
  if (former.size === 0) return []
  const restored = await carryLibraries(former, await presentPrimaries(context), { replace: false, isOwn, onEvent })
  if (restored.length < former.size) verification?.doubt(`Not all function libraries that --replace had overwritten are back. Their former code is in ${asideFolder}`)
  return restored
}
