import { afterEach, describe, expect, it, vi } from 'vitest'
import { parseClusterNodes } from '../../../src-main/client/replies/nodes.ts'
import { EndpointWatch } from '../../../src-main/topology/endpoint-watch.ts'
import { NodeConnection, type NodeConnectionOptions } from '../../../src-main/client/node-connection.ts'
import { askList, askText } from '../../../src-main/topology/ask.ts'
import { until } from '../../tools/support/until.ts'
import { memberId } from '../client/cluster-nodes-sample.ts'
import { MemoryNodes, nodeAt, type Answer, type Said } from '../client/memory-nodes.ts'

const opened: NodeConnection[] = []
afterEach(() => {
  opened.splice(0).forEach((connection) => connection.close())
  vi.restoreAllMocks()
})
async function connect(nodes: MemoryNodes, options: Partial<NodeConnectionOptions> = {}): Promise<NodeConnection> {
  const connection = await NodeConnection.open({
    address: nodeAt(1),
    path: nodes.path(),
    commandTimeoutMs: 1000,
    ...options,
  })
  opened.push(connection)
  return connection
}
const answers: Readonly<Record<string, Said>> = {
  TEXT: 'caf\xc3\xa9',
  NUMBER: 7,
  NONE: null,
  LIST: ['a', [1, null]],
  BAD: { error: 'ERR no' },
}
const answering: Answer = ([name]) => answers[name!]

describe('looking at a node', () => {
  it('gives texts, lists and values, and errors as such', async () => {
    const connection = await connect(new MemoryNodes(answering))
    expect([
      await askText(connection, 'TEXT'),
      await askText(connection, 'NUMBER'),
      await askText(connection, 'BAD'),
    ]).toEqual([
      { ok: true, text: 'café' },
      { ok: true, text: '7' },
      { ok: false, message: 'ERR no' },
    ])
    expect([
      await askList(connection, 'LIST'),
      await askList(connection, 'TEXT'),
      await askList(connection, 'BAD'),
    ]).toEqual([['a', ['1', '']], [], undefined])
    expect([await connection.send(['TEXT']), await connection.send(['BAD']), await connection.send(['LIST'])]).toEqual([
      { type: 'bulk', bytes: 'caf\xc3\xa9' },
      { type: 'error', message: 'ERR no' },
      {
        type: 'array',
        items: [
          { type: 'bulk', bytes: 'a' },
          { type: 'array', items: [{ type: 'integer', value: 1n }, { type: 'nil' }] },
        ],
      },
    ])
    expect(connection.isOpen).toBe(true)
  })

  it.each([askText, askList])('ends where no answer comes (%o)', async (ask) => {
    const connection = await connect(new MemoryNodes(answering), { commandTimeoutMs: 20 })
    await expect(ask(connection, 'SILENCE')).rejects.toMatchObject({ reason: 'timeout', address: nodeAt(1) })
    expect(connection.isOpen).toBe(false)
  })

  it('ends with the server', async () => {
    const nodes = new MemoryNodes(answering)
    const connection = await connect(nodes)
    await nodes.hangUp(1)
    await until('it is known', () => !connection.isOpen)
  })

  it.each([
    [{ password: 'x' }, ['1 AUTH x']],
    [{ username: 'ops', password: 'x' }, ['1 AUTH ops x']],
    [{ username: 'ops' }, []],
  ])('begins with the password where there is one: %o', async (credentials, heard) => {
    const nodes = new MemoryNodes(() => ({ status: 'OK' }))
    await connect(nodes, { credentials })
    expect(nodes.heard).toEqual(heard)
  })

  it('says what the server may want that hangs up at the first word', async () => {
    const nodes: MemoryNodes = new MemoryNodes(() => void nodes.hangUp(1))
    await expect(connect(nodes, { credentials: { password: 'x' } })).rejects.toMatchObject({
      reason: 'lost',
      detail: 'it closed the connection without a reply; is this a TLS port?',
    })
    const odd = new MemoryNodes(() => ({ wire: 'HTTP/1.1 400\r\n' }))
    await expect(connect(odd, { credentials: { password: 'x' } })).rejects.toMatchObject({ reason: 'not-redis' })
    const refusing = new MemoryNodes(() => ({ error: 'ERR too many tries' }))
    await expect(connect(refusing, { credentials: { password: 'x' } })).rejects.toMatchObject({
      reason: 'refused',
      detail: 'ERR too many tries',
    })
  })

  it('is for the node that is expected there, and for no other', async () => {
    const nodes = new MemoryNodes(() => memberId(1))
    const expecting = (member: number) => ({
      path: nodes.path({ natMap: [{ announced: nodeAt(1), actual: nodeAt(2), nodeId: memberId(member) }] }),
    })
    expect((await connect(nodes, expecting(1))).isOpen).toBe(true)
    await expect(connect(nodes, expecting(2))).rejects.toMatchObject({ reason: 'wrong-node' })
    const barred = new MemoryNodes(() => ({ error: 'NOPERM no' }))
    await expect(
      connect(barred, {
        path: barred.path({ natMap: [{ announced: nodeAt(1), actual: nodeAt(2), nodeId: memberId(1) }] }),
      }),
    ).rejects.toMatchObject({ reason: 'no-permission', detail: 'NOPERM no' })
  })
})

