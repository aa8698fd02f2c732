import { didYouMean } from '../shared/suggestion.ts'

/** One option in the style of redis-cli: how the help shows it (`-a, --pass <password>`), what it means, and what it sets. */
export type OptionRow<T> = readonly [usage: string, meaning: string, set: (options: T, value: string) => void]

/** The message says what is wrong, in redis-cli's words where it has some. */
export class BadOption extends Error {
  override readonly name = 'BadOption'
}

function namesOf<T>([usage]: OptionRow<T>): string[] {
  return usage.split(' <')[0]!.split(', ')
}

export function rowNamed<T>(rows: readonly OptionRow<T>[], word: string): OptionRow<T> | undefined {
  return rows.find((row) => namesOf(row).includes(word))
}

/** Applies the option at `words[at]`. @returns the place of the word after it and its value @throws BadOption */
export function readOption<T>(rows: readonly OptionRow<T>[], options: T, words: readonly string[], at: number): number {
  const word = words[at]!
  const row = rowNamed(rows, word)
  const next = at + (row?.[0].endsWith('>') === true ? 2 : 1)
  if (row === undefined || next > words.length) {
    throw new BadOption(
      [`Unrecognized option or bad number of args for: '${word}'`, didYouMean(word, rows.flatMap(namesOf)) ?? []]
        .flat()
        .join('\n'),
    )
  }
  row[2](options, words[at + 1] ?? '')
  return next
}

export function optionLines<T>(rows: readonly OptionRow<T>[]): string {
  return rows.map(([usage, meaning]) => `  ${usage.padEnd(29)}  ${meaning}`).join('\n')
}
