import { chai, expect } from 'vitest'
import { english, isCoded } from '../../../src-main/shared/message.ts'

/* Assertions read a message as its English text. Without this, `.not.toContain('secret')` would pass for any message. */

const read = (value: unknown): unknown => (isCoded(value) ? english(value) : value)

/** One level only, since the comparison goes down by itself. */
function withEnglishFields(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return value
  if (isCoded(value)) return english(value)
  if (Array.isArray(value)) return value.some(isCoded) ? value.map(read) : value
  const entries = Object.entries(value)
  if (!entries.some(([, field]) => isCoded(field))) return value
  const fields = Object.fromEntries(entries.map(([name, field]) => [name, read(field)]))
  return value instanceof Error ? { ...fields, message: value.message } : fields
}

const INSTALLED = Symbol.for('slotscope.message-matchers')

// A setup file runs again before each test file of a worker.
if (!(INSTALLED in globalThis)) {
  Object.assign(globalThis, { [INSTALLED]: true })
  expect.addEqualityTesters([
    function (actual, expected, testers) {
      const [one, other] = [withEnglishFields(actual), withEnglishFields(expected)]
      return Object.is(one, actual) && Object.is(other, expected) ? undefined : this.equals(one, other, testers)
    },
  ])
  for (const sample of [expect.stringContaining(''), expect.stringMatching('')]) {
    const kind = Object.getPrototypeOf(sample)
    const matches = kind.asymmetricMatch
    kind.asymmetricMatch = function (actual: unknown) {
      return matches.call(this, read(actual))
    }
  }
  for (const name of ['toBe', 'toEqual', 'toMatch', 'toContain', 'toContainEqual'])
    chai.Assertion.overwriteMethod(
      name,
      (matcher) =>
        function (this: object, ...args: unknown[]) {
          const actual = chai.util.flag(this, 'object')
          const isList = name.startsWith('toContain') && Array.isArray(actual)
          chai.util.flag(this, 'object', isList ? actual.map(read) : read(actual))
          return matcher.apply(this, args.map(read))
        },
    )
}
