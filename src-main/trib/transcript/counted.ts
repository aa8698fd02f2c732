/** "1 slot", "2 slots". Lines that redis-cli prints too don't use this, because scripts read them: there it is "1 slots". */
export function counted(count: number, word: string): string {
  return `${count} ${word}${count === 1 ? '' : 's'}`
}
