import { afterEach, describe, expect, it } from 'vitest'
import { ClusterClient, type ClusterClientOptions } from '../../../src-main/client/router/cluster-client.ts'
import { memoryCluster } from './memory-cluster.ts'
import { nodeAt, type MemoryNodes } from './memory-nodes.ts'

const clients: ClusterClient[] = []
afterEach(() => clients.splice(0).forEach((client) => client.close()))
function client(nodes: MemoryNodes, mode: ClusterClientOptions['mode']): ClusterClient {
  const made = new ClusterClient({ seed: nodeAt(1), path: nodes.path(), mode })
  clients.push(made)
  return made
}

describe('a client that is sent to another node', () => {
  it.each([
    ['follow', 1],
    ['direct', 1],
    ['smart', 2],
  ] as const)('speaks to that from now on (%s, with %i connections)', async (mode, openCount) => {
    const nodes = memoryCluster()
    const moving = client(nodes, mode)
    await moving.send(['PING'])
    moving.moveTo(nodeAt(2))
    expect(await moving.send(['PING'])).toEqual({ type: 'bulk', bytes: '2' })
    expect([moving.current, (await moving.currentConnection()).address, nodes.openCount]).toEqual([
      nodeAt(2),
      nodeAt(2),
      openCount,
    ])
  })

  it('keeps its connection where it is there already, and what it had begun', async () => {
    const nodes = memoryCluster()
    const staying = client(nodes, 'follow')
    await staying.send(['MULTI'])
    staying.moveTo(nodeAt(1))
    nodes.heard.splice(0)
    await staying.send(['EVAL', 'x', '0'])
    expect([nodes.heard, nodes.dials]).toEqual([['1 EVAL x 0'], [1]])
  })

  it('has left its transaction behind', async () => {
    const nodes = memoryCluster()
    const moving = client(nodes, 'follow')
    await moving.send(['MULTI'])
    moving.moveTo(nodeAt(2))
    nodes.heard.splice(0)
    await moving.send(['EVAL', 'x', '1', 'b'])
    expect(nodes.heard).toEqual(['2 COMMAND GETKEYS EVAL x 1 b', '2 EVAL x 1 b'])
  })
})

describe('a client that shows redirects', () => {
  it('has the keys of a command in its trace once the table is known, and asks nothing for that in a transaction', async () => {
    const nodes = memoryCluster()
    const direct = client(nodes, 'direct')
    await direct.send(['MULTI'])
    expect((await direct.sendBeside(nodeAt(1), ['GET', 'b'], 500)).trace.keys).toEqual([])
    expect(nodes.heard).toEqual(['1 MULTI', '1 GET b'])
    await direct.send(['EXEC'])
    await direct.commandTable()
    expect((await direct.sendTraced(['GET', 'b'])).trace).toMatchObject({ keys: ['b'], slot: 3300 })
  })
})
