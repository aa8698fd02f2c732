/** `npm run test:full` sets SLOTSCOPE_FULL=1: every server kind, language and theme, and the long randomized runs. */
export const IS_FULL = process.env['SLOTSCOPE_FULL'] === '1'

/** The first value in `npm test`, the second in `npm run test:full`. */
export function byTier<T>(quick: T, full: T): T {
  return IS_FULL ? full : quick
}

/** All of them in `npm run test:full`. In `npm test` only `quick`, which names those whose behaviour differs for this test. */
export function variants<const T>(all: readonly T[], ...quick: readonly T[]): readonly T[] {
  return IS_FULL ? all : all.filter((one) => quick.includes(one))
}

/** How much of a randomized test runs: the number in the environment variable, or else that of the tier. */
export function amount(variable: string, quick: number, full: number): number {
  return Number(process.env[variable] ?? byTier(quick, full))
}

/** For a file that vitest.config.ts runs once for each kind in the full tier: the kind of this run. */
export function kindsOfRun<T extends string>(kinds: readonly T[]): readonly T[] {
  const only = process.env['SLOTSCOPE_ONLY_KIND']
  return only === undefined ? kinds : kinds.filter((kind) => kind === only)
}
