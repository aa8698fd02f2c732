import { existsSync } from 'node:fs'
import { TribNode } from '../trib-node.ts'
import type { NodeAccess } from '../../client/target.ts'
import { formatAddress } from '../../shared/address.ts'
import { CopyRecord, removeCopyRecord } from '../import/live/copy-record.ts'
import type { SourceAccess } from '../import/live/find-source.ts'
import { LiveImport } from '../import/live/live-import.ts'
import { LiveSource } from '../import/live/live-source.ts'
import { stoppedImportWarning, switchedLines, type SwitchedEnd } from '../import/live/live-words.ts'
import { byServer, isReliedOn, restoreSettings, unlockFile } from '../import/live/source-lock.ts'
import { SwitchOverCue } from '../import/live/switch-over-cue.ts'
import { TakeBack } from '../import/live/take-back.ts'
import { isClusterNode } from '../import/refuse-cluster-node.ts'
import { SlotOwners } from '../import/slot-owners.ts'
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
      context.verification?.doubtForGood(stoppedImportWarning(operationId))
    const cue = new SwitchOverCue(context.askSwitchOver)
    const record = await CopyRecord.open(step.recordPath)
    try {
      await leaveLaterKeys(record, context)
      let end: SwitchedEnd = { heldMs: undefined, isLocked: record.oldSettings.length > 0 }
      if (!record.isSwitched) {
        await openAgain(record, 'resume', context)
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
      await openAgain(record, 'rollback', context)
      const unknownIds = await leaveLaterKeys(record, context)
      await new TakeBack(step, record, accessOf(context), context).all()
      for (const operationId of unknownIds)
        context.verification?.doubt(
          `Operation ${operationId} has brought keys since. If one had the name and value of a copy, only the source has it now.`,
        )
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
  if (existsSync(recordPath))
    throw new TribRefusal('BAD_PLAN', [
      '[ERR] This plan was started before. Resume that operation, roll it back, or plan anew.',
    ])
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

/** Gives all servers their old settings back, so that they take writes again. @throws TribRefusal that names those that can't be reached */
async function openAgain(record: CopyRecord, purpose: 'resume' | 'rollback', context: StepContext): Promise<void> {
  const { onEvent } = context
  const missed: string[] = []
  const stillLocked: string[] = []
  for (const [address, settings] of byServer(record.oldSettings)) {
    const wasKept = record.isSwitched
    await withNode(address, accessOf(context).servers, async (node) => {
      if (await isClusterNode(node))
        return onEvent({
          kind: 'warning',
          text: `${node.name} is a cluster node now, so its settings stay as they are.`,
        })
      if (await isReliedOn(node, settings)) {
        if (purpose === 'resume') return void stillLocked.push(node.name)
        onEvent({
          kind: 'warning',
          text: `Another live import has switched over at ${node.name}, whose database takes writes again, too. Roll that one back as well, unless you have.`,
        })
      }
      await restoreSettings(node, settings)
      const warning = wasKept ? await unlockFile(node) : undefined
      onEvent(
        warning === undefined
          ? { kind: 'ok', text: `${node.name} has its old settings again.` }
          : { kind: 'warning', text: warning },
      )
    }).catch((error: unknown) =>
      missed.push(`    - ${formatAddress(address)}: ${error instanceof Error ? error.message : String(error)}`),
    )
  }
  if (missed.length > 0)
    throw new TribRefusal('UNREACHABLE', [
      '[ERR] These servers still refuse writes, or will when they are back, because they did not get their old settings:',
      ...missed,
      '      Start them, and try again.',
    ])
  if (stillLocked.length > 0)
    onEvent({
      kind: 'warning',
      text: `Another live import has switched over, so these servers go on refusing writes: ${stillLocked.join(', ')}`,
    })
  else if (record.oldSettings.length > 0) record.opened()
}

async function withNode(
  address: { host: string; port: number },
  access: NodeAccess,
  act: (node: TribNode) => Promise<void>,
): Promise<void> {
  const node = await TribNode.connect(address, access)
  try {
    await act(node)
  } finally {
    node.close()
  }
}

function accessOf({ sourceAccess, sentinelAccess }: StepContext): SourceAccess {
  return { servers: sourceAccess ?? {}, sentinels: sentinelAccess ?? sourceAccess ?? {} }
}
