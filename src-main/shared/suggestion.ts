/** The known word that was probably meant: one that starts with what was typed, or is at most two edits away (Levenshtein distance). */
export function nearestWord(typed: string, known: Iterable<string>): string | undefined {
  let best: string | undefined
  let bestDistance = 3
  for (const word of known) {
    const distance = typed.length > 1 && word.startsWith(typed) ? 0 : editDistance(typed, word)
    if (distance >= bestDistance || distance >= word.length) continue
    best = word
    bestDistance = distance
  }
  return best
}

function editDistance(from: string, to: string): number {
  let previous = Array.from({ length: to.length + 1 }, (_, column) => column)
  for (let row = 1; row <= from.length; row++) {
    const current = [row]
    for (let column = 1; column <= to.length; column++) {
      const replaced = previous[column - 1]! + (from[row - 1] === to[column - 1] ? 0 : 1)
      current.push(Math.min(replaced, previous[column]! + 1, current[column - 1]! + 1))
    }
    previous = current
  }
  return previous[to.length]!
}

/** `Did you mean --scan?` for a mistyped option or subcommand. Short options are all alike, so they get none. */
export function didYouMean(typed: string, known: readonly string[]): string | undefined {
  const nearest =
    typed.length > 3 && !known.includes(typed)
      ? nearestWord(
          typed,
          known.filter((word) => word.length > 2),
        )
      : undefined
  return nearest && `Did you mean ${nearest}?`
}
