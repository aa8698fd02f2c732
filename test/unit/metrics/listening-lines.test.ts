import { expect, it } from 'vitest'
import { quoted } from '../../../src-main/shared/quoting/quoted.ts'
import { bytesFromText } from '../../../src-main/shared/text.ts'
import { LineCutter } from '../../../src-main/metrics/listening/line-cutter.ts'
import { BATCH, LineRing, RING } from '../../../src-main/metrics/listening/line-ring.ts'
import type { Line } from '../../../src-main/metrics/listening/listening-data.ts'
import { monitoredCommand, type RawLine, shownCommand } from '../../../src-main/metrics/listening/monitor-line.ts'
import { UseTally } from '../../../src-main/metrics/listening/use-tally.ts'
import { HOSTILE_CORPUS } from '../../tools/support/hostile-corpus.ts'

const node = { nodeId: 'a', host: 'h', port: 1, role: 'primary', shard: 'A', colorIndex: 0 } as const

function rawOf(args: readonly string[], keptBytes = Infinity): RawLine {
  const line = `1700000000.123456 [0 [::1]:5000] ${args.map(quoted).join(' ')}`
  return { node, start: line.slice(0, keptBytes), sizeBytes: line.length }
}

function newRing(): LineRing<string> {
  return new LineRing((text) => ({ kind: 'heard', atMs: 0, node, source: '', text, sizeBytes: 0, isCut: false }))
}

it('reads back any bytes from a line of MONITOR', () => {
  for (const text of HOSTILE_CORPUS.filter(({ length }) => length < 1000))
    expect(monitoredCommand(rawOf(['set', text, '']))).toEqual({
      atMs: 1_700_000_000_123,
      db: 0,
      client: '[::1]:5000',
      args: ['set', text, ''],
    })
  expect(shownCommand(rawOf(['set', 'a b', bytesFromText('键'), '\xff'])).text).toBe('set "a b" 键 "\\xff"')
})

it('shows no secret and no half character, wherever a line is cut', () => {
  const secret = '§§§'
  const commands = [
    ['AUTH', secret],
    ['auth', 'me', secret],
    ['HELLO', '3', 'AUTH', 'me', secret],
    ['acl', 'setuser', 'me', `>${secret}`],
    ['config', 'set', 'requirepass', secret],
    ['migrate', 'h', '1', 'k', '0', '9', 'AUTH2', 'me', secret],
  ]
  for (let keptBytes = 0; keptBytes < 130; keptBytes++) {
    for (const args of commands)
      expect(shownCommand(rawOf(args.map(bytesFromText), keptBytes)).text).not.toMatch(/§|\\x/)
    if (keptBytes > 40)
      expect(shownCommand(rawOf(['get', bytesFromText('键'.repeat(20))], keptBytes))).toMatchObject({
        text: expect.stringMatching(/^get (键+|"")$/),
        isCut: true,
      })
  }
})

it('cuts lines alike, however the bytes are split', () => {
  const stream = Buffer.from(`+OK\r\n+${'x'.repeat(30)}\r\n+1234567\r\n`)
  for (let size = 1; size <= stream.length; size++) {
    const lines: unknown[] = []
    const cutter = new LineCutter(8, (...line) => lines.push(line))
    for (let at = 0; at < stream.length; at += size) cutter.push(stream.subarray(at, at + size))
    expect(lines).toEqual([
      ['+OK', 3],
      ['+xxxxxxx', 31],
      ['+1234567', 8],
    ])
  }
})

it.each([10, 16_000])(
  'in a flood of lines of %i bytes, each line is given once or counted as dropped, and no gap is dropped',
  (sizeBytes) => {
    const ring = newRing()
    ring.addGap({ kind: 'moved', atMs: 0, node, names: [] })
    for (let at = 0; at < 100_000; at++) ring.add(String(at), sizeBytes)
    const lines: Line[] = []
    let droppedCount = 0
    for (
      let batch = ring.read({ afterId: 0, isPaused: false });
      batch.lines.length > 0;
      batch = ring.read({ listId: batch.listId, afterId: batch.lastId, isPaused: false })
    ) {
      expect(batch.lines.length).toBeLessThanOrEqual(1 + Math.min(BATCH.lines, BATCH.bytes / sizeBytes))
      lines.push(...batch.lines)
      droppedCount += batch.droppedCount
    }
    const keptCount = Math.min(RING.lines, Math.floor(RING.bytes / sizeBytes))
    expect(droppedCount).toBe(100_000 - keptCount)
    expect(lines.map((line) => (line.kind === 'heard' ? Number(line.text) : line.kind))).toEqual([
      'moved',
      ...Array.from({ length: keptCount }, (_, at) => droppedCount + at),
    ])
  },
)

it('exports the lines of the moment when a pause began', () => {
  const ring = newRing()
  ring.add('before', 1)
  expect(ring.read({ afterId: 0, isPaused: true })).toMatchObject({ lines: [], waitingCount: 1 })
  ring.add('after', 1)
  expect(ring.kept.map((make) => make())).toMatchObject([{ text: 'before' }])
  ring.read({ afterId: 0, isPaused: false })
  expect(ring.kept).toHaveLength(2)
})

it('counts a sample of a flood, and says so', () => {
  let seed = 1
  const tally = new UseTally(1, () => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647)
  const [get, set] = [rawOf(['get', 'k'.repeat(400)]), rawOf(['set', 'k'.repeat(400)])]
  for (let second = 0; second < 2; second++) {
    for (let at = 0; at < 100_000; at++) tally.offer(at % 4 === 0 ? set : get)
    tally.tick()
  }
  const { commands, commandCount, talliedCount } = tally.report(true)
  expect([commandCount, commands.map(({ name, isExact }) => [name, isExact])]).toEqual([
    200_000,
    [
      ['GET', false],
      ['SET', false],
    ],
  ])
  expect(talliedCount).toBeLessThan(15_000)
  expect(commands[0]!.count / talliedCount).toBeCloseTo(0.75, 1)
})
