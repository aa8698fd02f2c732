import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { until } from '../../../tools/support/until.ts'
import { HostilePrimary, payload, rdbFile } from '../known-attacks/hostile-primary.ts'
import { startOurs } from './our-node.ts'
import type { TestServer } from './redis-server.ts'

const FILE = rdbFile('\0\x04held\x04data')
/** A value of a module (RDB_TYPE_MODULE_2) under the key `vectors`, after a key that can be read. */
const FILE_WITH_MODULE_VALUE = rdbFile('\0\x04held\x04data\x07\x07vectors\x01\0')

const command = (...words: string[]): string =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`
const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms))

describe('a replica that cannot follow its primary', () => {
  let primary: HostilePrimary
  let replica: TestServer
  let lines: string[]
  beforeEach(async () => {
    primary = await HostilePrimary.start()
    lines = []
    replica = await startOurs([], undefined, lines)
  })
  afterEach(async () => {
    await replica.stop()
    primary.stop()
  })

  const log = (): string => lines.join('\n')

  /** The replica asks for everything again, not in a loop, and lets nobody take it for whole meanwhile. */
  async function expectDistrust(reason: RegExp): Promise<void> {
    await until('the log says why', () => reason.test(log()))
    expect(log()).toContain('This replica lacks data of its master.')
    expect(await replica.info('master_link_status')).toBe('down')
    expect(await replica.info('slave_priority')).toBe('0')
    const id = await replica.info('master_replid')
    await expect(replica.redis.call('PSYNC', id!, '1', 'FAILOVER')).rejects.toThrow('lacks data of its master')
    const syncs = primary.syncs
    await pause(2500)
    expect(primary.syncs).toBeLessThan(syncs + 4)
    await until('it asks again', () => primary.syncs > syncs)
    expect(await replica.redis.get('held')).toBe('data')
    expect(await replica.info('slave_priority')).toBe('0')
  }

  it.each([
    [
      'a command it does not know',
      ['FROBNICATE', 'k', 'v'],
      /command 'FROBNICATE' cannot be followed: ERR unknown command/,
    ],
    ['an option it does not know', ['SET', 'k', 'v', 'IFSUNNY'], /command 'SET' cannot be followed: ERR syntax error/],
    ['a write its data has no place for', ['RPUSH', 'held', 'v'], /command 'RPUSH' cannot be followed: WRONGTYPE/],
    ['a database it does not have', ['SET', 'k', 'v'], /writes to database 99/],
  ])('is sent %s', async (_, words, reason) => {
    const database = reason.source.includes('99') ? command('SELECT', '99') : ''
    primary.aftermath = (socket) => void socket.write(payload(FILE) + database + command(...words), 'latin1')
    await replica.redis.replicaof('127.0.0.1', primary.port)
    await expectDistrust(reason)
  })

  it('is sent a key of a type it has no value for', async () => {
    primary.aftermath = (socket) => void socket.write(payload(FILE_WITH_MODULE_VALUE), 'latin1')
    await replica.redis.replicaof('127.0.0.1', primary.port)
    await expectDistrust(/the first: vectors \(a value of the module type/)
  })

  it('keeps its keys if the snapshot that it then asks for cannot be loaded', async () => {
    primary.aftermath = (socket) => void socket.write(payload(FILE) + command('FROBNICATE'), 'latin1')
    await replica.redis.replicaof('127.0.0.1', primary.port)
    await until('it lost track', async () => (await replica.info('slave_priority')) === '0')
    primary.aftermath = (socket) => void socket.write(payload(rdbFile('\x63\x03new\x01?')), 'latin1')
    await expectDistrust(/Failed trying to load/)
  })

  it.each([
    ['none of a transaction with an unknown command', command('FROBNICATE'), 'data'],
    ['none of a transaction for a database that it lacks', command('SELECT', '99') + command('DEL', 'k'), 'data'],
    ['the rest of a transaction with an unknown option', command('SET', 'k', 'v', 'IFSUNNY'), 'data12'],
  ])('runs %s', async (_, middle, expected) => {
    const queued = command('APPEND', 'held', '1') + middle + command('APPEND', 'held', '2')
    primary.aftermath = (socket) =>
      void socket.write(payload(FILE) + command('MULTI') + queued + command('EXEC'), 'latin1')
    await replica.redis.replicaof('127.0.0.1', primary.port)
    await until('it lost track', () => log().includes('This replica lacks data of its master.'))
    expect(await replica.redis.get('held')).toBe(expected)
  })

  it('is whole again after a synchronization that brought all', async () => {
    primary.aftermath = (socket) => void socket.write(payload(FILE) + command('FROBNICATE'), 'latin1')
    await replica.redis.replicaof('127.0.0.1', primary.port)
    await until('it lost track', async () => (await replica.info('slave_priority')) === '0')
    primary.aftermath = (socket) => void socket.write(payload(FILE) + command('SET', 'new', 'data'), 'latin1')
    await until('the link is up', async () => (await replica.info('master_link_status')) === 'up')
    expect(await replica.redis.get('new')).toBe('data')
    expect(await replica.info('slave_priority')).toBe('100')
  })

  it('counts what came before the command it could not follow, once', async () => {
    primary.aftermath = (socket) =>
      void socket.write(payload(FILE) + command('APPEND', 'held', '!') + command('FROBNICATE'), 'latin1')
    await replica.redis.replicaof('127.0.0.1', primary.port)
    await until('it lost track', async () => (await replica.info('slave_priority')) === '0')
    expect(await replica.redis.get('held')).toBe('data!')
    expect(await replica.info('master_repl_offset')).toBe(String(command('APPEND', 'held', '!').length))
  })
})
