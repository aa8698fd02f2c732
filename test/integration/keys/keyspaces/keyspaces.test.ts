import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type TestNode, untilClusterOk } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { fillDatabase, keyCounts } from './keyspace-lab.ts'
import {
  ALL,
  at,
  cli,
  closeApp,
  connect,
  copyTo,
  CREATE,
  ended,
  exportAll,
  KIND,
  openApp,
  page,
  refusalOf,
  run,
  search,
  servers,
  twoDatabases,
  typeInTerminal,
} from './keyspace-app.ts'

describe.skipIf(isKindMissing(KIND, 'databases and replicas'))('where reads and writes go', () => {
  beforeAll(openApp)
  afterAll(closeApp)

  describe('databases', () => {
    it('deletes and edits in the database of the connection, also after its sockets were killed', async () => {
      const node = await twoDatabases()
      const connectionId = await connect(node.port, { db: 3 })
      expect(await run(connectionId, { kind: 'delete', filter: { pattern: 'session:*' } })).toMatchObject({
        state: 'complete',
        total: { done: 50 },
      })
      await node.call('client', 'kill', 'type', 'normal')
      await until('the key is made', () =>
        page
          .call('values.edit', { connectionId, key: 'new', edit: CREATE })
          .then((result) => result.ok && result.value === 'done'),
      )
      await typeInTerminal({ connectionId }, 'set typed 1', /OK/)
      expect(await keyCounts(node)).toEqual({ 0: 7, 3: 2 })
    })

    it('keeps calls for different databases apart, however they interleave', async () => {
      const node = await servers.server()
      const connectionId = await connect(node.port)
      await Promise.all(
        Array.from({ length: 30 }, (_, index) =>
          page.value('values.edit', { connectionId, keyspace: { db: index % 3 }, key: `k${index}`, edit: CREATE }),
        ),
      )
      expect(await keyCounts(node)).toEqual({ 0: 10, 1: 10, 2: 10 })
    })

    it('never takes database 0 for one that the server refuses', async () => {
      const node = await twoDatabases()
      for (const call of ['connection.open', 'connection.test'] as const)
        expect(await refusalOf(page.call(call, { ...at(node.port), db: 99 }))).toMatch(
          /Database 99 can't be used.*out of range/,
        )
      const connectionId = await connect(node.port)
      expect(
        await refusalOf(
          page.call('values.edit', { connectionId, keyspace: { db: 99 }, key: 'session:0', edit: { kind: 'delete' } }),
        ),
      ).toMatch(/DB index is out of range/)
      expect(await run(connectionId, { kind: 'delete', filter: ALL }, { db: 99 })).toMatchObject({
        state: 'incomplete',
        total: { done: 0 },
      })
      await typeInTerminal({ connectionId, db: 99 }, 'flushdb', /Not sent, because database 99/)
      expect(await keyCounts(node)).toEqual({ 0: 7, 3: 50 })
    })

    it('sends nothing from the command line to database 0 after a refused SELECT', async () => {
      const node = await twoDatabases()
      const many = Array.from({ length: 200 }, (_, index) => `set piped${index} 1\n`).join('')
      const runs = await Promise.all([
        cli(['-p', node.port, '-n', 99, 'flushdb']),
        cli(['-c', '-u', `redis://127.0.0.1:${node.port}/99`], many),
      ])
      expect(await keyCounts(node)).toEqual({ 0: 7, 3: 50 })
      expect(runs.map(({ code }) => code)).toEqual([1, 1])
    })

    it('gives the command line the database, the second address and the read-only mode of a saved connection', async () => {
      const node = await twoDatabases()
      await page.value('profile.save', { ...at(1), moreSeeds: [at(node.port)], name: 'guarded', db: 3, readOnly: true })
      const runs = await Promise.all(
        [['dbsize'], ['-n', 0, 'dbsize'], ['flushdb']].map((words) => cli(['--connection', 'guarded', ...words])),
      )
      expect(runs.map(({ stdout }) => stdout)).toEqual(['50\n', '7\n', expect.stringContaining('read-only')])
      expect(await keyCounts(node)).toEqual({ 0: 7, 3: 50 })
    })

    it('counts the keys of each database, also for a user without INFO, and an export names those that it leaves out', async () => {
      const node = await twoDatabases()
      await node.call('acl', 'setuser', 'plain', 'on', '>p', '~*', '+@read', '+@connection', '+select')
      const connectionId = await connect(node.port)
      expect((await run(connectionId, exportAll())).remarks).toEqual([
        { text: 'Only database 0 was read. Keys in other databases are not included: 50 in database 3.', isGap: false },
      ])
      expect((await page.value('topology.get', { connectionId })).nodes[0]!.keyCount).toBe(57)
      for (const id of [connectionId, await connect(node.port, { username: 'plain', password: 'p' })]) {
        expect(await page.value('keys.databases', { connectionId: id })).toEqual({
          count: 16,
          isCounted: true,
          filled: [
            { db: 0, keyCount: 7 },
            { db: 3, keyCount: 50 },
          ],
        })
      }
    })

    it('copies to another database of the same server, but not onto itself', async () => {
      const node = await twoDatabases()
      const connectionId = await connect(node.port)
      expect(await run(connectionId, copyTo(connectionId, { targetKeyspace: { db: 5 } }), { db: 3 })).toMatchObject({
        state: 'complete',
        total: { done: 50 },
      })
      expect(
        await refusalOf(
          page.call('bulk.start', {
            connectionId,
            keyspace: { db: 3 },
            order: copyTo(await connect(node.port, { db: 3 })),
            speed: 'fast',
          }),
        ),
      ).toMatch(/onto itself/)
      expect(await keyCounts(node)).toEqual({ 0: 7, 3: 50, 5: 50 })
    })

    it.skipIf(!KIND.startsWith('valkey-9'))('works in one database of a cluster, on all its primaries', async () => {
      const nodes = await Promise.all(
        [0, 1].map(() => servers.server('--cluster-enabled', 'yes', '--cluster-databases', '4')),
      )
      const [first, second] = nodes as [TestNode, TestNode]
      await Promise.all([
        first.call('cluster', 'addslotsrange', 0, 8191),
        second.call('cluster', 'addslotsrange', 8192, 16383),
        first.call('cluster', 'meet', '127.0.0.1', second.port),
      ])
      await untilClusterOk(nodes)
      for (const db of [0, 3])
        await Promise.all([fillDatabase(first, db, '{b}', 3), fillDatabase(second, db, '{a}', 3)])
      const connectionId = await connect(first.port)
      expect(await run(connectionId, exportAll())).toMatchObject({
        total: { done: 6 },
        remarks: [{ text: expect.stringContaining('6 in database 3') }],
      })
      expect(await page.value('keys.databases', { connectionId })).toMatchObject({
        count: 4,
        filled: [
          { db: 0, keyCount: 6 },
          { db: 3, keyCount: 6 },
        ],
      })
      expect(await run(connectionId, copyTo(connectionId, { targetKeyspace: { db: 2 } }), { db: 3 })).toMatchObject({
        state: 'complete',
      })
      expect(await run(connectionId, { kind: 'delete', filter: ALL }, { db: 3 })).toMatchObject({
        state: 'complete',
        total: { done: 6 },
      })
      await cli(['-p', first.port, '-n', 2, ':masters', 'flushdb'])
      expect(await Promise.all(nodes.map(keyCounts))).toEqual([{ 0: 3 }, { 0: 3 }])

      await Promise.all([fillDatabase(first, 3, '{b}', 2), fillDatabase(second, 3, '{a}', 2)])
      expect((await cli(['-c', '-p', first.port], 'select 3\ntrib call flushdb\n')).stdout).toContain(
        'Calling flushdb in database 3',
      )
      const inThree = await connect(first.port, { db: 3 })
      await typeInTerminal({ connectionId: inThree }, 'trib call dbsize', /in database 3[^]*: 0/)
      const source = await twoDatabases()
      const refusal = 'This import writes to database 0, but database 3 is chosen'
      expect(
        await refusalOf(
          page.call('trib.plan', {
            connectionId: inThree,
            wanted: { kind: 'import', source: at(source.port), way: 'copy' },
          }),
        ),
      ).toContain(refusal)
      const { code, stdout, stderr } = await cli([
        '-n',
        3,
        '--cluster',
        'import',
        `127.0.0.1:${first.port}`,
        '--cluster-from',
        `127.0.0.1:${source.port}`,
        '--cluster-copy',
      ])
      expect([code, stdout + stderr]).toEqual([1, expect.stringContaining(refusal)])
      expect(await Promise.all(nodes.map(keyCounts))).toEqual([{ 0: 3 }, { 0: 3 }])
    })
  })

  describe('users with few rights', () => {
    it('does not copy its own copies when one of two connections to a server may not run INFO', async () => {
      const [node, other] = await Promise.all([servers.server(), servers.server()])
      await fillDatabase(node, 0, 'k', 3000)
      await node.call('acl', 'setuser', 'app', 'on', '>p', '~*', '+@all', '-@dangerous')
      const [limited, full] = [
        await connect(node.port, { username: 'app', password: 'p' }),
        await connect(node.port, { host: 'localhost' }),
      ]
      expect(await run(limited, copyTo(full, { newPrefix: 'bak:' }))).toMatchObject({ total: { done: 3000 } })
      expect(await keyCounts(node)).toEqual({ 0: 6000 })
      expect(await run(limited, copyTo(await connect(other.port), { filter: { pattern: 'k1?' } }))).toMatchObject({
        total: { done: 10 },
      })
    })

    it('skips and counts the keys that the user may not read', async () => {
      const node = await servers.server()
      for (const key of ['app:1', 'app:2', 'foreign']) await node.call('set', key, 'v', 'ex', 1000)
      await node.call('acl', 'setuser', 'app', 'on', '>p', '~app:*', '+@all')
      const connectionId = await connect(node.port, { username: 'app', password: 'p' })
      expect(await search(connectionId, { pattern: '', expiry: 'some' })).toMatchObject({
        keyCount: 2,
        progress: { forbiddenCount: 1, isComplete: false },
      })
    })
  })

  describe('replicas', () => {
    it('names the primary as the server that is written to, whatever the replica was called', async () => {
      const primary = await twoDatabases()
      const replica = await servers.replicaOf(primary)
      const connectionId = await connect(replica.port, { host: 'localhost', db: 3 })
      expect(await page.value('keys.destination', { connectionId })).toMatchObject({
        db: 3,
        servers: [at(primary.port)],
        typedReplica: `localhost:${replica.port}`,
      })
      expect(await page.value('keys.destination', { connectionId: await connect(primary.port) })).not.toHaveProperty(
        'typedReplica',
      )
    })

    it('reads and exports a replica whose primary is down, and writes nothing to it', async () => {
      const primary = await twoDatabases()
      const replica = await servers.replicaOf(primary, '--replica-read-only', 'no')
      await primary.crash()
      const connectionId = await connect(replica.port)
      const keyspace = { db: 3, fromReplica: true }
      const order = exportAll()
      expect(await run(connectionId, order, keyspace)).toMatchObject({
        state: 'complete',
        total: { done: 50 },
        remarks: [{ node: at(replica.port) }, {}],
      })
      expect(readFileSync(order.path, 'utf8').match(/"in 3"/g)).toHaveLength(50)
      expect(await page.value('keys.destination', { connectionId })).toMatchObject({
        downPrimaries: [at(primary.port)],
      })
      expect(await search(connectionId, ALL, keyspace)).toMatchObject({ keyCount: 50 })
      expect(
        await page.call('values.edit', { connectionId, keyspace, key: 'session:0', edit: { kind: 'delete' } }),
      ).toMatchObject({ code: 'READ_ONLY' })
      expect(
        await page.call('bulk.start', {
          connectionId,
          keyspace,
          order: { kind: 'delete', filter: ALL },
          speed: 'fast',
        }),
      ).toMatchObject({ code: 'READ_ONLY' })
    })

    it('exports from the replica of a cluster whose primary is down', async () => {
      const nodes = await Promise.all(
        [0, 1].map(() => servers.server('--cluster-enabled', 'yes', '--cluster-allow-reads-when-down', 'yes')),
      )
      const [primary, replica] = nodes as [TestNode, TestNode]
      await primary.call('cluster', 'addslots', ...Array(16384).keys())
      await primary.call('cluster', 'meet', '127.0.0.1', replica.port)
      await untilClusterOk(nodes)
      await fillDatabase(primary, 0, '{a}', 18)
      await replica.call('cluster', 'replicate', await primary.text('cluster', 'myid'))
      await until('the replica has all keys', async () => (await keyCounts(replica))[0] === 18)
      await primary.crash()
      expect(await run(await connect(replica.port), exportAll(), { db: 0, fromReplica: true })).toMatchObject({
        state: 'complete',
        total: { done: 18 },
      })
    })

    it('does not follow a replica that is told to copy a stranger during a job', async () => {
      const [primary, stranger] = await Promise.all([twoDatabases(), twoDatabases()])
      const replica = await servers.replicaOf(primary)
      const connectionId = await connect(replica.port)
      // The job's writes wait at the primary until the picture has changed.
      await primary.call('client', 'pause', 60_000, 'write')
      const { jobId } = await page.value('bulk.start', {
        connectionId,
        order: { kind: 'delete', filter: ALL },
        speed: 'fast',
      })
      await until('the job waits', async () => /blocked_clients:[1-9]/.test(await primary.text('info', 'clients')))
      await replica.call('replicaof', '127.0.0.1', stranger.port)
      await until('the picture has the stranger', async () =>
        (await page.value('topology.get', { connectionId })).nodes.some(({ port }) => port === stranger.port),
      )
      await primary.call('client', 'kill', 'type', 'normal')
      await primary.call('client', 'unpause')
      // Some retries, without waiting for the job to give up.
      await sleep(1500)
      await page.value('bulk.stop', { jobId })
      await ended(jobId)
      expect(await keyCounts(stranger)).toEqual({ 0: 7, 3: 50 })
    })
  })
})
