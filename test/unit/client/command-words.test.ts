import { describe, expect, it } from 'vitest'
import type { RespValue } from '../../../src-main/resp/reply-value.ts'
import { argumentText, commandText, replySummary } from '../../../src-main/client/commands/command-text.ts'
import { quotedText } from '../../../src-main/shared/quoting/quoted.ts'

describe('a command as it is kept', () => {
  it.each([
    ['AUTH secret', 'AUTH (hidden)'],
    ['auth ops secret', 'auth (hidden)'],
    ['ACL SETUSER ops on >secret ~*', 'ACL SETUSER ops (hidden)'],
    ['ACL GETUSER ops', 'ACL GETUSER ops'],
    ['CONFIG SET maxmemory 1 requirepass secret', 'CONFIG SET maxmemory 1 requirepass (hidden)'],
    ['CONFIG SET masterauth secret', 'CONFIG SET masterauth (hidden)'],
    ['CONFIG GET requirepass', 'CONFIG GET requirepass'],
    ['SENTINEL SET orders auth-pass secret', 'SENTINEL SET orders auth-pass (hidden)'],
    ['HELLO 3 AUTH ops secret SETNAME me', 'HELLO 3 AUTH (hidden) (hidden) SETNAME me'],
    ['HELLO 3', 'HELLO 3'],
    ['MIGRATE h 1 k 0 5 AUTH secret KEYS', 'MIGRATE h 1 k 0 5 AUTH (hidden) KEYS'],
    ['MIGRATE h 1 k 0 5 AUTH2 ops secret KEYS', 'MIGRATE h 1 k 0 5 AUTH2 (hidden) (hidden) KEYS'],
    ['SET auth secret', 'SET auth secret'],
  ])('has no password in it: %s', (line, text) => {
    expect(commandText(line.split(' '))).toBe(text)
  })

  it('shows every byte, in quotes where it must', () => {
    expect(['plain', '', 'a b', "it's", 'say "x"', 'a\\b', '\n\r\t\x00\xff'].map(argumentText)).toEqual([
      'plain',
      '""',
      '"a b"',
      '"it\'s"',
      '"say \\"x\\""',
      '"a\\\\b"',
      '"\\n\\r\\t\\x00\\xff"',
    ])
    expect(quotedText('a\x01'.repeat(300))).toBe(`"${'a\\x01'.repeat(300)}"`)
  })

  it('is cut after 200 characters', () => {
    const long = commandText(['SET', 'k', 'v'.repeat(300)])
    expect([long.length, long.at(-1), commandText(['x'.repeat(100), 'y'.repeat(99)]).length]).toEqual([200, '…', 200])
    expect(argumentText('v'.repeat(200))).toBe('v'.repeat(200))
    expect(argumentText('v'.repeat(201))).toBe(`"${'v'.repeat(200)}"`)
  })
})

describe('a reply in a few words', () => {
  const one: RespValue = { type: 'integer', value: 1n }
  it.each<[RespValue, string]>([
    [{ type: 'simple', text: 'OK' }, 'OK'],
    [{ type: 'bignum', text: '123' }, '123'],
    [{ type: 'double', value: 1.5, text: '1.5' }, '1.5'],
    [{ type: 'error', message: 'ERR \x1b' }, '(error) ERR \\x1b'],
    [one, '(integer) 1'],
    [{ type: 'bulk', bytes: 'a\n' }, '"a\\n"'],
    [{ type: 'verbatim', format: 'txt', bytes: 'x' }, '"x"'],
    [{ type: 'nil' }, '(nil)'],
    [{ type: 'boolean', value: true }, '(true)'],
    [{ type: 'boolean', value: false }, '(false)'],
    [{ type: 'map', entries: [[one, one]] }, '(1 pairs)'],
    [{ type: 'array', items: [one, one] }, '(2 items)'],
    [{ type: 'bulk', bytes: 'x'.repeat(80) }, `"${'x'.repeat(80)}"`],
    [{ type: 'bulk', bytes: 'x'.repeat(81) }, `"${'x'.repeat(80)}…"`],
    [{ type: 'simple', text: 'x'.repeat(81) }, `${'x'.repeat(80)}…`],
    [{ type: 'error', message: 'x'.repeat(81) }, `(error) ${'x'.repeat(80)}…`],
  ])('says what %o is', (reply, summary) => {
    expect(replySummary(reply)).toBe(summary)
  })
})
