import { Redis } from 'ioredis'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import type { MetricHistory, NodeMetrics } from '../../../src-main/contract/metrics.ts'
import { WorkbenchLab } from '../services/workbench-lab.ts'
import { HostileServer } from '../../tools/support/hostile-server.ts'
import { until } from '../../tools/support/until.ts'

const TABLES = [
  'figures.slowLog',
  'figures.latency',
  'figures.clients',
  'figures.commands',
  'figures.bigCommands',
  'figures.differences',
] as const

describe('the figures of a sandbox', () => {
  let lab: WorkbenchLab
  let ports: number[]

  const history = (connectionId = lab.connectionId): Promise<MetricHistory> =>
    lab.page.value('figures.history', { connectionId, fromMs: 0 })
  const lineOf = ({ nodes, rounds }: MetricHistory, port: number): (NodeMetrics | null)[] =>
    rounds.map(({ figures }) => figures[nodes.findIndex(({ node }) => node.port === port)]!)
  const tables = (connectionId: string) =>
    Promise.all(TABLES.map((call) => lab.page.value(call, { connectionId, filter: '' })))

  async function ask(port: number, name: string, ...args: string[]): Promise<unknown> {
    const client = new Redis({ port, host: '127.0.0.1' })
    return client.call(name, ...args).finally(() => client.disconnect())
  }

  beforeAll(async () => {
    lab = await WorkbenchLab.open({ name: 'figures' })
    ports = await until('all nodes are in their shards', async () => {
      const { nodes } = await history()
      return nodes.map(({ node }) => node.role[0]).join('') === 'prprpr' && nodes.map(({ node }) => node.port)
    })
  })
  afterAll(() => lab?.close())

  it('cover replicas too, and say that built-in nodes share their process', async () => {
    const seen = await until('all have a processor time, and replicas a lag', async () => {
      const found = await history()
      return (
        found.rounds
          .at(-1)!
          .figures.every(
            (figures, at) => figures?.cpuShare !== undefined && (figures.lagBytes !== undefined) === (at % 2 === 1),
          ) && found
      )
    })
    expect(seen.nodes.map(({ sharesProcess }) => sharesProcess)).toEqual(Array(6).fill(true))
    expect(await lab.page.value('figures.glance', { connectionId: lab.connectionId })).toMatchObject({
      nodeCount: 6,
      alerts: [],
      usedBytes: expect.any(Number),
      opsPerS: expect.any(Number),
    })
  })

  it('can all be read on a read-only connection', async () => {
    const { connectionId } = await lab.page.value('connection.open', {
      host: '127.0.0.1',
      port: ports[0]!,
      readOnly: true,
    })
    expect((await tables(connectionId)).map(({ silences, nodeCount }) => [silences, nodeCount])).toEqual(
      TABLES.map(() => [[], 6]),
    )
    await lab.page.value('connection.close', { connectionId })
    expect(await lab.page.call('figures.glance', { connectionId })).toMatchObject({ code: 'NOT_FOUND' })
  })

  it('name the node that refuses a user, and show the others', async () => {
    for (const port of ports)
      await ask(
        port,
        'ACL',
        'SETUSER',
        'viewer',
        'on',
        '>sesame',
        '+@all',
        ...(port === ports[2] ? ['-info', '-slowlog', '-config'] : []),
      )
    const { connectionId } = await lab.page.value('connection.open', {
      host: '127.0.0.1',
      port: ports[0]!,
      username: 'viewer',
      password: 'sesame',
    })
    onTestFinished(async () => void (await lab.page.value('connection.close', { connectionId })))
    const refusal = (command: string): object => ({
      kind: 'refused',
      command,
      node: { port: ports[2] },
      message: expect.stringContaining('NOPERM'),
    })
    await expect
      .poll(async () => (await history(connectionId)).silences, { timeout: 20_000 })
      .toMatchObject([refusal('INFO')])
    expect(await lab.page.value('figures.slowLog', { connectionId })).toMatchObject({
      answers: { length: 5 },
      silences: [refusal('SLOWLOG GET')],
    })
    const { rows, silences } = await lab.page.value('figures.differences', { connectionId })
    expect(silences).toMatchObject([refusal('INFO'), refusal('CONFIG GET')])
    expect(rows.filter(({ nature }) => nature !== 'own').map(({ area, name }) => `${area} ${name}`)).toEqual([
      'user viewer',
    ])
  })

  it('have a gap while a node is down, and no false rate when it is back', async () => {
    const node = { sandboxId: lab.sandbox.sandboxId, port: ports[1]! }
    await lab.page.value('sandbox.node', { ...node, action: 'kill' })
    const silence = { kind: 'unanswered', node: { port: node.port } }
    await expect.poll(async () => (await history()).silences, { timeout: 20_000 }).toMatchObject([silence])
    expect((await tables(lab.connectionId)).map(({ silences }) => silences)).toMatchObject(TABLES.map(() => [silence]))
    const downCount = (await history()).rounds.length
    expect(lineOf(await history(), node.port).at(-1)).toBeNull()
    await lab.page.value('sandbox.node', { ...node, action: 'restart' })
    const since = await until('it has a rate again', async () => {
      const found = lineOf(await history(), node.port)
        .slice(downCount)
        .filter((figures) => figures !== null)
      return found.at(-1)?.opsPerS !== undefined && found
    })
    expect(Object.keys(since[0]!)).toContain('usedBytes')
    expect(Object.keys(since[0]!)).not.toContain('opsPerS')
  })

  it('are unknown on a server that answers with nonsense, and the machines that it names are not asked', async () => {
    const server = await HostileServer.start()
    onTestFinished(() => server.close())
    const { connectionId } = await lab.page.value('connection.open', { host: '127.0.0.1', port: server.port })
    onTestFinished(async () => void (await lab.page.value('connection.close', { connectionId })))
    await expect
      .poll(() => lab.page.value('figures.glance', { connectionId }), { timeout: 20_000 })
      .toEqual({ answeredCount: 1, nodeCount: expect.any(Number), opsTrail: [], alerts: [] })
    for (const { silences } of await tables(connectionId))
      expect(new Set(silences.map((each) => each.kind === 'unanswered' && each.trouble.kind))).toEqual(
        new Set(['foreign']),
      )
  })
})
