import { describe, expect, it } from 'vitest'
import { type NumberedMove, runInLanes } from '../../../../src-main/trib/operation/move-lanes.ts'
import { TribRefusal } from '../../../../src-main/trib/refusal.ts'

/** Moves by their ends, as `a>b`. */
function movesOf(...ends: string[]): NumberedMove[] {
  return ends.map((text, index) => ({
    index,
    step: { do: 'move-slots', sourceId: text[0]!, targetId: text[2]!, ranges: [[index, index]] },
  }))
}

const nameOf = ({ step }: NumberedMove): string => `${step.sourceId}>${step.targetId}`

/** Lets moves end one at a time, the longest running first, and tells which ran side by side. */
async function together(
  moves: readonly NumberedMove[],
  failing?: string,
): Promise<{ readonly rounds: string[]; readonly failure: unknown }> {
  const running = new Map<string, () => void>()
  const rounds: string[] = []
  let isOver = false
  const all = runInLanes(
    moves,
    (move) =>
      new Promise((resolve, reject) =>
        running.set(nameOf(move), () => (nameOf(move) === failing ? reject(new Error(failing)) : resolve())),
      ),
  )
  const failure = all
    .then(
      () => undefined,
      (error: unknown) => error,
    )
    .finally(() => (isOver = true))
  while (!isOver) {
    await new Promise((resolve) => setImmediate(resolve))
    const [first] = running
    if (first === undefined) continue
    rounds.push([...running.keys()].join(' '))
    running.delete(first[0])
    first[1]()
  }
  return { rounds, failure: await failure }
}

describe('moves that run at the same time', () => {
  it('have sources of their own: MIGRATE holds a node up', async () => {
    expect((await together(movesOf('a>x', 'a>y', 'b>y'))).rounds).toEqual(['a>x b>y', 'b>y a>y', 'a>y'])
  })

  it('do not take from a node what another one is giving it', async () => {
    expect((await together(movesOf('a>b', 'b>c'))).rounds).toEqual(['a>b', 'b>c'])
    expect((await together(movesOf('b>c', 'a>b'))).rounds).toEqual(['b>c', 'a>b'])
  })

  it('are all waited for, and still count when another has ended', async () => {
    expect((await together(movesOf('a>x', 'b>x', 'c>x'))).rounds).toEqual(['a>x b>x c>x', 'b>x c>x', 'c>x'])
    expect((await together(movesOf('a>x', 'b>y', 'b>z'))).rounds).toEqual(['a>x b>y', 'b>y', 'b>z'])
  })

  it('are three for one target at most', async () => {
    expect((await together(movesOf('a>x', 'b>x', 'c>x', 'd>x', 'e>y'))).rounds[0]).toBe('a>x b>x c>x e>y')
  })

  it('end before a failure of one is told, and no other begins', async () => {
    const { rounds, failure } = await together(movesOf('a>x', 'b>x', 'a>y'), 'a>x')
    expect(rounds).toEqual(['a>x b>x', 'b>x'])
    expect(failure).toEqual(new Error('a>x'))
  })

  it('report missing keys rather than an earlier failure', async () => {
    const failures = [new TribRefusal('TARGET_REFUSES', ['full']), new TribRefusal('KEYS_MISSING', ['gone'])]
    await expect(runInLanes(movesOf('a>x', 'b>x'), () => Promise.reject(failures.shift()!))).rejects.toThrow('gone')
  })
})
