import { createInterface } from 'node:readline'
import type { Launch } from '../drills/stage/launch.ts'
import type { ServerGuard } from '../sandbox/hosts/server-guard.ts'
import { withTimeout } from '../shared/timeout.ts'
import type { CliIo } from './io.ts'
import { openOutputPipe } from './output-pipe.ts'
import { UserCommand } from './user-command.ts'

/** A process that has left its group may keep the pipes open. */
const LAST_OUTPUT_MS = 2000

/** Runs the user's command for a drill. All its output goes to standard error, so that standard output holds only the result. */
export function launchOf(
  words: readonly string[],
  errorText: string | undefined,
  guard: ServerGuard,
  io: CliIo,
): Launch {
  return (environment) => {
    const pipes = errorText === undefined ? undefined : [openOutputPipe(), openOutputPipe()]
    const command = new UserCommand(words, {
      // Python holds back what it prints to a pipe, and SIGTERM would end it with that unsaid.
      env: { PYTHONUNBUFFERED: '1', ...io.env, ...environment },
      guard,
      usesTerminal: false,
      stdio: ['ignore', ...(pipes?.map((pipe) => pipe?.childFd ?? 'pipe') ?? [2, 2])],
    })
    let [lineCount, hasPrinted] = [0, false]
    let stopping: Promise<unknown> | undefined
    const outputs = [...command.outputs, ...(pipes ?? []).flatMap((pipe) => (pipe ? [pipe.read()] : []))]
    const closed = outputs.map((input) => {
      input.on('data', (chunk: Buffer) => {
        hasPrinted = true
        io.stderr.write(chunk)
      })
      const lines = createInterface({ input }).on('line', (line) => (lineCount += Number(line.includes(errorText!))))
      return new Promise((resolve) => lines.once('close', resolve))
    })
    return {
      ended: command.ended,
      get errorLines() {
        return errorText === undefined ? undefined : lineCount
      },
      get hasPrinted() {
        return hasPrinted
      },
      stop: async () =>
        void (await (stopping ??= command.stop().then(() => withTimeout(Promise.all(closed), LAST_OUTPUT_MS)))),
    }
  }
}
