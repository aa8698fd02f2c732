import { beforeEach, describe, expect, it, vi } from 'vitest'
import { spectrumRow } from '../../../../src-main/terminal/tools/latency-spectrum.ts'
import { sizeText } from '../../../../src-main/terminal/tools/stat.ts'
import { twoPlaces } from '../../../../src-main/terminal/tools/tool.ts'
import type { Answer, Said } from '../../client/memory-nodes.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'
import { HOST, moved, nodeLine, oneServer, tool, twoPrimaries, workOf } from './two-primaries.ts'

beforeEach(() => useStillTime({ ageMs: 50_000 }))

const PAGES: Record<string, Said> = {
  '1 0': ['5', ['b', 'c']],
  '1 5': ['6', []],
  '1 6': ['0', ['\xff']],
  '2 0': ['0', ['a']],
}
const keys: Answer = ([name, cursor], port) =>
  name === 'SCAN'
    ? (PAGES[`${port} ${cursor}`] ?? ['0', [`at ${port}`]])
    : name === 'DBSIZE'
      ? port === 1
        ? 3
        : 1
      : undefined
/** Answers commands that are in the table, as `TYPE b`, and has four keys. */
const knowing =
  (table: Record<string, Said>): Answer =>
  (command, port) =>
    command.join(' ') in table ? table[command.join(' ')] : keys(command, port)

describe('--scan', () => {
  it('lists the keys of every primary, and closes its connections', async () => {
    const nodes = twoPrimaries(keys)
    expect(await tool(nodes, '--scan')).toEqual({ code: 0, out: 'b\nc\n\xff\na\n', problems: '' })
    expect([workOf(nodes).at(-1), nodes.openCount]).toEqual(['2 SCAN 0 COUNT 1000', 0])
    expect((await tool(nodes, '--scan --this-node', { mode: 'table' })).out).toBe('"b"\n"c"\n"\\xff"\n')
    expect(nodes.heard).toContain('1 READONLY')
    expect((await tool(oneServer(keys), '--scan')).out).toBe('b\nc\n\xff\n')
  })

  it.each([
    ['', 'COUNT 10', [2, 3, 4]],
    [' --quoted-pattern "\\x41*" --count 1', 'MATCH A* COUNT 1', [2, 3, 4]],
    [' --pattern x', 'MATCH x COUNT 10', [4, 4, 4]],
  ])('with -i 0.25%s pauses after each page, and shows how far it is', async (more, filter, seen) => {
    const nodes = twoPrimaries(keys)
    const shown: string[] = []
    await tool(nodes, `--scan -i 0.25${more}`, { progress: (text) => shown.push(text.slice(23).trim()) })
    expect([workOf(nodes).at(-1), performance.now(), shown]).toEqual([
      `2 SCAN 0 ${filter}`,
      51_000,
      seen.map((count) => `${count * 25}%  ${count} of 4 keys`),
    ])
  })

  it('begins at the shard of a replica, takes empty primaries too, and leaves out those that are gone', async () => {
    const gone = ['fail', 'fail?', 'noaddr', 'handshake'].map((flag, index) => nodeLine(6 + index, `master,${flag}`))
    const lines = [
      nodeLine(5, 'master'),
      nodeLine(4, 'master,fail?', '5'),
      nodeLine(3, 'master', '0'),
      nodeLine(2, 'master', '9'),
      nodeLine(1, 'myself,slave', '', '2'.repeat(40)),
      ...gone,
    ]
    expect((await tool(twoPrimaries(knowing({ 'CLUSTER NODES': lines.join('') })), '--scan')).out).toBe(
      'a\nat 3\nat 4\nat 5\n',
    )
  })

  it('shows nothing if a primary is out of reach, or the primaries cannot be listed', async () => {
    const advice = '\n--this-node uses only the node that you named.\n'
    const nodes = twoPrimaries(keys)
    nodes.down.add(2)
    expect(await tool(nodes, '--scan')).toEqual({
      code: 1,
      out: '',
      problems: `Could not connect to Redis at ${HOST}:2: Connection refused${advice}`,
    })
    nodes.down.add(1)
    expect((await tool(nodes, '--scan')).problems).toBe(`Could not connect to Redis at ${HOST}:1: Connection refused\n`)
    const no = { error: 'NOPERM' }
    for (const more of [
      {},
      { 'INFO cluster': no, INFO: no },
      { 'INFO cluster': no, HELLO: ['mode', 'cluster'] },
    ] as Record<string, Said>[])
      expect(
        await tool(twoPrimaries(knowing({ 'CLUSTER NODES': no, 'CLUSTER SLOTS': no, ...more })), '--scan'),
      ).toEqual({ code: 1, out: '', problems: `Cannot list the nodes of the cluster: NOPERM${advice}` })
    expect(
      (
        await tool(
          twoPrimaries(knowing({ 'CLUSTER NODES': no, 'INFO cluster': no, HELLO: ['mode', 'standalone'] })),
          '--scan',
        )
      ).out,
    ).toBe('b\nc\n\xff\n')
  })

  it('warns when slots moved meanwhile', async () => {
    let lastSlot = 5
    const nodes = twoPrimaries((command, port) =>
      command[1] === 'NODES' ? nodeLine(1, 'myself,master', `0-${lastSlot++} ${lastSlot}-16383`) : keys(command, port),
    )
    expect((await tool(nodes, '--scan')).problems).toBe(
      'Warning: slots moved meanwhile, so keys may be missing or there twice.\n',
    )
  })

  it.each<[Said, string]>([
    [{ error: 'NOAUTH' }, 'SCAN error: NOAUTH'],
    ...[7, ['0'], [[], []]].map((said): [Said, string] => [said, 'Invalid response from SCAN!']),
  ])('fails at %j', async (said, message) => {
    expect(
      await tool(
        oneServer(() => said),
        '--scan',
      ),
    ).toEqual({ code: 1, out: '', problems: `${message}\n` })
  })

  it.each([
    ['--count 0', 'from 1 on'],
    ['--count 1x', 'for --count'],
    ['--pipe-timeout +1', 'from 0 on'],
    ['--quoted-pattern "', 'Invalid quoted string'],
    ['--patern x', "'--patern'\nDid you mean --pattern?"],
    ['--pattern', /'--pattern'$/],
  ])('refuses %s', async (more, message) => {
    await expect(tool(oneServer(), `--scan ${more}`)).rejects.toThrow(message)
  })
})

