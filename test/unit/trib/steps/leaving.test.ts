import { beforeEach, describe, expect, it } from 'vitest'
import { lackOfStep, performStep, undoStep } from '../../../../src-main/trib/steps/step-specs.ts'
import { PaperCluster } from './paper/paper-cluster.ts'
import type { PaperNode } from './paper/paper-node.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'

beforeEach(() => useStillTime({ ageMs: 1_000_000 }))

/** Two primaries with slots, and two nodes that are to leave. */
function withLeaving() {
  const cluster = new PaperCluster(4)
  const [other, first, second, leaving] = cluster.nodes as [PaperNode, PaperNode, PaperNode, PaperNode]
  for (const node of [other, leaving]) node.slots.clear()
  return { cluster, other, first, second, leaving }
}

const forget = ({ nodeId }: PaperNode, ...others: readonly PaperNode[]) =>
  ({ do: 'forget', nodeId, leavingIds: others.map((other) => other.nodeId) }) as const

describe('a node that leaves', () => {
  it('is forgotten by all who stay', async () => {
    const { cluster, other, first, second, leaving } = withLeaving()
    const context = cluster.context()
    expect(await lackOfStep(forget(leaving, other), context)).toBe('127.0.0.1:7002 still knows 127.0.0.1:7004.')
    second.knows.delete(leaving.nodeId)
    await performStep(forget(leaving, other), context)
    expect([other, first, second].map(({ knows }) => knows.has(leaving.nodeId))).toEqual([true, false, false])
    expect(leaving.heard).toEqual([])
    expect(await lackOfStep(forget(leaving, other), context)).toBeUndefined()
  })

  it('is forgotten by all where it leaves alone', async () => {
    const { cluster, other, leaving } = withLeaving()
    const step = { do: 'forget', nodeId: leaving.nodeId } as const
    expect(await lackOfStep(step, cluster.context())).toBe('127.0.0.1:7001 still knows 127.0.0.1:7004.')
    await performStep(step, cluster.context())
    expect(other.knows.has(leaving.nodeId)).toBe(false)
  })

  it('lacks nothing when nobody stays', async () => {
    const { cluster, other, first, second, leaving } = withLeaving()
    expect(await lackOfStep(forget(leaving, other, first, second), cluster.context())).toBeUndefined()
  })

  it('stays a member while it has keys that would be lost', async () => {
    const { cluster, other, first, leaving } = withLeaving()
    leaving.keysIn().set('k', 'value')
    await expect(performStep(forget(leaving), cluster.context())).rejects.toMatchObject({ code: 'NOT_EMPTY' })
    expect([other, first].map(({ knows }) => knows.has(leaving.nodeId))).toEqual([true, true])
  })

  it('may have the keys of a primary that answers', async () => {
    const { cluster, first, leaving } = withLeaving()
    leaving.primaryId = first.nodeId
    leaving.keysIn().set('k', 'value')
    await performStep(forget(leaving), cluster.context())
    expect(first.knows.has(leaving.nodeId)).toBe(false)
  })

  it('says who refuses to forget it', async () => {
    const { cluster, second, leaving } = withLeaving()
    second.primaryId = leaving.nodeId
    await expect(performStep(forget(leaving), cluster.context())).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: ["[ERR] Node 127.0.0.1:7003 replied to CLUSTER FORGET: ERR Can't forget my master!"],
    })
  })

  it('comes back to those who are together, and brings no other with it that has left', async () => {
    const { cluster, other, first, second, leaving } = withLeaving()
    for (const gone of [other, leaving])
      for (const node of cluster.nodes) {
        gone.knows.clear()
        node.knows.delete(gone.nodeId)
      }
    await undoStep(forget(leaving, other), cluster.context())
    expect([...leaving.knows].sort()).toEqual([first.nodeId, second.nodeId])
    expect(first.heard).toContain('MEET 127.0.0.1 7004')
    expect(second.heard).not.toContain('MEET 127.0.0.1 7002')
    expect(other.knows.size).toBe(0)
  })

  it('comes back where only some had forgotten it', async () => {
    const { cluster, second, leaving } = withLeaving()
    second.knows.delete(leaving.nodeId)
    await undoStep(forget(leaving), cluster.context())
    expect(second.knows.has(leaving.nodeId)).toBe(true)
    expect(leaving.heard).not.toContain('MEET 127.0.0.1 7004')
  })

  it('has nobody to come back to where no slot is served', async () => {
    const { cluster, leaving } = withLeaving()
    for (const node of cluster.nodes) node.slots.clear()
    await undoStep(forget(leaving), cluster.context())
    expect(cluster.nodes.flatMap(({ heard }) => heard)).toEqual([])
  })

  it('is gone for good where it could not be reached to begin with', async () => {
    const { cluster, first, leaving } = withLeaving()
    leaving.isPlanned = false
    leaving.keysIn().set('k', 'value')
    await performStep(forget(leaving), cluster.context())
    expect(first.knows.has(leaving.nodeId)).toBe(false)
    await undoStep(forget(leaving), cluster.context())
    expect(first.knows.has(leaving.nodeId)).toBe(false)
  })
})

describe('a node that is reset', () => {
  it.each([
    ['reset', 'perform'],
    ['fresh-nodes', 'undo'],
  ] as const)('by %s knows nobody, and has kept its keys if there were some', async (kind, way) => {
    const { cluster, other, leaving } = withLeaving()
    const act = (node: PaperNode): Promise<void> =>
      kind === 'reset'
        ? performStep({ do: kind, nodeId: node.nodeId }, cluster.context())
        : undoStep({ do: kind, nodeIds: [node.nodeId] }, cluster.context())
    await act(leaving)
    expect([leaving.knows.size, leaving.heard, way]).toEqual([0, ['RESET SOFT'], way])
    other.keysIn().set('k', 'value')
    await expect(act(other)).rejects.toMatchObject({ code: 'NOT_EMPTY' })
    expect([other.allKeys, other.knows.size]).toEqual([['k'], 3])
  })
})

describe('a node that is shut down', () => {
  const shutdown = ({ nodeId }: PaperNode) => ({ do: 'shutdown', nodeId }) as const

  it('is gone, and one that is gone already is what was wanted', async () => {
    const { cluster, leaving } = withLeaving()
    await performStep(shutdown(leaving), cluster.context())
    expect([leaving.isDown, leaving.heard]).toEqual([true, ['SHUTDOWN NOSAVE']])
    await performStep(shutdown(leaving), cluster.context())
  })

  it('goes on while it has keys that would be lost', async () => {
    const { cluster, first, leaving } = withLeaving()
    leaving.keysIn().set('k', 'value')
    await expect(performStep(shutdown(leaving), cluster.context())).rejects.toMatchObject({ code: 'NOT_EMPTY' })
    expect(leaving.isDown).toBe(false)
    leaving.primaryId = first.nodeId
    await performStep(shutdown(leaving), cluster.context())
    expect(leaving.isDown).toBe(true)
  })

  it('says why it does not go', async () => {
    const { cluster, leaving } = withLeaving()
    leaving.next(/SHUTDOWN/, new Error('ERR Errors trying to SHUTDOWN. Check logs.'))
    await expect(performStep(shutdown(leaving), cluster.context())).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: ['[ERR] Node 127.0.0.1:7004 replied to SHUTDOWN: ERR Errors trying to SHUTDOWN. Check logs.'],
    })
  })
})
