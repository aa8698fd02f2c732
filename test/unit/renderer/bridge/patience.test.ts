import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { CallName } from '../../../../src-main/contract/contract.ts'
import { WebSocketBridge } from '../../../../src-renderer/bridge/web-socket-bridge.ts'
import { inEnglish } from '../../../tools/support/in-english.ts'

/** A link on which nothing is ever answered, and which leads nowhere. */
class SilentSocket extends EventTarget {
  static readonly OPEN = 1
  readonly readyState = SilentSocket.OPEN
  send(): void {}
}

beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal('WebSocket', SilentSocket)
})

afterEach(() => {
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

/** What the page is told, and after how many seconds. */
async function givenUp(name: CallName): Promise<{ afterS: number; message: string }> {
  const startedAt = Date.now()
  const answer = new WebSocketBridge('').call(name, {} as never)
  await vi.runAllTimersAsync()
  const result = await answer
  return { afterS: (Date.now() - startedAt) / 1000, message: result.ok ? '' : inEnglish(result.message) }
}

describe('how long the page waits for an answer', () => {
  it('is half a minute', async () => {
    expect(await givenUp('topology.get')).toEqual({ afterS: 30, message: 'topology.get: no answer within 30 s' })
  })

  it.each([
    ['a sandbox that starts', 'sandbox.up'],
    ['a sandbox that starts again with its data', 'sandbox.again'],
    ['a sandbox that saves its data', 'sandbox.stop'],
    ['a search for nodes at hundreds of addresses', 'connection.probe'],
    ['a slot whose keys move', 'lab.migration.step'],
    ['a plan that counts the keys of busy nodes', 'trib.plan'],
    ['a check of a large cluster', 'trib.check'],
  ] as const)('is two minutes for %s', async (_, name) => {
    expect(await givenUp(name)).toEqual({ afterS: 120, message: `${name}: no answer within 120 s` })
  })
})
