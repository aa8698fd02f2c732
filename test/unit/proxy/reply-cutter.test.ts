import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import type { RespValue } from '../../../src-main/resp/reply-value.ts'
import { decoded, encoded } from '../../../src-main/proxy/replies.ts'
import { elementsOf, ReplyCutter } from '../../../src-main/proxy/reply-cutter.ts'

const bytes = fc.string({ unit: fc.constantFrom('a', '\r', '\n', '$', '*', '\xff', '1'), maxLength: 12 })
const { value } = fc.letrec<{ value: RespValue }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom<RespValue>(
      { type: 'nil' },
      { type: 'simple', text: 'OK' },
      { type: 'error', message: 'ERR no' },
      { type: 'integer', value: -7n },
      { type: 'boolean', value: true },
      { type: 'double', value: 1.5, text: '1.5' },
      { type: 'bignum', text: '12' },
    ),
    bytes.map((text): RespValue => ({ type: 'bulk', bytes: text })),
    bytes.map((text): RespValue => ({ type: 'verbatim', format: 'txt', bytes: text })),
    fc
      .tuple(
        fc.constantFrom('array' as const, 'set' as const, 'push' as const),
        fc.array(tie('value'), { maxLength: 4 }),
      )
      .map(([type, items]): RespValue => ({ type, items })),
    fc
      .array(fc.tuple(tie('value'), tie('value')), { maxLength: 3 })
      .map((entries): RespValue => ({ type: 'map', entries })),
  ),
}))

function cut(stream: string, chunkBytes: number): string[] {
  const [cutter, replies] = [new ReplyCutter(), [] as string[]]
  for (let at = 0; at < stream.length; at += chunkBytes)
    cutter.push(stream.slice(at, at + chunkBytes), (reply) => replies.push(reply))
  return replies
}

it('cuts any replies apart, however the bytes arrive', async () => {
  await fc.assert(
    fc.property(
      fc.array(value, { maxLength: 5 }),
      fc.integer({ min: 1, max: 40 }),
      fc.constantFrom(2 as const, 3 as const),
      (values, chunkBytes, protocol) => {
        const replies = values.map((each) => encoded(each, protocol))
        expect(cut(replies.join(''), chunkBytes)).toEqual(replies)
        expect(replies.map(decoded)).toEqual(values)
      },
    ),
  )
})

it('keeps an attribute with the value that follows it, and takes a nil array for a whole reply', () => {
  const attributed = '|1\r\n+ttl\r\n:3\r\n$1\r\nx\r\n'
  expect(cut(`${attributed}*-1\r\n+OK\r\n`, 3)).toEqual([attributed, '*-1\r\n', '+OK\r\n'])
  expect(elementsOf('*2\r\n*1\r\n:1\r\n$-1\r\n')).toEqual(['*1\r\n:1\r\n', '$-1\r\n'])
})

it.each(['HTTP/1.1 400 Bad Request\r\n', '$x\r\n', `+${'a'.repeat(1_100_000)}`])(
  'refuses what is not RESP (%#)',
  (stream) => {
    expect(() => cut(stream, 65_536)).toThrow(expect.objectContaining({ name: 'ReplyProtocolError' }))
  },
)
