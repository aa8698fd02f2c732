import { describe, expect, it } from 'vitest'
import { isCoded } from '../../../../src-main/shared/message.ts'
import { readJournalText } from '../../../../src-main/trib/operation/journal-record.ts'

const HEADER = {
  record: 'operation',
  operationId: 'fix-1',
  startedAt: '2026-01-02T03:04:05.000Z',
  pid: 7,
  plan: { version: 1, kind: 'fix', nodes: [], steps: [] },
  settings: {},
}
const textOf = (...records: readonly unknown[]): string =>
  records.map((record) => `${JSON.stringify(record)}\n`).join('')

describe('a journal', () => {
  it('tells what was begun, done and undone, and how it ended', () => {
    const state = readJournalText(
      textOf(
        HEADER,
        { record: 'begin', step: 0 },
        { record: 'done', step: 0 },
        { record: 'begin', step: 1 },
        { record: 'failed', step: 1, message: 'no' },
        { record: 'rolling-back', pid: 8, at: '' },
        { record: 'undone', step: 1 },
        { record: 'end', outcome: 'rolled-back', at: '2026-01-02T03:05:00.000Z' },
      ),
    )
    expect(state).toEqual({
      header: HEADER,
      begun: new Set([0, 1]),
      done: new Set([0]),
      undone: new Set([1]),
      slots: new Map(),
      copies: new Map(),
      isRollingBack: true,
      outcome: 'rolled-back',
      endedAt: '2026-01-02T03:05:00.000Z',
      isStopped: false,
    })
  })

  it.each([
    [{ message: 'Stopped between two keys.' }, true, undefined],
    [{ message: 'Gave up after 5 s.' }, false, undefined],
    [{ message: 'x', text: 'damaged', isStopped: false }, false, undefined],
    [
      { message: 'Gave up.', text: { code: 'trib.gaveUp', params: [5, ''], lines: ['Gave up.'] }, isStopped: true },
      true,
      'trib.gaveUp',
    ],
  ])('tells why it stopped, with or without a code: %j', (cause, isStopped, code) => {
    const state = readJournalText(textOf(HEADER, { record: 'failed', step: 0, ...cause }))!
    expect([state.failure, state.isStopped, isCoded(state.failure) ? state.failure.code : undefined]).toEqual([
      cause.message,
      isStopped,
      code,
    ])
  })

  it('of an operation that goes on has no end, and is not taken back', () => {
    expect(readJournalText(textOf(HEADER, { record: 'resumed', pid: 8, at: '' }))).toMatchObject({
      isRollingBack: false,
      outcome: undefined,
      header: { operationId: 'fix-1' },
    })
  })

  it('tells why it stopped, until it goes on', () => {
    const failed = { record: 'failed', step: 0, message: 'no' }
    expect(
      [[failed], [failed, { record: 'resumed', pid: 8, at: '' }]].map(
        (records) => readJournalText(textOf(HEADER, ...records))!.failure,
      ),
    ).toEqual(['no', undefined])
  })

  it('keeps all slots that a step named, and of its copies those it named last', () => {
    const state = readJournalText(
      textOf(
        HEADER,
        { record: 'slots', step: 2, ranges: [[0, 3]], copiesAt: 'a' },
        { record: 'slots', step: 2, ranges: [[4, 9]], copiesAt: 'b', ownerRun: 'run', unanswered: [[5, 5]] },
        { record: 'slots', step: 3, ranges: [[20, 20]], copiesAt: 'c' },
        { record: 'slots', step: 3, ranges: [[21, 21]] },
      ),
    )!
    expect(state.slots).toEqual(
      new Map([
        [
          2,
          [
            [0, 3],
            [4, 9],
          ],
        ],
        [
          3,
          [
            [20, 20],
            [21, 21],
          ],
        ],
      ]),
    )
    expect(state.copies).toEqual(
      new Map([[2, { nodeId: 'b', ranges: [[4, 9]], ownerRun: 'run', unanswered: [[5, 5]] }]]),
    )
  })

  it('is read past lines that are damaged, and its last line counts once it is whole', () => {
    const text = `${textOf(HEADER, { record: 'begin', step: 0 })}{"record":"beg\nnull\n\n${textOf({ record: 'begin', step: 1 })}{"record":"begin","step":2}`
    expect(readJournalText(text)!.begun).toEqual(new Set([0, 1]))
    expect(readJournalText(`${text}\n`)!.begun).toEqual(new Set([0, 1, 2]))
  })

  it.each([
    '',
    '\n',
    'null\n',
    'no JSON\n',
    JSON.stringify(HEADER),
    textOf({ record: 'begin', step: 0 }),
    `\n${textOf(HEADER)}`,
  ])('is none without its first line: %j', (text) => {
    expect(readJournalText(text)).toBeUndefined()
  })
})
