import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { BulkOrder, JobReport } from '../../../../src-main/contract/bulk.ts'
import type { ConnectionDraft } from '../../../../src-main/contract/connections.ts'
import type { KeyFilter, Keyspace } from '../../../../src-main/contract/model.ts'
import { BridgePage } from '../../services/bridge-page.ts'
import { type Running, slotscope, startSlotscope } from '../../../tools/support/program.ts'
import { type TestNode, untilClusterOk } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing, type RealKind } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import {
  askSentinel,
  failOver,
  fillDatabase,
  keyCounts,
  KeyspaceServers,
  PASSWORDS,
  shareServersPassword,
} from './keyspace-lab.ts'

/** Valkey 9 is the only kind whose clusters have databases. SLOTSCOPE_KIND names another for the rest. */
const KIND = (process.env['SLOTSCOPE_KIND'] ?? 'valkey-9') as RealKind
const ALL = { pattern: '' }
const LOGINS = { password: PASSWORDS.servers, sentinelPassword: PASSWORDS.sentinels }
const CREATE = { kind: 'create', member: { type: 'string', value: { text: 'v', as: 'text' } } } as const

describe.skipIf(isKindMissing(KIND, 'databases and Sentinel groups'))('where reads and writes go', () => {
  let servers: KeyspaceServers
  let app: Running
  let page: BridgePage
  let env: Record<string, string>
  let fileCount = 0

  beforeAll(async () => {
    servers = new KeyspaceServers(KIND)
    env = {
      SLOTSCOPE_HOME: servers.folder,
      XDG_DATA_HOME: servers.folder,
      SLOTSCOPE_HISTFILE: '/dev/null',
      DISPLAY: '',
      WAYLAND_DISPLAY: '',
    }
    writeFileSync(
      join(servers.folder, 'connections.json'),
      readFileSync('test/tools/fixtures/earlier-release/home/connections.json'),
    )
    app = startSlotscope([], { env })
    page = await BridgePage.open(
      await until('a URL is printed', () => /http:\/\/127\.0\.0\.1:\d+\/#token=\S+/.exec(app.output())?.[0]),
    )
  })
  afterAll(async () => {
    page?.close()
    await app?.stop()
    await servers.close()
  })

  const at = (port: number) => ({ host: '127.0.0.1', port })
  const connect = async (port: number, more: Partial<ConnectionDraft> = {}): Promise<string> =>
    (await page.value('connection.open', { ...at(port), ...more })).connectionId
  const exportAll = (): BulkOrder & { path: string } => ({
    kind: 'export',
    filter: ALL,
    format: 'jsonl',
    path: join(servers.folder, `${++fileCount}.jsonl`),
  })
  const copyTo = (targetId: string, more: Partial<Extract<BulkOrder, { kind: 'copy' }>> = {}): BulkOrder => ({
    kind: 'copy',
    filter: ALL,
    targetId,
    oldPrefix: '',
    newPrefix: '',
    replaces: false,
    ...more,
  })
  const cli = (args: readonly (string | number)[], input = '') =>
    slotscope(['cli', '--no-auth-warning', ...args.map(String)], { env, input })
  const refusalOf = async (result: Promise<{ ok: boolean; message?: string }>) =>
    (await result).message ?? 'it was not refused'

  function ended(jobId: string): Promise<JobReport> {
    return until(
      'the job ends',
      async () => (await page.value('bulk.jobs', {})).find((job) => job.jobId === jobId && job.endedAtMs !== undefined),
      60_000,
    )
  }

  async function run(connectionId: string, order: BulkOrder, keyspace?: Keyspace): Promise<JobReport> {
    return ended((await page.value('bulk.start', { connectionId, keyspace, order, speed: 'fast' })).jobId)
  }

  async function search(connectionId: string, filter: KeyFilter, keyspace?: Keyspace) {
    const { searchId } = await page.value('keys.search', { connectionId, keyspace, filter, speed: 'fast' })
    return until('the search ends', () =>
      page
        .value('keys.rows', { searchId, first: 0, count: 0, speed: 'fast' })
        .then((view) => view.state === 'ended' && view),
    )
  }

  async function typeInTerminal(
    open: { connectionId: string; db?: number },
    line: string,
    answer: RegExp,
  ): Promise<void> {
    const { terminalId } = await page.value('terminal.open', open)
    await until('there is a prompt', () => page.printed(terminalId).includes('> '))
    await page.value('terminal.input', { terminalId, data: `${line}\r` })
    await expect.poll(() => page.printed(terminalId), { timeout: 10_000 }).toMatch(answer)
  }

  /** 7 keys in database 0, and 50 in database 3. */
  async function twoDatabases(...settings: string[]): Promise<TestNode> {
    const node = await servers.server(...settings)
    await fillDatabase(node, 0, 'session:', 7)
    await fillDatabase(node, 3, 'session:', 50)
    return node
  }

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
      await primary.call('client', 'pause', 9000, 'write')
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

  describe('a sentinel with two groups and a password of its own', () => {
    let orders: TestNode, cache: TestNode, spare: TestNode
    let port: number

    beforeAll(async () => {
      ;[orders, cache] = await Promise.all([servers.locked(), servers.locked()])
      await Promise.all([fillDatabase(orders, 2, 'order:', 5), fillDatabase(cache, 2, 'cache:', 9)])
      spare = await servers.locked(orders)
      port = await servers.sentinel({ orders, cache })
    })

    it('logs in to each with its own password, and refuses a wrong one', async () => {
      expect(await page.value('connection.open', { ...at(port), ...LOGINS })).toMatchObject({ status: 'open' })
      expect(await page.value('connection.test', { ...at(port), ...LOGINS })).toMatchObject({
        kind: 'sentinel',
        groups: expect.arrayContaining(['orders', 'cache']),
        nodes: expect.not.arrayContaining([expect.objectContaining({ answers: false })]),
      })
      expect(await page.call('connection.open', { ...at(port), ...LOGINS, sentinelPassword: 'wrong' })).toMatchObject({
        code: 'WRONG_PASSWORD',
      })
      expect(await page.value('connection.open', { ...at(cache.port), ...LOGINS })).toMatchObject({ status: 'open' })
    })

    it('writes nothing until a group is chosen', async () => {
      const connectionId = await connect(port, LOGINS)
      const calls = [
        page.call('values.edit', { connectionId, key: 'k', edit: CREATE }),
        page.call('bulk.start', {
          connectionId,
          keyspace: { db: 2 },
          order: { kind: 'delete', filter: ALL },
          speed: 'fast',
        }),
        page.call('pubsub.publish', { connectionId, kind: 'channel', name: 'news', message: 'm' }),
      ]
      for (const call of calls) expect(await refusalOf(call)).toBe('Choose a Sentinel group first: cache, orders.')
      await typeInTerminal({ connectionId }, 'set k v', /unknown command/)
      expect(await search(connectionId, ALL, { db: 2, group: 'cache' })).toMatchObject({ keyCount: 9 })
      expect([await keyCounts(orders), await keyCounts(cache)]).toEqual([{ 2: 5 }, { 2: 9 }])
    })

    it('refuses a group that the address does not have', async () => {
      expect(await refusalOf(page.call('connection.open', { ...at(port), ...LOGINS, sentinelGroup: 'order' }))).toBe(
        'The sentinels watch no group order, only cache, orders.',
      )
      expect(
        await refusalOf(page.call('connection.open', { ...at(cache.port), ...LOGINS, sentinelGroup: 'orders' })),
      ).toMatch(/is no sentinel/)
    })

    it('takes the sentinels’ password on the command line, from the environment, as an option and in a URL', async () => {
      const words = ['cli', '--sentinel', 'cache', '-p', String(port), '-n', '2', 'dbsize']
      expect(
        await slotscope(words, {
          env: { ...env, REDISCLI_AUTH: PASSWORDS.servers, SLOTSCOPE_SENTINEL_AUTH: PASSWORDS.sentinels },
        }),
      ).toEqual({ code: 0, stdout: '9\n', stderr: '' })
      const url = `redis+sentinel://:${PASSWORDS.servers}@127.0.0.1:1,127.0.0.1:${port}/cache/2?sentinel_password=${PASSWORDS.sentinels}`
      const runs = await Promise.all([
        cli([
          '--sentinel',
          'cache',
          '-p',
          port,
          '-n',
          2,
          '-a',
          PASSWORDS.servers,
          '--sentinel-pass',
          PASSWORDS.sentinels,
          'dbsize',
        ]),
        cli(['-u', url, 'dbsize']),
      ])
      expect(runs).toMatchObject([
        { code: 0, stdout: '9\n' },
        { code: 0, stdout: '9\n' },
      ])
    })

    it('keeps the group and the database of a saved connection through a failover, and its passwords out of files', async () => {
      const earlier = await page.value('profile.list', {})
      const { profileId } = await page.value('profile.save', {
        ...at(port),
        ...LOGINS,
        name: 'shop',
        db: 2,
        sentinelGroup: 'orders',
      })
      const before = (await page.value('profile.open', { profileId })).connectionId
      await failOver(port, 'orders', spare)
      const after = (await page.value('profile.open', { profileId })).connectionId
      await expect
        .poll(() => page.value('keys.destination', { connectionId: before }), { timeout: 10_000 })
        .toMatchObject({ group: 'orders', db: 2, servers: [at(spare.port)] })
      for (const connectionId of [before, after])
        await page.value('values.edit', { connectionId, key: connectionId, edit: CREATE })
      await typeInTerminal({ connectionId: after }, 'set typed 1', /OK/)
      expect(
        await cli([
          '--connection',
          'shop',
          '-a',
          PASSWORDS.servers,
          '--sentinel-pass',
          PASSWORDS.sentinels,
          'set',
          'shell',
          1,
        ]),
      ).toMatchObject({ code: 0, stdout: 'OK\n' })
      expect([await keyCounts(spare), await keyCounts(cache)]).toEqual([{ 2: 9 }, { 2: 9 }])

      const { text } = await page.value('profile.export', {})
      expect(text + readFileSync(join(servers.folder, 'connections.json'), 'utf8')).not.toMatch(/-secret/)
      await page.value('profile.import', { text })
      const saved = await page.value('profile.list', {})
      expect([earlier.length > 0, saved.slice(0, earlier.length), saved.at(-1)]).toEqual([
        true,
        earlier,
        expect.objectContaining({ db: 2, sentinelGroup: 'orders', secretsKept: 'none' }),
      ])
      expect(await cli(['--connection', 'shop', 'ping'])).toMatchObject({
        code: 1,
        stderr: expect.stringContaining("2 saved connections are named 'shop'"),
      })
    })

    it('stays with its only group when the sentinel gets another and loses this one', async () => {
      const lone = await servers.sentinel({ cache })
      const connectionId = await connect(lone, { ...LOGINS, db: 2 })
      await askSentinel(lone, 'monitor', 'another', '127.0.0.1', String(spare.port), '1')
      await askSentinel(lone, 'remove', 'cache')
      await expect
        .poll(() => refusalOf(page.call('keys.destination', { connectionId })), { timeout: 10_000 })
        .toBe('The sentinels watch no group cache, only another.')
    })
  })

  it('picks none of two groups by itself when one password opens all', async () => {
    const [orders, cache] = await Promise.all([servers.locked(), servers.locked()])
    const port = await servers.sentinel({ orders, cache })
    await shareServersPassword(port)
    const connectionId = await connect(port, { password: PASSWORDS.servers })
    const refusal = await refusalOf(page.call('values.edit', { connectionId, key: 'k', edit: CREATE }))
    expect([await keyCounts(orders), await keyCounts(cache), refusal]).toEqual([
      {},
      {},
      'Choose a Sentinel group first: cache, orders.',
    ])
  })

  it.each([
    ['one password', { password: PASSWORDS.servers }],
    ['two passwords', LOGINS],
  ])('says which rows an address map needs when there is no cluster to search, with %s', async (_, logins) => {
    const primary = await servers.locked()
    const port = await servers.sentinel({ hidden: primary })
    if (!('sentinelPassword' in logins)) await shareServersPassword(port)
    await primary.crash()
    expect(await refusalOf(page.call('connection.probe', { ...at(port), ...logins }))).toBe(
      `Only the nodes of a cluster can be searched for. Type a row for each server that does not answer: 127.0.0.1:${primary.port}.`,
    )
  })
})
