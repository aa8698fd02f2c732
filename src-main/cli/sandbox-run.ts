import { isatty } from 'node:tty'
import { environmentOf } from '../sandbox/environment.ts'
import type { ServerGuard } from '../sandbox/hosts/server-guard.ts'
import type { Sandbox } from '../sandbox/sandbox.ts'
import type { CliIo } from './io.ts'
import { refusedStart, sandboxOf, type StartOptions } from './sandbox-options.ts'
import { exitCodeOf, openGuard, UserCommand } from './user-command.ts'

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGUSR1', 'SIGUSR2'] as const
/** A terminal sends these to the whole group. */
const TYPED_SIGNALS: readonly NodeJS.Signals[] = ['SIGINT', 'SIGQUIT']

/** `slotscope sandbox run -- COMMAND`. @returns the command's exit code */
export async function runInSandbox(words: readonly string[], options: StartOptions, io: CliIo): Promise<number> {
  const guard = openGuard()
  const sandbox = sandboxOf(options, io)
  const usesTerminal = isatty(0)
  let command: UserCommand | undefined
  let cancelledBy: NodeJS.Signals | undefined
  const passOn = (signal: NodeJS.Signals): void => {
    if (command === undefined) {
      cancelledBy ??= signal
      void sandbox.stop()
    } else if (!usesTerminal || !TYPED_SIGNALS.includes(signal)) command.signal(signal)
  }
  for (const signal of SIGNALS) process.on(signal, passOn)
  try {
    const refusalCode = await sandbox.start().then(
      () => undefined,
      (failure: unknown) => refusedStart(failure, io),
    )
    if (cancelledBy !== undefined) return exitCodeOf(cancelledBy)
    if (refusalCode !== undefined) return refusalCode
    command = startCommand(words, sandbox, { guard, usesTerminal }, io)
    const { exitCode, failure } = await command.ended
    if (failure !== undefined) io.stderr.write(`slotscope sandbox: ${failure}\n`)
    return exitCode
  } finally {
    await command?.stop()
    await sandbox.stop()
    guard.close()
    for (const signal of SIGNALS) process.off(signal, passOn)
  }
}

function startCommand(
  words: readonly string[],
  sandbox: Sandbox,
  options: { guard: ServerGuard; usesTerminal: boolean },
  io: CliIo,
): UserCommand {
  const env = { ...io.env, ...environmentOf(sandbox) }
  return new UserCommand(words, { ...options, env, stdio: ['inherit', 'inherit', 'inherit'] })
}
