import type { Bytes } from '../../shared/bytes.ts'
import type { ToolRun } from './tool.ts'

/** What --pipe counts and says, for one server and for a cluster. */
export class PipeTally {
  replyCount = 0
  private errorCount = 0
  private readonly run: ToolRun

  constructor(run: ToolRun) {
    this.run = run
  }

  error(line: Bytes): void {
    this.errorCount++
    this.run.problem(`${line}\n`)
  }

  showProgress(): void {
    this.run.progress(this.text)
  }

  allSent(): void {
    this.run.print('All data transferred. Waiting for the last reply...\n')
  }

  allAnswered(): void {
    this.run.print('Last reply received from server.\n')
  }

  /** Prints the last line. @returns the exit code */
  finish(): number {
    this.run.print(`${this.text}\n`)
    return this.errorCount > 0 ? 1 : 0
  }

  private get text(): string {
    return `errors: ${this.errorCount}, replies: ${this.replyCount}`
  }
}
