import { existsSync } from 'node:fs'
import { CopyRecord, removeCopyRecord } from '../import/live/copy-record.ts'
import type { SourceAccess } from '../import/live/find-source.ts'
import { LiveImport } from '../import/live/live-import.ts'
import { LiveSource } from '../import/live/live-source.ts'
import { switchedLines, type SwitchedEnd } from '../import/live/live-words.ts'
import { unlockSource } from '../import/live/source-unlock.ts'
import { SwitchOverCue } from '../import/live/switch-over-cue.ts'
import { TakeBack } from '../import/live/take-back.ts'
import { SlotOwners } from '../import/slot-owners.ts'
import { importMessages } from '../messages/import.ts'
import type { StepContext, StepSpec } from '../operation/operation-context.ts'
import type { ImportLiveStep } from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'

/**
 * Copies all keys of a server to the cluster while clients go on writing there, follows their changes, and switches over when the user says
 * so. Repeated after a crash, it looks at all keys again.
 */
export const importLive: StepSpec<ImportLiveStep> = {
  async perform(step, context) {
    refuseBegun(step, context)
    for (const operationId of context.stoppedImportIds ?? [])
      context.verification?.doubtForGood(importMessages.earlierCopies(operationId))
    const cue = new SwitchOverCue(context.askSwitchOver)
    const record = await CopyRecord.open(step.recordPath)
    try {
      await leaveLaterKeys(record, context)
      let end: SwitchedEnd = { heldMs: undefined, isLocked: record.oldSettings.length > 0 }
      if (!record.isSwitched) {
        await unlockSource(record, 'resume', accessOf(context).servers, context)
        end = await follow(step, context, record, cue)
      }
      const { host, port } = step.source
      const cluster = (await SlotOwners.of(context)).nodeIds.map((nodeId) => context.nodes.nameOf(nodeId))
      for (const text of switchedLines({
        source: `${host}:${port}`,
        keyCount: record.keyCount,
        cluster,
        operationId: context.operationId ?? '',
        recordPath: step.recordPath,
        ...end,
      }))
        context.onEvent({ kind: 'note', text })
    } finally {
      record.close()
    }
  },
  async undo(step, context) {
    const record = await CopyRecord.open(step.recordPath)
    try {
      await unlockSource(record, 'rollback', accessOf(context).servers, context)
      const unknownIds = await leaveLaterKeys(record, context)
      await new TakeBack(step, record, accessOf(context), context).all()
      for (const operationId of unknownIds) context.verification?.doubt(importMessages.keysBroughtSince(operationId))
    } finally {
      record.close()
    }
    removeCopyRecord(step.recordPath)
  },
}

/** @returns the ids of the later imports and restores that keep no record of their keys */
async function leaveLaterKeys(record: CopyRecord, { laterImports = [] }: StepContext): Promise<string[]> {
  const unknownIds: string[] = []
  for (const {
    header: { plan, operationId },
  } of laterImports) {
    const live = plan.steps.find((step) => step.do === 'import-live')
    if (live === undefined) unknownIds.push(operationId)
    else await record.leaveKeysOf(live.recordPath)
  }
  return unknownIds
}

/** A saved plan may have been started before. */
function refuseBegun({ recordPath }: ImportLiveStep, context: StepContext): void {
  if (context.touched.length > 0) return
  if (existsSync(recordPath)) throw new TribRefusal('BAD_PLAN', [importMessages.liveStartedBefore])
  context.touch([0])
}

async function follow(
  step: ImportLiveStep,
  context: StepContext,
  record: CopyRecord,
  cue: SwitchOverCue,
): Promise<SwitchedEnd> {
  const source = await LiveSource.open(step.source, accessOf(context), context)
  try {
    return await (await LiveImport.of(step, context, source, record)).run(cue)
  } finally {
    source.close()
  }
}

function accessOf({ sourceAccess, sentinelAccess }: StepContext): SourceAccess {
  return { servers: sourceAccess ?? {}, sentinels: sentinelAccess ?? sourceAccess ?? {} }
}
