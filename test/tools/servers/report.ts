import { type TextTable, tableLines } from '../../../src-main/terminal/tables/text-table.ts'
import { isMixed, type Versions, versionsName } from '../support/kind-data.ts'
import { logFolder, type Outcome, verdictOf } from './kind-run.ts'

const CELL_CHARACTERS = 28

/** A table for clusters of one kind and one for those of two; below them each refusal, what is to be known of each failure, and the sums. */
export function reportLines(chosen: readonly Versions[], outcomes: readonly Outcome[]): string[] {
  const tables = [...Map.groupBy(chosen, isMixed).values()].flatMap((rows) => [
    ...tableLines(tableOf(rows, outcomes)),
    '',
  ])
  const refusals = outcomes
    .filter((outcome) => verdictOf(outcome) === 'refused')
    .map(({ versions, operation, refusal }) => `${versionsName(versions)}, ${operation}: ${refusal!}`)
  const sums = (['works', 'refused', 'failed'] as const).map(
    (verdict) => `${verdict}: ${outcomes.filter((outcome) => verdictOf(outcome) === verdict).length}`,
  )
  return [...tables, ...refusals, ...outcomes.flatMap(failureLines), '', `${outcomes.length} cells; ${sums.join(', ')}`]
}

function tableOf(rows: readonly Versions[], outcomes: readonly Outcome[]): TextTable {
  const names = [
    ...new Set(outcomes.filter(({ versions }) => rows.includes(versions)).map(({ operation }) => operation)),
  ]
  const outcomeOf = (name: string, versions: Versions): Outcome | undefined =>
    outcomes.find((outcome) => outcome.operation === name && outcome.versions === versions)
  return {
    head: ['', ...names],
    rows: rows.map((versions) => [versionsName(versions), ...names.map((name) => cellText(outcomeOf(name, versions)))]),
  }
}

function cellText(outcome: Outcome | undefined): string {
  if (outcome === undefined) return 'not there'
  const [first] = outcome.complaints
  if (first === undefined) return `${verdictOf(outcome)} ${outcome.seconds.toFixed(1)} s`
  return first.brief.length <= CELL_CHARACTERS ? first.brief : `${first.brief.slice(0, CELL_CHARACTERS - 1)}…`
}

function failureLines(outcome: Outcome): string[] {
  const { versions, operation, complaints } = outcome
  if (complaints.length === 0) return []
  return [
    '',
    `${versionsName(versions)}, ${operation} (logs of the servers: ${logFolder(outcome)}):`,
    ...complaints.map(({ detail }) => detail),
  ]
}
