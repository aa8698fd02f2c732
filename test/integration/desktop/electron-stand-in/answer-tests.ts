import * as electron from './electron.ts'

/** A function of a test, to be run where the app runs: what Playwright's `ElectronApplication.evaluate` does. */
export interface Question {
  readonly id: number
  readonly source: string
  readonly argument: unknown
}

export type Answer =
  { readonly id: number; readonly value: unknown } | { readonly id: number; readonly problem: string }

/** Runs what the tests send, and sends back what it gives. */
export function answerTests(): void {
  if (process.send === undefined) return
  process.on('message', (question: Question) => void answer(question))
  // The tests' line must not keep the app alive.
  process.channel?.unref()
}

async function answer({ id, source, argument }: Question): Promise<void> {
  let reply: Answer
  try {
    const ask = new Function(`return (${source})`)() as (module: typeof electron, argument: unknown) => unknown
    reply = { id, value: await ask(electron, argument) }
  } catch (error) {
    reply = { id, problem: error instanceof Error ? (error.stack ?? error.message) : String(error) }
  }
  process.send?.(reply)
}