describe('--bigkeys, --memkeys and --hotkeys', () => {
  const TYPES = { 'TYPE b': 'set', 'TYPE c': 'set', 'TYPE \xff': 'json', 'TYPE a': 'set' }

  it('sum up all primaries', async () => {
    const { out } = await tool(
      twoPrimaries(knowing({ ...TYPES, 'SCARD b': 2, 'SCARD c': 2, 'SCARD a': 7 })),
      '--scan --bigkeys --hotkeys',
    )
    const none = (type: string, unit: string): string => `0 ${type}s with 0 ${unit} (00.00% of keys, avg size 0.00)`
    expect(out).toMatch(/^\n# Scanning the entire keyspace to find biggest keys /)
    expect(out.split('\n').slice(5)).toEqual([
      `[00.00%] Biggest set    found so far '"b"' with 2 members`,
      `[75.00%] Biggest set    found so far '"a"' with 7 members`,
      '',
      '-------- summary -------',
      '',
      'Sampled 4 keys in the keyspace!',
      'Total key length in bytes is 4 (avg len 1.00)',
      '',
      `Biggest    set found '"a"' has 7 members`,
      '',
      none('list', 'items'),
      none('hash', 'fields'),
      none('string', 'bytes'),
      none('stream', 'entries'),
      '3 sets with 11 members (75.00% of keys, avg size 3.67)',
      none('zset', 'members'),
      '1 jsons with 0 ? (25.00% of keys, avg size 0.00)',
      '',
    ])
  })

  it.each([
    ['--memkeys', ''],
    ['--memkeys-samples 0', ' SAMPLES 0'],
  ])('%s passes over keys that expire or move meanwhile', async (line, samples) => {
    const ran = await tool(
      twoPrimaries(
        knowing({
          ...TYPES,
          'TYPE b': 'none',
          'TYPE c': moved('c', 2, 'ASK'),
          [`MEMORY USAGE \xff${samples}`]: 90,
          [`MEMORY USAGE a${samples}`]: null,
        }),
      ),
      line,
    )
    expect(ran).toEqual({
      code: 0,
      out: expect.stringMatching(/Sampled 2 keys[^]*json found '"\\xff"' has 90 bytes/),
      problems: "Warning:  MEMORY USAGE on 'a' failed (may have changed type)\n",
    })
  })

  it('sum up what they have seen at Ctrl-C', async () => {
    expect(
      (await tool(twoPrimaries(knowing({ ...TYPES, 'SCARD b': 2 })), '--bigkeys', { until: /so far/ })).out,
    ).toContain('\n[00.00%] Sampled 2 keys in')
  })

  it('keep the hottest, and of equals the first', async () => {
    const counters = (...values: Said[]): Answer =>
      knowing(Object.fromEntries(['b', 'c', '\xff', 'a'].map((key, index) => [`OBJECT FREQ ${key}`, values[index]!])))
    expect((await tool(twoPrimaries(counters(5, 5, 5, 9)), '--hotkeys-count 2')).out.split('\n').slice(5)).toEqual([
      `[00.00%] Hot key '"b"' found so far with counter 5`,
      `[00.00%] Hot key '"c"' found so far with counter 5`,
      `[75.00%] Hot key '"a"' found so far with counter 9`,
      '',
      '-------- summary -------',
      '',
      'Sampled 4 keys in the keyspace!',
      'hot key found with counter: 9\tkeyname: "a"',
      'hot key found with counter: 5\tkeyname: "b"',
      '',
    ])
    expect(await tool(twoPrimaries(counters(0, null, 0, { error: 'ERR no LFU' })), '--hotkeys')).toEqual({
      code: 1,
      out: expect.stringMatching(/find hot keys[^[]*$/),
      problems: `Warning: OBJECT freq on '"c"' failed (may have been deleted)\nError: ERR no LFU\n`,
    })
  })
})

describe('--stat', () => {
  it('adds up the primaries once a second, under a heading every twenty rows', async () => {
    // The first INFO only asks what kind of server this is.
    let requests = -10
    const info = (port: number): string =>
      `used_memory:1536\r\nconnected_clients:3\r\nblocked_clients:1\r\ntotal_commands_processed:${(requests += 10)}\r\ntotal_connections_received:7\r\nloading:0\r\nrdb_bgsave_in_progress:1\r\naof_rewrite_in_progress:${port - 1}\r\ndb0:keys=10,expires=1\r\ndb11:keys=2,expires=0\r\n`
    const rows = (
      await tool(
        twoPrimaries((command, port) => (command.join() === 'INFO' ? info(port) : undefined)),
        '--stat',
        { until: /data[^]*data/ },
      )
    ).out.split('\n')
    expect(rows.slice(2, 4)).toEqual([
      '24         3.00K    6       2       30 (+0)             14          SAVE+AOF',
      '24         3.00K    6       2       70 (+40)            14          SAVE+AOF',
    ])
    expect([rows.length, performance.now()]).toEqual([26, 71_000])
  })

  it('outlives the failover of the node that it began at', async () => {
    let asked = 0
    const nodes = twoPrimaries((command, port) => {
      if (command[1] === 'NODES' && nodes.down.has(1))
        return nodeLine(2, 'myself,master', '1') + nodeLine(3, 'master', '0')
      if (command.join() !== 'INFO') return undefined
      if (port === 1 && ++asked === 3) void (nodes.down.add(1), nodes.hangUp(1))
      return `db0:keys=${port}`
    })
    expect(await tool(nodes, '--stat', { until: /^5 /m })).toEqual({
      code: 0,
      out: expect.stringMatching(/\n3 .*\n5 .*\n$/),
      problems: 'Error: Server closed the connection\n',
    })
  })

  it('fails if the first round does', async () => {
    const nodes = twoPrimaries()
    nodes.down.add(2)
    expect((await tool(nodes, '--stat')).code).toBe(1)
    expect(
      (
        await tool(
          oneServer(() => ({ error: 'NOPERM' })),
          '--stat',
        )
      ).problems,
    ).toBe('ERROR: NOPERM\n')
  })

  it('prints numbers as printf does', () => {
    expect([0, 1023, 1024, 1024 ** 2, 1.5 * 1024 ** 3, 1024 ** 5].map(sizeText)).toEqual([
      '0B',
      '1023B',
      '1.00K',
      '1.00M',
      '1.50G',
      '1024.00T',
    ])
    expect([0.125, 0.375, 2.625, 0.1251].map(twoPlaces)).toEqual(['0.12', '0.38', '2.62', '0.13'])
  })
})

describe('latency', () => {
  /** A round of both nodes takes 50 ms with its pause. */
  const slow: Answer = ([name], port) => void (name === 'PING' && vi.advanceTimersByTime(port === 1 ? 10 : 30))

  it.each([
    ['raw', '10 30 20.00 42'],
    ['csv', '10,30,20.00,42'],
    ['json', '{"min": 10, "max": 30, "avg": 20.00, "count": 42}'],
    ['quoted-json', '{"min": 10, "max": 30, "avg": 20.00, "count": 42}'],
  ] as const)('for a script is one line after a second: %s', async (mode, line) => {
    expect(await tool(twoPrimaries(slow), '--latency', { mode })).toEqual({ code: 0, out: `${line}\n`, problems: '' })
  })

  it('for people goes on in place, and names the slowest primary', async () => {
    expect((await tool(twoPrimaries(slow), '--latency -i 0.01', { mode: 'standard', until: /4 samples/ })).out).toBe(
      `${[2, 4].map((count) => `\rmin: 10, max: 30, avg: 20.00 (${count} samples), max at ${HOST}:2`).join('')}\n`,
    )
    expect((await tool(oneServer(slow), '--latency-history -i 0.001', { mode: 'standard', until: /range/ })).out).toBe(
      '\rmin: 10, max: 10, avg: 10.00 (1 samples) -- 0.01 seconds range\n\n',
    )
  })

  it('as a history starts anew after each period', async () => {
    expect((await tool(oneServer(slow), '--latency-history -i 0.01', { until: /range[^]*range/ })).out).toBe(
      '10 10 10.00 1\n10 10 10.00 2\n -- 0.03 seconds range\n10 10 10.00 1\n -- 0.02 seconds range\n',
    )
  })

  it('as a spectrum colours each span by its share', async () => {
    expect(spectrumRow([1, 1.1, 2, 99_999]).replaceAll(/\x1b\[48;5;0m./g, '')).toBe(
      '\x1b[38;5;0m\x1b[48;5;239m1\x1b[48;5;247m2\x1b[48;5;239m?\x1b[0m\n',
    )
    const { out } = await tool(twoPrimaries(slow), '--latency-dist', { until: /m\?[^]*m\?/ })
    expect([out.split('\n').slice(8).join('\n'), performance.now()]).toEqual([spectrumRow([10, 30]).repeat(2), 52_100])
  })

  it('of this machine is the longest gap between two looks at the clock', async () => {
    let looks = 0
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => ++looks * 10 + (looks > 10 ? 20 : 0))
    const { out } = await tool(oneServer(), '--intrinsic-latency 1')
    clock.mockRestore()
    expect(out).toBe(
      'Max latency so far: 10000 microseconds.\nMax latency so far: 30000 microseconds.\n\n98 total runs (avg latency: 10204.0816 microseconds / 10204081.63 nanoseconds per run).\nWorst run took 3x longer than the average latency.\n',
    )
  })
})

it.each([
  [oneServer, ['1']],
  [twoPrimaries, ['1', '2']],
])('--lru-test counts hits and misses each second, and asks for few keys most of the time', async (servers, ports) => {
  let gets = 0
  const nodes = servers(([name]) =>
    name === 'GET' ? (vi.advanceTimersByTime(2), gets++ % 4 === 0 ? null : 'value') : undefined,
  )
  expect((await tool(nodes, '--lru-test 100', { until: /\n/ })).out).toBe(
    '500 Gets/sec | Hits: 375 (75.00%) | Misses: 125 (25.00%)\n',
  )
  const sets = nodes.heard.flatMap((line) => [...line.matchAll(/^(\d) SET lru:(\d+) value$/g)])
  expect([sets.length, new Set(sets.map((set) => set[1]))]).toEqual([500, new Set(ports)])
  expect(Math.abs(sets.filter((set) => Number(set[2]) <= 20).length - 400)).toBeLessThan(70)
})
