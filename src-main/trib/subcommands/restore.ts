import type { NodeAddress } from '../../explorer/hop-trace.ts'
import type { KeyFile } from '../backup/backup-folder.ts'
import { filesToRestore } from '../backup/files-to-restore.ts'
import { KeyRestorer } from '../backup/key-restorer.ts'
import { checkSnapshot } from '../backup/snapshot-backup.ts'
import { carryOut, withLoadedCluster, type ChangeOutcome, type ChangeRequest } from '../change.ts'
import { loadCluster, type ClusterView } from '../cluster-view.ts'
import type { TribListener } from '../event.ts'
import { TribRefusal } from '../refusal.ts'
import { asRefusal, type TribAccess } from '../trib-node.ts'
import { reportCheck } from './check.ts'

export interface RestoreRequest extends TribAccess {
  readonly seed: NodeAddress
  readonly folder: string
  /** Overwrite keys that are there already. */
  readonly replace?: boolean | undefined
  /** Also take what an unfinished backup has. */
  readonly isPartial?: boolean | undefined
  /** Give keys the same time to live again that they had left when they were backed up. */
  readonly renewsTtl?: boolean | undefined
  /** Say what would be restored, and write nothing. */
  readonly isDryRun?: boolean | undefined
  readonly onEvent: TribListener
}

/**
 * Restores the keys of a backup, each at the node that serves its slot now, and in the database that it was in. Keys that are there already
 * stay, unless `replace` is set. Keys that have expired since the backup are left out, unless `renewsTtl` is set.
 * @throws TribRefusal
 */
export async function restore(request: RestoreRequest): Promise<{ readonly keyCount: number; readonly keptCount: number }> {
  const files = filesToRestore(request, request.onEvent)
  const view = await loadCluster(request.seed, request)
  try {
    const { keyCount, keptCount } = await restoreInto(view, files, request)
    return { keyCount, keptCount }
  } catch (error) {
    throw asRefusal(error)
  } finally {
    view.close()
  }
}

/**
 * The same as an operation with a journal, which can be slowed down, paused and resumed. All files are read first, so that a damaged
 * backup is refused before anything is written.
 * @throws TribRefusal
 */
export async function restoreAsOperation(request: RestoreRequest & ChangeRequest): Promise<ChangeOutcome> {
  const { folder, replace = false, renewsTtl = false, isPartial = false } = request
  const files = filesToRestore(request, request.onEvent)
  return withLoadedCluster(request, async (view) => {
    const { keyCount, endedCount } = await restoreInto(view, files, { ...request, isDryRun: true })
    return carryOut(view, { kind: 'restore', steps: [{ do: 'restore-keys', folder, replace, renewsTtl, isPartial, keyCount: keyCount + endedCount }] }, request)
  })
}

async function restoreInto(view: ClusterView, files: readonly KeyFile[], request: RestoreRequest): Promise<KeyRestorer> {
  const { findings } = reportCheck(view, request)
  if (findings.some(({ level }) => level === 'error')) throw new TribRefusal('NEEDS_FIX', ['*** Please fix your cluster problems before restoring'])
  const databases: number[] = []
  for (const { name, database } of files) databases.push(...(database === 'snapshot' ? await checkSnapshot(request.folder, name, request.onEvent) : [database]))
  await refuseMissingDatabases(view, new Set(databases))
  const restorer = new KeyRestorer(view.loaded, request)
  await restorer.restoreFiles(request.folder, files)
  return restorer
}

/** Checked before anything is written, because a key in the wrong database is worse than none. */
async function refuseMissingDatabases(view: ClusterView, databases: ReadonlySet<number>): Promise<void> {
  for (const { node, myself } of view.loaded) {
    if (myself.role === 'replica') continue
    for (const database of databases) {
      if (await node.hasDatabase(database)) continue
      throw new TribRefusal('BAD_ARGUMENT', [`[ERR] The backup holds keys of database ${database}, which node ${node.name} does not have, or not for this user. Nothing was restored.`, '      Valkey 9 has as many databases in a cluster as cluster-databases says.'])
    }
  }
}
