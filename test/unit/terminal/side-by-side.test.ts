import { describe, expect, it } from 'vitest'
import type { RespValue } from '../../../src-main/resp/reply-value.ts'
import { ConnectFailure } from '../../../src-main/client/connect-failure.ts'
import type { NodeAddress } from '../../../src-main/shared/address.ts'
import { factsOf } from '../../../src-main/terminal/broadcast/answer-facts.ts'
import { broadcast, listTargetNodes } from '../../../src-main/terminal/broadcast/broadcast.ts'
import type { TargetNode } from '../../../src-main/terminal/broadcast/node-roll.ts'
import { mayChange, notForSeveral } from '../../../src-main/terminal/broadcast/precaution.ts'
import { formatTable } from '../../../src-main/terminal/tables/reply-table.ts'
import type { TerminalLink } from '../../../src-main/terminal/terminal-link.ts'
import { textFromBytes } from '../../../src-main/shared/text.ts'

const bulk = (bytes: string): RespValue => ({ type: 'bulk', bytes })
const integer = (value: number): RespValue => ({ type: 'integer', value: BigInt(value) })
const array = (...items: RespValue[]): RespValue => ({ type: 'array', items })
const map = (...entries: [RespValue, RespValue][]): RespValue => ({ type: 'map', entries })
const error = (message: string): RespValue => ({ type: 'error', message })
const words = (line: string): string[] => line.split(' ')
const nodes = (count: number): TargetNode[] =>
  Array.from({ length: count }, (_, i) => ({ nodeId: String(i), host: 'redis', port: i + 1, role: 'primary' }))
const link = (more: Partial<TerminalLink>): TerminalLink =>
  ({ address: { host: 'redis', port: 1 }, ...more }) as TerminalLink

describe('one command at many nodes', () => {
  it('waits its turn where there are more than may be asked at once, and keeps their order', async () => {
    let running = 0
    let most = 0
    const sendBeside = async (
      { port }: NodeAddress,
      args: readonly string[],
      timeoutMs: number,
    ): Promise<RespValue> => {
      most = Math.max(most, ++running)
      await new Promise(setImmediate)
      running--
      if (port === 7) throw new ConnectFailure('unreachable', { host: 'redis', port }, 'Connection refused')
      return bulk(`${port} ${args.join(' ')} ${timeoutMs}`)
    }
    const { rows, command, target } = await broadcast(link({ sendBeside }), nodes(40), 'all', ['echo', 'x\x1b'])
    expect([most, command, target, rows.length]).toEqual([32, 'echo x\\x1b', 'all', 1])
    expect(rows[0]!.cells.slice(5, 8)).toEqual([
      '6 echo x\\x1b 30000',
      'Could not connect to Redis at redis:7: Connection refused',
      '8 echo x\\x1b 30000',
    ])
  })

  it('keeps to what can be looked through', async () => {
    const answer = array(...Array.from({ length: 2003 }, () => integer(1)), bulk('x'.repeat(3000)))
    const many = await broadcast(link({ sendBeside: async () => answer }), nodes(1), 'all', ['x'.repeat(3000)])
    expect([many.rows.length, many.cutRowCount, many.command.length]).toEqual([2000, 4, 2000])
    const long = await broadcast(link({ sendBeside: async () => bulk('x'.repeat(2001)) }), nodes(1), 'all', ['x'])
    expect(long.rows[0]!.cells).toEqual([`${'x'.repeat(1999)}…`])
    await expect(
      broadcast(link({ sendBeside: () => Promise.reject(new TypeError('a bug')) }), nodes(1), 'all', ['x']),
    ).rejects.toThrow('a bug')
  })

  it('needs nodes that have an address', async () => {
    const ask = async (): Promise<RespValue> => bulk(`${'a'.repeat(40)} :0@0 master,noaddr - 0 0 0 connected`)
    await expect(listTargetNodes(link({ ask }), 'all')).rejects.toThrow(
      'CLUSTER NODES lists no node that can be asked.',
    )
  })
})

