import type { Message } from '../../../src-main/shared/message.ts'
import type { HistoryEntry } from './change-history.ts'

/** Texts of the page, in the user's language. */
export interface RunbookWords {
  readonly title: string
  readonly facts: readonly (readonly [name: string, value: string])[]
  readonly steps: string
  readonly command: string
  readonly log: string
  readonly render: (message: Message) => string
}

/** A change as a Markdown document: what was done, how to do the same, and every command that changed something. */
export function runbook(
  { steps }: Pick<HistoryEntry, 'steps'>,
  command: string | undefined,
  log: readonly string[],
  words: RunbookWords,
): string {
  const parts = [
    `# ${plain(words.title)}`,
    words.facts.map(([name, value]) => `- ${plain(name)}: ${plain(value)}`).join('\n'),
    ...(steps.length === 0
      ? []
      : [
          `## ${plain(words.steps)}`,
          steps.map((step, index) => `${index + 1}. ${plain(words.render(step))}`).join('\n'),
        ]),
    ...(command === undefined ? [] : [`## ${plain(words.command)}`, fenced('sh', [command])]),
    ...(log.length === 0 ? [] : [`## ${plain(words.log)}`, fenced('text', log)]),
  ]
  return `${parts.join('\n\n')}\n`
}

/** Text that stays text: names may contain anything. */
function plain(text: string): string {
  return text.replace(/\s+/g, ' ').replace(/[\\`*_{}[\]<>#|~]/g, String.raw`\$&`)
}

/** A block of code with a fence that its lines can't end. */
function fenced(language: string, lines: readonly string[]): string {
  const longest =
    lines
      .join('\n')
      .match(/`+/g)
      ?.reduce((most, run) => Math.max(most, run.length), 0) ?? 0
  const fence = '`'.repeat(Math.max(3, longest + 1))
  return `${fence}${language}\n${lines.join('\n')}\n${fence}`
}
