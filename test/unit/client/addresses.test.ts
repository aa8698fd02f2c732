import { networkInterfaces } from 'node:os'
import { describe, expect, it } from 'vitest'
import type { RespValue } from '../../../src-main/resp/reply-value.ts'
import { formatAddress, isLoopback, parseAddress, sameAddress } from '../../../src-main/shared/address.ts'
import { isThisMachine } from '../../../src-main/shared/system/this-machine.ts'
import { NetworkPath } from '../../../src-main/client/transport/network-path.ts'
import { displayText, visibleText } from '../../../src-main/shared/quoting/display-text.ts'
import { SlotTable } from '../../../src-main/client/router/slot-table.ts'
import { MemoryNodes } from './memory-nodes.ts'

const at = (host: string, port = 1) => ({ host, port })

describe('an address', () => {
  it.each([
    ['redis:7000', at('redis', 7000)],
    ['::1:7000', at('::1', 7000)],
    ['[::1]:7000', at('::1', 7000)],
    ['[::1:7000', at('[::1', 7000)],
    ['a]:1', at('a]', 1)],
    [':1', at('', 1)],
    ['a:65535', at('a', 65535)],
    ['redis', undefined],
    ['redis:', undefined],
    ['redis:0', undefined],
    ['redis:65536', undefined],
    ['redis:123456', undefined],
    ['redis:7x', undefined],
    ['redis:x7', undefined],
  ])('is read at its last colon: %s', (text, address) => {
    expect(parseAddress(text)).toEqual(address)
  })

  it('is the same only with host and port', () => {
    expect([
      sameAddress(at('a'), at('a')),
      sameAddress(at('a'), at('b')),
      sameAddress(at('a'), at('a', 2)),
      formatAddress(at('::1', 7)),
    ]).toEqual([true, false, false, '::1:7'])
  })

  it.each([
    ['localhost', true],
    ['LocalHost', true],
    ['redis.localhost', true],
    ['::1', true],
    ['127.0.0.1', true],
    ['127.9.8.7', true],
    ['::ffff:127.0.0.1', true],
    ['localhost.test', false],
    ['notlocalhost', false],
    ['127.0.0.1.test', false],
    ['1127.0.0.1', false],
    ['10.0.0.1', false],
    ['::2', false],
  ])('is loopback or not: %s (%s)', (host, is) => {
    expect([isLoopback(host), isThisMachine(host)]).toEqual([is, is])
  })

  it('of one of our interfaces is this machine, but not seen through a tunnel', ({ skip }) => {
    const own = Object.values(networkInterfaces())
      .flat()
      .find((entry) => entry?.internal === false)?.address
    if (own === undefined) return skip('this machine has no network interface but loopback')
    const seeds = [at('127.0.0.1')]
    expect([isThisMachine(own), isLoopback(own)]).toEqual([true, false])
    expect([
      new NetworkPath({ seeds }).isForeign(at(own)),
      new MemoryNodes(() => undefined).path({ seeds }).isForeign(at(own)),
    ]).toEqual([false, true])
  })
})

describe('the way to nodes', () => {
  it('speaks TLS where it is told to', () => {
    expect([undefined, false, true, {}].map((tls) => new NetworkPath({ tls }).speaksTls)).toEqual([
      false,
      false,
      true,
      true,
    ])
  })

  it('knows no foreign machines without seeds, nor where one of them is elsewhere', () => {
    expect(
      [[], [at('127.0.0.1'), at('10.0.0.1')], [at('127.0.0.1')]].map((seeds) =>
        new NetworkPath({ seeds }).isForeign(at('224.0.0.7')),
      ),
    ).toEqual([false, false, true])
  })

  it('ends with its tunnel', () => {
    const nodes = new MemoryNodes(() => undefined)
    nodes.path().close()
    new NetworkPath({}).close()
    expect(nodes.isClosed).toBe(true)
  })
})

