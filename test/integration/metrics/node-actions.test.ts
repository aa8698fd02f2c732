import { expect, it, onTestFinished } from 'vitest'
import { startNode, startNodes, stopNodes } from '../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'
import { WorkbenchLab } from '../services/workbench-lab.ts'
import { TribCluster } from '../trib/trib-cluster.ts'

it.skipIf(isKindMissing('redis-server', 'actions on a node'))(
  'leaves the slow log and the clients of a stranger at a failed node’s address alone',
  { timeout: 120_000 },
  async () => {
    const lab = await WorkbenchLab.open({ name: 'node-actions', replicas: 0 })
    onTestFinished(() => lab.close())
    const cluster = await TribCluster.start('redis-server', { primaries: 3 })
    onTestFinished(() => cluster.stop())
    const [seed, node] = [0, 2].map((at) => ({ host: '127.0.0.1', port: cluster.nodes[at].port }))
    const { connectionId } = await lab.page.value('connection.open', seed)
    await cluster.nodes[2].crash()
    const stranger = await startNode('redis-server', node.port, ['--slowlog-log-slower-than', '0', '--save', ''])
    onTestFinished(() => stranger.stop())
    const [, clientId, clientAddress] = /^id=(\d+) addr=(\S+)/.exec(await stranger.text('client', 'info'))!

    const reports = [
      await lab.page.value('figures.resetSlowLog', { connectionId, node }),
      await lab.page.value('figures.killClient', { connectionId, node, clientId, clientAddress }),
    ]

    expect(reports.map(({ answers, silences }) => [answers.length, silences.length])).toEqual([
      [0, 1],
      [0, 1],
    ])
    expect(await stranger.text('info', 'commandstats')).not.toMatch(/slowlog|client\|kill/)
  },
)

it.skipIf(isKindMissing('redis-server', 'actions on a node'))(
  'leaves a stranger alone whose port a replica announces',
  { timeout: 120_000 },
  async () => {
    const lab = await WorkbenchLab.open({ name: 'announced', replicas: 0 })
    onTestFinished(() => lab.close())
    const logsAll = ['--slowlog-log-slower-than', '0', '--save', '', '--repl-diskless-sync-delay', '0']
    const nodes = await startNodes('redis-server', 4, logsAll)
    onTestFinished(() => stopNodes(nodes))
    const [primary, replica, announcing, stranger] = nodes
    await announcing.call('config', 'set', 'replica-announce-port', stranger.port)
    for (const node of [replica, announcing]) await node.call('replicaof', '127.0.0.1', primary.port)
    await until(
      'both are online',
      async () => (await primary.text('info', 'replication')).match(/online/g)?.length === 2,
    )
    const { connectionId } = await lab.page.value('connection.open', { host: '127.0.0.1', port: primary.port })

    const { answers, silences } = await lab.page.value('figures.resetSlowLog', { connectionId })

    expect([answers, silences].map((all) => all.map(({ node }) => node.port))).toEqual([
      [primary.port, replica.port],
      [stranger.port],
    ])
    expect(await stranger.text('info', 'commandstats')).not.toContain('slowlog')
  },
)
