import { describe, expect, it } from 'vitest'
import type { NodeBlock, TribEvent } from '../../../src-main/trib/event.ts'
import type { Step } from '../../../src-main/trib/plan/step.ts'
import { colorLine } from '../../../src-main/trib/transcript/color.ts'
import { keyText } from '../../../src-main/trib/transcript/key-text.ts'
import { formatDecimalBytes } from '../../../src-main/shared/format.ts'
import { durationText, linesOf } from '../../../src-main/trib/transcript/lines.ts'
import { rangesText } from '../../../src-main/shared/slots.ts'
import { rollbackEnd } from '../../../src-main/trib/transcript/rollback-words.ts'

const PRIMARY: NodeBlock = {
  role: 'primary',
  nodeId: 'aaaabbbbcccc',
  address: '10.0.0.1:7000',
  slotRanges: [
    [0, 5],
    [7, 7],
  ],
  slotCount: 7,
  primaryId: undefined,
  replicaCount: 0,
}
const REPLICA: NodeBlock = { ...PRIMARY, role: 'replica', slotRanges: [], slotCount: 0, primaryId: 'dddd' }
const PROGRESS = { kind: 'progress', slotsDone: 1, slotCount: 2, keysDone: 3, keyCount: 4, keysPerSecond: 5 } as const
const MOVED = { kind: 'slot-moved', slot: 5, source: 'a:1', target: 'b:2' } as const
const WAY = { kind: 'move-way', source: 'a:1', target: 'b:2', slotCount: 3, why: '' } as const
const MIGRATION = {
  kind: 'migration',
  source: 'a:1',
  target: 'b:2',
  ranges: [
    [0, 2],
    [4, 4],
  ],
  state: 'failed',
} as const
const ESTIMATE = { kind: 'estimate', slotCount: 1, keyCount: 2, sizeBytes: 3000, estimatedMs: 400 } as const
const CLOSE: Step = { do: 'close-slot', slot: 1, nodeId: 'aaaa', was: { state: 'migrating', peerId: 'bbbb' } }
const COPIES: Step = { do: 'import-keys', host: 'a', port: 1, db: 0, copy: true, replace: false, movedKeysPath: '/x' }
const undone = (step: Step): TribEvent => ({ kind: 'step-undone', index: 1, stepCount: 3, step })

