import { Redis } from 'ioredis'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import type { NodeMetrics, NodeReport } from '../../../src-main/contract/metrics.ts'
import { WorkbenchLab } from '../services/workbench-lab.ts'
import { startNodes, stopNodes, untilClusterOk, type TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, isValkey, KIND_NAMES } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'

const PLAIN = ['--save', '', '--enable-debug-command', 'yes', '--repl-diskless-sync-delay', '0']
const CLUSTER = [...PLAIN, '--cluster-enabled', 'yes', '--cluster-node-timeout', '60000']
/** In slot 3300, which the first primary serves. */
const KEY = '{b}=键<img src=x>'
/** The kinds of servers are tried side by side, because most of the time goes into waiting for the next sample. */
const IN_ORDER = { concurrent: false }

let lab: WorkbenchLab

beforeAll(async () => {
  lab = await WorkbenchLab.open({ name: 'figures', replicas: 0 })
  await lab.page.value('sandbox.stop', { sandboxId: lab.sandbox.sandboxId })
})
afterAll(() => lab?.close())

/** Each node's figures in the rounds from a time on. */
async function linesOf(connectionId: string, nodes: readonly TestNode[], fromMs = 0): Promise<NodeMetrics[][]> {
  const history = await lab.page.value('figures.history', { connectionId, fromMs })
  return nodes.map(({ port }) =>
    history.rounds.flatMap(({ figures }) => figures[history.nodes.findIndex(({ node }) => node.port === port)] ?? []),
  )
}

