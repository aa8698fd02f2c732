import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { sameAddress } from '../../shared/address.ts'
import { preflightMessages } from '../messages/preflight.ts'
import type { JournalState } from '../operation/journal-record.ts'
import type { OperationPlan } from '../plan/operation-plan.ts'
import type { SourcePlace } from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'

/* An import knows its keys by their names, and a live one by their values. It could take those of a later import or restore for its own. */

/**
 * The imports and restores that have brought keys to the cluster since an import that deletes keys.
 * @param folder of the journals
 * @throws TribRefusal BAD_PLAN if one had the same source as a live import, or has overwritten keys
 */
export function laterImportsOf(
  { header }: JournalState,
  journals: () => readonly JournalState[],
  folder: string,
): JournalState[] {
  const isLive = header.plan.steps.some((step) => step.do === 'import-live')
  if (!isLive && !header.plan.steps.some((step) => step.do === 'import-keys' && !step.copy)) return []
  const [sources, nodeIds] = [sourcesOf(header.plan), header.plan.nodes.map(({ nodeId }) => nodeId)]
  const later = journals().filter(
    ({ header: { startedAt, plan }, outcome }) =>
      (plan.kind === 'restore' || plan.kind === 'import') &&
      startedAt > header.startedAt &&
      outcome !== 'rolled-back' &&
      plan.nodes.some(({ nodeId }) => nodeIds.includes(nodeId)),
  )
  const same = later.find(
    ({ header: { plan } }) =>
      isLive && sourcesOf(plan).some((source) => sources.some((own) => isSameSource(source, own))),
  )
  if (same !== undefined) throw new TribRefusal('BAD_PLAN', [preflightMessages.importedSince(same.header.operationId)])
  const overwriting = later.find((journal) => hasOverwritten(journal, folder))
  if (overwriting !== undefined)
    throw new TribRefusal('BAD_PLAN', [preflightMessages.overwrittenSince(overwriting.header.operationId)])
  return later
}

/** The unfinished live imports from the same server to the same cluster as this plan, if it is one, too. */
export function stoppedImportsOf(plan: OperationPlan, journals: () => readonly JournalState[]): string[] {
  if (!plan.steps.some((step) => step.do === 'import-live')) return []
  const isAlike = (other: OperationPlan): boolean =>
    other.steps.some((step) => step.do === 'import-live') &&
    other.nodes.some(({ nodeId }) => plan.nodes.some((own) => own.nodeId === nodeId)) &&
    sourcesOf(other).some((source) => sourcesOf(plan).some((own) => isSameSource(source, own)))
  return journals()
    .filter(({ header, outcome }) => outcome === undefined && isAlike(header.plan))
    .map(({ header }) => header.operationId)
}

/** Both save what they overwrite. */
function hasOverwritten(
  {
    header: {
      operationId,
      plan: { kind },
    },
  }: JournalState,
  folder: string,
): boolean {
  return existsSync(join(folder, 'aside', kind === 'restore' ? operationId : `${operationId}-replaced`))
}

function sourcesOf({ steps }: OperationPlan): SourcePlace[] {
  return steps.flatMap((step): SourcePlace[] =>
    step.do === 'import-keys' ? [step] : step.do === 'import-live' ? [step.source] : [],
  )
}

/** Many deployments name their group `mymaster`, so the name counts only together with a sentinel that both know. */
function isSameSource(a: SourcePlace, b: SourcePlace): boolean {
  const share = (some: SourcePlace['replicas'], others: SourcePlace['replicas']): boolean =>
    some?.some((one) => others?.some((other) => sameAddress(one, other))) === true
  const isSameGroup = a.sentinels?.name === b.sentinels?.name && share(a.sentinels?.addresses, b.sentinels?.addresses)
  return a.db === b.db && (isSameGroup || share([a, ...(a.replicas ?? [])], [b, ...(b.replicas ?? [])]))
}
