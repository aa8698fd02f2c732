import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { BulkOrder, JobReport } from '../../../../src-main/contract/bulk.ts'
import type { TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { type Relay, startRelay } from '../../../tools/support/tcp-relay.ts'
import { until } from '../../../tools/support/until.ts'
import {
  askOnce,
  askSentinel,
  failOver,
  fillDatabase,
  keyCounts,
  KeyspaceServers,
  PASSWORDS,
} from '../keyspaces/keyspace-lab.ts'
import { BulkLab, verdictOf } from './bulk-lab.ts'

const KIND = 'redis-8.8'
const COUNT = 20_000
const DELETE: BulkOrder = { kind: 'delete', filter: { pattern: 'k*' } }
const EXPIRE: BulkOrder = { kind: 'expire', filter: { pattern: 'k*' }, seconds: 900 }
const LOGINS = { password: PASSWORDS.servers, sentinelPassword: PASSWORDS.sentinels }
const incompleteFor = (text: string): unknown => expect.arrayContaining(['incomplete', expect.stringContaining(text)])

describe.skipIf(isKindMissing(KIND, 'jobs whose servers are exchanged'))(
  'a job stays with the data that was confirmed',
  () => {
    const servers = new KeyspaceServers(KIND)
    const relays: Relay[] = []
    let lab: BulkLab

    beforeAll(async () => void (lab = await BulkLab.open()))
    afterAll(async () => {
      await lab.close()
      await Promise.all([servers.close(), ...relays.map((relay) => relay.close())])
    })

    async function filled(server: Promise<TestNode>, count = COUNT): Promise<TestNode> {
      await fillDatabase(await server, 0, 'k:', count)
      return server
    }

    async function relayTo({ port }: TestNode): Promise<Relay> {
      relays.push(await startRelay(port))
      return relays.at(-1)!
    }

    async function during(id: string, order: BulkOrder, change: () => unknown): Promise<JobReport> {
      const jobId = await lab.start(id, order, 'gentle')
      await until('the job has begun', async () => (await lab.report(jobId)).total.done > 0)
      await change()
      return lab.ended(jobId)
    }

    /** The job's first write waits at `node` until the change is made, and the connection has seen it. */
    async function whilePaused(node: TestNode, id: string, change: () => Promise<unknown>): Promise<JobReport> {
      await node.call('client', 'pause', 8000, 'write')
      const jobId = await lab.start(id, DELETE)
      await until('the job waits', async () => /blocked_clients:[1-9]/.test(await node.text('info', 'clients')))
      await change()
      await node.call('client', 'unpause')
      return lab.ended(jobId)
    }

    const leadsTo = (connectionId: string, { port }: TestNode) =>
      until(
        'the connection leads there',
        async () => (await lab.page.value('keys.destination', { connectionId })).servers[0]?.port === port,
      )

    it('when the replica that was typed is detached', async () => {
      const primary = await filled(servers.server())
      const replica = await servers.replicaOf(primary)
      const id = await lab.connect(replica.port)
      const job = await whilePaused(primary, id, () =>
        replica.call('replicaof', 'no', 'one').then(() => leadsTo(id, replica)),
      )
      expect([verdictOf(job), await replica.call('dbsize')]).toEqual([
        incompleteFor('neither a sentinel nor the old primary'),
        COUNT,
      ])
    })

    it('when a Sentinel group is given to another server', async () => {
      const [primary, other] = await Promise.all([filled(servers.locked()), filled(servers.locked(), 500)])
      const port = await servers.sentinel({ shop: primary })
      const id = await lab.connect(port, LOGINS)
      const job = await whilePaused(primary, id, async () => {
        await askSentinel(port, 'remove', 'shop')
        await askSentinel(port, 'monitor', 'shop', '127.0.0.1', String(other.port), '1')
        await leadsTo(id, other)
      })
      expect([verdictOf(job), await other.call('dbsize')]).toEqual([
        incompleteFor('is not the server that the job was confirmed for'),
        500,
      ])
    })

    it.each<[string, string, BulkOrder | 'export' | 'import']>([
      ['a delete', 'is not the server', DELETE],
      ['an expire', 'is not the server', EXPIRE],
      ['an export', 'is not the server', 'export'],
      ['an import', 'is not the server', 'import'],
      ['a delete', 'without INFO', DELETE],
    ])('when the forwarded port of %s leads elsewhere: %s', async (_, text, kind) => {
      const [first, other] = await Promise.all([filled(servers.server()), filled(servers.server(), 500)])
      if (text === 'without INFO')
        for (const node of [first, other]) await node.call('acl', 'setuser', 'default', '-info')
      const relay = await relayTo(first)
      const id = await lab.connect(relay.port)
      if (kind === 'import')
        await lab.upload(
          Buffer.from(`key,value\n${Array.from({ length: COUNT }, (_, at) => `new:${at},v\n`).join('')}`),
        )
      const order: BulkOrder =
        kind === 'export'
          ? { kind, filter: { pattern: '' }, format: 'jsonl', path: `${lab.home}/forwarded` }
          : kind === 'import'
            ? { kind, fileName: 'keys', replaces: true }
            : kind
      const job = await during(id, order, () => relay.lead(other.port))
      expect([verdictOf(job), await other.call('dbsize'), await other.call('ttl', 'k:1')]).toEqual([
        incompleteFor(text),
        500,
        -1,
      ])
    })

    it('when the port leads elsewhere between the count and the confirmation', async () => {
      const [first, other] = await Promise.all([filled(servers.server(), 5), filled(servers.server(), 500)])
      const relay = await relayTo(first)
      const connectionId = await lab.connect(relay.port)
      await lab.page.value('bulk.preview', {
        previewId: 'counted',
        connectionId,
        filter: { pattern: 'k*' },
        speed: 'fast',
      })
      await until('the keys are counted', () =>
        lab.page.events('bulk.previewed').some(({ previewId, isOver }) => previewId === 'counted' && isOver),
      )
      relay.lead(other.port)
      await until('the new server is asked', async () => (await other.text('client', 'list')).trim().includes('\n'))
      expect(await lab.page.call('bulk.start', { connectionId, order: DELETE, speed: 'fast' })).toMatchObject({
        ok: false,
        message: expect.stringContaining('Open this dialog again'),
      })
      expect(await other.call('dbsize')).toBe(500)
    })

    it('and goes on after a reconnect to the same server, and after FAILOVER', async () => {
      const primary = await filled(servers.server(), 8000)
      const replica = await servers.replicaOf(primary)
      const job = await during(await lab.connect(primary.port), DELETE, async () => {
        await primary.call('client', 'kill', 'type', 'normal')
        await until('the job is back', async () => /cmd=(scan|unlink)/.test(await primary.text('client', 'list')))
        await primary.call('failover')
      })
      expect([verdictOf(job).filter((text) => text.includes('confirmed for')), await replica.call('dbsize')]).toEqual([
        [],
        0,
      ])
    })

    it('and follows a failover by sentinels', async () => {
      const primary = await filled(servers.locked(), 5000)
      const replica = await servers.locked(primary)
      const port = await servers.sentinel({ shop: primary })
      await until('the sentinel knows the replica', async () =>
        String(await askSentinel(port, 'replicas', 'shop')).includes('master-link-status,ok'),
      )
      const id = await lab.connect(port, LOGINS)
      await whilePaused(primary, id, () => failOver(port, 'shop', replica).then(() => leadsTo(id, replica)))
      expect(await keyCounts(replica)).toEqual({})
    })

    it('when databases are swapped on the replica that has taken over', async () => {
      const primary = await filled(servers.locked(), 5000)
      await fillDatabase(primary, 1, 'k-other:', 5000)
      const replica = await servers.locked(primary)
      const port = await servers.sentinel({ shop: primary })
      await until('the sentinel knows the replica', async () =>
        String(await askSentinel(port, 'replicas', 'shop')).includes('master-link-status,ok'),
      )
      const id = await lab.connect(port, LOGINS)
      const job = await whilePaused(primary, id, async () => {
        await failOver(port, 'shop', replica)
        await askOnce(replica.port, PASSWORDS.servers, 'swapdb', '0', '1')
        await leadsTo(id, replica)
      })
      expect([verdictOf(job), (await keyCounts(replica))[0]]).toEqual([incompleteFor('SWAPDB ran'), 5000])
    })

    it('when databases are swapped', async () => {
      const server = await filled(servers.server())
      await fillDatabase(server, 1, 'k-other:', COUNT)
      const job = await during(await lab.connect(server.port), DELETE, () => server.call('swapdb', 0, 1))
      await server.call('select', 0)
      expect([verdictOf(job), await server.call('dbsize')]).toEqual([incompleteFor('SWAPDB ran'), COUNT])
    })

    it('when databases are swapped between the count and the confirmation', async () => {
      const server = await filled(servers.server(), 5)
      await fillDatabase(server, 1, 'k-other:', 9)
      const connectionId = await lab.connect(server.port)
      await lab.page.value('bulk.preview', {
        previewId: 'swapped',
        connectionId,
        filter: { pattern: 'k*' },
        speed: 'fast',
      })
      await until('the keys are counted', () =>
        lab.page.events('bulk.previewed').some(({ previewId, isOver }) => previewId === 'swapped' && isOver),
      )
      await server.call('swapdb', 0, 1)
      expect(await lab.page.call('bulk.start', { connectionId, order: DELETE, speed: 'fast' })).toMatchObject({
        ok: false,
        message: expect.stringContaining('SWAPDB ran'),
      })
    })

    it('when a primary copies other data and becomes a primary again', async () => {
      const [server, other] = await Promise.all([
        filled(servers.server()),
        filled(servers.server('--repl-diskless-sync-delay', '0'), 9),
      ])
      const connectionId = await lab.connect(server.port)
      await lab.page.value('bulk.preview', {
        previewId: 'migrated',
        connectionId,
        filter: { pattern: 'k*' },
        speed: 'fast',
      })
      await until('the keys are counted', () =>
        lab.page.events('bulk.previewed').some(({ previewId, isOver }) => previewId === 'migrated' && isOver),
      )
      await server.call('replicaof', '127.0.0.1', other.port)
      await until('it has the other keys', async () =>
        (await server.text('info', 'replication')).includes('master_link_status:up'),
      )
      await server.call('replicaof', 'no', 'one')
      await until('the delete is refused for it', async () => {
        const started = await lab.page.call('bulk.start', { connectionId, order: DELETE, speed: 'fast' })
        expect(started.ok).toBe(false)
        return JSON.stringify(started).includes('REPLICAOF ran')
      })
      expect(await server.call('dbsize')).toBe(9)
    })

    it('and notices a FLUSHALL whose count was reset', async () => {
      const server = await filled(servers.server())
      const order = {
        kind: 'export',
        filter: { pattern: 'k*' },
        format: 'jsonl',
        path: `${lab.home}/reset.jsonl`,
      } as const
      const job = await during(await lab.connect(server.port), order, () =>
        Promise.all([server.call('flushall', 'sync'), server.call('config', 'resetstat')]),
      )
      expect(verdictOf(job)).toEqual(incompleteFor('INFO did not tell why'))
    })

    it('when a replica copies an empty primary between the count and the confirmation', async () => {
      const [primary, empty] = await Promise.all([filled(servers.server(), 5), servers.server()])
      const replica = await servers.replicaOf(primary)
      const connectionId = await lab.connect(replica.port)
      const keyspace = { db: 0, fromReplica: true }
      await lab.page.value('bulk.preview', {
        previewId: 'resynced',
        connectionId,
        keyspace,
        filter: { pattern: 'k*' },
        speed: 'fast',
      })
      await until('the keys are counted', () =>
        lab.page.events('bulk.previewed').some(({ previewId, isOver }) => previewId === 'resynced' && isOver),
      )
      await replica.call('replicaof', '127.0.0.1', empty.port)
      await until(
        'it is empty',
        async () =>
          (await replica.text('info', 'replication')).includes('master_link_status:up') &&
          (await replica.call('dbsize')) === 0,
      )
      const order = {
        kind: 'export',
        filter: { pattern: 'k*' },
        format: 'jsonl',
        path: `${lab.home}/resynced.jsonl`,
      } as const
      expect(await lab.page.call('bulk.start', { connectionId, keyspace, order, speed: 'fast' })).toMatchObject({
        ok: false,
        message: expect.stringContaining('has copied other data'),
      })
    })

    it('and notices a swap without INFO by a last scan', async () => {
      const server = await filled(servers.server(), 5000)
      await fillDatabase(server, 1, 'k-other:', 5000)
      await server.call('acl', 'setuser', 'default', '-info')
      expect(
        verdictOf(await during(await lab.connect(server.port), EXPIRE, () => server.call('swapdb', 0, 1))),
      ).toEqual(incompleteFor('a last scan found'))
    })

    it('and does not take a renamed HPTTL for fields without expiry', async () => {
      const server = await servers.server('--rename-command', 'HPTTL', 'hidden')
      await Promise.all([server.call('hset', 'h', 'f', 'v'), server.call('hexpire', 'h', 900, 'FIELDS', 1, 'f')])
      expect(verdictOf((await lab.export(await lab.connect(server.port))).job)).toEqual(incompleteFor('no HPTTL'))
    })

    describe('in a cluster', () => {
      const clusterNode = (): Promise<TestNode> => servers.server('--cluster-enabled', 'yes')
      const isOk = (node: TestNode) =>
        until('the node serves keys', async () => (await node.text('cluster', 'info')).includes('cluster_state:ok'))

      async function cluster(keyCount: number): Promise<TestNode> {
        const node = await clusterNode()
        await node.call('cluster', 'addslotsrange', 0, 16_383)
        await isOk(node)
        await fillDatabase(node, 0, 'k{a}', keyCount)
        return node
      }

      it('when the node that was typed joins another cluster', async () => {
        const [own, other, seed] = await Promise.all([cluster(3000), cluster(500), clusterNode()])
        await seed.call('cluster', 'meet', '127.0.0.1', own.port)
        await isOk(seed)
        const id = await lab.connect(seed.port)
        const job = await whilePaused(own, id, async () => {
          await own.call('cluster', 'forget', await seed.text('cluster', 'myid'))
          await seed.call('cluster', 'reset', 'soft')
          await seed.call('cluster', 'meet', '127.0.0.1', other.port)
          await isOk(seed)
        })
        expect([job.state, await own.call('dbsize'), await other.call('dbsize')]).toEqual(['complete', 0, 500])
        await leadsTo(id, own)
      })

      it('and so does an edit, when the announced address leads to another cluster', async () => {
        const [own, other] = await Promise.all([cluster(5), cluster(7)])
        await own.call('config', 'set', 'cluster-announce-port', other.port)
        const key = { connectionId: await lab.connect(own.port), key: 'k{a}1' }
        const answers = [
          await lab.page.call('values.edit', { ...key, edit: { kind: 'delete' } }),
          await lab.page.call('values.head', key),
        ]
        expect([answers, await other.call('dbsize')]).toMatchObject([
          [{ ok: false }, { ok: false, message: expect.stringContaining('Another node than expected') }],
          7,
        ])
      })

      it('and the window turns read-only when only another cluster answers', async () => {
        const [own, other] = await Promise.all([cluster(COUNT), cluster(500)])
        const relay = await relayTo(own)
        for (const node of [own, other]) await node.call('config', 'set', 'cluster-announce-port', relay.port)
        const id = await lab.connect(relay.port)
        const job = await during(id, DELETE, () => relay.lead(other.port))
        expect([job.state === 'complete', await other.call('dbsize')]).toEqual([false, 500])
        const info = await until('the connection is read-only', async () =>
          (await lab.page.value('connection.list', {})).find(
            ({ connectionId, readOnly }) => connectionId === id && readOnly,
          ),
        )
        expect(info.reason).toContain('another cluster')
      })
    })
  },
)
