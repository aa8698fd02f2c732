import { describe, expect, it } from 'vitest'
import type { RespValue } from '../../../src-main/resp/reply-value.ts'
import {
  formatPush,
  formatReply,
  modeNamed,
  STANDARD_FORMAT,
  type OutputMode,
} from '../../../src-main/client/replies/reply-format.ts'
import { repliesWithText } from '../../../src-main/client/replies/verbatim-command.ts'

const bulk = (bytes: string): RespValue => ({ type: 'bulk', bytes })
const integer = (value: number): RespValue => ({ type: 'integer', value: BigInt(value) })
const array = (...items: RespValue[]): RespValue => ({ type: 'array', items })
const map = (...entries: [RespValue, RespValue][]): RespValue => ({ type: 'map', entries })
const MODES: readonly OutputMode[] = ['standard', 'raw', 'csv', 'json', 'quoted-json']

const NESTED = array(
  bulk('a'),
  array(integer(1), array()),
  map([bulk('k'), array(integer(2), integer(3))], [bulk('l'), array(array(integer(4)))]),
)

describe('a reply, as redis-cli prints it in each mode', () => {
  it.each<[RespValue, string, string, string, string, string]>([
    [{ type: 'simple', text: 'OK' }, 'OK\n', 'OK\n', '"OK"\n', '"OK"\n', '"OK"\n'],
    [
      { type: 'error', message: 'ERR "x"' },
      '(error) ERR "x"\n',
      'ERR "x"\n\n',
      'ERROR,"ERR \\"x\\""\n',
      'error:"ERR \\"x\\""\n',
      'error:"ERR \\\\"x\\\\""\n',
    ],
    [integer(-5), '(integer) -5\n', '-5\n', '-5\n', '-5\n', '-5\n'],
    [{ type: 'double', value: 1.5, text: '1.5' }, '(double) 1.5\n', '1.5\n', '1.5\n', '1.5\n', '1.5\n'],
    [{ type: 'bignum', text: '12' }, '(big number) 12\n', '12\n', '12\n', '12\n', '12\n'],
    [
      bulk('\xc3\xa9\n\x01'),
      '"\\xc3\\xa9\\n\\x01"\n',
      '\xc3\xa9\n\x01\n',
      '"\\xc3\\xa9\\n\\x01"\n',
      '"\xc3\xa9\\n\\u0001"\n',
      '"\\\\xc3\\\\xa9\\\\n\\\\x01"\n',
    ],
    [{ type: 'verbatim', format: 'txt', bytes: 'a b' }, 'a b\n', 'a b\n', '"a b"\n', '"a b"\n', '"a b"\n'],
    [{ type: 'nil' }, '(nil)\n', '\n', 'NULL\n', 'null\n', 'null\n'],
    [{ type: 'boolean', value: true }, '(true)\n', '(true)\n', 'true\n', 'true\n', 'true\n'],
    [array(), '(empty array)\n', '\n', '\n', '[]\n', '[]\n'],
    [map(), '(empty hash)\n', '\n', '\n', '{}\n', '{}\n'],
    [{ type: 'set', items: [] }, '(empty set)\n', '\n', '\n', '[]\n', '[]\n'],
    [{ type: 'push', items: [] }, '(empty push)\n', '\n', '\n', '[]\n', '[]\n'],
    [array(bulk('a'), { type: 'nil' }), '1) "a"\n2) (nil)\n', 'a\n\n', '"a",NULL\n', '["a",null]\n', '["a",null]\n'],
    [
      { type: 'set', items: [bulk('a'), bulk('b')] },
      '1~ "a"\n2~ "b"\n',
      'a\nb\n',
      '"a","b"\n',
      '["a","b"]\n',
      '["a","b"]\n',
    ],
    [
      map([bulk('k'), integer(1)], [integer(2), bulk('v')]),
      '1# "k" => (integer) 1\n2# (integer) 2 => "v"\n',
      'k 1\n2 v\n',
      '"k",1,2,"v"\n',
      '{"k":1,"2":"v"}\n',
      '{"k":1,"2":"v"}\n',
    ],
    [
      NESTED,
      '1) "a"\n2) 1) (integer) 1\n   2) (empty array)\n3) 1# "k" => \n      1) (integer) 2\n      2) (integer) 3\n   2# "l" => 1) 1) (integer) 4\n',
      'a\n1\n\nk 2\n3\nl 4\n',
      '"a",1,,"k",2,3,"l",4\n',
      '["a",[1,[]],{"k":[2,3],"l":[[4]]}]\n',
      '["a",[1,[]],{"k":[2,3],"l":[[4]]}]\n',
    ],
  ])('is right for %o', (reply, ...forms) => {
    expect(MODES.map((mode) => formatReply(reply, { ...STANDARD_FORMAT, mode }))).toEqual(forms)
    expect(formatReply(reply, { ...STANDARD_FORMAT, mode: 'table' })).toBe(forms[0])
  })

  it('numbers long lists in a column of their own', () => {
    const lines = formatReply(
      array(...Array.from({ length: 10 }, () => array(integer(1), integer(2)))),
      STANDARD_FORMAT,
    ).split('\n')
    expect([lines[0], lines[1], lines[18], lines[19]]).toEqual([
      ' 1) 1) (integer) 1',
      '    2) (integer) 2',
      '10) 1) (integer) 1',
      '    2) (integer) 2',
    ])
  })

  it('has the delimiters that were asked for, and none where a text is meant to be read', () => {
    const raw = { mode: 'raw' as const, elementDelimiter: ';', replyDelimiter: '!' }
    expect([
      formatReply(array(integer(1), integer(2)), raw),
      formatReply(bulk('a'), raw, true),
      formatReply(bulk('a'), STANDARD_FORMAT, true),
    ]).toEqual(['1;2!', 'a', 'a'])
  })

  it('knows its modes by name', () => {
    expect(['redis-cli', 'standard', 'raw', 'csv', 'json', 'quoted-json', 'table', 'xml'].map(modeNamed)).toEqual([
      'standard',
      'standard',
      'raw',
      'csv',
      'json',
      'quoted-json',
      'table',
      undefined,
    ])
  })
})

