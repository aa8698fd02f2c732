import type { Finding } from '../finding.ts'
import type { Report } from './report.ts'

/** One flat list, so that a script sees every finding. A symptom follows its cause, and names that one's rule. */
export function jsonReport({ findings, ...rest }: Report): string {
  const flat = findings.flatMap((cause) => [entryOf(cause), ...cause.symptoms.map((each) => entryOf(each, cause.rule))])
  return `${JSON.stringify({ findings: flat, ...rest })}\n`
}

function entryOf(
  { rule, severity, nodes, summary, impact, cause, evidence, remedy }: Finding,
  symptomOf?: string,
): object {
  const steps = remedy.map(({ text, shell, commands = [], isFallback = false, isHeld = false }) => ({
    text,
    shell,
    commands: commands.filter((_, index) => !shell[index]!.startsWith('#')),
    isFallback,
    isHeld,
  }))
  return { rule, severity, nodes, summary, impact, cause, evidence, remedy: steps, symptomOf }
}
