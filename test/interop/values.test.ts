import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { describeValues } from '../keys/values-suite.ts'
import { WorkbenchLab } from '../services/workbench-lab.ts'
import { startNodes, stopNodes } from '../support/redis-nodes.ts'
import { isKindMissing, KIND_NAMES } from '../support/server-kinds.ts'
import { TribCluster } from './trib-cluster.ts'

let lab: WorkbenchLab
beforeAll(async () => {
  lab = await WorkbenchLab.open({ name: 'values', replicas: 0 })
}, 120_000)
afterAll(() => lab?.close())

for (const kind of ['redis-server', 'redis-8', 'valkey-9'] as const) {
  describe.skipIf(isKindMissing(kind, 'values on real servers'))(`values on ${KIND_NAMES[kind]}`, () => {
    let cluster: TribCluster
    beforeAll(async () => {
      cluster = await TribCluster.start(kind, { primaries: 3, extra: ['--cluster-node-timeout', '30000'] })
    }, 120_000)
    afterAll(() => cluster?.stop())

    describeValues(() => ({ page: lab.page, ports: cluster.nodes.map(({ port }) => port) }), kind !== 'redis-server')
  })
}

it.skipIf(isKindMissing('redis-server', 'values without cluster mode'))('without cluster mode, a key has no slot and is renamed in one step', { timeout: 120_000 }, async () => {
  const nodes = await startNodes('redis-server', 1, ['--save', ''])
  onTestFinished(() => stopNodes(nodes))
  await nodes[0]!.call('SET', 'a', 'one')
  const { connectionId } = await lab.page.value('connection.open', { host: '127.0.0.1', port: nodes[0]!.port })
  expect(await lab.page.value('values.edit', { connectionId, key: 'a', edit: { kind: 'rename', to: 'b' } })).toBe('done')
  expect(await lab.page.value('values.head', { connectionId, key: 'b' })).toSatisfy(({ type, slot }) => type === 'string' && slot === undefined)
  expect(await nodes[0]!.text('INFO', 'commandstats')).not.toContain('cmdstat_dump')
})
