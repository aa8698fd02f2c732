import { asciiTrim, asciiUpper } from '../shared/ascii.ts'
import { SUBCOMMAND_HELP } from './help.ts'
import { helpOf, subcommandsIn } from './help-pages.ts'
import type { CliCommand } from './io.ts'
import { SLOTSCOPE_VERSION } from './version.ts'

/** slotscope(1) in roff. */
export async function manualPage(slotscope: CliCommand): Promise<string> {
  const lines = [
    `.TH SLOTSCOPE 1 "" "Slotscope ${SLOTSCOPE_VERSION}"`,
    '.nh',
    '.ad l',
    '.SH NAME',
    'slotscope \\- the workbench for Redis Cluster and Valkey clusters',
    '.SH SYNOPSIS',
    ...entry('slotscope', 'open the workbench'),
  ]
  for (const { usage, summary } of SUBCOMMAND_HELP.values()) lines.push(...entry(`slotscope ${usage}`, summary))
  for (const name of SUBCOMMAND_HELP.keys()) {
    const help = await helpOf(slotscope, [name])
    lines.push(`.SH SLOTSCOPE ${asciiUpper(name)}`, ...roffOf(help))
    for (const subcommand of subcommandsIn(help).filter((one) => one !== 'help'))
      lines.push(`.SS ${escaped(`${name} ${subcommand}`)}`, ...roffOf(await helpOf(slotscope, [name, subcommand])))
  }
  return `${[...lines, '.SH EXIT STATUS', '0 done, 1 refused or failed, 2 wrong usage. slotscope cli has the exit codes of redis\\-cli.'].join('\n')}\n`
}

function roffOf(help: string): string[] {
  return asciiTrim(help)
    .split('\n')
    .flatMap((line) => {
      const [, term, meaning = ''] = /^ {2,4}([^ ].*?)(?: {2,}(.*))?$/.exec(line) ?? []
      if (term !== undefined) return entry(term, meaning)
      if (line === '') return ['.PP']
      return [...(/^ +(slotscope|--)/.test(line) ? ['.br'] : []), escaped(asciiTrim(line))]
    })
}

function entry(term: string, meaning: string): string[] {
  return ['.TP', `\\fB${escaped(term)}\\fR`, escaped(meaning)]
}

/** `\&` keeps a dot or an apostrophe at the start of a line from being a request. */
function escaped(text: string): string {
  return `\\&${text.replaceAll('\\', '\\e').replaceAll('-', '\\-')}`
}
