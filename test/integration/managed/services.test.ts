import { restoreNames } from '../../tools/support/loopback-names.ts'
import { mkdtempSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Cluster } from 'ioredis'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { NetworkPath } from '../../../src-main/client/transport/network-path.ts'
import type { Service } from '../../../src-main/contract/model.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { preloading } from '../../tools/support/preloading.ts'
import { isMissing, run, slotscope } from '../../tools/support/program.ts'
import { startNode, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { startProxy } from '../../tools/support/running-proxy.ts'
import { ServiceStandIn, startBackingCluster } from '../../tools/support/service-stand-in.ts'
import { type ServiceBehaviour, type ServiceName, SERVICES } from '../../tools/support/service-table.ts'
import { IS_FULL } from '../../tools/support/tier.ts'
import { WorkbenchLab } from '../services/workbench-lab.ts'

const POLL = { timeout: 20_000, interval: 20 }
/** Enough for several pages of SCAN from each shard. */
const KEY_COUNT = 3300
const KEYS = Array.from({ length: KEY_COUNT }, (_, index) => `key:${index}`).sort()
const keyspace = { db: 0 }
const filter = { pattern: 'key:*' }
const NAMES = preloading(new URL('../../tools/support/loopback-names.ts', import.meta.url))
// Registered first, so it runs after the other hooks.
afterAll(restoreNames)

const EXPECTED: Record<
  Exclude<ServiceName, 'unnamed'>,
  [name: string, layout: Service['layout'], nodeCount: number]
> = {
  elasticache: ['Amazon ElastiCache', 'nodes', 4],
  memorydb: ['Amazon MemoryDB', 'nodes', 4],
  serverless: ['Amazon ElastiCache Serverless', 'virtual', 2],
  'azure-cache': ['Azure Cache for Redis', 'nodes', 4],
  'azure-managed': ['Azure Managed Redis', 'nodes', 3],
  'azure-managed-endpoint': ['Azure Managed Redis', 'endpoint', 1],
  'redis-cloud': ['Redis Cloud', 'nodes', 3],
  'redis-enterprise': ['Redis Enterprise', 'nodes', 3],
  memorystore: ['Google Memorystore', 'nodes', 4],
  tencent: ['Tencent Cloud Redis', 'endpoint', 1],
  alibaba: ['Alibaba Cloud Tair', 'endpoint', 1],
  dragonfly: ['Dragonfly', 'nodes', 4],
  kvrocks: ['Apache Kvrocks', 'nodes', 4],
}
/** The others are only connected to and scanned, unless all tests run. */
const USUAL: readonly string[] = ['azure-managed', 'tencent']

describe.skipIf(isMissing('redis-server', 'stand-ins for managed services'))('managed services', () => {
  let nodes: TestNode[]
  let lab: WorkbenchLab

  beforeAll(async () => {
    nodes = await startBackingCluster()
    const client = new Cluster([{ host: '127.0.0.1', port: nodes[0]!.port }])
    await Promise.all(KEYS.map((key) => client.set(key, `value of ${key}`)))
    client.disconnect()
    lab = await WorkbenchLab.open({ name: 'managed', replicas: 0 })
  }, 90_000)
  afterAll(async () => {
    await lab?.close()
    await stopNodes(nodes)
  }, 30_000)

  const draftOf = ({ seed, certificates }: ServiceStandIn) => ({
    ...seed,
    tls: certificates && { caFile: certificates.caFile },
  })
  const shell = ({ certificates }: ServiceStandIn, first: readonly string[], ...rest: string[]) =>
    slotscope([...first, ...(certificates ? ['--tls', '--cacert', certificates.caFile] : []), ...rest], {
      env: { ...NAMES, SLOTSCOPE_HOME: lab.home, XDG_DATA_HOME: lab.home },
    })
  const addressOf = ({ seed }: ServiceStandIn): string => `${seed.host}:${seed.port}`
  const cli = (standIn: ServiceStandIn, ...args: string[]) =>
    shell(standIn, ['cli', '-c', '-h', standIn.seed.host, '-p', String(standIn.seed.port)], ...args)

  async function search(connectionId: string) {
    const { searchId } = await lab.page.value('keys.search', { connectionId, keyspace, filter, speed: 'fast' })
    return vi.waitFor(async () => {
      const view = await lab.page.value('keys.rows', { searchId, first: 0, count: 1, speed: 'fast' })
      if (view.state === 'paused') await lab.page.value('keys.pause', { searchId, isPaused: false })
      expect(view.state).toBe('ended')
      return {
        ...view.progress!,
        keyCount: view.keyCount,
        foundCount: view.progress!.shards.reduce((sum, shard) => sum + shard.foundCount, 0),
      }
    }, POLL)
  }

  async function measure(connectionId: string, mayTouch = false) {
    const choices = { filter, speed: 'fast', oneIn: 30, separator: ':', depth: 1, mayTouch } as const
    await lab.page.value('sizes.start', { connectionId, keyspace, ...choices })
    return vi.waitFor(async () => {
      const report = await lab.page.value('sizes.report', { connectionId, keyspace })
      expect(report?.state).toBe('done')
      return report!
    }, POLL)
  }

  async function using(
    behaviour: ServiceBehaviour,
    act: (standIn: ServiceStandIn, connectionId: string) => Promise<void>,
  ) {
    const standIn = await ServiceStandIn.start(behaviour, nodes)
    try {
      const { connectionId } = await lab.page.value('connection.open', draftOf(standIn))
      await act(standIn, connectionId).finally(() => lab.page.value('connection.close', { connectionId }))
    } finally {
      await standIn.close()
    }
  }

  describe.each(Object.entries(EXPECTED))('%s', { timeout: 60_000 }, (id, [name, layout, nodeCount]) => {
    const thoroughly = it.runIf(IS_FULL || USUAL.includes(id))
    let standIn: ServiceStandIn
    let connectionId: string

    beforeAll(async () => {
      standIn = await ServiceStandIn.start(SERVICES[id as ServiceName], nodes)
    })
    afterAll(async () => {
      await lab.page.call('connection.close', { connectionId })
      await standIn.close()
    })

    it('is named, and all its nodes are reached at the first try', async () => {
      const report = await lab.page.value('connection.test', draftOf(standIn))
      expect(report).toMatchObject({ service: { name, layout }, state: 'ok', strangers: [] })
      expect(report.nodes.map(({ health, reason }) => reason ?? health)).toEqual(Array(nodeCount).fill('ok'))
      standIn.refused.length = 0
      ;({ connectionId } = await lab.page.value('connection.open', draftOf(standIn)))
      const topology = await lab.page.value('topology.get', { connectionId })
      expect(topology.service?.name).toBe(name)
      expect(topology.barred).toBeUndefined()
    })

    it('lists each key once, and opens one', async () => {
      expect(await search(connectionId)).toMatchObject({ isComplete: true, keyCount: KEY_COUNT, foundCount: KEY_COUNT })
      const opened = await lab.page.value('values.open', {
        connectionId,
        keyspace,
        key: 'key:7',
        place: { type: 'string' },
      })
      expect(JSON.stringify(opened)).toContain('value of key:7')
    })

    thoroughly('exports the keys of all shards', async () => {
      const path = join(mkdtempSync(join(lab.home, 'export-')), 'keys.jsonl')
      const order = { kind: 'export', filter: { pattern: 'key:1??' }, format: 'jsonl', path } as const
      const { jobId } = await lab.page.value('bulk.start', { connectionId, keyspace, order, speed: 'fast' })
      const job = await vi.waitFor(async () => {
        const found = (await lab.page.value('bulk.jobs', {})).find((each) => each.jobId === jobId)!
        expect(found.endedAtMs).toBeDefined()
        return found
      }, POLL)
      expect(job, JSON.stringify(job.remarks)).toMatchObject({ state: id === 'kvrocks' ? 'incomplete' : 'complete' })
      expect(readFileSync(path, 'utf8').match(/value of key:\d+/g)).toHaveLength(100)
    })

    thoroughly('has metrics and a diagnosis, and is sent no refused command again', async () => {
      const askAll = async (): Promise<void> => {
        const glance = await lab.page.value('figures.glance', { connectionId })
        expect(glance).toMatchObject({ answeredCount: layout === 'nodes' ? nodeCount : 1 })
        for (const call of ['figures.slowLog', 'figures.latency', 'figures.commands'] as const) {
          const { answers, silences } = await lab.page.value(call, { connectionId })
          expect(answers.length + silences.length).toBeGreaterThanOrEqual(glance.nodeCount)
          expect(silences.filter(({ kind }) => kind !== 'refused')).toEqual([])
        }
        await lab.page.value('figures.clients', { connectionId, filter: '' })
        await lab.page.value('figures.differences', { connectionId })
        const { filled } = await lab.page.value('keys.databases', { connectionId, keyspace })
        expect(filled).toEqual(id === 'kvrocks' ? [] : [{ db: 0, keyCount: KEY_COUNT }])
        await lab.page.value('keys.facts', { connectionId, keyspace, names: KEYS.slice(0, 50) })
        await lab.page.value('slots.load', { connectionId, metric: 'keys' })
        expect((await measure(connectionId)).keyCount).toBeGreaterThanOrEqual(KEY_COUNT / 30)
        const { service, findings } = await lab.page.value('doctor.check', { connectionId })
        expect(service?.name).toBe(name)
        // Two of the three primaries do have no replica.
        expect(findings.filter(({ rule }) => rule !== 'no-replica')).toEqual([])
        expect(findings.flatMap(({ remedy }) => remedy.flatMap((step) => step.shell))).toEqual([])
      }
      await askAll()
      const counts = [...Map.groupBy(standIn.refused, (command) => command)].map(
        ([command, all]) => [command, all.length] as const,
      )
      // Nodes are asked side by side, so each may get it once.
      expect(counts.filter(([, count]) => count > Math.max(2, nodeCount))).toEqual([])
      standIn.refused.length = 0
      await askAll()
      await lab.page.value('topology.get', { connectionId })
      expect(standIn.refused).toEqual([])
    })

    thoroughly('gets each command that is typed', async () => {
      const { terminalId } = await lab.page.value('terminal.open', { connectionId, columns: 200, rows: 24 })
      await lab.page.value('terminal.input', {
        terminalId,
        data: 'migrate\rmigrate\rconfig get a\rconfig get a\rget key:1\rget key:2\r',
      })
      await vi.waitFor(() => expect(lab.page.printed(terminalId)).toMatch(/value of key:1[^]*value of key:2/), POLL)
      expect(standIn.refused.filter((command) => command === 'MIGRATE')).toHaveLength(2)
      expect(
        standIn.received.slice(standIn.received.indexOf('MIGRATE')).filter((command) => command === 'CONFIG GET')
          .length,
      ).toBeGreaterThanOrEqual(2)
    })

    thoroughly('works in a shell', async () => {
      const scanned = await cli(standIn, '--scan', '--pattern', 'key:*')
      expect(scanned.stdout.trim().split('\n').sort(), scanned.stderr).toEqual(KEYS)
      const doctor = await shell(standIn, ['doctor'], addressOf(standIn))
      expect(doctor.stdout.replace(/\s+/g, ' '), doctor.stderr).toContain(`This is ${name}.`)
      expect(doctor.stdout).toContain('0 errors')
      const info = await shell(standIn, ['trib', 'info'], addressOf(standIn))
      if (id === 'kvrocks') return expect(info.stderr).toContain('no current count')
      expect(info.stdout + info.stderr).toContain(
        layout === 'nodes' ? `${KEY_COUNT} keys in 3 masters` : `${name} does not let`,
      )
    })

    thoroughly('refuses changes before anything is changed', async () => {
      standIn.received.length = 0
      const planned = await lab.page.call('trib.plan', { connectionId, wanted: { kind: 'rebalance' } })
      expect(JSON.stringify(planned)).toContain(name)
      expect(planned.ok).toBe(false)
      const address = addressOf(standIn)
      const changes = [
        ['fix', address, '--yes'],
        ['set-timeout', address, '9000'],
        ['failover', address, '--yes'],
        ['rebalance', address, '--yes'],
      ]
      for (const [subcommand, ...args] of changes.slice(0, IS_FULL ? undefined : 1)) {
        const { code, stdout, stderr } = await shell(standIn, ['trib', subcommand!], ...args)
        expect(stdout + stderr).toMatch(new RegExp(`\\[ERR\\] ${name} [^]*Nothing was changed`))
        expect(code).toBe(1)
      }
      expect(standIn.received.filter((command) => /SETSLOT|MIGRATE|FAILOVER|CONFIG SET|MEET/.test(command))).toEqual([])
    })
  })

  it('refuses a certificate for another name, at the seed and at an announced IP', async () => {
    const standIn = await ServiceStandIn.start(SERVICES['azure-cache'], nodes, 'DNS:other.redis.cache.windows.net')
    const report = await lab.page.value('connection.test', draftOf(standIn))
    expect(report.seeds[0]!.failure).toMatchObject({ reason: 'tls' })
    const tls = { ca: readFileSync(standIn.certificates!.caFile) }
    const dial = (typed: string) =>
      new NetworkPath({ seeds: [{ ...standIn.seed, host: typed }], tls }).dial(
        { ...standIn.seed, host: '127.0.0.1' },
        5000,
      )
    await expect(dial(standIn.seed.host)).rejects.toMatchObject({ reason: 'tls' })
    ;(await dial('other.redis.cache.windows.net')).destroy()
    await standIn.close()
  })

  it('maps addresses by node id without CLUSTER MYID', async () => {
    await using(SERVICES['redis-enterprise'], async (standIn) => {
      const proposals = await lab.page.value('connection.probe', draftOf(standIn))
      expect(proposals.map(({ verdict }) => verdict)).toEqual(['direct', 'direct', 'direct'])
      const natMap = proposals.map(({ announced, nodeId }, at) => ({
        announced,
        nodeId,
        actual: proposals[at === 1 ? 2 : at]!.announced,
      }))
      const report = await lab.page.value('connection.test', { ...draftOf(standIn), natMap })
      expect(report.nodes.map(({ trouble }) => trouble?.kind)).toEqual([undefined, 'wrong-node', undefined])
    })
  })

  it('does not call a scan complete that a proxy may have cut short', async () => {
    await using({ ...SERVICES.alibaba, bars: ['ISCAN'] }, async (standIn, connectionId) => {
      const found = await search(connectionId)
      expect(found.isComplete).toBe(false)
      expect(found.keyCount).toBeGreaterThan(0)
      expect(found.shards[0]!.failure).toContain('may have covered only some')
      expect(await cli(standIn, '--scan')).toMatchObject({ code: 1, stderr: expect.stringContaining('only some') })
    })
  })

  it.each(['unnamed', 'elasticache', 'redis-enterprise'] as const)(
    'does not take a node without CLUSTER for a standalone server: %s',
    async (id) => {
      const standIn = await ServiceStandIn.start({ ...SERVICES[id], bars: ['CLUSTER'] }, nodes)
      const opened = await lab.page.call('connection.open', draftOf(standIn))
      const scanned = await cli(standIn, '--scan')
      await standIn.close()
      expect(opened.ok).toBe(false)
      expect(JSON.stringify(opened)).toContain('does not list its nodes')
      expect(scanned).toMatchObject({ code: 1, stdout: '', stderr: expect.stringContaining('Cannot list the nodes') })
    },
  )

  it.each(['a.tencentcdb.com', SERVICES.alibaba.host])(
    'does not call a scan complete through a proxy that lists no shards: %s',
    async (host) => {
      await using({ host, bars: ['CLUSTER'], proxy: 'indexes' }, async (standIn, connectionId) => {
        expect(await search(connectionId)).toMatchObject({ isComplete: false })
        expect(await cli(standIn, '--scan')).toMatchObject({ code: 1, stderr: expect.stringContaining('only some') })
      })
    },
  )

  it('scans Alibaba’s shards on a read-only connection', async () => {
    const standIn = await ServiceStandIn.start(SERVICES.alibaba, nodes)
    const { connectionId } = await lab.page.value('connection.open', { ...draftOf(standIn), readOnly: true })
    expect(await search(connectionId)).toMatchObject({ isComplete: true, keyCount: KEY_COUNT })
    await lab.page.value('connection.close', { connectionId })
    await standIn.close()
  })

  it('scans a service without cluster mode for a user without CLUSTER', async () => {
    const server = await startNode('redis-server', (await freePorts(1))[0]!, ['--save', ''])
    await server.call('set', 'only', '1')
    await server.call('acl', 'setuser', 'default', '-cluster')
    const standIn = await ServiceStandIn.start(SERVICES.elasticache, [server, server, server])
    const scanned = await cli(standIn, '--scan')
    await Promise.all([standIn.close(), server.stop()])
    expect(scanned).toMatchObject({ code: 0, stdout: 'only\n' })
  })

  it('refuses a database that a service only pretends to select', async () => {
    await using(SERVICES.kvrocks, async (standIn, connectionId) => {
      standIn.intercept = ([name]) => (name === 'SELECT' ? { type: 'simple', bytes: 'OK' } : undefined)
      await expect(lab.page.value('connection.open', { ...draftOf(standIn), db: 3 })).rejects.toThrow('only database 0')
      const set = await cli(standIn, '-n', '3', 'set', 'third', '1')
      expect(set).toMatchObject({ code: 1, stderr: expect.stringContaining('only database 0') })
      const order = { kind: 'delete', filter }
      await lab.page.call('bulk.start', { connectionId, keyspace: { db: 3 }, order, speed: 'fast' })
      await expect
        .poll(async () => (await lab.page.value('bulk.jobs', {})).every(({ endedAtMs }) => endedAtMs), POLL)
        .toBe(true)
      expect(standIn.received.filter((name) => /^(SET|DEL|UNLINK)/.test(name))).toEqual([])
    })
  })

  it.each(['alibaba', 'tencent'] as const)('copies no key onto itself through the proxy of %s', async (id) => {
    const direct = await lab.page.value('connection.open', { host: '127.0.0.1', port: nodes[0].port })
    await using(SERVICES[id], async (_, connectionId) => {
      const order = { kind: 'copy', filter, oldPrefix: '', newPrefix: '', replaces: true }
      for (const [from, to] of [
        [connectionId, direct.connectionId],
        [direct.connectionId, connectionId],
      ])
        await expect(
          lab.page.value('bulk.start', {
            connectionId: from,
            keyspace,
            order: { ...order, targetId: to, targetKeyspace: keyspace },
            speed: 'fast',
          }),
        ).rejects.toThrow('onto itself')
    })
    await lab.page.value('connection.close', { connectionId: direct.connectionId })
  })

  it('says before a live import that the source can’t be kept from taking writes', async () => {
    const server = await startNode('redis-server', (await freePorts(1))[0], ['--save', ''])
    const standIn = await ServiceStandIn.start(SERVICES.elasticache, [server, server, server])
    const words = ['trib', 'import', `127.0.0.1:${nodes[0].port}`, '--from', addressOf(standIn), '--live', '--dry-run']
    const { stdout, stderr } = await shell(standIn, words)
    await Promise.all([standIn.close(), server.stop()])
    expect(stdout + stderr).toContain('Stop its clients before you switch over')
  })

  it('does not call a scan complete during which a proxy got another shard', async () => {
    await using(SERVICES.alibaba, async (standIn, connectionId) => {
      let hasBegun = false
      standIn.intercept = ([name, ...rest]) => {
        // A smaller COUNT is that of the sample before the scan.
        hasBegun ||= name === 'ISCAN' && rest.at(-1) === '1000'
        return name === 'INFO' && hasBegun ? { type: 'bulk', bytes: 'nodecount:4\r\n' } : undefined
      }
      expect(await search(connectionId)).toMatchObject({
        isComplete: false,
        shards: [{ failure: expect.stringContaining('changed') }],
      })
    })
  })

  it('measures lengths on request where MEMORY is missing, and asks for MEMORY only once', async () => {
    await using(SERVICES.serverless, async (standIn, connectionId) => {
      expect((await measure(connectionId)).longest).toEqual([])
      expect((await measure(connectionId, true)).longest[0]).toMatchObject({ length: 'value of key:1000'.length })
      expect(standIn.refused.filter((command) => /^(MEMORY|OBJECT)/.test(command)).sort()).toEqual([
        'MEMORY USAGE',
        'OBJECT FREQ',
      ])
    })
  })

  it('does not send a command for all primaries to one address several times', async () => {
    await using(SERVICES.tencent, async (standIn, connectionId) => {
      const { terminalId } = await lab.page.value('terminal.open', { connectionId, columns: 200, rows: 24 })
      await lab.page.value('terminal.input', { terminalId, data: ':set target masters\rincr counter\r' })
      await vi.waitFor(() => expect(lab.page.printed(terminalId)).toContain('at one address'), POLL)
      expect(standIn.received).not.toContain('INCR')
    })
  })

  it('scans through `proxy --single` with cursors of 64 bits', async () => {
    const standIn = await ServiceStandIn.start({ ...SERVICES.serverless, hasTls: false }, nodes)
    const proxy = await startProxy(['--single', addressOf(standIn)], NAMES)
    const scanned = await run('redis-cli', ['-p', String(proxy.port), '--scan'], { timeoutMs: 15_000 })
    await Promise.all([proxy.stop(), standIn.close()])
    expect(scanned.stdout.trim().split('\n').sort()).toEqual(KEYS)
  })

  it.each(['tencent', 'alibaba'] as const)('starts no `proxy --single` before the proxy of %s', async (id) => {
    const standIn = await ServiceStandIn.start(SERVICES[id], nodes)
    const ended = await shell(standIn, ['proxy', '--single'], addressOf(standIn), '--port', '0')
    await standIn.close()
    expect(ended).toMatchObject({ code: 1, stderr: expect.stringContaining('only one of its shards') })
  })

  it('stops asking a service that it does not know, too', async () => {
    await using(SERVICES.unnamed, async (standIn, connectionId) => {
      expect((await lab.page.value('topology.get', { connectionId })).service).toBeUndefined()
      await measure(connectionId)
      await measure(connectionId)
      expect(standIn.refused.filter((command) => command === 'MEMORY USAGE')).toHaveLength(3)
    })
  })

  it.runIf(IS_FULL)('imports into a service, and refuses one as the source', { timeout: 90_000 }, async () => {
    const source = await startNode('redis-server', (await freePorts(1))[0]!, ['--save', ''])
    const target = await ServiceStandIn.start(SERVICES.elasticache, nodes)
    const managed = await ServiceStandIn.start({ ...SERVICES.elasticache, cluster: undefined }, [
      source,
      source,
      source,
    ])
    const importFrom = (port: number, ...args: string[]) =>
      shell(target, ['trib', 'import'], addressOf(target), '--from', `127.0.0.1:${port}`, '--yes', ...args)
    await source.call('mset', 'from:1', 'a', 'from:2', 'b', 'from:3', 'c')
    expect(await importFrom(managed.seed.port, '--copy')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('Amazon ElastiCache'),
    })
    const plain = await lab.page.value('connection.test', draftOf(managed))
    expect(plain).toMatchObject({ kind: 'standalone', service: { id: 'elasticache', isCluster: false } })
    for (const args of [['--copy'], ['--live', '--replace']]) {
      const { code, stdout, stderr } = await importFrom(args[0] === '--live' ? managed.seed.port : source.port, ...args)
      expect(code, stdout + stderr).toBe(0)
      expect((await cli(target, '--scan', '--pattern', 'from:*')).stdout.trim().split('\n')).toHaveLength(3)
    }
    for (const key of ['from:1', 'from:2', 'from:3']) await cli(target, 'del', key)
    await Promise.all([target.close(), managed.close(), source.stop()])
  })

  it.runIf(IS_FULL)(
    'backs up and restores a service whose seed leads to another node each time',
    { timeout: 60_000 },
    async () => {
      const standIn = await ServiceStandIn.start(SERVICES['azure-cache'], nodes)
      const folder = join(lab.home, 'backup')
      const backup = await shell(standIn, ['trib', 'backup'], addressOf(standIn), folder)
      expect(backup, backup.stdout + backup.stderr).toMatchObject({
        code: 0,
        stdout: expect.stringContaining(String(KEY_COUNT)),
      })
      await Promise.all(nodes.slice(0, 3).map((node) => node.call('flushall')))
      const restore = await shell(standIn, ['trib', 'restore'], addressOf(standIn), folder, '--yes')
      expect(restore.code, restore.stdout + restore.stderr).toBe(0)
      expect((await cli(standIn, '--scan')).stdout.trim().split('\n').sort()).toEqual(KEYS)
      await standIn.close()
    },
  )
})
