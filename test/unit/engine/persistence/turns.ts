/** What was put off until pending input and output had their turn; it runs when a test says so. */
export class Turns {
  private readonly waiting: (() => void)[] = []

  readonly soon = (run: () => void): void => void this.waiting.push(run)

  /** Runs what has waited longest; false when nothing does. */
  next(): boolean {
    const run = this.waiting.shift()
    run?.()
    return run !== undefined
  }

  finish(): void {
    while (this.next());
  }

  /** Lets turns go by until something holds. @throws when nothing is left to wait for */
  until(holds: () => boolean): void {
    while (!holds()) if (!this.next()) throw new Error('nothing more happens')
  }
}
