import { describe, expect, it } from 'vitest'
import { OutputBacklog } from '../../../src-main/services/output-backlog.ts'

const line = (number: number): string => `${number}) "value ${number}"\r\n`
const lines = (count: number): string => Array.from({ length: count }, (_, i) => line(i + 1)).join('')
const PROMPT = '127.0.0.1:7000> '

describe('output of a terminal that waits to be sent', () => {
  it('stays whole while a screen can take it', () => {
    const backlog = new OutputBacklog()
    backlog.add(lines(5000))
    backlog.add(PROMPT)
    expect(backlog.text).toBe(lines(5000) + PROMPT)
  })

  for (const [name, pieces] of [
    ['at once', 1],
    ['in many pieces', 400],
  ] as const) {
    it(`keeps the beginning, the end and the count of what is missing between, when it comes ${name}`, () => {
      const backlog = new OutputBacklog()
      const all = lines(100_000)
      const size = Math.ceil(all.length / pieces)
      for (let at = 0; at < all.length; at += size) backlog.add(all.slice(at, at + size))
      backlog.add(PROMPT)
      const { text } = backlog
      expect(text.startsWith(lines(100))).toBe(true)
      expect(text.endsWith(`${line(99_999)}${line(100_000)}${PROMPT}`)).toBe(true)
      expect(text.length).toBeLessThan(600_000)
      const shown = text.split('\r\n').filter((each) => /^\d+\)/.test(each))
      expect(Number(/\[(\d+) lines left out here/.exec(text)![1]) + shown.length).toBe(100_000)
      // Nothing is cut within a line.
      expect(shown.every((each) => /^(\d+)\) "value \1"$/.test(each))).toBe(true)
    })
  }
})
