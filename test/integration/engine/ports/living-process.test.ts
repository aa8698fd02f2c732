import { spawn } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { isStillAlive, ownMark } from '../../../../src-main/shared/system/living-process.ts'

describe('the mark of a process', () => {
  it('is alive as long as the process is', async () => {
    expect(isStillAlive(ownMark())).toBe(true)
    const child = spawn('true')
    await new Promise((resolve) => child.once('close', resolve))
    expect(isStillAlive({ pid: child.pid! })).toBe(false)
  })

  it('is not taken over by a later process with the same number, as in a container that was started again', () => {
    const { pid, startedAt } = ownMark()
    expect(startedAt).toBeDefined()
    expect(isStillAlive({ pid, startedAt: `${startedAt}0` })).toBe(false)
  })

  it('is believed by its number where an earlier release wrote it', () => {
    expect(isStillAlive({ pid: process.pid })).toBe(true)
  })
})
