import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { availableParallelism, loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import { Cluster, type ClusterOptions } from 'ioredis'
import { expect, it, onTestFinished } from 'vitest'
import { english } from '../../../src-main/shared/message.ts'
import { applyRemedy, diagnoseLive, diagnoseText } from '../../tools/support/doctor.ts'
import { lacksNamespaces } from '../../tools/support/network-namespace.ts'
import { startNodes, type TestNode, untilClusterOk } from '../../tools/support/redis-nodes.ts'
import { IS_FULL } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import {
  at,
  describeKinds,
  KEY_COUNT,
  logsOf,
  QUICKLY,
  startCluster,
  untilInfo,
  untilLogsShow,
} from './incident-cluster.ts'
import {
  breakLink,
  breakSnapshots,
  follow,
  found,
  foundAlsoInText,
  set,
  startTwo,
  underLoad,
  untilGone,
  untilSynced,
} from './incident-servers.ts'
import { lacksMemoryLimits, limitMemory } from './memory-limit.ts'

const PATIENT = { timeoutMs: 15_000 }
const VALUE = 'x'.repeat(50_000)
const times = (count: number, work: () => Promise<unknown>) => Promise.all(Array.from({ length: count }, work))

async function fill(node: TestNode): Promise<void> {
  await set(node, 'maxmemory', '10mb')
  await expect(async () => {
    for (let i = 0; i < 1000; i++) await node.call('set', `{b}fill:${i}`, VALUE)
  }).rejects.toThrow('OOM')
}

describeKinds((kind) => {
  it('names and cures four faults of a cluster whose state is ok', async () => {
    const { nodes } = await startCluster(kind, { replicaCount: 3, ...PATIENT })
    const [full, unsaved, , barred, , unlinked] = nodes
    await fill(full)
    const repairDisk = await breakSnapshots(unsaved)
    await set(barred, 'cluster-replica-no-failover', 'yes')
    await breakLink(unlinked)
    await expect(unsaved.call('set', '{c}0', 1)).rejects.toThrow('MISCONF')
    await untilLogsShow('replica-auth', nodes)

    const faults = [
      { rule: 'memory-full', severity: 'error', nodes: [at(full)], mark: 'refuses-writes' },
      { rule: 'save-failed', severity: 'error', nodes: [at(unsaved)], mark: 'refuses-writes' },
      { rule: 'replica-auth', severity: 'error', nodes: [at(unlinked)], mark: 'no-link' },
      { rule: 'replica-not-promotable', severity: 'warning', nodes: [at(barred)], mark: 'cannot-take-over' },
    ]
    const live = await diagnoseLive([at(unsaved)], QUICKLY)
    for (const findings of [live, await diagnoseText(nodes.map(at), { ...QUICKLY, logs: logsOf(nodes) })])
      expect(faults.map(({ rule }) => findings.find((each) => each.rule === rule))).toMatchObject(faults)

    repairDisk()
    for (const { rule } of faults) await applyRemedy(live.find((each) => each.rule === rule))
    expect(await full.call('set', '{b}0', VALUE)).toBe('OK')
    await until('it takes writes', () => unsaved.call('set', '{c}0', 1))
    await untilSynced(unlinked)
    expect(await barred.text('cluster', 'nodes')).not.toContain('nofailover')
  })

  it('knows that a volatile policy without expiring keys refuses writes, and that a cache does not', async () => {
    const [node] = await startTwo(kind)
    await set(node, 'maxmemory-policy', 'volatile-lru')
    await fill(node)
    expect((await found('memory-full', [node])).severity).toBe('error')
    await set(node, 'maxmemory-policy', 'allkeys-lru')
    let count = 0
    await underLoad(
      () => node.call('set', count++, VALUE),
      async () => {
        await found('evictions', [node])
        expect((await found('memory-full', [node])).severity).toBe('info')
      },
    )
  })

  it('lets in clients that maxclients has rejected', async () => {
    const [node] = await startTwo(kind)
    await set(node, 'maxclients', 8)
    const burst = async () => {
      const sockets = Array.from({ length: 10 }, () => connect(node.port, '127.0.0.1'))
      const replies = sockets.map((socket) => once(socket, 'data').then(String, String))
      for (const socket of sockets) socket.on('error', () => socket.destroy()).write('PING\r\n')
      return Promise.all(replies).finally(() => sockets.forEach((socket) => socket.destroy()))
    }
    const finding = await underLoad(burst, () => found('rejected-connections', [node]))
    await untilInfo(node, 'connected_clients:1\r')
    await applyRemedy(finding)
    expect(await burst()).toEqual(Array(10).fill('+PONG\r\n'))
  })

  // Mounting needs the same right as a namespace.
  it.skipIf(lacksNamespaces('a full disk'))('finds a full disk under the append-only file', async () => {
    const disk = mkdtempSync(join(tmpdir(), 'slotscope-disk-'))
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=1m', 'tmpfs', disk])
    onTestFinished(() => {
      execFileSync('umount', [disk])
      rmSync(disk, { recursive: true })
    })
    const [node] = await startNodes(kind, 1, ['--dir', disk, '--appendonly', 'yes', '--save', ''])
    onTestFinished(() => node.stop('SIGKILL'))
    writeFileSync(join(disk, 'other'), Buffer.alloc(1_020_000))
    await node.call('set', 'kept', VALUE)
    await untilInfo(node, 'aof_last_write_status:err')
    await expect(node.call('set', 'a', 1)).rejects.toThrow('MISCONF')
    const finding = await foundAlsoInText('save-failed', [node])
    expect(finding.severity).toBe('error')
    await untilLogsShow('save-failed', [node])

    rmSync(join(disk, 'other'))
    await applyRemedy(finding)
    await until('it takes writes', () => node.call('set', 'a', 1))
    expect(await node.call('get', 'kept')).toBe(VALUE)
  })

  it('fails over from a primary whose disk stays broken', async () => {
    const { nodes } = await startCluster(kind, PATIENT)
    onTestFinished(await breakSnapshots(nodes[0]))
    await applyRemedy(await found('save-failed', nodes), { fallback: true })
    await until('the replica takes writes', () => nodes[3].call('set', '{b}0', 1))
    expect(await nodes[3].call('dbsize')).toBe(KEY_COUNT)
  })

  it('finds forks that are killed, as by the OOM killer', async () => {
    const nodes = await startTwo(kind)
    const [primary, replica] = nodes
    await set(primary, 'repl-diskless-sync', 'no')
    await set(primary, 'rdb-key-save-delay', 5_000_000)
    await follow(replica, primary)
    const child = (index: number) =>
      until('it forks', () => [...primary.process.output().matchAll(/saving started by pid (\d+)/g)][index]?.[1])
    for (const index of [0, 1]) process.kill(Number(await child(index)), 'SIGKILL')
    const last = await child(2)
    await untilLogsShow('fork-memory', [primary])
    const finding = await foundAlsoInText('fork-memory', nodes, { logs: logsOf(nodes) })
    expect(finding.symptoms.map(({ rule }) => rule)).toEqual(
      expect.arrayContaining(['save-failed', 'replica-link-down']),
    )

    await set(primary, 'rdb-key-save-delay', 0)
    process.kill(Number(last), 'SIGKILL')
    await untilSynced(replica)
    await applyRemedy(finding)
    await untilInfo(primary, 'rdb_last_bgsave_status:ok')
    await untilGone('fork-memory', nodes, { logs: logsOf(nodes) })
  })

  it.skipIf(lacksMemoryLimits('a fork that runs out of memory'))(
    'gives a fork the memory for the writes that go on',
    async () => {
      const nodes = await startTwo(kind)
      const [primary, replica] = nodes
      const limit = limitMemory(primary)
      const keyCount = 48
      // One byte in each page: the kernel copies all data, and the replica's buffer stays small.
      const script = `for key = 1, ${keyCount} do for at = 500000, 0, -4000 do redis.call('setrange', key, at, 'x') end end`
      const write = () => primary.call('eval', script, 0)
      await write()
      limit.set(limit.usedBytes() * 1.5)
      await set(primary, 'repl-diskless-sync', 'no')
      await set(primary, 'rdb-key-save-delay', 30_000)
      // Otherwise the kernel may pick the server itself.
      await set(primary, 'oom-score-adj', 'yes')
      await follow(replica, primary)
      const lineCount = (text: string) => primary.process.output().split(text).length - 1
      let forkCount = 0
      const writeAtFork = async () => {
        const count = lineCount('saving started by pid')
        if (count > forkCount) await write()
        forkCount = count
      }
      await underLoad(writeAtFork, async () => {
        await until('the kernel has killed two forks', () => lineCount('terminated by signal 9') >= 2)
        const finding = await foundAlsoInText('fork-memory', nodes, { logs: logsOf(nodes) })
        expect(finding.remedy.map(({ text }) => english(text)).join()).toContain('twice its used_memory_rss')
        limit.set(2 * Number(/used_memory_rss:(\d+)/.exec(await primary.text('info'))[1]))
        await untilSynced(replica, KEY_COUNT + keyCount)
        await applyRemedy(finding)
      })
      await untilInfo(primary, 'rdb_last_bgsave_status:ok')
      await untilGone('fork-memory', nodes, { logs: logsOf(nodes) })
    },
  )

  it('finds a client that polls the topology, until it stops', async () => {
    const [node] = await startNodes(kind, 1)
    onTestFinished(() => node.stop())
    await node.call('cluster', 'addslots', 1, 3, 5)
    const finding = await underLoad(
      () => times(200, () => node.call('cluster', 'slots')),
      () => foundAlsoInText('topology-polling', [node]),
    )
    expect(finding.nodes).toEqual([at(node)])
    await applyRemedy(finding)
    await untilGone('topology-polling', [node])
  })

  // ioredis connects for each refresh, so 100 a second take a good part of a core.
  it.runIf(IS_FULL)('calms clients that poll the topology with the setting that it names', async ({ skip }) => {
    skip(loadavg()[0] > 2 * availableParallelism(), 'The machine is too busy for 100 refreshes a second')
    const [node] = await startNodes(kind, 1)
    onTestFinished(() => node.stop())
    // Many ranges, as after years of resharding.
    await set(node, 'cluster-require-full-coverage', 'no')
    await node.call('cluster', 'addslots', ...Array.from({ length: 40 }, (_, i) => 3300 + 2 * i))
    await set(node, 'cluster-announce-ip', '127.0.0.1')
    await untilClusterOk([node])
    const withClients = <T>(options: ClusterOptions, work: () => Promise<T>) => {
      const clients = Array.from(
        { length: 40 },
        () =>
          new Cluster([{ host: '127.0.0.1', port: node.port }], {
            slotsRefreshTimeout: 20_000,
            redisOptions: { disableClientInfo: true },
            ...options,
          }),
      )
      const load = () => Promise.all(clients.map((client) => client.incr('b')))
      return load()
        .then(() => underLoad(load, work))
        .finally(() => clients.forEach((client) => client.disconnect()))
    }
    const finding = await withClients({ slotsRefreshInterval: 10 }, () => foundAlsoInText('topology-polling', [node]))
    expect(finding.nodes).toEqual([at(node)])
    await applyRemedy(finding)
    const [, name, value] = /In ioredis, set (\w+) to (\d+)/.exec(english(finding.remedy[1].text))
    await withClients({ [name]: Number(value) }, () => untilGone('topology-polling', [node]))
  })

  it('finds clients that connect for each request, until they keep their connection', async () => {
    const [node] = await startTwo(kind)
    const request = () => once(connect(node.port, '127.0.0.1').end('INCR count\r\n').resume(), 'close')
    const finding = await underLoad(
      () => times(60, request),
      () => foundAlsoInText('connection-storm', [node]),
    )
    expect(finding.nodes).toEqual([at(node)])
    await applyRemedy(finding)
    await underLoad(
      () => times(60, () => node.call('incr', 'count')),
      () => untilGone('connection-storm', [node]),
    )
  })

  it.skipIf(kind === 'redis-6.2')(
    'frees bus buffers that PUBLISH has filled for a node that does not read',
    async () => {
      const nodes = await startNodes(kind, 2, ['--cluster-enabled', 'yes', '--cluster-node-timeout', '200000'])
      onTestFinished(() => Promise.all(nodes.map((node) => node.stop('SIGKILL'))))
      const [publisher, slow] = nodes
      const bufferBytes = async () => Number(/mem_cluster_links:(\d+)/.exec(await publisher.text('info'))[1])
      await publisher.call('cluster', 'meet', '127.0.0.1', slow.port)
      const slowId = await slow.text('cluster', 'myid')
      await until('they have met', async () => (await publisher.text('cluster', 'nodes')).includes(slowId))
      slow.process.child.kill('SIGSTOP')
      await times(600, () => publisher.call('publish', 'news', VALUE))
      expect(await bufferBytes()).toBeGreaterThan(10e6)
      await applyRemedy(await foundAlsoInText('bus-buffers', [publisher]), { values: { '<size>': '1mb' } })
      await until('the buffers are freed', async () => (await bufferBytes()) < 1e6)
    },
  )
})