for (const kind of ['slotscope', 'redis-server', 'redis-8', 'valkey-9'] as const) {
  describe.skipIf(isKindMissing(kind, `figures of ${KIND_NAMES[kind]}`))(
    `known loads on ${KIND_NAMES[kind]}`,
    { concurrent: true },
    () => {
      let nodes: TestNode[] = []
      let [busy, quiet, replica]: TestNode[] = []
      let connectionId: string

      /** In the order busy, quiet, replica. */
      const valuesOf = <T>({ answers }: NodeReport<T>): T[] =>
        nodes.map(({ port }) => answers.find(({ node }) => node.port === port)!.value)

      beforeAll(async () => {
        nodes = await startNodes(kind, 3, CLUSTER)
        ;[busy, quiet, replica] = nodes
        await busy!.call('cluster', 'addslotsrange', 0, 8191)
        await quiet!.call('cluster', 'addslotsrange', 8192, 16383)
        for (const [from, to] of [
          [busy, quiet],
          [busy, replica],
          [quiet, replica],
        ])
          await from!.call('cluster', 'meet', '127.0.0.1', to!.port)
        await until('the replica knows its primary', async () =>
          replica!.call('cluster', 'replicate', await busy!.text('cluster', 'myid')),
        )
        await untilClusterOk(nodes)
        await until('it has its copy', async () =>
          (await replica!.text('info', 'replication')).includes('master_link_status:up'),
        )
        connectionId = (await lab.page.value('connection.open', { host: '127.0.0.1', port: replica!.port }))
          .connectionId
        await until('all have rates', async () =>
          (await linesOf(connectionId, nodes)).every((line) => line.at(-1)?.cpuShare !== undefined),
        )
      })
      afterAll(async () => {
        await lab.page.call('connection.close', { connectionId })
        await stopNodes(nodes)
      })

      it('operations, hits, network, memory and lag show at the node that has them', IN_ORDER, async () => {
        // A built-in replica goes on applying its primary's writes in a pause.
        const lags = kind !== 'slotscope'
        if (lags) await replica!.call('client', 'pause', 60_000, 'write')
        await busy!.call('set', `${KEY}big`, 'x'.repeat(2_000_000))
        await busy!.call('set', KEY, 'v')
        const fromMs = Date.now()
        const [line, other, copy] = await until('the load shows', async () => {
          await Promise.all(
            Array.from({ length: 200 }, (_, at) => busy!.call('get', at % 4 === 0 ? `${KEY}missing` : KEY)),
          )
          const lines = await linesOf(connectionId, nodes, fromMs)
          return (
            lines.every((each) => each.length >= 2) &&
            lines[2]!.at(-1)!.lagBytes !== undefined &&
            lines.map((each) => each.at(-1)!)
          )
        })
        expect(line!.hitShare).toBeCloseTo(0.75, 1)
        expect(other).not.toHaveProperty('hitShare')
        expect(line!.opsPerS).toBeGreaterThan(10 * other!.opsPerS!)
        // Nearly all of its input is GETs of 39 or 46 bytes.
        expect(line!.inBytesPerS! / line!.opsPerS!).toBeGreaterThan(35)
        expect(line!.inBytesPerS! / line!.opsPerS!).toBeLessThan(46)
        expect(line!.usedBytes! - other!.usedBytes!).toBeGreaterThan(1_500_000)
        expect([line!.lagBytes, Math.round(copy!.lagBytes! / 1e6)]).toEqual([undefined, lags ? 2 : 0])
        await replica!.call('client', 'unpause')
      })

      it('evictions raise an alert at their node', IN_ORDER, async () => {
        const usedBytes = Number(/used_memory:(\d+)/.exec(await quiet!.text('info', 'memory'))![1])
        await quiet!.call('config', 'set', 'maxmemory-policy', 'allkeys-random', 'maxmemory', usedBytes + 1_000_000)
        let count = 0
        const alerts = await until('they show', async () => {
          await Promise.all(Array.from({ length: 10 }, () => quiet!.call('set', `{a}${count++}`, 'x'.repeat(20_000))))
          const found = (await lab.page.value('figures.glance', { connectionId })).alerts.filter(
            (alert) => alert.kind === 'evictions',
          )
          return found.length > 0 && found
        })
        expect(alerts.map(({ node }) => node.port)).toEqual([quiet!.port])
        await quiet!.call('config', 'set', 'maxmemory-policy', 'noeviction', 'maxmemory', 0)
      })

      it(
        'a slow command and its latency event show at the replica that ran it, with client and threshold',
        IN_ORDER,
        async () => {
          await replica!.call('config', 'set', 'slowlog-log-slower-than', 20_000, 'latency-monitor-threshold', 20)
          await replica!.call('client', 'setname', '=cmd|<b>')
          await replica!.call('debug', 'sleep', '0.06')
          const logs = valuesOf(await lab.page.value('figures.slowLog', { connectionId }))
          const sleeps = logs.map(({ rows }) => rows.filter(({ command }) => command === 'debug sleep 0.06'))
          expect([logs.map(({ threshold }) => threshold), sleeps]).toMatchObject([
            [10_000, 10_000, 20_000],
            [[], [], [{ clientName: '=cmd|<b>', clientAddress: expect.stringMatching(/^127/), isOwn: false }]],
          ])
          expect(sleeps[2]![0]!.amount).toBeGreaterThan(55_000)
          expect(Math.abs(sleeps[2]![0]!.atMs! - Date.now())).toBeLessThan(60_000)
          const events = valuesOf(await lab.page.value('figures.latency', { connectionId }))
          expect(
            events.map(({ thresholdMs, rows }) => [
              thresholdMs,
              rows.some(({ event, durationMs = 0 }) => event === 'command' && durationMs >= 55),
            ]),
          ).toEqual([
            [0, false],
            [0, false],
            [20, true],
          ])
        },
      )

      it('clients and the costs of commands show at their node', IN_ORDER, async (test) => {
        const client = new Redis({ port: quiet!.port, host: '127.0.0.1', connectionName: 'Shop' })
        test.onTestFinished(() => client.disconnect())
        await Promise.all([client.echo('a'), client.echo('b'), client.echo('c')])
        const found = valuesOf(await lab.page.value('figures.clients', { connectionId, filter: 'sHOP' }))
        expect(found.map(({ rows }) => rows)).toMatchObject([
          [],
          [{ name: 'Shop', lastCommand: 'echo', user: 'default', isOwn: false, memoryBytes: expect.any(Number) }],
          [],
        ])
        for (const { rows } of valuesOf(await lab.page.value('figures.clients', { connectionId, filter: '' })))
          expect(rows.filter(({ isOwn }) => isOwn).length).toBeGreaterThanOrEqual(2)
        const costs = valuesOf(await lab.page.value('figures.commands', { connectionId }))
        expect(costs.map(({ rows }) => rows.find(({ command }) => command === 'echo'))).toMatchObject([
          undefined,
          { callCount: 3, failedCount: 0, p99Us: expect.any(Number) },
          undefined,
        ])
      })

      it(
        isValkey(kind)
          ? 'big requests and replies show at their node'
          : 'big commands are unknown, and no unknown command is sent',
        IN_ORDER,
        async () => {
          await busy!.call('get', `${KEY}big`)
          const errors = await quiet!.text('info', 'errorstats')
          const [first, second] = valuesOf(await lab.page.value('figures.bigCommands', { connectionId }))
          expect(await quiet!.text('info', 'errorstats')).toBe(errors)
          if (!isValkey(kind)) return expect([first, second]).toEqual([{}, {}])
          expect(first).toMatchObject({
            requests: { threshold: 1024 * 1024, rows: [{ command: expect.stringContaining(`set "${KEY}big"`) }] },
            replies: { rows: [{ command: `get "${KEY}big"` }] },
          })
          expect([first!.replies!.rows[0]!.amount! > 2_000_000, second!.requests!.rows]).toEqual([true, []])
        },
      )

      it(
        'settings, users, passwords and functions that differ are found, and no secret is shown',
        IN_ORDER,
        async () => {
          for (const node of nodes)
            await node.call('config', 'set', 'slowlog-log-slower-than', 10_000, 'latency-monitor-threshold', 0)
          const differing = async (): Promise<string[]> => {
            const found = await lab.page.value('figures.differences', { connectionId })
            expect([found.silences, JSON.stringify(found).match(/sesame|[0-9a-f]{64}/)]).toEqual([[], null])
            return found.rows
              .filter(({ nature }) => nature !== 'own')
              .map(
                ({ area, name, groups }) =>
                  `${area} ${name}: ${groups[1]!.kind} at ${groups[1]!.places.map((place) => found.nodes[place]!.port).join()}`,
              )
          }
          expect(await differing()).toEqual([])
          for (const node of nodes)
            await node.call(
              'acl',
              'setuser',
              '店',
              'on',
              node === busy ? '>sesame1' : '>sesame2',
              node === replica ? '+get' : '+set',
            )
          await quiet!.call('config', 'set', 'masterauth', 'sesame3', 'maxmemory-samples', 7)
          for (const node of [busy!, quiet!])
            await node.call(
              'function',
              'load',
              `#!lua name=shop\nredis.register_function('port', function() return ${node.port} end)`,
            )
          await until('the replica has the library', async () =>
            (await replica!.text('function', 'list')).includes('shop'),
          )
          expect(await differing()).toEqual([
            `config masterauth: hidden at ${quiet!.port}`,
            `config maxmemory-samples: shown at ${quiet!.port}`,
            `user 店: shown at ${replica!.port}`,
            `password 店: hidden at ${busy!.port}`,
            `function shop: shown at ${quiet!.port}`,
          ])
        },
      )
    },
  )
}