describe('what trib prints', () => {
  it.each<[string, TribEvent, string[]]>([
    ['a step', { kind: 'step', text: 'Adding' }, ['>>> Adding']],
    ['a note', { kind: 'note', text: 'By the way' }, ['By the way']],
    ['good news', { kind: 'ok', text: 'Done' }, ['[OK] Done']],
    ['a warning', { kind: 'warning', text: 'Careful' }, ['[WARNING] Careful']],
    ['a primary', { kind: 'node', ...PRIMARY }, ['M: aaaabbbbcccc 10.0.0.1:7000', '   slots:0-5,7 (7 slots) master']],
    [
      'a primary with replicas',
      { kind: 'node', ...PRIMARY, replicaCount: 2 },
      ['M: aaaabbbbcccc 10.0.0.1:7000', '   slots:0-5,7 (7 slots) master', '   2 additional replica(s)'],
    ],
    [
      'a replica',
      { kind: 'node', ...REPLICA },
      ['S: aaaabbbbcccc 10.0.0.1:7000', '   slots: (0 slots) slave', '   replicates dddd'],
    ],
    [
      'a replica of nobody',
      { kind: 'node', ...REPLICA, primaryId: undefined },
      ['S: aaaabbbbcccc 10.0.0.1:7000', '   slots: (0 slots) slave', '   replicates ?'],
    ],
    [
      'a planned primary',
      { kind: 'planned-node', ...PRIMARY, replicaCount: 2 },
      ['M: aaaabbbbcccc 10.0.0.1:7000', '   slots:0-5,7 (7 slots) master'],
    ],
    [
      'a planned replica',
      { kind: 'planned-node', ...REPLICA },
      ['S: aaaabbbbcccc 10.0.0.1:7000', '   replicates dddd'],
    ],
    [
      'a planned replica of nobody',
      { kind: 'planned-node', ...REPLICA, primaryId: undefined },
      ['S: aaaabbbbcccc 10.0.0.1:7000', '   replicates ?'],
    ],
    [
      'an error that was found',
      { kind: 'finding', code: 'NODE_FAILED', level: 'error', sentence: 'Gone', details: ['here', 'there'] },
      ['[ERR] Gone', '   here', '   there'],
    ],
    [
      'something odd that was found',
      { kind: 'finding', code: 'OPEN_SLOT', level: 'warning', sentence: 'Open', details: [] },
      ['[WARNING] Open'],
    ],
    [
      "a primary's numbers",
      { kind: 'primary-info', nodeId: 'aaaabbbbcccc', address: 'a:1', keyCount: 1, slotCount: 2, replicaCount: 3 },
      ['a:1 (aaaabbbb...) -> 1 keys | 2 slots | 3 slaves.'],
    ],
    ['an estimate', ESTIMATE, ['  To move: 1 slot, 2 keys, about 3.0 kB, in about 400 ms.']],
    ['slots that go key by key', { ...WAY, way: 'keys', command: undefined }, []],
    [
      'slots that go as a whole',
      { ...WAY, way: 'atomic', command: 'CLUSTER MIGRATION' },
      ['    a:1 -> b:2: 3 slots as a whole, by CLUSTER MIGRATION'],
    ],
    ["a server's own migration", { ...MIGRATION, message: '' }, ['Migrating slots 0-2,4 from a:1 to b:2: failed']],
    ['why it failed', { ...MIGRATION, message: 'OOM' }, ['Migrating slots 0-2,4 from a:1 to b:2: failed (OOM)']],
    ['a slot that has moved', { ...MOVED, keyCount: 3 }, ['Moving slot 5 from a:1 to b:2: ...']],
    ['a slot with a hundred keys', { ...MOVED, keyCount: 100 }, [`Moving slot 5 from a:1 to b:2: ${'.'.repeat(100)}`]],
    [
      'a slot with more keys than dots',
      { ...MOVED, keyCount: 101 },
      [`Moving slot 5 from a:1 to b:2: ${'.'.repeat(100)} 101 keys`],
    ],
    ['how far it is', { ...PROGRESS, leftMs: undefined }, ['    1 of 2 slots, 3 of 4 keys, 5 keys/s']],
    [
      'how long it will take',
      { ...PROGRESS, leftMs: 61_000 },
      ['    1 of 2 slots, 3 of 4 keys, 5 keys/s, about 61 s left'],
    ],
    ['a wait', { kind: 'waiting', text: 'for you', elapsedMs: 1 }, ['   for you']],
    ['a step that is taken back', undone(CLOSE), ['Undone: step 2 of 3 (close-slot)']],
    ['a step that cannot be', undone(COPIES), ['Stays as it is: step 2 of 3 (import-keys)']],
    ['nothing of a journal', { kind: 'journal', operationId: 'fix-1', path: '/x' }, []],
    ['nothing of steps', { kind: 'step-begun', index: 0, stepCount: 1, step: CLOSE }, []],
    ['nothing of gossip', { kind: 'settling', text: 'x', elapsedMs: 1 }, []],
    ['nothing of deletions', { kind: 'deletion', node: 'a:1', seenAt: 'b:2', keys: ['x'] }, []],
  ])('%s', (_, event, lines) => expect(linesOf(event)).toEqual(lines))

  it.each([
    [0.2, '1 ms'],
    [999, '999 ms'],
    [1000, '1.0 s'],
    [9990, '10.0 s'],
    [10_000, '10 s'],
    [119_999, '120 s'],
    [120_000, '2 min'],
    [3_600_000, '60 min'],
  ])('%d ms as %s', (ms, text) => expect(durationText(ms)).toBe(text))
  it.each([
    [0, '0 B'],
    [999, '999 B'],
    [1000, '1.0 kB'],
    [999_940, '999.9 kB'],
    [1e6, '1.0 MB'],
    [2.5e8, '250.0 MB'],
    [1e9, '1.0 GB'],
    [1.25e12, '1250.0 GB'],
  ])('%d bytes as %s', (bytes, text) => expect(formatDecimalBytes(bytes)).toBe(text))
  it('no slots as nothing', () => expect(rangesText([])).toBe(''))
})

describe('the colour of a line', () => {
  it.each([
    ['>>> Step', '29;1'],
    ['[OK] x', '32;1'],
    ['[WARNING] x', '33;1'],
    ['[ERR] x', '31;1'],
    ['*** Aborting...', '31;1'],
    ['*** No rebalancing needed! x', '32;1'],
  ])('%s', (line, color) => {
    expect(colorLine(line)).toBe(`\x1b[${color}m${line}\x1b[0m`)
  })
  it.each(['', 'M: aaaa', ' [OK] x', 'x >>> y'])("is the terminal's own: '%s'", (line) =>
    expect(colorLine(line)).toBe(line),
  )
})

describe('a key on one line', () => {
  const bytesOf = (text: string): string => Buffer.from(text).toString('latin1')
  it.each([
    ['user:1', 'user:1'],
    [bytesOf('Zoë 🙂'), 'Zoë 🙂'],
    ['', '""'],
    ['\xff\x00', '"\\xff\\x00"'],
  ])('%j', (bytes, text) => expect(keyText(bytes)).toBe(text))
  it('breaks no line and moves no cursor', () => expect(keyText('a\nb\x1b[2J')).not.toMatch(/[\n\x1b]/))
})

describe('the end of a rollback', () => {
  const end = (...steps: Step[]): TribEvent => rollbackEnd('fix-1', { version: 1, kind: 'fix', nodes: [], steps })
  it('is good news where all was taken back', () =>
    expect(end(CLOSE)).toEqual({ kind: 'ok', text: 'Operation fix-1 is rolled back.' }))
  it('says if something stays', () =>
    expect(end(CLOSE, COPIES)).toEqual({
      kind: 'note',
      text: '*** Operation fix-1 has ended. Not all of it could be undone: see above.',
    }))
})
