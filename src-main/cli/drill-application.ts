import { createInterface } from 'node:readline'
import type { Launch } from '../drills/stage/launch.ts'
import type { ServerGuard } from '../sandbox/hosts/server-guard.ts'
import type { CliIo } from './io.ts'
import { UserCommand } from './user-command.ts'

/** Runs the user's command for a drill. All its output goes to standard error, so that standard output holds only the result. */
export function launchOf(
  words: readonly string[],
  errorText: string | undefined,
  guard: ServerGuard,
  io: CliIo,
): Launch {
  return (environment) => {
    const output = errorText === undefined ? 2 : 'pipe'
    const command = new UserCommand(words, {
      // Python holds back what it prints to a pipe, and SIGTERM would end it with that unsaid.
      env: { PYTHONUNBUFFERED: '1', ...io.env, ...environment },
      guard,
      usesTerminal: false,
      stdio: ['ignore', output, output],
    })
    let lineCount = 0
    for (const input of command.outputs) {
      input.on('data', (chunk: Buffer) => io.stderr.write(chunk))
      createInterface({ input }).on('line', (line) => (lineCount += Number(line.includes(errorText!))))
    }
    return {
      ended: command.ended,
      get errorLines() {
        return errorText === undefined ? undefined : lineCount
      },
      stop: () => command.stop(),
    }
  }
}
