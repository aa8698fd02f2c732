import type { Message } from '../../shared/message.ts'
import type { KeyFile } from '../backup/backup-folder.ts'
import { filesToRestore, lastWrittenAtMs } from '../backup/files-to-restore.ts'
import { KeyOwners } from '../backup/key-owners.ts'
import { KeyRestorer } from '../backup/key-restorer.ts'
import { librariesToRestore } from '../backup/library-file.ts'
import { OverwrittenValues } from '../backup/overwritten-values.ts'
import { carryLibraries, presentPrimaries } from '../carry-libraries.ts'
import { openTarget } from '../import/cluster/open-side.ts'
import { ClusterSide } from '../import/live/cluster-side.ts'
import { backupMessages } from '../messages/backup.ts'
import type { StepSpec } from '../operation/operation-context.ts'
import type { RestoreKeysStep } from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'
import { keysOfFiles } from '../verify/coming-keys.ts'

/** Writes the keys of a backup to the owners of their slots. If it is repeated, it begins again with the first key. */
export const restoreKeys: StepSpec<RestoreKeysStep> = {
  async perform(step, context) {
    const { onEvent, signal, meter, verification } = context
    if (context.settings.replace && !step.replace)
      onEvent({
        kind: 'warning',
        text: backupMessages.plannedWithoutReplace,
      })
    const overwritten =
      context.asideFolder === undefined ? undefined : new OverwrittenValues(context.asideFolder, onEvent)
    // What is left out of the folder was named when the restore was planned.
    const files = filesToRestore(step, () => undefined)
    refuseOtherBackup(step, files)
    const wanted = await librariesToRestore(step.folder, files, () => undefined)
    const libraries = await carryLibraries(wanted, await presentPrimaries(context), {
      replace: step.replace,
      onEvent,
      asideFolder: overwritten?.folder,
    })
    await verification?.expectArrivals({
      read: () => keysOfFiles(step, files, signal),
      replaces: () => step.replace,
      usesCommands: () => step.usesCommands === true || restorer.usesCommands,
      libraries,
    })
    meter.expect(0, step.keyCount)
    const cluster = await ClusterSide.of(context)
    await cluster.hasChanged()
    const onDiffering = (lines: readonly Message[]): void => lines.forEach((line) => verification?.doubtForGood(line))
    // A process may have ended between writing such a stream and reading it back.
    if (step.lossyStreamCount !== undefined) onDiffering([backupMessages.pendingLost(step.lossyStreamCount)])
    const restorer = new KeyRestorer(await KeyOwners.of(context), await openTarget(context), {
      ...step,
      onEvent,
      signal,
      meter,
      overwritten,
      onDiffering,
    })
    await restorer.restoreFiles(step.folder, files).finally(() => restorer.close())
    const hasLosses = verification?.hasLastingDoubts === true
    const isComplete = (await verification?.checkArrivals()) === true && !hasLosses
    // A primary that loses its latest writes may have overwritten values again, or other keys that hide the loss from the counts.
    if (await cluster.hasChanged()) throw new TribRefusal('COMMAND_FAILED', [backupMessages.primaryChangedInRestore])
    onEvent({ kind: isComplete ? 'ok' : 'note', text: restorer.summary })
    if (hasLosses) onEvent({ kind: 'warning', text: backupMessages.notAllRestored, isVerdict: true })
  },
  async undo(_step, context) {
    const { asideFolder, onEvent } = context
    onEvent({ kind: 'warning', text: backupMessages.restoredKeysStay })
    if (asideFolder !== undefined) new OverwrittenValues(asideFolder, onEvent).tellLeft(context)
  },
}

/** A later backup may have taken its place in the folder since the restore was planned. */
function refuseOtherBackup({ folder, keyCount, writtenAtMs }: RestoreKeysStep, files: readonly KeyFile[]): void {
  const presentCount = files.reduce((sum, file) => sum + (file.keyCount ?? NaN), 0)
  const hasSameCount = Number.isNaN(presentCount) || presentCount === keyCount
  if (hasSameCount && (writtenAtMs === undefined || writtenAtMs === lastWrittenAtMs(folder, files))) return
  throw new TribRefusal('BAD_PLAN', [backupMessages.changedSincePlan(folder)])
}
