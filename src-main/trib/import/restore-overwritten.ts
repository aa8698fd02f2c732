import type { Bytes } from '../../shared/bytes.ts'
import { english, type Message } from '../../shared/message.ts'
import { keyFilesIn, LIBRARY_FILE } from '../backup/backup-folder.ts'
import { batchesOf } from '../backup/key-files.ts'
import { KeyOwners } from '../backup/key-owners.ts'
import { readKeys } from '../backup/key-reader.ts'
import { KeyRestorer } from '../backup/key-restorer.ts'
import { readLibraryFile } from '../backup/library-file.ts'
import { overwrittenByImport } from '../backup/overwritten-values.ts'
import { RestoreSurvey } from '../backup/restore-survey.ts'
import { carryLibraries, presentPrimaries } from '../carry-libraries.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { RoomWatch } from '../preflight/room-watch.ts'
import { refuseStopped } from '../refusal.ts'
import { whatIsThere } from '../safe-deletion.ts'
import { importMessages } from '../messages/import.ts'
import type { TribNode } from '../trib-node.ts'
import { openTarget } from './cluster/open-side.ts'
import { dropEqualCopies } from './equal-copies.ts'
import { namesOf } from './live/live-words.ts'

/**
 * The end of a rollback: brings back what the import had overwritten. A key that is there stays, so the value that was saved first counts.
 * @throws TribRefusal, ConnectFailure
 */
export async function restoreOverwritten(source: TribNode, context: OperationContext): Promise<void> {
  const { onEvent, signal, verification } = context
  const overwritten = overwrittenByImport(context)
  if (overwritten === undefined || overwritten.folders.length === 0) return
  const { folders } = overwritten
  const owners = await KeyOwners.of(context)
  const otherCount = await clearWay(folders, source, owners, context)
  const meter = context.meter.again()
  meter.memoryGuard = await RoomWatch.over(
    context.nodes.members.map(({ nodeId }) => nodeId),
    context,
  )
  const restorer = new KeyRestorer(owners, await openTarget(context), {
    onEvent,
    signal,
    meter,
    onDiffering: (lines) => lines.forEach((line) => verification?.doubt(line)),
  })
  try {
    for (const folder of folders) {
      // Clients may have used the room that these values had.
      const { incoming, keyCount } = await RestoreSurvey.of(keyFilesIn(folder), owners, {
        folder,
        onEvent,
        settings: context.settings,
      })
      await incoming.refuseUnfit(folder, context)
      meter.expect(0, keyCount)
      await restorer.restoreFiles(folder, keyFilesIn(folder))
    }
  } finally {
    restorer.close()
  }
  onEvent({
    kind: 'note',
    text: `Of what the import had overwritten: ${english(restorer.summary)} The former values stay in ${folders.join(', ')}`,
  })
  if (otherCount === 0) return
  verification?.doubt(importMessages.changedValuesStay(otherCount))
  overwritten.tell(owners.nodes[0]!.name)
}

/**
 * MIGRATE may fail although its key has arrived. This deletes such copies, where the source has the same value.
 * @returns how many of the saved keys have yet another value in the cluster
 */
async function clearWay(
  folders: readonly string[],
  source: TribNode,
  owners: KeyOwners,
  { onEvent, signal }: OperationContext,
): Promise<number> {
  let otherCount = 0
  for await (const { owner, changed } of compareWithSaved(folders, owners, () => true)) {
    refuseStopped(signal)
    otherCount +=
      changed.length - (await dropEqualCopies({ holder: owner, owner: source, keys: changed, onEvent })).length
  }
  return otherCount
}

/** Those of these keys that the import has saved, and not overwritten yet. @throws TribRefusal, ConnectFailure */
export async function notOverwritten(keys: ReadonlySet<Bytes>, context: OperationContext): Promise<Bytes[]> {
  return keys.size === 0 ? [] : withFormerValues((key) => keys.has(key), context)
}

/** A primary that loses its latest writes has the overwritten values again, and no count shows that. @throws TribRefusal, ConnectFailure */
export async function doubtFormerValues(context: OperationContext): Promise<void> {
  const keys = context.verification?.isDisturbed === true ? await withFormerValues(() => true, context) : []
  if (keys.length === 0) return
  context.verification?.doubt(importMessages.oldValuesBack(keys.length, namesOf(keys, keys.length)))
}

async function withFormerValues(isWanted: (key: Bytes) => boolean, context: OperationContext): Promise<Bytes[]> {
  const folders = overwrittenByImport(context)?.folders ?? []
  if (folders.length === 0) return []
  const found: Bytes[] = []
  for await (const { unchanged } of compareWithSaved(folders, await KeyOwners.of(context), isWanted))
    found.push(...unchanged)
  return found
}

/** Compares what the cluster has of the saved keys with the value that was saved first. */
async function* compareWithSaved(
  folders: readonly string[],
  owners: KeyOwners,
  isWanted: (key: Bytes) => boolean,
): AsyncGenerator<{ owner: TribNode; changed: Bytes[]; unchanged: Bytes[] }> {
  const seen = new Set<Bytes>()
  for (const [folder, file] of folders.flatMap((one) => keyFilesIn(one).map((its) => [one, its] as const))) {
    for await (const { keys } of batchesOf(folder, file)) {
      for (const [owner, own] of owners.group(
        keys.filter(({ key }) => isWanted(key) && !seen.has(key) && seen.add(key)),
      )) {
        const former = new Map(own.map(({ key, dump }) => [key, dump]))
        const { stored } = await readKeys(owner, await whatIsThere(owner, [...former.keys()]), new Set())
        const { changed = [], unchanged = [] } = Object.groupBy(stored, ({ key, dump }) =>
          dump === former.get(key) ? 'unchanged' : 'changed',
        )
        yield { owner, changed: changed.map(({ key }) => key), unchanged: unchanged.map(({ key }) => key) }
      }
    }
  }
}

/**
 * The same for function libraries.
 * @param isOwn whether this code is the import's copy of a library that the source still has
 * @returns the names of those that have their former code again
 * @throws TribRefusal, ConnectFailure
 */
export async function restoreReplacedLibraries(
  isOwn: (name: Bytes, code: Bytes) => boolean,
  context: OperationContext,
): Promise<Bytes[]> {
  const { asideFolder, onEvent, verification } = context
  const former = new Map(asideFolder === undefined ? [] : readLibraryFile(asideFolder, LIBRARY_FILE).toReversed())
  if (former.size === 0) return []
  const restored = await carryLibraries(former, await presentPrimaries(context), { replace: false, isOwn, onEvent })
  if (restored.length < former.size) verification?.doubt(importMessages.librariesNotBack(asideFolder))
  return restored
}

export function stayingLibrariesWarning(names: readonly Bytes[]): Message {
  return importMessages.librariesStay(names.join(', '))
}
