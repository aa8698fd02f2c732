import { runSlotscope } from './dispatch.ts'
import { givenArguments } from './given-arguments.ts'
import { processIo } from './io.ts'

/** What a shell reports of a process that SIGPIPE has ended. */
const BROKEN_PIPE_CODE = 141
/** trib must not leave a cluster in the midst of a change, and a server must not lose its data with its log. */
const OUTLIVING_COMMANDS = ['trib', 'node', 'sentinel']

let hasLostOutput = false

/**
 * If the reader of our output is gone (`slotscope … | head`), exits silently, as other command-line tools do. A command that had ended keeps its code.
 * Any other error, such as a full disk, fails the command.
 */
function handleWriteErrors(stream: NodeJS.WriteStream, goesOn: boolean): void {
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') {
      if (!hasLostOutput && stream === process.stdout)
        process.stderr.write(`slotscope: the output can't be written: ${error.message}\n`)
      hasLostOutput = true
    }
    if (!goesOn) process.exit(hasLostOutput ? 1 : (process.exitCode ?? BROKEN_PIPE_CODE))
  })
}

/** Exits as soon as all output is written, even if something would still keep the process alive. */
function finish(exitCode: number): void {
  process.exitCode = exitCode
  // A stream reports an error only after it has called back.
  const exit = (): void => void setImmediate(() => process.exit(hasLostOutput ? exitCode || 1 : exitCode))
  process.stdout.write('', () => process.stderr.write('', exit))
}

async function start(): Promise<void> {
  const argv = givenArguments()
  for (const stream of [process.stdout, process.stderr])
    handleWriteErrors(stream, OUTLIVING_COMMANDS.includes(argv[0] ?? ''))
  try {
    finish(await runSlotscope(argv, processIo()))
  } catch (error) {
    process.stderr.write(`slotscope: ${error instanceof Error ? error.message : String(error)}\n`)
    if (error instanceof Error && process.env['SLOTSCOPE_DEBUG'] !== undefined) process.stderr.write(`${error.stack}\n`)
    finish(1)
  }
}

void start()
