import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import type { KeyListView } from '../../../src-main/contract/keys.ts'
import { LineReader } from '../metrics/listening-page.ts'
import { WorkbenchLab } from '../services/workbench-lab.ts'
import { startNodes, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, type ServerKind } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'

let lab: WorkbenchLab
beforeAll(async () => void (lab = await WorkbenchLab.open({ name: 'names', replicas: 0 })), 120_000)
afterAll(() => lab?.close())

async function connectedServer(kind: ServerKind): Promise<{ server: TestNode; connectionId: string }> {
  const nodes = await startNodes(kind, 1, ['--save', ''])
  const { connectionId } = await lab.page.value('connection.open', { host: '127.0.0.1', port: nodes[0]!.port })
  onTestFinished(async () => {
    await lab.page.value('connection.close', { connectionId })
    await stopNodes(nodes)
  })
  return { server: nodes[0]!, connectionId }
}

describe.skipIf(isKindMissing('redis-server', 'names that look like patterns'))(
  'a name that looks like a pattern',
  () => {
    it.each([
      ['a[b]', ['ab']],
      ['[THEME]:a', ['T:a']],
      ['App\\Models\\User:1', []],
      ['what?', ['whats']],
      ['end\\', []],
    ])('%s is found as a key, and can be listed alone', async (name, matching) => {
      const { server, connectionId } = await connectedServer('redis-server')
      for (const key of [name, ...matching, 'other']) await server.call('SET', key, 'v')
      const search = async (pattern: string): Promise<KeyListView> => {
        const { searchId } = await lab.page.value('keys.search', { connectionId, filter: { pattern }, speed: 'fast' })
        return until('the search has ended', async () => {
          const view = await lab.page.value('keys.rows', { searchId, first: 0, count: 10, speed: 'fast' })
          return view.state === 'ended' && view
        })
      }
      const found = await search(name)
      expect(found.rows.map((row) => row.name)).toEqual([name, ...matching].sort())
      const only = found.exactName?.pattern ?? name
      const alone = await search(only)
      expect([alone.rows.map((row) => row.name), alone.exactName, alone.progress]).toEqual([
        [name],
        undefined,
        undefined,
      ])
      expect(await server.call('KEYS', only)).toEqual([name])
    })

    it.each([
      ['hash', ['HSET', 'k', 'ab', 1, 'a[b]', 2]],
      ['set', ['SADD', 'k', 'ab', 'a[b]']],
      ['zset', ['ZADD', 'k', 1, 'ab', 2, 'a[b]']],
    ] as const)('is found in a %s', async (type, fill) => {
      const { server, connectionId } = await connectedServer('redis-server')
      await server.call(...fill)
      const { rows } = await lab.page.value('values.members', { connectionId, key: 'k', type, pattern: 'a[b]' })
      expect(rows.map(({ label }) => label)).toEqual(['a[b]', 'ab'])
    })
  },
)

for (const kind of ['redis-6.2', 'redis-8.8', 'valkey-9', 'slotscope'] as const) {
  it.skipIf(isKindMissing(kind, 'uses in MONITOR'))(`MONITOR counts each use of a key once on ${kind}`, async () => {
    const { server, connectionId } = await connectedServer(kind)
    await server.call('XGROUP', 'CREATE', 'grouped', 'g', 0, 'MKSTREAM')
    const reader = new LineReader(lab.page, 'monitor.read', connectionId)
    await lab.page.value('monitor.start', {
      connectionId,
      nodeIds: (await lab.page.value('monitor.nodes', { connectionId })).map(({ nodeId }) => nodeId),
      durationS: 600,
      filter: '',
    })
    await until('it listens', async () => /flags=\w*O/.test(await server.text('CLIENT', 'LIST')))
    await server.call('EVAL', "return redis.call('GET', KEYS[1])", 1, 'scripted')
    for (const line of [
      'XREAD COUNT 1 STREAMS one two 0 0',
      'XREADGROUP GROUP g c STREAMS grouped >',
      'ZUNIONSTORE union 2 left right',
      'SORT sorted STORE stored',
      'ECHO end',
    ])
      await server.call(...line.split(' '))
    const { keys } = await reader.untilHeard('ECHO end')
    const names = ['scripted', 'one', 'two', 'grouped', 'union', 'left', 'right', 'sorted', 'stored']
    expect(Object.fromEntries(keys.map(({ name, count }) => [name, count]))).toEqual(
      Object.fromEntries(names.map((name) => [name, 1])),
    )
  })
}