it.skipIf(
  isKindMissing('redis-server', 'figures without cluster mode') || isKindMissing('valkey-9', 'figures of two versions'),
)('a primary and its replica of another version, without cluster mode', async () => {
  const nodes = (await Promise.all([startNodes('redis-server', 1, PLAIN), startNodes('valkey-9', 1, PLAIN)])).flat()
  onTestFinished(() => stopNodes(nodes))
  await nodes[1]!.call('replicaof', '127.0.0.1', nodes[0]!.port)
  await until('it has its copy', async () =>
    (await nodes[1]!.text('info', 'replication')).includes('master_link_status:up'),
  )
  const { connectionId } = await lab.page.value('connection.open', { host: '127.0.0.1', port: nodes[0]!.port })
  await until('the replica has a lag', async () => (await linesOf(connectionId, nodes))[1]!.at(-1)?.lagBytes === 0)
  const { rows } = await lab.page.value('figures.differences', { connectionId })
  expect(rows[0]!.groups.map(({ text }) => text)).toEqual([
    expect.stringMatching(/^redis 7\.0/),
    expect.stringMatching(/^valkey 9\./),
  ])
  expect(
    ['replicaof', 'commandlog-reply-larger-than'].map((setting) => rows.find(({ name }) => name === setting)?.nature),
  ).toEqual(['own', 'partial'])
})
