import { setDefaultResultOrder } from 'node:dns'
import { bytesFromText } from '../shared/text.ts'
import { givenWays, namesServers } from '../shared/way-options.ts'
import { UnreadableFile } from '../client/transport/tls-files.ts'
import { Conversation } from '../terminal/conversation.ts'
import { LineRunner } from '../terminal/line-runner.ts'
import type { ReplyFormat } from '../client/replies/reply-format.ts'
import type { TribRunner } from '../terminal/trib-dialog.ts'
import { linkAccess, openLink } from './cli-link.ts'
import { BadArgument, runOnce } from './cli-once.ts'
import { type CliOptions, parseCliOptions, TLS_DETAILS } from './cli-options.ts'
import { cliScreen } from './cli-screen.ts'
import type { CliIo } from './io.ts'

/* Scripts call this thousands of times for one command each. Whatever a single command doesn't need is loaded where it is used. */

/**
 * `slotscope cli`: works like redis-cli, interactively on a terminal, with one command, or with commands from a pipe.
 * Exit codes are redis-cli's: 1 for wrong usage, for a failed connection, and with -e for an error reply.
 */
export async function cliCommand(argv: string[], io: CliIo): Promise<number> {
  const parsed = parseCliOptions(argv, io.env)
  switch (parsed.kind) {
    case 'help':
      io.stdout.write((await import('./cli-help.ts')).CLI_HELP)
      return 0
    case 'version':
      io.stdout.write(`${(await import('./version.ts')).versionLine()}\n`)
      return 0
    case 'refused':
      io.stderr.write(`${parsed.message}\n`)
      return 1
    case 'options':
      return run(parsed.options, io)
        .catch((error: unknown) => {
          if (!(error instanceof UnreadableFile || error instanceof BadArgument)) throw error
          io[error instanceof BadArgument ? error.stream : 'stderr'].write(`${error.message}\n`)
          return 1
        })
        .finally(() => parsed.options.target?.path.close())
  }
}

async function run(options: CliOptions, io: CliIo): Promise<number> {
  printWarnings(options, io)
  await completeOptions(options, io)
  if (options.tribSubcommand !== undefined)
    return (await import('./cli-cluster.ts')).runClusterManager(options.tribSubcommand, options, io)
  const format = replyFormat(options, io)
  const screen = cliScreen(io)
  const link = await openLink(options, screen)
  const readsLines = options.command.length === 0 && options.tool === undefined
  if (readsLines && io.stdin.isTTY === true)
    return (await import('./cli-interactive.ts')).interactiveSession({ options, io, link, format })
  const conversation = new Conversation({
    link,
    screen,
    format,
    interactive: readsLines,
    cluster: options.cluster,
    explain: io.isTty,
    db: options.db,
    failOnError: options.errorExitCode && !readsLines,
    showPushes: options.showPushes ?? io.isTty,
  })
  const trib: TribRunner = async (args, dialog) => {
    const [{ promptTrib }, { seeded }] = await Promise.all([
      import('./trib-prompt.ts'),
      import('../terminal/trib-line.ts'),
    ])
    return seeded(promptTrib(linkAccess(options), io.env, options.target?.productionName), link)(args, dialog)
  }
  const parts = {
    options,
    io,
    link,
    screen,
    conversation,
    runner: new LineRunner({ conversation, link, screen, reader: {}, trib }),
  }
  try {
    if (readsLines) return await (await import('./cli-piped.ts')).runPiped(parts)
    const code =
      options.tool === undefined
        ? await runOnce(parts)
        : await (await import('./cli-tool.ts')).runShellTool(options.tool, parts)
    return code || Number(conversation.hasLostTheWay)
  } finally {
    link.close()
  }
}

function printWarnings(options: CliOptions, io: CliIo): void {
  if (options.warnAboutPassword) {
    io.stderr.write(
      "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n",
    )
  }
  if (options.unusedUriParts.length > 0)
    io.stderr.write(`Warning: These parts of the URI are not used: ${options.unusedUriParts.join(', ')}.\n`)
  const unusedTlsWords = options.tls ? [] : options.given.filter((word) => TLS_DETAILS.includes(word))
  if (unusedTlsWords.length > 0)
    io.stderr.write(
      `Warning: Without --tls the connection is not encrypted, and these options are not used: ${unusedTlsWords.join(', ')}.\n`,
    )
}

/** Adds what the arguments do not hold: typed passwords, a saved connection, and whether the server is a cluster. */
async function completeOptions(options: CliOptions, io: CliIo): Promise<void> {
  if (options.askPassword)
    options.password = await (await import('./ask-password.ts')).askPassword(io, 'Please input password: ')
  if (options.askSentinelPassword)
    options.sentinelPassword = await (await import('./ask-password.ts')).askPassword(io, 'Password of the sentinels: ')
  if (givenWays(options.ways).length > 0) await (await import('./cli-ways.ts')).useWays(options, io)
  if (options.addressOrder !== undefined) setDefaultResultOrder(options.addressOrder)
  if (options.tool === 'eval' && options.cluster && !namesServers(options.ways) && !options.given.includes('-c')) {
    // Only a cluster redirects. Elsewhere a MOVED is the script's own reply, and the script has run.
    options.cluster = (await (await import('./cli-seed.ts')).askSeed(options))?.mode !== 'standalone'
  }
}

function replyFormat(options: CliOptions, io: CliIo): ReplyFormat {
  // redis-cli's own tests set FAKETTY to get the output of a terminal.
  const standard = io.isTty || io.env['FAKETTY'] !== undefined
  return {
    mode: options.mode ?? (standard ? 'standard' : 'raw'),
    elementDelimiter: bytesFromText(options.elementDelimiter),
    replyDelimiter: bytesFromText(options.replyDelimiter),
  }
}
