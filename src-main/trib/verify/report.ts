import { english, type Message } from '../../shared/message.ts'
import { rangesOf, rangesText } from '../../shared/slots.ts'
import { keyText } from '../transcript/key-text.ts'
import type { Verified } from '../event.ts'
import { tribMessages } from '../messages/trib.ts'
import { verifyMessages } from '../messages/verify.ts'
import { keyCountOf, unexplainedChanges, type Evidence, type Verdict } from './verdict.ts'

const NAMED_KEYS = 5
const NAMED_RANGES = 40

/** What was verified, for a verdict that has not failed. */
export function verifiedOf(
  { before, after, found, activity: nodes }: Evidence,
  verdict: Verdict,
  writtenOffCount = 0,
): Verified {
  const sample = before.sample.filter(({ type }, i) => type !== 'none' && found[i] !== undefined)
  const names = new Map([...before.nodes, ...after.nodes].map(({ nodeId, name }) => [nodeId, name]))
  const countAt = ({ nodes: all }: Evidence['before'], nodeId: string): number =>
    all.find((node) => node.nodeId === nodeId)?.keyCount ?? 0
  const { expired, evicted, removals, deletes } = verdict.activity
  const divergedReplicas = nodes
    .filter(({ since, last }) => !last.isPrimary && since.streamErrors > 0)
    .map(({ name }) => name)
  return {
    isComplete:
      verdict.outcome === 'verified' && writtenOffCount === 0 && divergedReplicas.length === 0 && evicted === 0,
    divergedReplicas,
    keysBefore: keyCountOf(before),
    keysAfter: keyCountOf(after),
    slotCount: before.counts.length,
    nodes: [...names].map(([nodeId, address]) => ({
      address,
      keysBefore: countAt(before, nodeId),
      keysAfter: countAt(after, nodeId),
    })),
    sampleCount: sample.length,
    types: [...new Set(sample.map(({ type }) => keyText(type)))].sort(),
    libraryCount: after.nodes.some(({ libraries }) => libraries === undefined)
      ? undefined
      : new Set(after.nodes.flatMap(({ libraries = [] }) => libraries)).size,
    fewerCount: verdict.fewerCount,
    meanwhile: nodes.length === 0 ? undefined : { expired, evicted, deletingCommands: removals + deletes },
    writtenOffCount,
  }
}

/** What is wrong, for a verdict that has failed. */
export function failureLines(evidence: Evidence, verdict: Verdict): Message[] {
  const { before, after, activity: nodes, strays } = evidence
  const { hasLostKeys, fewerCount, slots, missing, changed, strandedCount, lostHiddenCount, lostLibraries, activity } =
    verdict
  const earlier = new Map(strays === 'none' ? [] : before.nodes.map((node) => [node.nodeId, node]))
  const stranding = after.nodes
    .filter(({ nodeId, strayCount }) => strayCount > (earlier.get(nodeId)?.strayCount ?? 0))
    .map(({ name }) => name)
  const facts = [
    hasLostKeys && verifyMessages.keysUnaccounted(fewerCount, slots.length, slotsText(slots)),
    strandedCount > 0 && verifyMessages.keysStranded(strandedCount, stranding.join(', ')),
    lostHiddenCount > 0 && verifyMessages.strayKeysGone(lostHiddenCount),
    changed.length > 0 && verifyMessages.keysAltered(changed.length, namesOf(changed)),
    lostLibraries.length > 0 && verifyMessages.librariesGone(lostLibraries.map(keyText).join(', ')),
    hasLostKeys && missing.length > 0 && verifyMessages.missingFromSample(namesOf(missing)),
    hasLostKeys && nodes.length > 0 && verifyMessages.meanwhile(activity.expired, activity.removals + activity.deletes),
    ...disturbanceLines(evidence),
  ].filter((line) => line !== false)
  return facts.map((line, i) => (i === 0 ? verifyMessages.failed(line) : tribMessages.detail(line)))
}

export function changeWarnings(evidence: Evidence): Message[] {
  const keys = unexplainedChanges(evidence)
  return keys.length === 0 ? [] : [verifyMessages.sampleAltered(keys.length, namesOf(keys))]
}

/** What has happened to the nodes that may have cost keys. */
export function disturbanceLines({ activity: nodes }: Evidence): Message[] {
  const where = (holds: (node: (typeof nodes)[number]) => boolean, say: (node: string) => Message): Message[] =>
    nodes.filter(holds).map(({ name }) => say(name))
  return [
    ...where(({ since }) => since.streamErrors > 0, verifyMessages.streamErrors),
    ...where(({ since, wasPrimary }) => wasPrimary && since.flushes > 0, verifyMessages.flushed),
    ...where(({ hasRestarted }) => hasRestarted, verifyMessages.restarted),
    ...where(({ startedAsPrimary, wasPrimary }) => wasPrimary && !startedAsPrimary, verifyMessages.tookOver),
  ]
}

function slotsText(slots: readonly number[]): string {
  const ranges = rangesOf(slots)
  return `${rangesText(ranges.slice(0, NAMED_RANGES))}${ranges.length > NAMED_RANGES ? `,… (${slots.length} slots)` : ''}`
}

function namesOf(keys: Verdict['missing']): Message {
  const names = keys
    .slice(0, NAMED_KEYS)
    .map(({ key, type }) => `${keyText(key)} (${keyText(type)})`)
    .join(', ')
  return keys.length > NAMED_KEYS ? tribMessages.andMore(names, keys.length - NAMED_KEYS) : names
}

/** The whole of a failure, for a file: every slot with its counts, and every key that is known to be missing. */
export function failureReport(evidence: Evidence, verdict: Verdict): string {
  const [earlier, now] = [new Map(evidence.before.counts), new Map(evidence.after.counts)]
  const slots = verdict.slots.map(
    (slot) => `slot ${slot}: ${earlier.get(slot)} keys before, ${now.get(slot) ?? 0} after`,
  )
  const keys = verdict.missing.map(
    ({ database, key, type }) => `missing in database ${database}: ${keyText(key)} (${keyText(type)})`,
  )
  return `${[...failureLines(evidence, verdict).map(english), '', ...slots, ...keys].join('\n')}\n`
}