describe('the names of nodes', () => {
  const line = (member: number, host: string, name: string): string =>
    `${memberId(member)} ${host}:6379@16379,${name} master - 0 0 1 connected ${member}`
  const LINES = parseClusterNodes([line(1, '10.0.0.1', 'one.test'), line(2, '10.0.0.2', '')].join('\n'))
  const slots = (host: string): Said => [[1, 1, [host, 6379, memberId(1)]]]

  it('are those the cluster prefers, which it is asked for when members change, and else now and then', async () => {
    let now = 1_000_000
    vi.spyOn(Date, 'now').mockImplementation(() => now)
    const nodes = new MemoryNodes(() => slots('one.test'))
    const from = await connect(nodes)
    const watch = new EndpointWatch(nodes.path())
    const named = async (lines = LINES): Promise<unknown[]> =>
      (await watch.apply(lines, from)).map(({ address, ip }) => [address.host, ip])
    expect(await named()).toEqual([
      ['one.test', '10.0.0.1'],
      ['10.0.0.2', undefined],
    ])
    now += 30_000
    expect([await named(LINES.toReversed()), nodes.heard.length]).toEqual([
      [
        ['10.0.0.2', undefined],
        ['one.test', '10.0.0.1'],
      ],
      1,
    ])
    now += 1
    await named()
    expect(nodes.heard).toHaveLength(2)
    await named(LINES.slice(0, 1))
    await named(LINES.slice(0, 1).map((one) => ({ ...one, slotRanges: [] })))
    expect(nodes.heard).toEqual(new Array(4).fill('1 CLUSTER SLOTS'))
  })

  it('are not taken where the user mapped the address, or where they would lead to another machine', async () => {
    const nodes = new MemoryNodes(() => slots('one.test'))
    const from = await connect(nodes)
    const hostAfter = async (path: ReturnType<MemoryNodes['path']>, lines = LINES): Promise<string> =>
      (await new EndpointWatch(path).apply(lines, from))[0]!.address.host
    const mapped = { announced: { host: '10.0.0.1', port: 6379 }, actual: nodeAt(2) }
    expect(await hostAfter(nodes.path({ natMap: [mapped] }))).toBe('10.0.0.1')
    expect(
      await hostAfter(
        nodes.path({ natMap: [mapped, { announced: { host: 'one.test', port: 6379 }, actual: nodeAt(2) }] }),
      ),
    ).toBe('one.test')
    const seeds = [{ host: '127.0.0.1', port: 6379 }]
    expect(await hostAfter(nodes.path({ seeds }), parseClusterNodes(line(1, '127.0.0.1', 'one.test')))).toBe(
      '127.0.0.1',
    )
    expect(await hostAfter(nodes.path({ seeds }))).toBe('one.test')
  })
})
