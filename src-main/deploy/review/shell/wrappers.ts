/** Programs that run the rest of their words, and the number of their own operands. */
export const WRAPPERS: ReadonlyMap<string, number> = new Map([
  ['sudo', 0],
  ['nohup', 0],
  ['env', 0],
  ['time', 0],
  ['tini', 0],
  ['dumb-init', 0],
  ['setsid', 0],
  ['command', 0],
  ['gosu', 1],
  ['su-exec', 1],
  ['timeout', 1],
])

/** The variables that a wrapper sets, and the command that it runs. */
export function unwrapped(
  name: string,
  args: readonly string[],
): { readonly assignments: string[]; readonly words: string[] } {
  const rest = [...args]
  const assignments: string[] = []
  while (/^-|^\w+=/.test(rest[0] ?? '')) {
    const word = rest.shift()!
    if (word === '-u' || word === '-s') rest.shift()
    if (!word.startsWith('-')) assignments.push(word)
  }
  return { assignments, words: rest.slice(WRAPPERS.get(name)) }
}
