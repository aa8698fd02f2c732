import { asciiTrim, asciiUpper } from '../../shared/ascii.ts'
import type { AclCategory, CommandFlag } from './any-command.ts'
import type { CommandSpec } from './command.ts'
import { shownSyntax } from './server/helpers/syntax-tree.ts'

/**
 * Creates the HELP subcommand of a container command. It lists the other subcommands with their arguments and summaries, as an array of
 * simple strings that redis-cli prints line by line (addReplyHelp).
 */
export function helpCommand(opts: {
  readonly container: string
  readonly group: string
  readonly since: string
  readonly acl?: readonly AclCategory[]
  readonly flags?: readonly CommandFlag[]
  readonly subcommands: readonly CommandSpec[]
}): CommandSpec {
  return {
    name: 'help',
    arity: 2,
    flags: opts.flags ?? ['loading', 'stale'],
    acl: opts.acl ?? [],
    doc: { summary: 'Lists the subcommands.', since: opts.since, group: opts.group, complexity: 'O(1)', syntax: '' },
    run({ reply }) {
      const lines = helpLines(
        opts.container,
        opts.subcommands.map(({ name, doc }) => [
          asciiTrim(`${asciiUpper(name)} ${shownSyntax(doc.syntax)}`),
          doc.summary,
        ]),
      )
      reply.array(lines.length)
      for (const line of lines) reply.simple(line)
    },
  }
}

/** The lines of a help text in Redis's format. */
export function helpLines(
  container: string,
  subcommands: readonly (readonly [usage: string, summary: string])[],
): readonly string[] {
  return [
    `${asciiUpper(container)} <subcommand> [<arg> [value] [opt] ...]. Subcommands are:`,
    ...subcommands.flatMap(([usage, summary]) => [usage, `    ${summary}`]),
    'HELP',
    '    Print this help.',
  ]
}
