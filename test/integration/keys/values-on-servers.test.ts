import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { describeValues } from './values-suite.ts'
import { WorkbenchLab } from '../services/workbench-lab.ts'
import { startNodes, stopNodes } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, KIND_NAMES } from '../../tools/support/server-kinds.ts'
import { TribCluster } from '../trib/trib-cluster.ts'
import { IS_FULL, variants } from '../../tools/support/tier.ts'

let lab: WorkbenchLab
beforeAll(async () => {
  lab = await WorkbenchLab.open({ name: 'values', replicas: 0 })
}, 120_000)
afterAll(() => lab?.close())

for (const kind of variants(['redis-server', 'redis-8', 'valkey-9'], 'redis-server', 'valkey-9')) {
  describe.skipIf(isKindMissing(kind, 'values on real servers'))(`values on ${KIND_NAMES[kind]}`, () => {
    let cluster: TribCluster
    beforeAll(async () => {
      cluster = await TribCluster.start(kind, { primaries: 3, extra: ['--cluster-node-timeout', '30000'] })
    }, 120_000)
    afterAll(() => cluster?.stop())

    describeValues(() => ({ page: lab.page, ports: cluster.nodes.map(({ port }) => port) }), kind !== 'redis-server')
  })
}

it.skipIf(isKindMissing('redis-server', 'values without cluster mode'))(
  'without cluster mode, a key has no slot and is renamed in one step',
  { timeout: 120_000 },
  async () => {
    const nodes = await startNodes('redis-server', 1, ['--save', ''])
    onTestFinished(() => stopNodes(nodes))
    await nodes[0]!.call('SET', 'a', 'one')
    const { connectionId } = await lab.page.value('connection.open', { host: '127.0.0.1', port: nodes[0]!.port })
    expect(await lab.page.value('values.edit', { connectionId, key: 'a', edit: { kind: 'rename', to: 'b' } })).toBe(
      'done',
    )
    expect(await lab.page.value('values.head', { connectionId, key: 'b' })).toSatisfy(
      ({ type, slot }) => type === 'string' && slot === undefined,
    )
    expect(await nodes[0]!.text('INFO', 'commandstats')).not.toContain('cmdstat_dump')
  },
)

describe.runIf(IS_FULL).each(['redis-server', 'redis-8', 'valkey-9', 'slotscope'] as const)('100 MB on %s', (kind) => {
  it.skipIf(IS_FULL && isKindMissing(kind, 'values of 100 MB'))(
    'a string, a field, an item, a member and an entry open with no task of 100 ms',
    { timeout: 600_000 },
    async () => {
      const nodes = await startNodes(kind, 1, ['--save', ''])
      onTestFinished(() => stopNodes(nodes))
      await nodes[0]!.call('SETRANGE', 'string', 100 * 2 ** 20 - 1, 'x')
      const { connectionId } = await lab.page.value('connection.open', { host: '127.0.0.1', port: nodes[0]!.port })
      const cases = [
        [{ type: 'string' }, undefined],
        [{ type: 'hash', name: 'f' }, "'HSET', 'hash', 'f'"],
        [{ type: 'list', index: 0 }, "'RPUSH', 'list'"],
        [{ type: 'set', name: 'absent' }, "'SADD', 'set'"],
        [{ type: 'stream', id: '1-1', fieldIndex: 0 }, "'XADD', 'stream', '1-1', 'f'"],
      ] as const
      for (const [place, making] of cases) {
        if (making !== undefined)
          await nodes[0]!.call('EVAL', `return redis.call(${making}, redis.call('GET', 'string'))`, 0)
        const { type } = place
        const longestMs = await longestTaskMs(async () => {
          if (type !== 'string')
            expect(
              (await lab.page.value('values.members', { connectionId, key: type, type })).rows[0]!.sizeBytes,
            ).toBeGreaterThanOrEqual(100 * 2 ** 20)
          if (type !== 'set')
            expect((await lab.page.value('values.open', { connectionId, key: type, place }))!.partCount).toBe(3200)
        })
        process.stdout.write(`${kind}, ${type}: the longest task took ${longestMs.toFixed(1)} ms\n`)
        expect(longestMs).toBeLessThan(100)
        if (making !== undefined) await nodes[0]!.call('DEL', type)
      }
    },
  )
})

/** In processor time of this thread, which the services share, so that a busy machine doesn't count. */
async function longestTaskMs(work: () => Promise<void>): Promise<number> {
  let before = process.threadCpuUsage()
  let longestMs = 0
  const look = (): void => {
    const { user, system } = process.threadCpuUsage(before)
    longestMs = Math.max(longestMs, (user + system) / 1000)
    before = process.threadCpuUsage()
  }
  const timer = setInterval(look, 1)
  await work().finally(() => clearInterval(timer))
  look()
  return longestMs
}
