import timers from 'node:timers'
import { SandboxRefusal } from '../sandbox/refusal.ts'
import type { Turn } from './turn.ts'

/* What differs between vitest, jest, mocha and node:test. */

type Hook<Limit> = (run: () => Promise<unknown>, limit: Limit) => unknown

export type RunnerHooks =
  | { readonly beforeAll: Hook<number>; readonly beforeEach: Hook<number>; readonly afterAll: Hook<number> }
  | {
      readonly before: Hook<{ timeout: number }>
      readonly beforeEach: Hook<{ timeout: number }>
      readonly after: Hook<{ timeout: number }>
    }

/** What vitest and node:test give a hook. jest gives nothing, and runs no such hook for tests that run at once. */
interface TestContext {
  readonly onTestFinished?: (run: () => void) => void
  readonly after?: (run: () => void) => void
}

interface MochaContext {
  readonly timeout?: (limitMs: number) => void
}

/** jest gives this to every module that it loads. */
declare const jest: { isEnvironmentTornDown?(): boolean } | undefined

/** A file may have to wait for all others. This is the longest time that a timer takes. */
const TURN_TIMEOUT_MS = 2 ** 31 - 1
const HOOK_TIMEOUT_MS = 120_000
/** For the hooks that run after ours, where nothing tells us that they are done. */
const LAST_HOOKS_MS = 10_000
const LOOK_EVERY_MS = 10

/** Taken now, before a test fakes them. */
const { setInterval, clearInterval } = timers

/** @throws SandboxRefusal BAD_OPTIONS if these are no hooks */
export function hookInto(hooks: RunnerHooks, turn: Turn, cleansBetweenTests: boolean): void {
  const { first, each, last } = namesOf(hooks)
  first(async () => {
    await turn.begin()
    // vitest calls this after all other hooks of the file.
    return () => turn.end()
  }, TURN_TIMEOUT_MS)
  each(cleansBetweenTests ? cleanerOf(turn) : () => turn.begin(), TURN_TIMEOUT_MS)
  last(async () => {
    await turn.finish()
    endAfterLastHook(turn)
  }, HOOK_TIMEOUT_MS)
}

function namesOf(hooks: RunnerHooks): Record<'first' | 'each' | 'last', Hook<number>> {
  const has = (...names: string[]): boolean =>
    names.every((name) => typeof (hooks as Record<string, unknown> | undefined)?.[name] === 'function')
  if (!has('beforeAll', 'beforeEach', 'afterAll') && !has('before', 'beforeEach', 'after')) {
    throw new SandboxRefusal(
      'BAD_OPTIONS',
      "useSandbox() first takes the runner's hooks: { beforeAll, beforeEach, afterAll } of vitest or jest, or { before, beforeEach, after } of node:test or mocha",
    )
  }
  if ('beforeAll' in hooks) return { first: hooks.beforeAll, each: hooks.beforeEach, last: hooks.afterAll }
  const inMs =
    (hook: Hook<{ timeout: number }>): Hook<number> =>
    (run, timeout) =>
      // mocha takes no options, and would call a function with a parameter as one with a callback.
      hook(
        function (this: MochaContext | undefined, ...context: []) {
          if (typeof this?.timeout === 'function') this.timeout(timeout)
          return run(...context)
        },
        { timeout },
      )
  return { first: inMs(hooks.before), each: inMs(hooks.beforeEach), last: inMs(hooks.after) }
}

/** Cleans before a test, but not under another one: tests may run at once, and node:test also calls the hook for the subtests of a test. */
function cleanerOf(turn: Turn): () => Promise<void> {
  let running = 0
  let cleaned: Promise<void> | undefined
  return async function () {
    // eslint-disable-next-line prefer-rest-params -- jest takes a parameter for a callback that it must wait for, and vitest for a list of fixtures.
    const context = arguments[0] as TestContext | undefined
    if (running === 0) cleaned = turn.clean()
    const atItsEnd = context?.onTestFinished ?? context?.after
    if (atItsEnd !== undefined) {
      running++
      atItsEnd.call(context, () => void running--)
    }
    await cleaned
  }
}

/**
 * jest and node:test run the file's own last hooks after ours, and those may still write. So the turn lasts until jest is done with the file,
 * or until node:test's process for it ends.
 */
function endAfterLastHook(turn: Turn): void {
  let waitedMs = 0
  const timer = setInterval(() => {
    waitedMs += LOOK_EVERY_MS
    const isOver =
      typeof jest !== 'undefined' && jest.isEnvironmentTornDown !== undefined
        ? jest.isEnvironmentTornDown()
        : waitedMs >= LAST_HOOKS_MS
    if (isOver) turn.end()
    if (!turn.isOn) clearInterval(timer)
  }, LOOK_EVERY_MS).unref()
}
