import { type ChildProcess, spawn } from 'node:child_process'
import { onTestFinished } from 'vitest'
import { builtSlotscope } from '../../../tools/support/program.ts'
import { until } from '../../../tools/support/until.ts'

/** `slotscope trib …` with somebody at its console. */
export class ImportProcess {
  output = ''
  private readonly child: ChildProcess
  private readonly ended: Promise<number | null>

  constructor(args: readonly string[], dataHome: string) {
    this.child = spawn(process.execPath, [builtSlotscope(), 'trib', ...args], {
      env: { ...process.env, XDG_DATA_HOME: dataHome, NO_COLOR: '1' },
    })
    for (const stream of [this.child.stdout!, this.child.stderr!])
      stream.setEncoding('utf8').on('data', (text: string) => (this.output += text))
    this.child.stdin!.on('error', () => undefined) // A program that has ended reads no more.
    this.ended = new Promise((resolve) => this.child.on('close', resolve))
    // One that a failed test has left would keep others from the cluster.
    onTestFinished(() => void this.child.kill('SIGKILL'))
  }

  async says(words: string, timeoutMs = 30_000): Promise<void> {
    await until(`it says "${words}"`, () => this.output.includes(words), timeoutMs).catch((error: unknown) => {
      throw new Error(`${String(error)}; it has said ${this.output}`)
    })
  }

  answer(line: string): void {
    this.child.stdin!.write(`${line}\n`)
  }

  /** The name for resume and rollback. */
  get operation(): string | undefined {
    return /trib (?:resume|rollback) (\S+)/.exec(this.output)?.[1]
  }

  async end(signal?: NodeJS.Signals): Promise<number | null> {
    if (signal !== undefined) this.child.kill(signal)
    return this.ended
  }
}
