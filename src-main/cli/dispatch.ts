import { asciiLower } from '../shared/ascii.ts'
import { nearestWord } from '../shared/suggestion.ts'
import type { CliCommand, CliIo } from './io.ts'

/** Each subcommand is loaded only when it is used, so that `slotscope node` starts as fast as a server. */
const SUBCOMMANDS: ReadonlyMap<string, () => Promise<CliCommand>> = new Map<string, () => Promise<CliCommand>>([
  ['node', async () => (await import('./node.ts')).nodeCommand],
  ['sentinel', async () => (await import('./sentinel.ts')).sentinelCommand],
  ['sandbox', async () => (await import('./sandbox.ts')).sandboxCommand],
  ['drill', async () => (await import('./drill.ts')).drillCommand],
  ['web', async () => (await import('./web.ts')).webCommand],
  ['doctor', async () => (await import('./doctor.ts')).doctorCommand],
  ['compare', async () => (await import('./compare.ts')).compareCommand],
  ['sizes', async () => (await import('./sizes.ts')).sizesCommand],
  ['trib', async () => (await import('./trib.ts')).tribCommand],
  ['slot', async () => (await import('./slot.ts')).slotCommand],
  ['trace', async () => (await import('./trace.ts')).traceCommand],
  ['proxy', async () => (await import('./proxy.ts')).proxyCommand],
  ['export', async () => (await import('./export.ts')).exportCommand],
  ['review', async () => (await import('./review.ts')).reviewCommand],
  ['connections', async () => (await import('./connections/connections.ts')).connectionsCommand],
  ['cli', async () => (await import('./cli.ts')).cliCommand],
  [
    'completion',
    async () => async (argv, io) => (await import('./completion.ts')).completionCommand(argv, io, runSlotscope),
  ],
])

const openDesktop = async (): Promise<CliCommand> => (await import('./desktop.ts')).desktopCommand

/**
 * Runs `slotscope` with the arguments after its name.
 * @returns the exit code: 0 done, 1 refused or failed, 2 wrong usage.
 */
export async function runSlotscope(argv: readonly string[], io: CliIo): Promise<number> {
  const [first, ...rest] = argv
  if (first === undefined) return (await openDesktop())([], io)
  if (first === 'help' && rest.length > 0)
    return (await import('./help-command.ts')).helpCommand(rest, io, runSlotscope)
  if (first === '--help' || first === '-h' || first === 'help') return say(io, (await import('./help.ts')).overview())
  if (first === '--version' || first === '-v' || first === 'version')
    return say(io, `${(await import('./version.ts')).versionLine()}\n`)
  if (first.startsWith('-')) return (await openDesktop())([...argv], io)
  const load = SUBCOMMANDS.get(first)
  if (load === undefined) return refuseUnknown(first, io)
  return (await load())(rest, io)
}

function say(io: CliIo, text: string): number {
  io.stdout.write(text)
  return 0
}

function refuseUnknown(word: string, io: CliIo): number {
  const nearest = nearestWord(asciiLower(word), SUBCOMMANDS.keys())
  const advice = nearest === undefined ? 'try `slotscope --help`' : `did you mean \`slotscope ${nearest}\`?`
  io.stderr.write(`slotscope: unknown subcommand ${JSON.stringify(word)}: ${advice}\n`)
  return 2
}
