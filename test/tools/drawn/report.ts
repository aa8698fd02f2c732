import { isMixed, versionsName } from '../support/kind-data.ts'
import { type Difference, DIFFERENCE_KINDS } from '../support/people-data/compare-keys.ts'
import type { Draw, Interruption } from './draw.ts'
import { NEWEST_KINDS } from './drawn-hazards.ts'
import type { DrawnResult } from './drawn-run.ts'
import { HAZARDS } from './refusals.ts'
import type { TribRun } from './trib-runs.ts'
import { isWell } from './verdict.ts'
import { FALSE_ALARM, says, VERIFICATION_WORDS } from './verification-lines.ts'

const MAX_NAMED = 12
const MAX_OUTPUT = 4000

/** A run in a line: what was drawn, and how it came out. */
export function resultLine(result: DrawnResult): string {
  const { draw, keyCount, writes, durationMs, differences, openSlots, downs, complaints } = result
  const counts = [
    ...DIFFERENCE_KINDS.map((kind) => [countOf(differences, kind), kind] as const),
    [openSlots.length, 'open slots'] as const,
    [downs.length, 'down'] as const,
    [complaints.length, 'complaints'] as const,
  ]
  const outcome = isWell(result)
    ? 'ok'
    : `FAILED: ${counts
        .filter(([count]) => count > 0)
        .map(([count, what]) => `${count} ${what}`)
        .join(', ')}`
  return `${drawLine(draw, result.runs)}, ${keyCount} keys, ${writes} writes, ${(durationMs / 1000).toFixed(1)} s: ${outcome}${result.refusals.map((hazard) => `; refused: ${hazard}`).join('')}`
}

/** What was drawn; of the interruptions only those that came about, once there are runs. */
export function drawLine(draw: Draw, runs?: readonly TribRun[]): string {
  const { seed, versions, operation, rollbackFrom, interruptions } = draw
  const struck =
    runs?.flatMap(({ interruption, wasStruck }) => (interruption !== undefined && wasStruck ? [interruption] : [])) ??
    interruptions
  return [
    `seed ${seed}: ${versionsName(versions)}`,
    ...settingWords(draw),
    operationText(operation),
    ...struck.map(interruptionText),
    ...(rollbackFrom === undefined ? [] : ['rollback']),
  ].join(', ')
}

function operationText({ name, importManner }: Draw['operation']): string {
  return importManner === undefined ? name : `${name} (${importManner.way}${importManner.replaces ? ', replace' : ''})`
}

function settingWords({ replicas, memoryLimit, strays, hasLibrary }: Draw): string[] {
  return [
    ...(replicas === 'none' ? [] : [`${replicas} replicas`]),
    ...(memoryLimit === undefined
      ? []
      : [`${memoryLimit.isTight ? 'nearly full' : 'ample room'} with ${memoryLimit.policy}`]),
    ...(strays === undefined ? [] : [`stray keys at node ${strays.holder}`]),
    ...(hasLibrary ? ['functions'] : []),
  ]
}

/** The sums of all runs. */
export function summaryLines(results: readonly DrawnResult[]): string[] {
  const sum = (count: (result: DrawnResult) => number | boolean): number =>
    results.reduce((total, result) => total + Number(count(result)), 0)
  const failed = results.filter((result) => !isWell(result)).map(({ draw }) => draw.seed)
  return [
    `${sum(({ draw: { versions } }) => !isMixed(versions) && NEWEST_KINDS.includes(versions.from))} runs on Redis 8.6 or 8.8 alone, ${sum(({ draw }) => isMixed(draw.versions))} on mixed versions`,
    `${sum(({ refusals }) => refusals.length > 0)} runs with a refusal (${HAZARDS.map((hazard) => `${hazard}: ${sum(({ refusals }) => refusals.includes(hazard))}`).join(', ')})`,
    `trib said ${VERIFICATION_WORDS.map((word) => `"${word}" ${sum(({ runs }) => runs.filter((run) => says(run, word)).length)} times`).join(', ')}; ${sum(({ complaints }) => complaints.some((one) => one.startsWith(FALSE_ALARM)))} runs with a false alarm`,
    `${results.length} runs / ${sum(({ differences }) => countOf(differences, 'lost'))} keys lost / ${sum(({ differences }) => countOf(differences, 'doubled'))} keys doubled / ${sum(({ openSlots }) => openSlots.length)} slots open / ${sum(({ downs }) => downs.length)} servers down; ${failed.length} runs failed${failed.map((seed) => ` --seed ${seed}`).join('')}`,
  ]
}

function interruptionText({ kind, afterCommands, node, isHasty }: Interruption): string {
  const where = ['restart', 'failover', 'full'].includes(kind) ? ` of node ${node}` : ''
  return `${kind}${where} @${afterCommands}${isHasty ? '!' : ''}`
}

/** Everything that helps to find the cause. */
export function failureText(result: DrawnResult): string {
  const { differences, openSlots, downs, complaints, runs, journals, logs } = result
  const found = DIFFERENCE_KINDS.flatMap((kind) => {
    const ones = differences.filter((one) => one.kind === kind)
    return ones.length === 0
      ? []
      : [`${ones.length} ${kind}:`, ...ones.slice(0, MAX_NAMED).map(({ text }) => `  ${text}`)]
  })
  const said = runs.map(({ argv, interruption, wasStruck, durationMs, finished: { code, stdout, stderr } }) => {
    const how =
      interruption === undefined
        ? 'undisturbed'
        : `${interruptionText(interruption)}${wasStruck ? '' : ', not reached'}`
    return `--- trib ${argv.join(' ')} (${how}), ${(durationMs / 1000).toFixed(1)} s, exit ${code}\n${shortened(stdout)}${stderr}`
  })
  return [
    ...found,
    ...openSlots.map((one) => `open: ${one}`),
    ...downs,
    ...complaints,
    ...said,
    '--- journals',
    journals,
    '--- logs',
    logs,
  ].join('\n')
}

function shortened(text: string): string {
  return text.length <= MAX_OUTPUT ? text : `${text.slice(0, MAX_OUTPUT / 2)}\n[…]\n${text.slice(-MAX_OUTPUT / 2)}`
}

function countOf(differences: readonly Difference[], kind: Difference['kind']): number {
  return differences.filter((one) => one.kind === kind).length
}
