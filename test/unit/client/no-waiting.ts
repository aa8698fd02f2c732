import { syncBuiltinESMExports } from 'node:module'
import timers from 'node:timers/promises'
import { afterEach, beforeEach } from 'vitest'

/**
 * Lets the pauses of the source take no time in the tests of a file. The answer tells how long each would have been in this test, in ms.
 * It works for modules that another file has loaded already, as vi.mock doesn't.
 */
export function withoutWaiting(): readonly number[] {
  const pauses: number[] = []
  const pause = async (
    ms?: number,
    _value?: unknown,
    options: { readonly signal?: AbortSignal | undefined } = {},
  ): Promise<void> => {
    pauses.push(ms ?? 0)
    await new Promise((resolve) => setImmediate(resolve))
    options.signal?.throwIfAborted()
  }
  const real = timers.setTimeout
  const use = (setTimeout: typeof real): void => {
    timers.setTimeout = setTimeout
    syncBuiltinESMExports()
  }
  beforeEach(() => {
    pauses.length = 0
    use(pause as typeof real)
  })
  afterEach(() => use(real))
  return pauses
}
