import { expect, it } from 'vitest'
import { afterRerun, hasOnlyTimedOut } from '../../../tools/suite/results.ts'
import { hasPassed, summaryText } from '../../../tools/suite/summary.ts'

const fileWith = (...messages) => ({
  file: 'test/integration/a.test.ts',
  seconds: 1,
  passedCount: 2,
  skipped: [],
  failures: messages.map((message) => ({ name: 'moves', message })),
})
const runOf = (outcome, more = {}) => ({
  checks: [],
  tests: [{ files: [fileWith()], timedOut: [], errors: [], ...outcome }],
  lacking: [],
  isFull: false,
  seconds: 90,
  ...more,
})

it.each([
  'Test timed out in 120000ms.\nIf this is a long-running test',
  'Hook timed out in 120000ms.',
  "expect.poll() function didn't resolve in time.",
  'locator.click: Timeout 30000ms exceeded.\nCall log:',
  'Waited 25000 ms in vain until the cluster is ok; last: false',
])('a file may run again after: %s', (message) => {
  expect(hasOnlyTimedOut(fileWith(message))).toBe(true)
  expect(hasOnlyTimedOut(fileWith(message, 'expected 999 to be 1000'))).toBe(false)
})

it('no file runs again that has passed, or has a wrong value that mentions a timeout', () => {
  expect(hasOnlyTimedOut(fileWith())).toBe(false)
  expect(hasOnlyTimedOut(fileWith("expected 'Test timed out in 5ms' to be 'OK'"))).toBe(false)
})

it('no file runs again after a wait that has ended with a wrong value', () => {
  const message = "Waited 25000 ms in vain until it is back; last: AssertionError: expected null to be 'kept'"
  expect(hasOnlyTimedOut(fileWith(message))).toBe(false)
})

it('a test that has timed out must pass in the second run', () => {
  const first = fileWith('Test timed out in 5ms.')
  expect(afterRerun(first, { ...fileWith(), skipped: ['another'] }).failures).toEqual([])
  expect(afterRerun(first, { ...fileWith(), skipped: ['moves'] }).failures).toEqual(first.failures)
})

it('fails for a check, a test or an unhandled error, but not for a timeout that did not repeat', () => {
  expect(hasPassed(runOf({}, { checks: [{ name: 'lint', isOk: false, seconds: 1 }] }))).toBe(false)
  expect(hasPassed(runOf({ files: [fileWith('expected 1 to be 2')] }))).toBe(false)
  expect(hasPassed(runOf({ errors: ['Error: late'] }))).toBe(false)
  expect(hasPassed(runOf({ timedOut: [fileWith('Hook timed out in 1ms.')] }))).toBe(true)
})

it('ends with what ran, what was skipped and how to get it, and what failed', () => {
  const files = [{ ...fileWith('expected 1 to be 2\na\nb\nc\nd\ne'), skipped: ['rests'] }]
  const lacking = ['/x/bin/redis-8.8-server', 'zsh', '/x/bin/valkey-9.0-server', 'zsh']
  expect(summaryText(runOf({ files }, { lacking }))).toBe(`
Stages:
  integration: 2 passed, 1 failed, 1 skipped, in 1 files

Skipped, and how to get it:
  redis-8.8-server, valkey-9.0-server: test/tools/support/conda-servers.sh (needs micromamba)
  zsh: install it from your system's packages
  the long tests: npm run test:full

Failed:
  test/integration/a.test.ts > moves
      expected 1 to be 2
      b
      c
      d
      e

FAILED in 90 s.
`)
})
