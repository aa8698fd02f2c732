import { expect } from 'vitest'
import { run } from '../../../tools/support/program.ts'

/** How each option of a real tool compares with ours. */
export class OptionTable {
  private readonly verdicts = new Map<string, Set<string>>()

  /** @param difference why the two are not equal */
  note(words: readonly string[], difference?: string): void {
    for (const word of words)
      this.verdicts.set(word, (this.verdicts.get(word) ?? new Set<string>()).add(difference ?? 'equal'))
  }

  /** Prints a row for each option in the tool's own help. Fails if one was not run. */
  async print(title: string, program: string, helpArguments: readonly string[], form: RegExp): Promise<void> {
    const { stdout, stderr } = await run(program, helpArguments)
    const options = [...new Set(Array.from((stdout + stderr).matchAll(form), (match) => match[1]!))]
    process.stdout.write(
      `\n${title}: ${options.length} rows\n${options.map((option) => `  ${option.padEnd(42)} ${[...(this.verdicts.get(option) ?? [])].join('; ')}\n`).join('')}`,
    )
    expect(options.length).toBeGreaterThan(30)
    expect(options.filter((option) => !this.verdicts.has(option))).toEqual([])
  }
}
