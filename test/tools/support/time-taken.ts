/** Like redis-cli, a terminal says how long a slow command took. On a busy machine, any command may be slow. */
export function withoutTimesTaken(text: string): string {
  return text.replaceAll(/^\(\d+\.\d\ds\)(?:\n|$)/gm, '')
}
