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
