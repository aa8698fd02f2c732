import { english } from '../shared/message.ts'
import { safeLine } from '../shared/quoting/screen-safety.ts'
import type { ApplicationCheck, Run } from './drill-data.ts'
import { stepRows } from './report-rows.ts'

interface Case {
  readonly group: 'cluster' | 'application' | 'drill'
  readonly name: string
  readonly outcome: 'passed' | 'failure' | 'error' | 'skipped'
  readonly detail: string
}

const OUTCOMES = { met: 'passed', missed: 'failure', ahead: 'skipped', checking: 'skipped' } as const

/** Runs of a drill as JUnit XML: a suite for each engine, and a case for each expectation. */
export function junitXml(runs: readonly Run[]): string {
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<testsuites>',
    ...runs.flatMap(suiteLines),
    '</testsuites>',
    '',
  ].join('\n')
}

/** The advice for a check that was missed, with the library's setting. */
export function adviceOf({ advice, setting }: ApplicationCheck): string | undefined {
  return advice && english(advice) + (setting === undefined ? '' : ` For example: ${setting}`)
}

function suiteLines(run: Run): string[] {
  const cases = casesOf(run)
  const countOf = (outcome: Case['outcome']): number => cases.filter((each) => each.outcome === outcome).length
  const name = `${run.report?.kind === 'drill' ? run.report.title.en : 'drill'} (${run.settings.engine})`
  return [
    `  <testsuite name=${quoted(name)} tests="${cases.length}" failures="${countOf('failure')}" errors="${countOf('error')}" skipped="${countOf('skipped')}">`,
    ...cases.map(({ group, name: caseName, outcome, detail }) => {
      const inner =
        outcome === 'passed' ? `<system-out>${escaped(detail)}</system-out>` : `<${outcome} message=${quoted(detail)}/>`
      return `    <testcase classname="${group}" name=${quoted(caseName)}>${inner}</testcase>`
    }),
    '  </testsuite>',
  ]
}

function casesOf({ report, status, reason }: Run): Case[] {
  const { steps = [], application } = report?.kind === 'drill' ? report : {}
  const checks = steps.flatMap((step) => step.checks)
  return [
    ...stepRows(steps).map(([name, detail], at): Case => ({
      group: 'cluster',
      name,
      outcome: OUTCOMES[checks[at]!.status],
      detail,
    })),
    ...(application?.checks ?? []).map((check): Case => ({
      group: 'application',
      name: english(check.text),
      outcome: OUTCOMES[check.status],
      detail: [english(check.result), adviceOf(check)].filter(Boolean).join('. '),
    })),
    {
      group: 'drill',
      name: 'Runs to its end',
      outcome: status === 'done' ? 'passed' : 'error',
      detail: english(reason ?? status),
    },
  ]
}

function quoted(text: string): string {
  return `"${escaped(text)}"`
}

/** XML has no way to write control characters, nor these two. */
function escaped(text: string): string {
  return safeLine(text)
    .replace(/[\ufffe\uffff]/g, '?')
    .replace(/[&<>"]/g, (char) => `&#${char.charCodeAt(0)};`)
}
