import { existsSync } from 'node:fs'
import type { StepContext } from '../operation/operation-context.ts'
import type { ImportKeysStep } from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'
import { serverFacts } from '../../client/server-facts.ts'
import { importMessages } from '../messages/import.ts'
import type { TribNode } from '../trib-node.ts'
import { readMovedKeys, readSourceAtStart, type SourceFacts } from './moved-keys.ts'

/** @throws ConnectFailure */
export async function sourceFacts(source: TribNode): Promise<SourceFacts> {
  return { runId: (await serverFacts(source)).runId ?? '', keyCount: await source.databaseSize() }
}

/**
 * Call it before an import goes on, or is rolled back. Its source may have lost keys meanwhile, and another server may have its address. Only
 * the number of keys tells that server from one that was restarted.
 * @throws TribRefusal, ConnectFailure
 */
export async function checkSameSource(
  source: TribNode,
  { movedKeysPath, copy }: ImportKeysStep,
  { verification, acceptsMissingKeys }: StepContext,
): Promise<void> {
  const first =
    movedKeysPath !== undefined && existsSync(movedKeysPath) ? await readSourceAtStart(movedKeysPath) : undefined
  if (first === undefined) return
  const now = await sourceFacts(source)
  let [movedCount, unsureCount] = [0, 0]
  if (!copy)
    for await (const { keys, isSettled } of readMovedKeys(movedKeysPath!))
      [movedCount, unsureCount] = isSettled
        ? [movedCount + keys.length, unsureCount]
        : [movedCount, unsureCount + keys.length]
  const leftCount = Math.max(0, first.keyCount - movedCount)
  const isOtherProcess = now.runId !== first.runId && now.runId !== '' && first.runId !== ''
  if (!isOtherProcess && now.keyCount + movedCount + unsureCount >= first.keyCount / 2) return
  const text = importMessages.sourceChanged(source.name, isOtherProcess, now.keyCount, leftCount)
  const isPlausible = now.keyCount === 0 || (now.keyCount <= leftCount && now.keyCount >= leftCount - unsureCount)
  if (isOtherProcess && !isPlausible && acceptsMissingKeys !== true)
    throw new TribRefusal('KEYS_MISSING', [importMessages.confirmSource(text)])
  verification?.doubtForGood(text)
}
