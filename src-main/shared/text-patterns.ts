/** Matches what any of the patterns matches, so that a long list of alternatives can span lines. Their flags must agree. */
export function anyOf(first: RegExp, ...others: readonly RegExp[]): RegExp {
  return new RegExp([first, ...others].map(({ source }) => source).join('|'), first.flags)
}
