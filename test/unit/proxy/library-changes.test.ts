import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { EARLIER_CHANGE_UNFINISHED, LibraryChanges } from '../../../src-main/proxy/single/library-changes.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function changes() {
  const queue = new LibraryChanges(1000)
  const running = new Map<string, PromiseWithResolvers<string>>()
  return {
    start: (name: string, library?: string) =>
      queue.run(library, () => running.set(name, Promise.withResolvers()).get(name)!.promise),
    running,
    async after(ended?: string): Promise<string[]> {
      running.get(ended!)?.resolve('+OK\r\n')
      running.delete(ended!)
      await vi.advanceTimersByTimeAsync(0)
      return [...running.keys()]
    },
  }
}

it('runs the changes of one library in turn, those of others beside them, and a change of all alone', async () => {
  const { start, after } = changes()
  void [start('a1', 'a'), start('b1', 'b'), start('a2', 'a'), start('flush'), start('c1', 'c'), start('a3', 'a')]
  expect(await after()).toEqual(['a1', 'b1'])
  expect(await after('a1')).toEqual(['b1', 'a2'])
  expect(await after('a2')).toEqual(['b1'])
  expect(await after('b1')).toEqual(['flush'])
  expect(await after('flush')).toEqual(['c1', 'a3'])
})

it('refuses a change that has waited too long, and lets the next one wait for the first', async () => {
  const { start, after } = changes()
  const [, late] = [start('first', 'a'), start('late', 'a')]
  await vi.advanceTimersByTimeAsync(1000)
  expect(await late).toBe(EARLIER_CHANGE_UNFINISHED)
  void start('next', 'a')
  expect([await after(), await after('first')]).toEqual([['first'], ['next']])
})

it('goes on after a change that has thrown', async () => {
  const { start, after, running } = changes()
  const [failing] = [start('failing', 'a'), start('next', 'a')]
  await after()
  running.get('failing')!.reject(new Error('broken'))
  await expect(failing).rejects.toThrow('broken')
  expect(await after('failing')).toEqual(['next'])
})
