/** Enough lines for a long working day. redis-cli keeps 100. */
const DEFAULT_CAPACITY = 1000
/** Longer lines are not kept. Nobody wants to edit them again, and a thousand of them would fill the memory. */
const MAX_CHARS = 64 * 1024

/** The newest lines entered, oldest first. Must not contain secrets, so callers check `isSecretLine` first. */
export class History {
  private readonly lines: string[] = []
  private readonly capacity: number

  constructor(capacity = DEFAULT_CAPACITY) {
    this.capacity = capacity
  }

  get length(): number {
    return this.lines.length
  }

  /** The line `back` steps ago, where 1 is the newest; undefined if there are not so many. */
  at(back: number): string | undefined {
    return back < 1 ? undefined : this.lines[this.lines.length - back]
  }

  /** Adds a line, unless it is empty, repeats the newest one or is too long. Drops the oldest if full. @returns whether it was added */
  add(line: string): boolean {
    if (line === '' || line === this.at(1) || line.length > MAX_CHARS) return false
    this.lines.push(line)
    if (this.lines.length > this.capacity) this.lines.shift()
    return true
  }

  /** Finds the next line that contains `text`, starting `back` steps ago. @returns how many steps ago it is; undefined if there is none */
  search(text: string, back: number, direction: 'older' | 'newer'): number | undefined {
    const step = direction === 'older' ? 1 : -1
    for (let at = back; at >= 1 && at <= this.lines.length; at += step) {
      if (this.at(at)!.includes(text)) return at
    }
    return undefined
  }

  entries(): readonly string[] {
    return this.lines
  }
}
