import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { listSandboxes } from '../../../src-main/sandbox/data-folder.ts'
import { reachLender, runnerPid, stopLender } from '../../../src-main/testing/lender-link.ts'
import { type Answer, onMessages, send } from '../../../src-main/testing/messages.ts'
import { orderOf, type TestSandboxOptions } from '../../../src-main/testing/test-options.ts'
import { type RunnerHooks, useSandbox } from '../../../src-main/testing/testing.ts'
import { Turn } from '../../../src-main/testing/turn.ts'
import { ask } from '../sandbox/ask.ts'
import { until } from '../../tools/support/until.ts'

const SMALL = { mode: 'replication', replicas: 1, threads: 1 } as const
const hooks = { beforeAll, beforeEach, afterAll }

// With a temporary folder of its own, this file has a lender of its own.
const home = mkdtempSync(join(tmpdir(), 'slotscope-use-'))
vi.stubEnv('SLOTSCOPE_HOME', home).stubEnv('TMPDIR', home)
afterAll(async () => {
  await stopLender(runnerPid())
  vi.unstubAllEnvs()
  rmSync(home, { recursive: true })
})

describe('tests that run at once', () => {
  const sandbox = useSandbox(hooks, SMALL)
  let redis: Redis
  beforeAll(() => void (redis = new Redis(sandbox.addresses[0]!)))
  afterAll(() => redis.quit())
  const count = (): Promise<number> => redis.incr('n')
  const [counted, joined] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]

  describe.concurrent('are not flushed by one that begins later', () => {
    it('the first', async () => {
      await count().finally(counted.resolve)
      await joined.promise
      expect(await count()).toBe(2)
    })
    describe('the second', () => {
      beforeAll(() => counted.promise)
      it('begins', () => joined.resolve())
    })
  })

  it('but the next test finds it clean', async () => expect(await count()).toBe(1))
})

describe('a file with two sandboxes', () => {
  const [cleaned, seeded] = [useSandbox(hooks, SMALL), useSandbox(hooks, { ...SMALL, cleanBetweenTests: false })]
  const counts = (): Promise<string[]> =>
    Promise.all([cleaned, seeded].map(({ addresses }) => ask(addresses[0]!.port, 'INCR', 'n')))
  beforeAll(async () => expect(await counts()).toEqual(['1', '1']))

  it('keeps what its first hook wrote only where it asked for that', async () =>
    expect(await counts()).toEqual(['1', '2']))

  it('can clean by itself', async () => {
    await seeded.clean()
    expect(await counts()).toEqual(['1', '1'])
  })

  it('learns of a node that ends without a call', async () => {
    await ask(cleaned.addresses[1]!.port, 'SHUTDOWN', 'NOSAVE').catch(() => undefined)
    await until('it is known', () => cleaned.nodes[1]!.status === 'stopped')
  })
})

describe('turns', { timeout: 60_000 }, () => {
  /** Asks as a file in another worker does. */
  async function borrow(
    worker: string,
    options: TestSandboxOptions,
  ): Promise<{ port: () => number | undefined; leave: () => void }> {
    const socket = await reachLender(runnerPid())
    onTestFinished(() => void socket.destroy())
    let port: number | undefined
    onMessages<Answer>(socket, ({ id, facts }) => (port = id === 1 ? facts?.addresses[0]?.port : port))
    send(socket, { id: 1, verb: 'take', worker, order: orderOf(options) })
    return { port: () => port, leave: () => socket.destroy() }
  }

  it('go to as many files at once as `parallel` says, and to the next when one is gone', async () => {
    const options = { ...SMALL, replicas: 2, parallel: 2 }
    const [one, two] = [await borrow('one', options), await borrow('two', options)]
    await until('two have theirs', () => one.port() !== undefined && two.port() !== undefined)
    expect(one.port()).not.toBe(two.port())
    const [impatient, three] = [await borrow('impatient', options), await borrow('three', options)]
    await ask(two.port()!, 'SET', 'n', '1')
    await sleep(300)
    expect([impatient.port(), three.port(), await ask(two.port()!, 'DBSIZE')]).toEqual([undefined, undefined, '1'])
    impatient.leave()
    two.leave()
    expect(await until('the third has it', three.port)).toBe(two.port())
    expect(await ask(two.port()!, 'DBSIZE')).toBe('0')
  })

  it('give no address before they begin or after they end', async () => {
    const turn = new Turn(orderOf(SMALL))
    expect(() => turn.facts).toThrow('not there yet')
    await turn.begin()
    turn.end()
    expect(() => turn.facts).toThrow('is over')
    await expect(turn.clean()).rejects.toThrow('is over')
  })

  it('fail with the reason why a sandbox does not start', async () => {
    await expect(new Turn(orderOf({ masters: 2 })).begin()).rejects.toMatchObject({
      name: 'SandboxRefusal',
      code: 'BAD_OPTIONS',
      message: expect.stringContaining('at least 3 primaries'),
    })
  })

  it('say so when their lender was killed, and the next file starts another', async () => {
    const turn = new Turn(orderOf(SMALL))
    await turn.begin()
    process.kill(listSandboxes().find(({ name }) => name === turn.facts.name)!.pid!, 'SIGKILL')
    await expect(turn.clean()).rejects.toThrow('has ended')
    const next = new Turn(orderOf(SMALL))
    await next.begin()
    expect(await ask(next.facts.addresses[0]!.port, 'PING')).toBe('PONG')
    next.end()
  })
})

it.each([
  [hooks, { keep: true }, 'no option "keep"'],
  [hooks, { name: 'lab' }, 'no option "name"'],
  [hooks, { parallel: 0 }, 'whole number'],
  [hooks, { parallel: 2, port: 7000 }, 'the same port'],
  [{ masters: 3 }, {}, "the runner's hooks"],
  [undefined, {}, "the runner's hooks"],
])('bad arguments are refused at once (%#)', (given, options, words) => {
  expect(() => useSandbox(given as RunnerHooks, options as TestSandboxOptions)).toThrow(words)
})
