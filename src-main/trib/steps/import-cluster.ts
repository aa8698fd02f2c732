import { existsSync, rmSync } from 'node:fs'
import type { Message } from '../../shared/message.ts'
import { OverwrittenValues } from '../backup/overwritten-values.ts'
import { ClusterCopy, valuesPathOf } from '../import/cluster/cluster-copy.ts'
import { copyLive } from '../import/cluster/cluster-switch-over.ts'
import { copyOnce, type ImportEnd, type ImportRun } from '../import/cluster/import-run.ts'
import { openSide } from '../import/cluster/open-side.ts'
import { failureLines } from '../import/cluster/failed-keys.ts'
import { CopyRecord, removeCopyRecord } from '../import/live/copy-record.ts'
import { LiveLibraries } from '../import/live/live-libraries.ts'
import { unlockSource } from '../import/live/source-unlock.ts'
import { SwitchOverCue } from '../import/live/switch-over-cue.ts'
import { importMessages } from '../messages/import.ts'
import type { StepContext, StepSpec } from '../operation/operation-context.ts'
import type { ImportClusterStep } from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'

/** Copies the keys of another cluster, once or until the switch-over, and compares them. Repeated after a crash, it goes through all keys again. */
export const importCluster: StepSpec<ImportClusterStep> = {
  async perform(step, context) {
    if (context.touched.length === 0 && existsSync(step.recordPath))
      throw new TribRefusal('BAD_PLAN', [importMessages.liveStartedBefore])
    context.touch([0])
    const record = await CopyRecord.open(step.recordPath)
    try {
      if (!record.isSwitched) {
        await unlockSource(record, 'resume', context.sourceAccess ?? {}, context, 'cluster')
        await copyAll(step, record, context)
      }
      if (step.isLive) tellSwitched(record, context)
    } finally {
      record.close()
    }
  },
  async undo(step, context) {
    const { sourceAccess = {}, asideFolder, onEvent } = context
    const record = await CopyRecord.open(step.recordPath)
    await unlockSource(record, 'rollback', sourceAccess, context, 'cluster').finally(() => record.close())
    onEvent({ kind: 'warning', text: importMessages.keysStay })
    new OverwrittenValues(`${asideFolder!}-replaced`, onEvent).tellLeft(context)
    rmSync(valuesPathOf(step), { force: true })
    removeCopyRecord(step.recordPath)
  },
  ended(step) {
    rmSync(valuesPathOf(step), { force: true })
    if (!step.isLive) removeCopyRecord(step.recordPath)
  },
}

async function copyAll(step: ImportClusterStep, record: CopyRecord, context: StepContext): Promise<void> {
  const opened: { close(): void }[] = []
  const kept = <T extends { close(): void }>(part: T): T => (opened.unshift(part), part)
  try {
    const source = kept(await openSide(step.nodes, step.db, context.sourceAccess ?? {}))
    const sides = { source, target: kept(await openSide(context.nodes.members, 0, context.access)) }
    const copy = kept(new ClusterCopy(step, sides, context))
    const libraries = new LiveLibraries(record, context, step.replace || context.settings.replace)
    const run = { step, sides, context, copy, record, libraries }
    tellEnd(run, await (step.isLive ? copyLive(run, new SwitchOverCue(context.askSwitchOver)) : copyOnce(run)))
  } finally {
    for (const part of opened) part.close()
  }
}

function tellEnd(
  { step, sides, copy, context: { onEvent } }: ImportRun,
  { equalCount, failures, doubts }: ImportEnd,
): void {
  const warn = (text: Message): void => onEvent({ kind: 'warning', text })
  if (copy.otherCount > 0) warn(importMessages.targetHasOthers(copy.otherCount, sides.source.name))
  if (failures.size > 0) warn(importMessages.keysDiffer(failures.size))
  for (const text of [...failureLines(failures), ...doubts]) warn(text)
  if (failures.size + doubts.length > 0)
    return onEvent({
      kind: 'warning',
      text: importMessages.notFullyVerified(equalCount, sides.source.name),
      isVerdict: true,
    })
  onEvent({ kind: 'ok', text: importMessages.allEqual(equalCount, sides.source.name, step.pattern, step.isLive) })
}

function tellSwitched({ oldSettings }: CopyRecord, { onEvent, operationId = '' }: StepContext): void {
  if (oldSettings.length > 0) onEvent({ kind: 'note', text: importMessages.clusterLocked(operationId) })
  else onEvent({ kind: 'warning', text: importMessages.clusterNotLocked })
}
