import { mkdtempSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { freePorts } from '../../tools/support/free-ports.ts'
import { isMissing, type Running, slotscope, start } from '../../tools/support/program.ts'
import { startNodes, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { installedProgram, isKindMissing } from '../../tools/support/server-kinds.ts'
import { IS_FULL } from '../../tools/support/tier.ts'
import { expectJsonEditing } from '../keys/json-documents.ts'
import { WorkbenchLab } from '../services/workbench-lab.ts'

const WHAT = 'real Kvrocks (test/tools/support/kvrocks.sh)'
const KVROCKS = installedProgram('kvrocks')
const NODE_ID = 'a'.repeat(40)
const keyspace = { db: 0 }
const POLL = { timeout: 60_000, interval: 50 }

describe.skipIf(!IS_FULL || isMissing(KVROCKS, WHAT) || isKindMissing('valkey-9', WHAT))('a Kvrocks cluster', () => {
  let lab: WorkbenchLab, server: Running, client: Redis, valkey: TestNode
  let port: number, kvrocksId: string, valkeyId: string

  beforeAll(async () => {
    lab = await WorkbenchLab.open({ name: 'kvrocks', replicas: 0 })
    ;[[port], [valkey]] = await Promise.all([freePorts(1), startNodes('valkey-9', 1, ['--save', ''])])
    const folder = mkdtempSync(join(lab.home, 'kvrocks-'))
    const settings = `bind 127.0.0.1\nport ${port}\ndir ${folder}\nworkers 1\ncluster-enabled yes\nrename-command EVAL ""\n`
    writeFileSync(join(folder, 'conf'), settings)
    server = start(KVROCKS, ['-c', join(folder, 'conf')])
    client = new Redis({ port, maxRetriesPerRequest: null, protocol: 2 }).on('error', () => undefined)
    await client.call('CLUSTERX', 'SETNODEID', NODE_ID)
    await client.call('CLUSTERX', 'SETNODES', `${NODE_ID} 127.0.0.1 ${port} master - 0-16383`, '1')
    const open = async (port: number) =>
      (await lab.page.value('connection.open', { host: '127.0.0.1', port })).connectionId
    ;[kvrocksId, valkeyId] = [await open(port), await open(valkey.port)]
  }, 90_000)
  afterAll(async () => {
    client?.disconnect()
    await Promise.all([server?.stop(), stopNodes([valkey])])
    await lab?.close()
  })
  beforeEach(() => Promise.all([client.flushdb(), valkey.call('flushall')]).then(() => undefined))

  async function job(connectionId: string, order: object, from: object = keyspace) {
    const { jobId } = await lab.page.value('bulk.start', { connectionId, keyspace: from, order, speed: 'fast' })
    return vi.waitFor(async () => {
      const found = (await lab.page.value('bulk.jobs', {})).find((each) => each.jobId === jobId)
      expect(found.endedAtMs).toBeDefined()
      return found
    }, POLL)
  }
  const copy = (from: string, targetId: string, filter = { pattern: '' }) =>
    job(from, {
      kind: 'copy',
      filter,
      oldPrefix: '',
      newPrefix: '',
      replaces: true,
      targetId,
      targetKeyspace: keyspace,
    })

  it('shows and edits a JSON document', () => expectJsonEditing(lab.page, kvrocksId, client))

  it('kills a client only if its id and its address match', async () => {
    const other = new Redis({ port, protocol: 2, retryStrategy: () => null }).on('error', () => undefined)
    onTestFinished(() => other.disconnect())
    const [, clientId, clientAddress] = /id=(\d+) addr=(\S+)/.exec(await other.call('CLIENT', 'INFO'))
    const kill = async (address: string) => {
      const asked = { connectionId: kvrocksId, node: { host: '127.0.0.1', port }, clientId, clientAddress: address }
      return (await lab.page.value('figures.killClient', asked)).answers[0].value
    }
    expect([await kill('127.0.0.1:1'), await other.ping(), await kill(clientAddress)]).toEqual(['gone', 'PONG', 'done'])
  })

  it('is no target of a copy or an import', async () => {
    await Promise.all([valkey.call('set', 'h', 'new'), client.hset('h', 'f', 'old')])
    await expect(copy(valkeyId, kvrocksId)).rejects.toThrow('not copied or imported')
    await lab.page.value('bulk.upload', { offset: 0, base64: Buffer.from('key,value\nh,new\n').toString('base64') })
    await expect(job(kvrocksId, { kind: 'import', fileName: 'keys.csv', replaces: false })).rejects.toThrow(
      'not copied or imported',
    )
    expect([await client.keys('*'), await client.hget('h', 'f')]).toEqual([['h'], 'old'])
  })

  it('gives its keys with their leading zeros, and the copy is not called complete', async () => {
    await Promise.all([client.set('s', '000042'), client.hset('h', '1', '02134', '01', '0000')])
    const report = await copy(kvrocksId, valkeyId)
    expect([report.state, JSON.stringify(report.remarks)]).toEqual([
      'incomplete',
      expect.stringContaining('skips a key'),
    ])
    expect([await valkey.call('get', 's'), await valkey.call('hmget', 'h', '1', '01')]).toEqual([
      '000042',
      ['02134', '0000'],
    ])
  })

  it('keeps a key that is to be renamed', async () => {
    await client.hset('user:1', 'zip', '02134')
    const edit = { kind: 'rename', to: 'user:1:new' }
    await expect(
      lab.page.value('values.edit', { connectionId: kvrocksId, keyspace, key: 'user:1', edit }),
    ).rejects.toThrow('not renamed')
    expect([await client.hget('user:1', 'zip'), await client.exists('user:1:new')]).toEqual(['02134', 0])
  })

  it('loses only keys of the chosen type to a deletion', async () => {
    const strings = Array.from({ length: 2000 }, (_, n) => `a:${n}`)
    await Promise.all([...strings.map((key) => client.set(key, 'v')), client.hset('a:h', 'f', 'v')])
    await job(kvrocksId, { kind: 'delete', filter: { pattern: 'a:*', type: 'hash' } })
    expect(await client.exists('a:h')).toBe(0)
    expect((await Promise.all(strings.map((key) => client.exists(key)))).filter(Boolean)).toHaveLength(2000)
  })

  it('is known behind a sentinel too, whose other group stays a target', async () => {
    const [own, sentinelPort, strangerPort] = await freePorts(3)
    const folder = mkdtempSync(join(lab.home, 'watched-'))
    writeFileSync(join(folder, 'conf'), `bind 127.0.0.1\nport ${own}\ndir ${folder}\nworkers 1\n`)
    const groups = `sentinel monitor kv 127.0.0.1 ${own} 1\nsentinel monitor valkey 127.0.0.1 ${valkey.port} 1\n`
    writeFileSync(join(folder, 'sentinel.conf'), `bind 127.0.0.1\nport ${sentinelPort}\n${groups}`)
    const programs = [start(KVROCKS, ['-c', join(folder, 'conf')])]
    const watched = new Redis({ port: own, maxRetriesPerRequest: null, protocol: 2 }).on('error', () => undefined)
    onTestFinished(async () => void (watched.disconnect(), await Promise.all(programs.map((each) => each.stop()))))
    await watched.set('s', '007')
    programs.push(start('redis-server', [join(folder, 'sentinel.conf'), '--sentinel']))
    const draft = { host: '127.0.0.1', port: sentinelPort, sentinelGroup: 'kv' }
    const { connectionId } = await vi.waitFor(() => lab.page.value('connection.open', draft), POLL)
    const order = {
      kind: 'copy',
      filter: { pattern: '' },
      oldPrefix: '',
      newPrefix: '',
      replaces: true,
      targetId: connectionId,
    }
    const between = (from: string, to: string) =>
      job(connectionId, { ...order, targetKeyspace: { db: 0, group: to } }, { db: 0, group: from })
    await expect(between('valkey', 'kv')).rejects.toThrow('not copied or imported')
    expect([(await between('kv', 'valkey')).state, await valkey.call('get', 's')]).toEqual(['incomplete', '007'])

    // The sentinel's address for it leads to an unrelated server from here.
    const natMap = [{ announced: { host: '127.0.0.1', port: own }, actual: { host: '127.0.0.1', port: valkey.port } }]
    const misled = await lab.page.value('connection.open', { ...draft, natMap })
    const deletion = { kind: 'delete', filter: { pattern: 's' } }
    const outcome = await job(misled.connectionId, deletion, { db: 0, group: 'kv' }).catch((error) => error.message)
    expect([JSON.stringify(outcome), await valkey.call('get', 's')]).toEqual([
      expect.stringContaining('another server'),
      '007',
    ])

    const anotherKvrocks = [{ ...natMap[0], actual: { host: '127.0.0.1', port: strangerPort } }]
    writeFileSync(join(folder, 'stranger'), `bind 127.0.0.1\nport ${strangerPort}\ndir ${folder}/other\nworkers 1\n`)
    programs.push(start(KVROCKS, ['-c', join(folder, 'stranger')]))
    await vi.waitFor(
      async () => expect((await slotscope(['cli', '-p', String(strangerPort), 'ping'])).code).toBe(0),
      POLL,
    )
    const astray = await lab.page.value('connection.open', { ...draft, natMap: anotherKvrocks })
    await expect(job(astray.connectionId, deletion, { db: 0, group: 'kv' })).rejects.toThrow('can’t be checked')
    expect((await slotscope(['cli', '-p', String(sentinelPort), '--sentinel', 'kv', 'get', 's'])).stdout).toBe('007\n')

    await watched.config('SET', 'requirepass', 'second')
    writeFileSync(join(folder, 'password'), 'first')
    const command = `cat ${folder}/password; printf second > ${folder}/password`
    const words = ['cli', '-p', String(own), '--user', 'default', '--password-command', command, 'get', 's']
    expect((await slotscope(words)).stdout).toBe('007\n')
  })

  it('is not changed through a read-only connection, nor written in a database that it lacks', async () => {
    const shell = (...words: string[]) => slotscope(words, { env: { SLOTSCOPE_HOME: join(lab.home, 'shell') } })
    await shell('connections', 'add', 'guarded', `127.0.0.1:${port}`, '--read-only')
    await shell('connections', 'add', 'third', `redis://127.0.0.1:${port}/3`)
    await client.set('{a}', 'precious')
    for (const words of [
      ['guarded', 'zdiffstore', '{a}', '1', '{a}none'],
      ['guarded', 'eval_ro', "redis.call('zdiffstore', KEYS[1], 1, KEYS[2])", '2', '{a}', '{a}none'],
      ['guarded', 'publish', 'news', 'hello'],
      ['third', 'del', '{a}'],
    ]) {
      const { stdout, stderr } = await shell('cli', '--connection', ...words)
      expect(stdout + stderr).toMatch(/read-only|only database 0/)
    }
    expect(await client.get('{a}')).toBe('precious')
  })
})
