import type { Bytes } from '../shared/bytes.ts'
import { withoutMark } from '../shared/user-text.ts'
import { CommandBatch, MIN_BATCH } from '../terminal/command-batch.ts'
import { type LineCommand, readLineCommand } from '../terminal/line-command.ts'
import type { CliParts } from './cli-parts.ts'

/** From this duration on, redis-cli prints how long a command took. */
const SLOW_MS = 500

/**
 * Runs the commands on standard input, one a line, until its end or `quit`. Errors do not stop it (repl in redis-cli.c).
 * @returns the exit code: 1 if a command was not sent or got no answer, if a redirect was not followed, or if a transaction was left open
 */
export async function runPiped(parts: CliParts): Promise<number> {
  await parts.conversation.connect()
  await runLines(parts)
  if (parts.conversation.state.meansTransaction)
    parts.conversation.refuse('The input ends in the middle of a transaction. None of its commands has run.')
  return parts.conversation.hasLostTheWay ? 1 : 0
}

async function runLines(parts: CliParts): Promise<void> {
  const batch = new CommandBatch(parts.conversation, parts.link, parts.screen)
  for await (const lines of linesAsTheyCome(withoutMark(parts.io.stdin))) {
    for (const line of lines) {
      const command = readLineCommand(line)
      if (command.kind === 'nothing' || batch.take(command)) continue
      await batch.flush()
      if (command.kind === 'quit') return
      await runAlone(parts, command)
      if (parts.options.pipelines && lines.length >= MIN_BATCH) await batch.prepare()
    }
    // Whoever writes to us may wait for these replies.
    await batch.flush()
  }
}

async function runAlone({ conversation, runner, io }: CliParts, command: LineCommand): Promise<void> {
  const startedAt = performance.now()
  await runner.run(command)
  const elapsedMs = performance.now() - startedAt
  if (command.kind === 'command' && elapsedMs >= SLOW_MS && conversation.format.mode === 'standard')
    io.stdout.write(`(${(elapsedMs / 1000).toFixed(2)}s)\n`)
}

/** The whole lines of each chunk, without their newlines. The last line of the input may lack one. */
async function* linesAsTheyCome(input: AsyncIterable<Buffer>): AsyncGenerator<Bytes[]> {
  let unfinished = ''
  for await (const chunk of input) {
    const lines = chunk.toString('latin1').split('\n')
    lines[0] = unfinished + lines[0]!
    unfinished = lines.pop()!
    yield lines
  }
  yield [unfinished]
}
