import { describe, expect, it, vi } from 'vitest'
import { ConnectionPool } from '../../../src-main/client/connection-pool.ts'

function fakeConnection() {
  const connection = { isOpen: true, close: () => void (connection.isOpen = false) }
  return Promise.resolve(connection)
}

describe('a connection pool', () => {
  it('opens one connection for callers who ask at once, and one more after it was lost', async () => {
    const pool = new ConnectionPool()
    const open = vi.fn(fakeConnection)
    const askTwice = () => Promise.all([pool.get('a', open), pool.get('a', open)])
    const [first, same] = await askTwice()
    expect(same).toBe(first)
    first.close()
    const [second, sameAgain] = await askTwice()
    expect([second.isOpen, sameAgain === second, open.mock.calls.length]).toEqual([true, true, 2])
  })

  it('tries again after a failure', async () => {
    const pool = new ConnectionPool()
    await expect(pool.get('a', () => Promise.reject(new Error('refused')))).rejects.toThrow('refused')
    expect((await pool.get('a', fakeConnection)).isOpen).toBe(true)
  })

  it('closes those that match, also one that is still being opened', async () => {
    const pool = new ConnectionPool()
    const opening = [pool.get('a', fakeConnection), pool.get('b', fakeConnection)]
    pool.close((name) => name === 'a')
    expect((await Promise.all(opening)).map(({ isOpen }) => isOpen)).toEqual([false, true])
  })

  it('keeps a new connection when an attempt that was given up fails later', async () => {
    const pool = new ConnectionPool()
    const old = Promise.withResolvers<never>()
    const given = pool.get('a', () => old.promise)
    pool.close()
    const fresh = await pool.get('a', fakeConnection)
    old.reject(new Error('refused'))
    await expect(given).rejects.toThrow('refused')
    expect(await pool.get('a', fakeConnection)).toBe(fresh)
  })
})
