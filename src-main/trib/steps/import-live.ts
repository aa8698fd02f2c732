import { existsSync } from 'node:fs'
import { TribNode } from '../trib-node.ts'
import type { NodeAccess } from '../../client/target.ts'
import { formatAddress } from '../../shared/address.ts'
import { errorText } from '../../shared/error.ts'
import type { Message } from '../../shared/message.ts'
import { sharedMessages } from '../../shared/messages.ts'
import { CopyRecord, removeCopyRecord } from '../import/live/copy-record.ts'
import type { SourceAccess } from '../import/live/find-source.ts'
import { LiveImport } from '../import/live/live-import.ts'
import { LiveSource } from '../import/live/live-source.ts'
import { switchedLines, type SwitchedEnd } from '../import/live/live-words.ts'
import {
  byServer,
  hasForeignSetting,
  isReliedOn,
  mayBeAnother,
  MIN_REPLICAS,
  type OldSetting,
  restoreSettings,
  unlockFile,
} from '../import/live/source-lock.ts'
import { SwitchOverCue } from '../import/live/switch-over-cue.ts'
import { TakeBack } from '../import/live/take-back.ts'
import { isClusterNode } from '../import/refuse-cluster-node.ts'
import { SlotOwners } from '../import/slot-owners.ts'
import { importMessages } from '../messages/import.ts'
import { tribMessages } from '../messages/trib.ts'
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

/** Gives all servers their old settings back, so that they take writes again. @throws TribRefusal that names those that can't be reached */
async function openAgain(record: CopyRecord, purpose: 'resume' | 'rollback', context: StepContext): Promise<void> {
  const { onEvent } = context
  const missed: Message[] = []
  const stillLocked: string[] = []
  const unseen: OldSetting[] = []
  for (const [address, settings] of byServer(record.oldSettings)) {
    const wasKept = record.isSwitched || settings.some(({ isKept }) => isKept)
    await withNode(address, accessOf(context).servers, async (node) => {
      if (await isClusterNode(node))
        return onEvent({
          kind: 'warning',
          text: importMessages.clusterNodeNow(node.name),
        })
      if (await hasForeignSetting(node, settings))
        return onEvent({ kind: 'warning', text: importMessages.foreignSetting(node.name, MIN_REPLICAS) })
      if (await mayBeAnother(node, settings)) {
        unseen.push(...settings.map((setting) => ({ ...setting, isKept: wasKept || undefined })))
        return onEvent({ kind: 'warning', text: importMessages.notLockedNow(node.name, MIN_REPLICAS) })
      }
      if (await isReliedOn(node, settings)) {
        if (purpose === 'resume') return void stillLocked.push(node.name)
        onEvent({
          kind: 'warning',
          text: importMessages.unlocksOtherImport(node.name),
        })
      }
      await restoreSettings(node, settings)
      const warning = wasKept ? await unlockFile(node) : undefined
      onEvent(
        warning === undefined
          ? { kind: 'ok', text: importMessages.settingsBack(node.name) }
          : { kind: 'warning', text: warning },
      )
    }).catch((error: unknown) =>
      missed.push(tribMessages.item(sharedMessages.about(`- ${formatAddress(address)}`, errorText(error)))),
    )
  }
  if (missed.length > 0)
    throw new TribRefusal('UNREACHABLE', [importMessages.stillLocked, ...missed, importMessages.startAndRetry])
  if (stillLocked.length > 0)
    onEvent({
      kind: 'warning',
      text: importMessages.lockedForOtherImport(stillLocked.join(', ')),
    })
  else if (record.oldSettings.length > 0) record.opened()
  // If the rollback stops, the next one may find the right server there.
  if (purpose === 'rollback') for (const setting of unseen) record.locking(setting)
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
