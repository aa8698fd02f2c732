import type { Bytes } from '../../../shared/bytes.ts'
import type { StepContext } from '../../operation/operation-context.ts'
import type { ImportLiveStep } from '../../plan/step.ts'
import { sealsAt, takeBackCopies, type CopyOutcome } from '../../safe-deletion.ts'
import { longerLivedKeys } from '../later-expiries.ts'
import { restoreOverwritten } from '../restore-overwritten.ts'
import { ClusterSide } from './cluster-side.ts'
import type { CopyRecord } from './copy-record.ts'
import { saveDifferingCopies } from './differing-copies.ts'
import type { SourceAccess } from './find-source.ts'
import { LiveCopier } from './live-copier.ts'
import { LiveLibraries } from './live-libraries.ts'
import { LiveSource } from './live-source.ts'
import { importMessages } from '../../messages/import.ts'
import { namesOf } from './live-words.ts'
import { refuseSameData } from './same-data.ts'
import { isLocked } from './source-lock.ts'

const BATCH = 1000

/**
 * Takes a live import back: deletes its copies in the cluster that nobody has changed, if the source has these keys. What clients have
 * written in the cluster stays there, and is named.
 */
export class TakeBack {
  private readonly step: ImportLiveStep
  private readonly record: CopyRecord
  private readonly access: SourceAccess
  private readonly context: StepContext

  constructor(step: ImportLiveStep, record: CopyRecord, access: SourceAccess, context: StepContext) {
    this.step = step
    this.record = record
    this.access = access
    this.context = context
  }

  /** @throws TribRefusal, ConnectFailure */
  async all(): Promise<void> {
    const { step, record, context } = this
    const source = await LiveSource.open(step.source, this.access, context)
    try {
      const cluster = await ClusterSide.of(context)
      await new LiveCopier({ source, cluster, record, context, replace: false }).settleUnsure()
      await saveDifferingCopies({ source, cluster, record, context })
      const stayed: Bytes[] = []
      const keys = [...record.keys()]
      await refuseSameData(source.node, cluster, record, context)
      for (let at = 0; at < keys.length; at += BATCH)
        stayed.push(...(await this.takeBatch(keys.slice(at, at + BATCH), source, cluster)))
      await new LiveLibraries(record, context, step.replace).takeBack(source.node)
      await restoreOverwritten(source.node, context)
      const sizes = await Promise.all((await cluster.nodes()).map((node) => node.databaseSize()))
      await this.tell(
        source,
        keys.length - stayed.length,
        stayed,
        sizes.reduce((sum, size) => sum + size, 0),
      )
    } finally {
      source.close()
    }
  }

  /** @returns the keys whose copies stay in the cluster */
  private async takeBatch(keys: readonly Bytes[], source: LiveSource, cluster: ClusterSide): Promise<Bytes[]> {
    const { record, context } = this
    const copies = keys.map((key) => ({ key, seal: record.get(key)!.seal }))
    const outcomes = await cluster.atOwners(copies, async (owner, own) => {
      const renewed = new Set(
        (
          await longerLivedKeys(
            owner,
            source.node,
            own.map(({ key }) => key),
          )
        ).map(({ key }) => key),
      )
      const found = await takeBackCopies({
        source: source.node,
        owner,
        copies: own.filter(({ key }) => !renewed.has(key)),
        whose: 'there',
        onEvent: context.onEvent,
      })
      return own.map(({ key }) => (renewed.has(key) ? undefined : found.shift()))
    })
    const left = copies.filter(({ key }) => outcomes.get(key)?.kind !== 'done')
    // A copy may also have expired.
    const there = await cluster.atOwners(left, (owner, own) =>
      sealsAt(
        owner,
        own.map(({ key }) => key),
      ),
    )
    return left.map(({ key }) => key).filter((key) => !isNothing(there.get(key)))
  }

  private async tell(
    { node, name: source }: LiveSource,
    backCount: number,
    stayed: readonly Bytes[],
    leftCount: number,
  ): Promise<void> {
    const { onEvent, verification } = this.context
    if (await isLocked(node)) verification?.doubt(importMessages.takenBackButLocked(source, backCount))
    else onEvent({ kind: 'ok', text: importMessages.takenBack(source, backCount) })
    if (leftCount === 0) return
    const changed = stayed.length === 0 ? '' : importMessages.changedSinceCopy(namesOf(stayed, stayed.length))
    onEvent({
      kind: 'warning',
      text: importMessages.clusterKeeps(leftCount, source, changed),
    })
  }
}

function isNothing(outcome: CopyOutcome | undefined): boolean {
  return outcome?.kind === 'done' && outcome.seal === ''
}