describe('text of a server', () => {
  it('is shown with all that cannot be seen', () => {
    expect(displayText('caf\xc3\xa9 \xe2\x80\xae\x00', 50)).toEqual({ text: 'café \\u{202e}\\u{0}', isExact: false })
    expect([displayText('a\\b', 50), displayText('\xff\\\x01a', 50)]).toEqual([
      { text: 'a\\b', isExact: true },
      { text: '\\xff\\\\\\x01a', isExact: false },
    ])
    expect([displayText('abcd', 4), displayText('abcde', 4)]).toEqual([
      { text: 'abcd', isExact: true },
      { text: 'abcd…', isExact: false },
    ])
    expect(displayText('\xe9\x94\xae'.repeat(9), 8)).toEqual({ text: `${'键'.repeat(8)}…`, isExact: false })
    expect([visibleText('a\u2028b\x1b'), visibleText('x'.repeat(600)).length]).toEqual(['a\\u{2028}b\\u{1b}', 512])
  })
})

describe('a slot table', () => {
  const bulk = (bytes: string): RespValue => ({ type: 'bulk', bytes })
  const integer = (value: number): RespValue => ({ type: 'integer', value: BigInt(value) })
  const array = (...items: RespValue[]): RespValue => ({ type: 'array', items })
  const node = (host: RespValue, port: RespValue, ...id: RespValue[]): RespValue => array(host, port, ...id)
  const loaded = (...rows: RespValue[]): SlotTable => {
    const cache = new SlotTable()
    expect(cache.load(array(...rows), 'asked')).toBe(true)
    return cache
  }

  it('is what CLUSTER SLOTS says, an unnamed host being the one that was asked', () => {
    const cache = loaded(
      array(
        integer(0),
        integer(1),
        node(bulk(''), integer(1), bulk('id-1')),
        node(bulk('r'), integer(9), bulk('id-9')),
      ),
      array(integer(2), integer(2), node({ type: 'nil' }, integer(2))),
      array(integer(3), integer(99_999), node(bulk('?'), integer(3), bulk('id-3'))),
    )
    expect([0, 1, 2, 3, 16383].map((slot) => cache.ownerOf(slot)?.port)).toEqual([1, 1, 2, 3, 3])
    expect(cache.nodes()).toEqual([at('asked', 1), at('r', 9), at('asked', 2), at('asked', 3)])
    expect([cache.nodeIdAt(at('r', 9)), cache.nodeIdAt(at('asked', 2)), cache.nodeIdAt(at('x', 2))]).toEqual([
      'id-9',
      undefined,
      undefined,
    ])
  })

  it.each<[string, RespValue]>([
    ['a slot that is no number', array(bulk('0'), integer(5), node(bulk('a'), integer(1)))],
    ['an end that is no number', array(integer(0), bulk('5'), node(bulk('a'), integer(1)))],
    ['a port that is no number', array(integer(0), integer(5), node(bulk('a'), bulk('1')))],
    ['port 0', array(integer(0), integer(5), node(bulk('a'), integer(0)))],
    ['a port beyond all', array(integer(0), integer(5), node(bulk('a'), integer(65_536)))],
    ['no node', array(integer(0), integer(5))],
    ['nothing', bulk('x')],
  ])('leaves out a row with %s', (_, row) => {
    const cache = loaded(row, array(integer(7), integer(7), node(bulk('b'), integer(65_535))))
    expect([cache.ownerOf(0), cache.ownerOf(7)]).toEqual([undefined, at('b', 65_535)])
  })

  it('stays as it is where the reply is none, and begins anew where it is one', () => {
    const cache = loaded(array(integer(0), integer(5), node(bulk('a'), integer(1))))
    expect([cache.load({ type: 'error', message: 'ERR' }, 'x'), cache.ownerOf(0)]).toEqual([false, at('a')])
    expect([cache.load(array(), 'x'), cache.ownerOf(0), cache.nodes()]).toEqual([true, undefined, []])
  })

  it('learns from redirects, once, and may be written over', () => {
    const cache = loaded(array(integer(0), integer(5), node(bulk('a'), integer(1), bulk('id'))))
    expect([
      cache.learn(3, at('a')),
      cache.learn(3, at('b')),
      cache.learn(3, at('b')),
      cache.learn(9, at('a')),
    ]).toEqual([
      undefined,
      { slot: 3, before: at('a'), after: at('b') },
      undefined,
      { slot: 9, before: undefined, after: at('a') },
    ])
    cache.rewrite((slot, owner) => (slot < 4 ? owner : undefined))
    expect([2, 3, 4, 9].map((slot) => cache.ownerOf(slot)?.host)).toEqual(['a', 'b', undefined, undefined])
  })
})
