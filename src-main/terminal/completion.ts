import { asciiUpper } from '../shared/ascii.ts'
import type { CommandDocs } from './command-docs.ts'
import { BEFORE_COMMAND } from './own-words.ts'

const HELP_PREFIX = /^help[ \t-\r]+/i

/**
 * The lines that Tab offers: all commands that begin with the typed text, ignoring case. After `help`, groups too.
 * Source: redis-cli.c, completionCallback.
 */
export function completions(line: string, docs: CommandDocs): string[] {
  const help = HELP_PREFIX.exec(line)?.[0]
  const prefix = help ?? BEFORE_COMMAND.exec(line)?.[0] ?? ''
  const topic = asciiUpper(line.slice(prefix.length))
  const groups = help === undefined ? [] : docs.groups.map((group) => `@${group}`)
  const names = [...groups, ...docs.commands.map((doc) => doc.name)]
  return names.filter((name) => asciiUpper(name).startsWith(topic)).map((name) => prefix + name)
}
