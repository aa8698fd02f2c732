import { runSlotscope } from './dispatch.ts'
import { givenArguments } from './given-arguments.ts'
import { processIo } from './io.ts'

/** What a shell reports of a process that SIGPIPE has ended. */
const BROKEN_PIPE_CODE = 141
/** trib must not leave a cluster in the midst of a change, and a server must not lose its data with its log. */
const OUTLIVING_COMMANDS = ['trib', 'node', 'sentinel']

/** If the reader of our output is gone (`slotscope … | head`), exits silently, as other command-line tools do. A command that had ended keeps its code. */
function handleBrokenPipe(stream: NodeJS.WriteStream, goesOn: boolean): void {
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error
    if (!goesOn) process.exit(process.exitCode ?? BROKEN_PIPE_CODE)
  })
}

/** Exits as soon as all output is written, even if something would still keep the process alive. */
function finish(exitCode: number): void {
  process.exitCode = exitCode
  process.stdout.write('', () => process.stderr.write('', () => process.exit()))
}

async function start(): Promise<void> {
  const argv = givenArguments()
  for (const stream of [process.stdout, process.stderr])
    handleBrokenPipe(stream, OUTLIVING_COMMANDS.includes(argv[0] ?? ''))
  try {
    finish(await runSlotscope(argv, processIo()))
  } catch (error) {
    process.stderr.write(`slotscope: ${error instanceof Error ? error.message : String(error)}\n`)
    if (error instanceof Error && process.env['SLOTSCOPE_DEBUG'] !== undefined) process.stderr.write(`${error.stack}\n`)
    finish(1)
  }
}

void start()
