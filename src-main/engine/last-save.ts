import type { ClientPause } from './client/client-pause.ts'
import type { LogLevel } from './log.ts'
import type { AppendOnlyFile } from './persistence/aof.ts'
import type { RdbPersistence } from './persistence/rdb-persistence.ts'

/** Whether to save the dataset: always, never, or only if there are save points. */
export type SaveMode = 'save' | 'nosave' | 'default'

/** What secures the dataset of a node that stops. */
export interface SavedNode {
  readonly appendOnlyFile: AppendOnlyFile
  readonly clientPause: ClientPause
  readonly persistence: RdbPersistence
  log(level: LogLevel, message: string): void
}

/**
 * Secures the dataset before a node stops: syncs the append-only file, and saves a last snapshot if asked for (finishShutdown). From then on no
 * commands are served, because their changes would be lost.
 * @throws Error if the node must not stop yet. The reason is logged, and the node serves commands again.
 */
export async function settleForShutdown(node: SavedNode, mode: SaveMode, isForced: boolean): Promise<void> {
  const { appendOnlyFile, clientPause, persistence } = node
  persistence.cancelBackgroundSave()
  appendOnlyFile.settleForShutdown(isForced)
  clientPause.start('all', Infinity, 'shutdown')
  try {
    if (mode === 'save' || (mode === 'default' && persistence.hasSavePoints)) await saveLast(node, isForced)
  } catch (error) {
    clientPause.end('shutdown')
    throw error
  }
}

async function saveLast(node: SavedNode, isForced: boolean): Promise<void> {
  node.log('notice', 'Saving the final RDB snapshot before exiting.')
  try {
    await node.persistence.saveAndWait()
  } catch (error) {
    node.log(
      'warning',
      isForced ? 'Error trying to save the DB. Exit anyway.' : "Error trying to save the DB, can't exit.",
    )
    if (!isForced) throw error
  }
}
