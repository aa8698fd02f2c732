import { colorLine } from '../trib/transcript/color.ts'
import type { TribConsole } from '../trib/command-line/console.ts'
import { wantsColor, type CliIo } from './io.ts'
import { Questions } from './trib-questions.ts'
import { untilSignalled } from './until-signalled.ts'

/** The streams of this process. During an operation SIGINT stops at a safe point; before that it ends the process. */
export function processConsole(io: CliIo): TribConsole & { close(): void } {
  const questions = new Questions(io)
  let openQuestion = ''
  /** Work may go on while a question waits. On a terminal, the question stays below what is printed meanwhile. */
  const aroundQuestion = (write: () => void): void => {
    if (openQuestion !== '') io.stdout.write(io.isTty ? '\r\x1b[K' : '\n')
    write()
    if (io.isTty) io.stdout.write(openQuestion)
    else openQuestion = ''
  }
  return {
    print: (line) => aroundQuestion(() => io.stdout.write(`${line}\n`)),
    problem: (line) => aroundQuestion(() => io.stderr.write(`${line}\n`)),
    paint: wantsColor(io) ? colorLine : (line) => line,
    async ask(question) {
      openQuestion = question
      const answer = await questions.ask(question)
      openQuestion = ''
      return answer
    },
    hasTerminal: () => io.stdin.isTTY === true,
    onStop: stopOnSignal,
    env: io.env,
    close: () => questions.close(),
  }
}

function stopOnSignal(stop: () => void): () => void {
  const { signalled, cancel } = untilSignalled()
  let isCancelled = false
  void signalled.then(() => {
    if (!isCancelled) stop()
  })
  return () => {
    isCancelled = true
    cancel()
  }
}
