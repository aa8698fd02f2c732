import type { Finding, Severity } from './finding.ts'
import type { Rule } from './rule.ts'

const RANKS: Readonly<Record<Severity, number>> = { error: 0, warning: 1, info: 2 }
/** The backups of the other remedies need a disk that works. */
const DISK_RULE = 'save-failed'

export function isAtLeast(severity: Severity, bound: Severity): boolean {
  return RANKS[severity] <= RANKS[bound]
}

/** Puts symptoms beneath their root causes, the gravest first. A cause is as grave as its worst symptom. */
export function groupByCause(findings: readonly Finding[], rules: readonly Rule[]): Finding[] {
  const hiderOf = relation(findings, rules, 'hides')
  const shown = findings.filter((finding) => hiderOf(finding) === undefined).toSorted(bySeverity)
  const causeOf = relation(shown, rules, 'explains')
  const causes = new Map<Finding, Finding>()
  const rootOf = (finding: Finding): Finding => (causes.has(finding) ? rootOf(causes.get(finding)!) : finding)
  for (const finding of shown) {
    const cause = causeOf(finding)
    if (cause !== undefined && rootOf(cause) !== finding) causes.set(finding, cause)
  }
  return [...Map.groupBy(shown, rootOf)]
    .map(([root, group]) => ({
      ...root,
      severity: group[0]!.severity,
      symptoms: group.filter((each) => each !== root),
    }))
    .toSorted(
      (a, b) =>
        bySeverity(a, b) ||
        Number(preventsLoss(b)) - Number(preventsLoss(a)) ||
        Number(stopsWrites(b)) - Number(stopsWrites(a)) ||
        Number(b.rule === DISK_RULE) - Number(a.rule === DISK_RULE) ||
        b.symptoms.length - a.symptoms.length,
    )
}

/** Its remedy has steps that cannot wait for the backup, or for another remedy. For a mere lost link they are only a precaution. */
function preventsLoss({ remedy, mark }: Finding): boolean {
  return mark !== 'no-link' && remedy.findIndex(({ isRoutine }) => isRoutine) > 0
}

function stopsWrites({ severity, mark, symptoms }: Finding): boolean {
  return severity === 'error' && (mark === 'refuses-writes' || symptoms.some(stopsWrites))
}

function bySeverity(a: Finding, b: Finding): number {
  return RANKS[a.severity] - RANKS[b.severity]
}

/** @returns a function that gives the first finding that explains or hides another. Several may share its nodes between them. */
function relation(
  findings: readonly Finding[],
  rules: readonly Rule[],
  kind: 'explains' | 'hides',
): (finding: Finding) => Finding | undefined {
  const targets = new Map(rules.map((rule) => [rule.name, rule[kind] ?? []]))
  const general = kind === 'hides' ? rules.filter(({ hiddenBy }) => hiddenBy) : []
  const replacedBy = ({ rule, severity }: Finding): string[] =>
    severity === 'info' ? [] : general.filter(({ hiddenBy }) => hiddenBy!.includes(rule)).map(({ name }) => name)
  const byRuleAndNode = new Map<string, Finding>()
  for (const finding of findings.toReversed()) {
    if (finding.explainsNothing) continue
    for (const rule of [...targets.get(finding.rule)!, ...replacedBy(finding)])
      for (const node of ['', ...finding.nodes, ...(finding.affected ?? [])])
        byRuleAndNode.set(`${rule} ${node}`, finding)
  }
  return ({ rule, nodes }) => {
    const found = (nodes.length === 0 ? [''] : nodes).map((node) => byRuleAndNode.get(`${rule} ${node}`))
    return found.includes(undefined) ? undefined : found[0]
  }
}
