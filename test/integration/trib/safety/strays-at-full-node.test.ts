import { expect, onTestFinished } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import { TribNode } from '../../../../src-main/trib/trib-node.ts'
import { takeSnapshot } from '../../../../src-main/trib/verify/snapshot.ts'
import { judge } from '../../../../src-main/trib/verify/verdict.ts'
import { startNodes, stopNodes } from '../../../tools/support/redis-nodes.ts'
import { until } from '../../../tools/support/until.ts'
import { itOn } from '../on-kinds.ts'

itOn(
  ['redis-7.4', 'redis-8.8'],
  'stray keys that a full node had while clients deleted others are not taken for new ones: %s',
  async (kind) => {
    const nodes = await startNodes(kind, 1, [
      '--cluster-enabled',
      'yes',
      '--cluster-require-full-coverage',
      'no',
      '--save',
      '',
      '--enable-debug-command',
      'yes',
    ])
    onTestFinished(() => stopNodes(nodes))
    const server = nodes[0]!
    await server.call('cluster', 'addslotsrange', 0, 16383)
    await until('the cluster is ok', async () => (await server.text('cluster', 'info')).includes('cluster_state:ok'))
    await server.call('debug', 'populate', 50_000, '{b}')
    await server.call('debug', 'populate', 5, '{a}')
    await server.call('cluster', 'delslots', keySlot('a'))
    await server.call('config', 'set', 'maxmemory', 1)
    const node = await TribNode.connect({ host: '127.0.0.1', port: server.port }, {})
    onTestFinished(() => node.close())
    const snapshot = async () => takeSnapshot([{ node, ...(await node.view()) }], { sampleSize: 0 })

    let isDeleting = true
    const deleting = (async () => {
      for (let i = 0; isDeleting; i++) await server.call('del', `{b}:${i}`)
    })()
    const before = await snapshot().finally(() => (isDeleting = false))
    await deleting
    const after = await snapshot()
    expect(after.nodes[0]!.strayCount).toBe(5)
    expect(judge({ before, after, found: [], activity: [], nowMs: Date.now() }).strandedCount).toBe(0)
  },
)
