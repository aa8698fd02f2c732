import { describe, expect, it } from 'vitest'
import { parseClusterNodes } from '../../../src-main/client/replies/nodes.ts'
import { rangesOf } from '../../../src-main/shared/slots.ts'
import { disagreements, slotSignature } from '../../../src-main/trib/agreement.ts'

/** What a node says of who serves what: `a 0-99 200, b 100-199`. */
function viewOf(name: string, text: string) {
  return {
    name,
    lines: parseClusterNodes(
      text
        .split(', ')
        .map((one) => `${one[0]!.repeat(40)} 127.0.0.1:7000@17000 master - 0 0 1 connected ${one.slice(2)}`)
        .join('\n'),
    ),
  }
}

describe('nodes agree', () => {
  it('when they say the same in another order, or know of more nodes without slots', () => {
    const views = [viewOf('A', 'a 0-99 200-300, b 100-199'), viewOf('B', 'b 100-199, c, a 200-300 0-99')]
    expect(views.map(({ lines }) => slotSignature(lines))).toEqual(
      Array.from({ length: 2 }, () => `${'a'.repeat(40)}:0-99,200-300|${'b'.repeat(40)}:100-199`),
    )
    expect(disagreements(views)).toEqual([])
  })

  it('when there are none', () => {
    expect(disagreements([])).toEqual([])
  })
})

describe('who sees other owners than most is told', () => {
  it('with the slots, in ranges, and both owners', () => {
    const most = 'a 0-99, b 100-199'
    expect(
      disagreements([
        viewOf('A', 'a 0-49 60, b 50-59 61-199'),
        viewOf('B', most),
        viewOf('C', most),
        viewOf('D', 'a 0-99, b 100-198'),
      ]),
    ).toEqual([
      'A sees slots 50-59,61-99 with bbbbbbbb...; 2 other node(s) see them with aaaaaaaa....',
      'D sees slots 199 with nobody; 2 other node(s) see them with bbbbbbbb....',
    ])
  })

  it('with each pair of owners apart, to the last slot', () => {
    expect(
      disagreements([viewOf('A', 'a 0-9, b 16383'), viewOf('B', 'a 0-9, b 16383'), viewOf('C', 'c 0-4, b 5-9')]),
    ).toEqual([
      'C sees slots 0-4 with cccccccc...; 2 other node(s) see them with aaaaaaaa....',
      'C sees slots 5-9 with bbbbbbbb...; 2 other node(s) see them with aaaaaaaa....',
      'C sees slots 16383 with nobody; 2 other node(s) see them with bbbbbbbb....',
    ])
  })
})

it('slots in a row are one range', () => {
  expect(rangesOf([0, 1, 2, 5, 7, 8])).toEqual([
    [0, 2],
    [5, 5],
    [7, 8],
  ])
})
