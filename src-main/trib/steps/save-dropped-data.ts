import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Bytes } from '../../shared/bytes.ts'
import { keyFilesIn, LIBRARY_FILE } from '../backup/backup-folder.ts'
import { keepAside, keepLibrariesAside, unusedFolder } from '../backup/keep-aside.ts'
import { batchesOf } from '../backup/key-files.ts'
import { readLibraryFile } from '../backup/library-file.ts'
import { notIn } from '../function-libraries.ts'
import { listedKeys } from '../key-scan.ts'
import { repairMessages } from '../messages/repair.ts'
import type { StepContext } from '../operation/operation-context.ts'
import type { Sync } from '../preflight/rejoin-copies.ts'
import { refuseStopped, TribRefusal } from '../refusal.ts'
import {
  differentKeys,
  evictsForReplies,
  librariesOfBoth,
  portionsForBoth,
  readableDatabases,
  refuseEvicting,
  type Pair,
} from '../replica-difference.ts'

/**
 * Offsets can be wrong about what a copy holds. So whatever they say, the keys and functions that a sync would replace are saved first.
 * @throws TribRefusal NOT_SYNCED, ConnectFailure
 */
export async function saveDroppedData([replica, primary]: Sync, context: StepContext): Promise<void> {
  const { asideFolder, onEvent, signal } = context
  const [own, theirs] = [replica.node.name, primary.node.name]
  const folder = unusedFolder(`${asideFolder!}-dropped-${replica.myself.nodeId.slice(0, 8)}`)
  const pair: Pair = [replica.node, primary.node]
  const savesAll = await evictsForReplies(primary.node)
  onEvent({ kind: 'step', text: (savesAll ? repairMessages.savingAll : repairMessages.comparing)(own, theirs) })
  try {
    await refuseEvicting(replica.node)
    let count = await saveLibraries(pair, folder)
    for await (const selected of readableDatabases(pair))
      for await (const keys of savesAll ? listedKeys(selected[0]) : keysThatMayDiffer(selected)) {
        refuseStopped(signal)
        count += (await keepAside(selected[0], keys, folder, 'refuse')).length
      }
    if (count > 0) await refuseIncomplete(folder, count)
    if (count === 0) onEvent({ kind: 'ok', text: repairMessages.nothingDropped(own, theirs) })
    else onEvent({ kind: 'warning', text: repairMessages.droppedSaved(own, theirs, count, folder) })
  } catch (error) {
    if (!(error instanceof TribRefusal) || error.code === 'CANCELLED') throw error
    throw new TribRefusal('NOT_SYNCED', [repairMessages.droppedNotSaved(own, error.text), repairMessages.saveByHand])
  }
}

/** Reads the folder as a restore would. */
async function refuseIncomplete(folder: string, savedCount: number): Promise<void> {
  let count = existsSync(join(folder, LIBRARY_FILE)) ? readLibraryFile(folder, LIBRARY_FILE).length : 0
  for (const file of keyFilesIn(folder)) for await (const { keys } of batchesOf(folder, file)) count += keys.length
  if (count !== savedCount) throw new TribRefusal('NOT_SYNCED', [repairMessages.savedOnly(folder, count, savedCount)])
}

async function* keysThatMayDiffer(pair: Pair): AsyncGenerator<readonly Bytes[]> {
  for await (const keys of listedKeys(pair[0]))
    for await (const some of portionsForBoth(pair, keys)) yield await differentOrUnknown(pair, some)
}

/** A primary redirects for keys that it has moved. Only the replica has to return them. */
async function differentOrUnknown(pair: Pair, keys: readonly Bytes[]): Promise<readonly Bytes[]> {
  try {
    return await differentKeys(pair, keys)
  } catch (error) {
    if (!(error instanceof TribRefusal) || error.code !== 'COMMAND_FAILED') throw error
    return keys
  }
}

async function saveLibraries(pair: Pair, folder: string): Promise<number> {
  const [own, theirs] = await librariesOfBoth(pair)
  const names = notIn(own, theirs)
  if (names.length > 0)
    keepLibrariesAside(
      names.map((name) => [name, own.get(name)!]),
      folder,
    )
  return names.length
}
