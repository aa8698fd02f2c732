import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { firstToAnswer } from '../../../../src-main/client/transport/seeds.ts'
import { ConnectFailure, type ConnectFailureReason } from '../../../../src-main/client/connect-failure.ts'
import type { NodeAddress } from '../../../../src-main/shared/address.ts'
import { english } from '../../../../src-main/shared/message.ts'

const at = (port: number): NodeAddress => ({ host: 'redis', port })
const failing =
  (reasons: readonly ConnectFailureReason[]) =>
  (address: NodeAddress): Promise<never> =>
    Promise.reject(new ConnectFailure(reasons[address.port - 1]!, address, `no ${address.port}`))
const all = (count: number): NodeAddress[] => Array.from({ length: count }, (_, i) => at(i + 1))

describe('several addresses of a cluster that all fail', () => {
  it.each<[readonly ConnectFailureReason[], ConnectFailureReason, string]>([
    [['unreachable'], 'unreachable', 'no 1'],
    [['unreachable', 'timeout', 'unreachable'], 'unreachable', 'no 1; also tried redis:2: no 2, redis:3: no 3'],
    [['timeout', 'unreachable', 'no-auth'], 'no-auth', 'no 3; also tried redis:1: no 1, redis:2: no 2'],
  ])('are told together, what says most first: %o', async (reasons, reason, detail) => {
    await expect(firstToAnswer(all(reasons.length), failing(reasons))).rejects.toMatchObject({ reason, detail })
  })

  it('are not all named where they are many', async () => {
    const detail = async (count: number): Promise<string> =>
      firstToAnswer(all(count), failing(new Array<ConnectFailureReason>(count).fill('lost'))).catch(
        (error: ConnectFailure) => english(error.detail),
      )
    expect([(await detail(9)).endsWith('redis:9: no 9'), (await detail(10)).endsWith('redis:9: no 9 …')]).toEqual([
      true,
      true,
    ])
  })
})

describe('an address that says nothing', () => {
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  it('has a head start over the next, and may still be the first to answer', async () => {
    const asked: number[] = []
    const answers = new Map<number, (answer: string) => void>()
    const first = firstToAnswer(all(3), ({ port }) => {
      asked.push(port)
      return new Promise<string>((resolve) => answers.set(port, resolve))
    })
    await vi.advanceTimersByTimeAsync(299)
    expect(asked).toEqual([1])
    await vi.advanceTimersByTimeAsync(1)
    expect(asked).toEqual([1, 2])
    answers.get(1)!('one')
    expect(await first).toBe('one')
    await vi.advanceTimersByTimeAsync(1000)
    expect(asked).toEqual([1, 2])
  })
})
