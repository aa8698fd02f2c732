import { describe, expect, it } from 'vitest'
import { Typing } from '../../../src-renderer/ui/typing.ts'

/** Calls that are answered when the test says so. */
function slowCalls(): { sent: string[]; typing: Typing; answer: () => Promise<void> } {
  const sent: string[] = []
  let settle: () => void = () => undefined
  const typing = new Typing((data) => {
    sent.push(data)
    return new Promise<void>((resolve) => (settle = resolve))
  })
  const answer = async (): Promise<void> => {
    settle()
    await new Promise((resolve) => setTimeout(resolve, 0))
  }
  return { sent, typing, answer }
}

describe('what is typed on its way to a terminal', () => {
  it('makes one call at a time, however many keys come meanwhile', async () => {
    const { sent, typing, answer } = slowCalls()
    for (const key of 'a'.repeat(500)) typing.add(key)
    expect(sent).toEqual(['a'])
    await answer()
    expect(sent).toEqual(['a', 'a'.repeat(499)])
  })

  it('carries a paste of megabytes in pieces that a call may have, in order and with its characters whole', async () => {
    const { sent, typing, answer } = slowCalls()
    const paste = `x${'😀'.repeat(700_000)}`
    typing.add(paste)
    for (let calls = 0; calls !== sent.length;) {
      calls = sent.length
      await answer()
    }
    expect(sent.join('')).toBe(paste)
    expect(Math.max(...sent.map(({ length }) => length))).toBeLessThan(1024 * 1024)
    expect(sent.every((piece) => piece.isWellFormed())).toBe(true)
  })
})
