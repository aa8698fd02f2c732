import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { ownMark, type ProcessMark } from '../../shared/system/living-process.ts'
import { livingHolder, takeLockFile } from '../../shared/system/lock-file.ts'
import { tribMessages } from '../messages/trib.ts'
import { TribRefusal } from '../refusal.ts'
import { whyNotWritable } from './data-folder.ts'

interface Holder extends ProcessMark {
  readonly operationId: string
}

/**
 * Creates one lock file for each node that an operation works with. So two operations that share a node exclude each other, whichever seeds
 * they were given and whoever joins or leaves meanwhile. A lock whose process is gone counts as free.
 * @param formerFolder where an earlier release may be holding locks right now
 * @returns a function that frees the locks
 * @throws TribRefusal LOCKED, or BAD_ARGUMENT if the folder cannot be written
 */
export function lockNodes(
  folder: string,
  nodeIds: readonly string[],
  operationId: string,
  formerFolder?: string,
): () => void {
  const locks = join(folder, 'locks')
  const why = whyNotWritable(locks)
  if (why !== undefined) throw new TribRefusal('BAD_ARGUMENT', [tribMessages.journalNotWritable(folder, why)])
  const held: string[] = []
  const free = (): void => {
    for (const path of held) rmSync(path, { force: true })
  }
  for (const nodeId of [...new Set(nodeIds)].sort()) {
    const path = join(locks, nodeId)
    const holder =
      (formerFolder === undefined ? undefined : livingHolder<Holder>(join(formerFolder, 'locks', nodeId))) ??
      takeLockFile<Holder>(path, { ...ownMark(), operationId })
    if (holder !== undefined) {
      free()
      throw lockedBy(holder)
    }
    held.push(path)
  }
  return free
}

/** Whether a process on this machine is carrying out the operation right now. */
export function isUnderWay(folder: string, operationId: string, nodeIds: readonly string[]): boolean {
  const [first] = nodeIds
  return first !== undefined && livingHolder<Holder>(join(folder, 'locks', first))?.operationId === operationId
}

function lockedBy({ pid, operationId }: Holder): TribRefusal {
  return new TribRefusal('LOCKED', [tribMessages.lockedHere(operationId, pid)])
}
