import { keyCountOf } from '../databases.ts'
import { infoOf } from '../import/live/info-of.ts'
import { stepMessages } from '../messages/step.ts'
import { settingOf } from '../node-settings.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { waitFor } from '../operation/wait-joined.ts'
import { flushEmptyNode } from '../safe-deletion.ts'
import type { TribNode } from '../trib-node.ts'

type Context = Pick<OperationContext, 'onEvent' | 'signal'>

/**
 * CLUSTER RESET empties a replica in memory only. Its AOF still has the old keys, which its next start would mix with the new ones. And its
 * former siblings could go on from its replication history, and keep theirs. FLUSHALL reaches both. Does nothing unless the node is empty,
 * and alone.
 * @throws TribRefusal, ConnectFailure
 */
export async function clearFormerData(node: TribNode, context: Context): Promise<void> {
  const info = await infoOf(node, 'replication')
  const wasNeverUsed =
    info.size > 0 &&
    Number(info.get('master_repl_offset') ?? 0) === 0 &&
    Number(info.get('second_repl_offset') ?? -1) === -1
  if (wasNeverUsed || !(await isEmptyAndAlone(node))) return
  const isFlushed = await flushEmptyNode(node, context.onEvent)
  await replaceRdbFile(node, context)
  const aofEnabled = (await infoOf(node, 'persistence')).get('aof_enabled')
  // Valkey 9 also writes the reset to its AOF, and would run it again at its next start.
  const isRewritten = aofEnabled === '1' && (await rewriteAof(node, context))
  if (isFlushed || isRewritten || aofEnabled === '0' || (await settingOf(node, 'appendonly')) === 'no') return
  context.onEvent({
    kind: 'warning',
    text: stepMessages.oldAof(node.name),
  })
}

/** Then no client can write to it, either. @throws TribRefusal, ConnectFailure */
export async function isEmptyAndAlone(node: TribNode): Promise<boolean> {
  const { myself, lines } = await node.view()
  return lines.length === 1 && myself.slotRanges.length === 0 && (await keyCountOf(node)) === 0
}

/** FLUSHALL saves only where there are save points. A replica writes an RDB file at a full sync all the same, and loads it when it starts. */
async function replaceRdbFile(node: TribNode, { onEvent }: Context): Promise<void> {
  if (((await settingOf(node, 'save')) ?? '') !== '' || (await node.send(['SAVE'])).type !== 'error') return
  onEvent({
    kind: 'warning',
    text: stepMessages.oldRdb(node.name),
  })
}

/** @returns whether it has succeeded */
async function rewriteAof(node: TribNode, context: Context): Promise<boolean> {
  const isBusy = async (): Promise<boolean> => {
    const info = await infoOf(node, 'persistence')
    return info.get('aof_rewrite_in_progress') === '1' || info.get('aof_rewrite_scheduled') === '1'
  }
  const waitForRewrite = (): Promise<void> =>
    waitFor(context, async () => ((await isBusy()) ? stepMessages.rewritingAof(node.name) : undefined))
  await waitForRewrite()
  const isStarted = (await node.send(['BGREWRITEAOF'])).type !== 'error'
  await waitForRewrite()
  return isStarted && (await infoOf(node, 'persistence')).get('aof_last_bgrewrite_status') === 'ok'
}
