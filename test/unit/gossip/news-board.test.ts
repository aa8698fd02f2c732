import { expect, it } from 'vitest'
import type { Learning, NewsKind } from '../../../src-main/engine/bus/bus-report.ts'
import { NEWS_OF_A_KIND, NewsBoard, unawareOf } from '../../../src-main/gossip/news-board.ts'

const RUNNING = new Set(['a', 'b', 'c', 'x'])

function boardOf(
  ...lines: readonly (readonly [kind: NewsKind, aboutId: string, learnerId: string, primaryId?: string])[]
): NewsBoard {
  const board = new NewsBoard()
  for (const [atMs, [kind, aboutId, learnerId, primaryId]] of lines.entries()) {
    board.add(
      {
        kind,
        aboutId,
        learnerId,
        primaryId,
        atMs,
        way: 'itself',
        fromId: undefined,
        by: undefined,
        packet: undefined,
      } satisfies Learning,
      RUNNING,
    )
  }
  return board
}

const knowers = (board: NewsBoard, kind: NewsKind): string[] =>
  board.newest(kind).map(({ learnings }) => [...learnings.keys()].join(''))

it('a suspicion goes on spreading beside the verdict, but not after the node is back', () => {
  const board = boardOf(
    ['suspected', 'x', 'a'],
    ['failed', 'x', 'a'],
    ['suspected', 'x', 'b'],
    ['back', 'x', 'a'],
    ['suspected', 'x', 'c'],
  )
  expect(knowers(board, 'suspected')).toEqual(['c', 'ab'])
})

it('a replica of another primary is other news', () => {
  expect(
    knowers(boardOf(['follows', 'x', 'a', 'b'], ['follows', 'x', 'b', 'b'], ['follows', 'x', 'c', 'a']), 'follows'),
  ).toEqual(['c', 'ab'])
})

it('a node should know its own role, but not its own failure', () => {
  const board = boardOf(['failed', 'x', 'a'], ['promoted', 'x', 'a'])
  expect(board.newest('all').map(unawareOf)).toEqual([
    ['b', 'c', 'x'],
    ['b', 'c'],
  ])
})

it('news that made room for others do not come back in part', () => {
  const others = Array.from({ length: NEWS_OF_A_KIND }, (_, at) => ['joined', `other ${at}`, 'a'] as const)
  const board = boardOf(['joined', 'x', 'a'], ...others, ['joined', 'x', 'b'])
  expect(board.newest('joined').map(({ aboutId }) => aboutId)).not.toContain('x')
  expect(board.counts.joined).toBe(NEWS_OF_A_KIND + 1)
})