describe('what a server pushes', () => {
  const push = (...items: RespValue[]): RespValue => ({ type: 'push', items })
  it.each<[RespValue, string]>([
    [push(bulk('invalidate'), array(bulk('a'), bulk('b'))), "-> invalidate: 'a', 'b'\n"],
    [push(bulk('invalidate'), { type: 'nil' }), '1) "invalidate"\n2) (nil)\n'],
    [push(bulk('message'), array(bulk('a'))), '1) "message"\n2) 1) "a"\n'],
    [push(bulk('invalidate'), array(), array()), '1) "invalidate"\n2) (empty array)\n3) (empty array)\n'],
    [push(integer(1), array()), '1) (integer) 1\n2) (empty array)\n'],
  ])('is shown in a line of its own where keys became invalid (%o)', (reply, text) => {
    expect(formatPush(reply)).toBe(text)
  })
})

describe('replies that are texts to be read', () => {
  const isText = (line: string): boolean => repliesWithText(line.split(' '))

  it.each([
    'INFO',
    'info server',
    'lolwut',
    'debug htstats 0',
    'debug htstats-key k',
    'debug client-eviction',
    'memory malloc-stats',
    'memory doctor',
    'CLUSTER NODES',
    'cluster info',
    'client list',
    'client info',
    'latency graph command',
    'latency doctor',
    'proxy info',
  ])('are those of %s', (line) => {
    expect(isText(line)).toBe(true)
  })

  it.each([
    'get info',
    'debug object k',
    'memory usage k',
    'cluster slots',
    'cluster nodes x',
    'client id',
    'latency graph',
    'latency doctor x',
    'latency history x',
    'latency latest',
    'proxy config',
    'infos',
  ])('are not those of %s', (line) => {
    expect(isText(line)).toBe(false)
  })
})
