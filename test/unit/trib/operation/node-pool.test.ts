import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { markConnections } from '../../../../src-main/trib/operation/connection-marks.ts'
import { NodePool } from '../../../../src-main/trib/operation/node-pool.ts'
import { idOf, PaperCluster, type PaperNode } from './paper-cluster.ts'

const [A, B, C] = [idOf('a'), idOf('b'), idOf('c')]

let cluster: PaperCluster
let pool: NodePool
const others: NodePool[] = []
beforeEach(() => {
  cluster = new PaperCluster('abc')
  cluster.node('c').primaryId = A
  pool = poolOf()
})
afterEach(() => {
  for (const one of others.splice(0)) one.close()
})

function poolOf(): NodePool {
  others.push(new NodePool(cluster.planned(), cluster.access))
  return others.at(-1)!
}

const clientsOf = ({ clients }: PaperNode): string[] => [...clients].map(({ name }) => name)

describe('the nodes of an operation', () => {
  it('are known before anybody is asked', () => {
    expect(pool.members.map(({ nodeId }) => nodeId)).toEqual([A, B, C])
    expect(pool.primaryIds).toEqual([A, B])
    expect(pool.planOf(C)).toEqual({ nodeId: C, host: '127.0.0.1', port: 7003, role: 'replica', primaryId: A })
    expect([pool.nameOf(B), pool.nameOf('stranger')]).toEqual(['127.0.0.1:7002', 'stranger'])
    expect(cluster.node('a').clients.size).toBe(0)
  })

  it('have one connection each, however many ask for it', async () => {
    const [first, second] = await Promise.all([pool.get(A), pool.get(A)])
    expect(second).toBe(first)
    expect(await pool.all([B, A])).toEqual([await pool.get(B), first])
    expect([cluster.node('a').clients.size, cluster.node('b').clients.size]).toEqual([1, 1])
  })

  it('are connected anew after a loss, once', async () => {
    const lost = await pool.get(A)
    lost.close()
    const [first, second] = await Promise.all([pool.get(A), pool.get(A)])
    expect(first).not.toBe(lost)
    expect(second).toBe(first)
    expect(cluster.node('a').clients.size).toBe(1)
  })

  it('are tried again where they could not be reached', async () => {
    cluster.node('a').isDown = true
    await expect(pool.get(A)).rejects.toMatchObject({
      code: 'UNREACHABLE',
      lines: ["[ERR] Sorry, can't connect to node 127.0.0.1:7001", expect.stringContaining('Connection refused')],
    })
    cluster.node('a').isDown = false
    expect((await pool.get(A)).isOpen).toBe(true)
  })

  it('beside one of them are all that can be reached, replicas too', async () => {
    cluster.node('b').isDown = true
    expect((await pool.othersThan(await pool.get(A))).map(({ name }) => name)).toEqual(['127.0.0.1:7003'])
  })

  it('are no strangers', async () => {
    await expect(pool.get('stranger')).rejects.toMatchObject({
      code: 'UNKNOWN_NODE',
      lines: ['[ERR] No such node ID stranger'],
    })
  })

  it('are left when it ends', async () => {
    const node = await pool.get(A)
    pool.close()
    await expect.poll(() => node.isOpen).toBe(false)
    expect(await pool.get(A)).not.toBe(node)
  })
})

describe('an operation', () => {
  it('names its connections: those it has, and those it makes later', async () => {
    const node = await pool.get(A)
    expect(clientsOf(cluster.node('a'))).toEqual([''])
    await markConnections([node], 'fix-1')
    pool.setMark('fix-1')
    await pool.get(B)
    expect([...clientsOf(cluster.node('a')), ...clientsOf(cluster.node('b'))]).toEqual([
      'slotscope-trib:fix-1',
      'slotscope-trib:fix-1',
    ])
  })

  it('is refused where another one, from any machine, is at one of its nodes, and leaves no name behind', async () => {
    await markConnections([await poolOf().get(B)], 'reshard-1')
    await expect(markConnections(await pool.all([A, B]), 'fix-1')).rejects.toMatchObject({
      code: 'LOCKED',
      lines: [
        '[ERR] Operation reshard-1 is changing this cluster: it has a connection at node 127.0.0.1:7002. Wait for it to end, or stop it first.',
      ],
    })
    expect(clientsOf(cluster.node('a'))).toEqual([''])
    expect(clientsOf(cluster.node('b'))).toEqual(['slotscope-trib:reshard-1', ''])
  })

  it('goes on beside its own connections and those of others that change nothing', async () => {
    const nodes = await Promise.all([pool, poolOf(), poolOf()].map((one) => one.get(A)))
    await nodes[1]!.send(['CLIENT', 'SETNAME', 'my-slotscope-trib:1'])
    await markConnections([nodes[0]!, nodes[2]!], 'fix-1')
    expect(clientsOf(cluster.node('a'))).toEqual([
      'slotscope-trib:fix-1',
      'my-slotscope-trib:1',
      'slotscope-trib:fix-1',
    ])
  })

  it('goes on with a warning where it may not look at the connections of others', async () => {
    cluster.node('a').replies['CLIENT LIST'] = new Error(
      "NOPERM User u has no permissions to run the 'client|list' command",
    )
    await expect(markConnections([await pool.get(A)], 'fix-1')).resolves.toContain(
      'cannot see operations on other machines',
    )
  })
})