describe('what an answer says', () => {
  it.each<[string, RespValue, [string, string][]]>([
    ['get k', bulk('v'), [['', 'v']]],
    ['get k', error('ERR x'), [['', '(error) ERR x']]],
    ['info', error('ERR x'), [['', '(error) ERR x']]],
    [
      'info',
      bulk('# Server\r\nredis_version:7\r\n\r\nodd line\r\n'),
      [
        ['redis_version', '7'],
        ['2', 'odd line'],
      ],
    ],
    [
      'config get *',
      array(bulk('a'), bulk('1'), bulk('b'), bulk('')),
      [
        ['a', '1'],
        ['b', '""'],
      ],
    ],
    ['hgetall k', map([bulk('f'), integer(1)]), [['f', '1']]],
    [
      'keys *',
      array(bulk('a'), bulk('b')),
      [
        ['1', 'a'],
        ['2', 'b'],
      ],
    ],
    ['keys *', array(), [['', '(empty)']]],
  ])('is taken apart by fields, elements or lines (%s)', (line, reply, facts) => {
    expect(factsOf(words(line), reply).map(({ label, value }) => [label, value])).toEqual(facts)
  })
})

describe('whether a command may go to several nodes', () => {
  const telling = (flags: readonly string[] | undefined) =>
    link({
      ask: async (args) =>
        flags === undefined ? error('NOPERM') : array(array(bulk(args[2]!), integer(1), array(...flags.map(bulk)))),
    })

  it.each([
    ['get k', ['readonly'], false],
    ['set k v', ['write'], true],
    ['shutdown', ['admin'], true],
    ['eval x 0', [], true],
    ['FCALL x 0', [], true],
    ['role', ['write'], false],
    ['dbsize', ['write'], false],
    ['config get x', ['admin'], false],
    ['config set x y', ['admin'], true],
    ['get k', undefined, true],
    ['ping', undefined, false],
  ])('is asked about where it may change something: %s with %o (%s)', async (line, flags, may) => {
    expect(await mayChange(telling(flags), words(line))).toBe(may)
  })

  it('is refused where it is about one connection', () => {
    expect([notForSeveral(['Select', '1']), notForSeveral(['get', 'k'])]).toEqual([
      'SELECT is for a single connection. Send it to one node only.',
      undefined,
    ])
  })
})

describe('a reply as a table', () => {
  const shown = (line: string, reply: RespValue, columns?: number): string[] =>
    textFromBytes(formatTable(words(line), reply, columns))
      .split('\n')
      .slice(0, -1)

  it.each<[string, RespValue, string[]]>([
    ['keys *', array(bulk('a'), bulk('bc')), ['# │ value', '──┼──────', '1 │ a', '2 │ bc']],
    ['hgetall k', array(bulk('f'), integer(12)), ['field │ value', '──────┼──────', 'f     │    12']],
    [
      'slowlog get',
      array(array(integer(1), bulk('x')), array(integer(22), bulk('y'))),
      ['# │  1 │ 2', '──┼────┼──', '1 │  1 │ x', '2 │ 22 │ y'],
    ],
    [
      'x',
      array(array(integer(1), bulk('x')), array(integer(22))),
      ['# │ value', '──┼────────', '1 │ [1,"x"]', '2 │ [22]'],
    ],
    [
      'xinfo groups k',
      array(map([bulk('name'), bulk('g')], [bulk('lag'), integer(5)])),
      ['name │ lag', '─────┼────', 'g    │   5'],
    ],
    ['x', array(array(bulk('name'), bulk('g')), array(bulk('name'), bulk('h'))), ['name', '────', 'g', 'h']],
    ['get k', bulk('v'), ['"v"']],
    ['get k', array(), ['(empty array)']],
    ['cluster info', bulk('a:1\r\nb:x\r\n'), ['field │ value', '──────┼──────', 'a     │ 1', 'b     │ x']],
    ['cluster info', error('ERR no'), ['(error) ERR no']],
    ['client list', bulk('id=1 addr=a:1\nid=2 addr=b:2\n'), ['id │ addr', '───┼─────', ' 1 │ a:1', ' 2 │ b:2']],
  ])('has columns where the reply has (%s)', (line, reply, rows) => {
    expect(shown(line, reply)).toEqual(rows)
  })

  it('keeps to the width of the screen, and stands on end where it is too narrow', () => {
    const wide = map([bulk('f'), bulk('x'.repeat(50))])
    expect(shown('x', wide, 30)).toEqual(['field │ value', `──────┼─${'─'.repeat(22)}`, `f     │ ${'x'.repeat(21)}…`])
    const many = array(...[1, 2].map(() => array(...Array.from({ length: 4 }, () => bulk('y'.repeat(12))))))
    expect(shown('x', many, 30).slice(0, 7)).toEqual([
      '# │ 1',
      ...[1, 2, 3, 4].map((n) => `${n} │ yyyyyyyyyyyy`),
      '─'.repeat(12),
      '# │ 2',
    ])
  })
})
