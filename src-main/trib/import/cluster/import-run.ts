import type { Message } from '../../../shared/message.ts'
import { librariesIfListed, notIn } from '../../function-libraries.ts'
import { importMessages } from '../../messages/import.ts'
import type { StepContext } from '../../operation/operation-context.ts'
import type { ImportClusterStep } from '../../plan/step.ts'
import type { CopyRecord } from '../live/copy-record.ts'
import type { LiveLibraries } from '../live/live-libraries.ts'
import type { ClusterCopy, ImportSides } from './cluster-copy.ts'
import { compareSides } from './compare-sides.ts'
import { withPrimaries } from './source-nodes.ts'
import { TargetWatch } from './target-watch.ts'
import type { Failures } from './failed-keys.ts'

const MAX_ATTEMPTS = 3

/** What one process has of an import from a cluster. */
export interface ImportRun {
  readonly step: ImportClusterStep
  readonly sides: ImportSides
  readonly context: StepContext
  readonly copy: ClusterCopy
  readonly record: CopyRecord
  readonly libraries: LiveLibraries
}

export interface ImportEnd {
  /** By the comparison. */
  readonly equalCount: number
  /** What the user has chosen to go without. */
  readonly failures: Failures
  /** Why it is not verified that the target has everything. */
  readonly doubts: readonly Message[]
}

/** Copies all keys and compares them. @throws TribRefusal */
export async function copyOnce(run: ImportRun): Promise<ImportEnd> {
  const { step, sides, context, copy } = run
  for (let attempt = 1; ; attempt++) {
    const watch = await TargetWatch.begin(sides.target.cluster, context)
    await copy.all()
    const isDisturbed = (): Promise<boolean> => watch.isDisturbed(context.settings.allowsEviction === true)
    if (attempt < MAX_ATTEMPTS && (await isDisturbed())) continue
    const doubts = await followLibraries(run)
    const failures = new Map([...copy.mirror.losses, ...copy.mirror.failures])
    copy.accepted.refuseFailures(failures)
    const { equalCount, differing, unchecked, gaps } = await compareSides(step, sides, context)
    const why = [...gaps, ...((await isDisturbed()) ? [importMessages.targetDisturbed] : [])]
    const hasNews = [...differing.keys()].some((key) => !failures.has(key) && !unchecked.has(key))
    if (attempt < MAX_ATTEMPTS && (why.length > 0 || hasNews)) {
      context.onEvent({
        kind: 'note',
        text: importMessages.copyingAgain(why[0] ?? importMessages.keysDiffer(differing.size)),
      })
      continue
    }
    if (hasNews) context.onEvent({ kind: 'warning', text: importMessages.stillWritten(sides.source.name) })
    copy.accepted.refuseFailures(differing)
    copy.accepted.refuseGaps(why)
    return {
      equalCount,
      failures: new Map([...differing, ...failures]),
      doubts: [...doubts, ...why, ...(await copy.sourceWatch.doubts()), ...(await watch.replicas.doubts())],
    }
  }
}

/** Brings the libraries over, and then reads those of both sides again. @returns what is wrong @throws TribRefusal, ConnectFailure */
export async function followLibraries({ sides, libraries }: ImportRun): Promise<Message[]> {
  const wanted = await withPrimaries(sides.source, async (nodes) => {
    await libraries.follow(nodes, 'changed')
    return Promise.all(nodes.map(librariesIfListed))
  })
  if (wanted.every((each) => each?.size === 0)) return []
  const present = await withPrimaries(sides.target, (nodes) => Promise.all(nodes.map(librariesIfListed)))
  const areThere = wanted.every((own) => own && present.every((there) => there && notIn(own, there).length === 0))
  return areThere ? [] : [importMessages.librariesDiffer]
}
