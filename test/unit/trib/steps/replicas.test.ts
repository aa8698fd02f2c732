import { beforeEach, describe, expect, it } from 'vitest'
import { becomePrimaryAgain } from '../../../../src-main/trib/steps/become-primary.ts'
import { lackOfStep, performStep, undoStep } from '../../../../src-main/trib/steps/step-specs.ts'
import { PaperCluster } from './paper/paper-cluster.ts'
import type { PaperNode } from './paper/paper-node.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'

beforeEach(() => useStillTime({ ageMs: 1_000_000 }))

const NOT_A_PRIMARY = new Error('ERR I can only replicate a master, not a replica.')

/** Two primaries with slots, and a node with none. */
function withSpare(): readonly [PaperCluster, PaperNode, PaperNode, PaperNode] {
  const cluster = new PaperCluster(3)
  const [first, second, spare] = cluster.nodes as [PaperNode, PaperNode, PaperNode]
  spare.slots.clear()
  first.keysIn().set('{a}', 'value')
  return [cluster, first, second, spare]
}

const replicate = (spare: PaperNode, primary: PaperNode, previous?: PaperNode) =>
  ({ do: 'replicate', nodeId: spare.nodeId, primaryId: primary.nodeId, previousId: previous?.nodeId ?? null }) as const

describe('a node that becomes a replica', () => {
  it('follows the primary of the plan', async () => {
    const [cluster, first, , spare] = withSpare()
    const context = cluster.context()
    expect(await lackOfStep(replicate(spare, first), context)).toBe('127.0.0.1:7003 does not replicate 127.0.0.1:7001.')
    await performStep(replicate(spare, first), context)
    expect(spare.primaryId).toBe(first.nodeId)
    expect(await lackOfStep(replicate(spare, first), context)).toBeUndefined()
    await performStep(replicate(spare, first), context)
    expect(spare.heard).toEqual([`REPLICATE ${first.nodeId}`])
  })

  it('leaves another primary for it, and is given back to that one', async () => {
    const [cluster, first, second, spare] = withSpare()
    spare.primaryId = first.nodeId
    spare.keysIn().set('{a}', 'value')
    const step = replicate(spare, second, first)
    await performStep(step, cluster.context())
    expect(spare.primaryId).toBe(second.nodeId)
    await undoStep(step, cluster.context())
    expect(spare.primaryId).toBe(first.nodeId)
  })

  it('is not sent anywhere by a plan that leaves it where it is, whoever it follows by now', async () => {
    const [cluster, first, second, spare] = withSpare()
    spare.primaryId = second.nodeId
    await performStep(replicate(spare, first, first), cluster.context())
    expect(spare.primaryId).toBe(second.nodeId)
  })

  it('is refused while it has keys, in whatever database', async () => {
    const [cluster, first, , spare] = withSpare()
    spare.keysIn(3).set('k', 'value')
    await expect(performStep(replicate(spare, first), cluster.context())).rejects.toMatchObject({
      code: 'NOT_EMPTY',
      lines: ['[ERR] Node 127.0.0.1:7003 has keys, which it would lose as a replica.'],
    })
    expect(spare.allKeys).toEqual(['k'])
  })

  it('keeps what may be the only copies, while its former primary does not answer', async () => {
    const [cluster, first, second, spare] = withSpare()
    spare.primaryId = first.nodeId
    spare.keysIn().set('{a}', 'value')
    const context = cluster.context()
    first.isDown = true
    await expect(performStep(replicate(spare, second, first), context)).rejects.toMatchObject({ code: 'NOT_EMPTY' })
    expect(spare.allKeys).toEqual(['{a}'])
  })

  it('waits for its former primary, when that has just become a replica itself', async () => {
    const [cluster, first, second, spare] = withSpare()
    spare.primaryId = first.nodeId
    spare.keysIn().set('{a}', 'value')
    first.primaryId = second.nodeId
    const context = cluster.context()
    let looks = 0
    spare.next(
      /DBSIZE|KEYSPACE|INFO/i,
      () => {
        if (++looks === 3) spare.primaryId = second.nodeId
        return undefined
      },
      100,
    )
    await performStep(replicate(spare, second, first), context)
    expect(spare.primaryId).toBe(second.nodeId)
  })

  it('may have to hear of its primary first', async () => {
    const [cluster, first, , spare] = withSpare()
    spare.next(/REPLICATE/, new Error(`ERR Unknown node ${first.nodeId}`), 130)
    spare.next(/REPLICATE/, NOT_A_PRIMARY, 130)
    await performStep(replicate(spare, first), cluster.context())
    expect(spare.primaryId).toBe(first.nodeId)
    expect(cluster.texts).toEqual([
      'waiting: 127.0.0.1:7003 does not know its primary 127.0.0.1:7001 yet.',
      'waiting: 127.0.0.1:7003 does not know yet that 127.0.0.1:7001 is a primary.',
    ])
  })

  it.each([
    ['the other is no primary any more', NOT_A_PRIMARY],
    ['it refuses', new Error('ERR no')],
  ])('says so when %s', async (_, error) => {
    const [cluster, first, second, spare] = withSpare()
    if (error === NOT_A_PRIMARY) second.primaryId = first.nodeId
    spare.next(/REPLICATE/, error)
    await expect(performStep(replicate(spare, second), cluster.context())).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: [`[ERR] Node 127.0.0.1:7003 replied to CLUSTER REPLICATE: ${error.message}`],
    })
  })
})

describe('a replica that was a primary before', () => {
  it('is an empty primary again, and all who know it have met it', async () => {
    const [cluster, first, second, spare] = withSpare()
    await performStep(replicate(spare, first), cluster.context())
    await undoStep(replicate(spare, first), cluster.context())
    expect([spare.primaryId, spare.allKeys]).toEqual([undefined, []])
    expect([...spare.knows].sort()).toEqual([first.nodeId, second.nodeId])
    expect(first.heard).toEqual([`MEET 127.0.0.1 7003`])
    // At once, not only when somebody misses it.
    expect(cluster.texts).toEqual([])
  })

  it('is met, too, when an earlier process had reset it and came no further', async () => {
    const [cluster, first, second, spare] = withSpare()
    spare.knows.clear()
    await undoStep(replicate(spare, first), cluster.context())
    expect([...spare.knows].sort()).toEqual([first.nodeId, second.nodeId])
    expect(spare.heard).not.toContain('RESET SOFT')
  })

  it('brings nobody in who has left', async () => {
    const [cluster, first, second, spare] = withSpare()
    spare.primaryId = first.nodeId
    second.knows.clear()
    first.knows.delete(second.nodeId)
    await undoStep(replicate(spare, first), cluster.context())
    expect([...spare.knows]).toEqual([first.nodeId])
    expect(second.knows.size).toBe(0)
  })

  it('is left alone where that has been done', async () => {
    const [cluster, first, second, spare] = withSpare()
    await undoStep(replicate(spare, first), cluster.context())
    expect([first, second, spare].flatMap(({ heard }) => heard)).toEqual([])
  })

  it('is left to the steps before it where its whole cluster is taken back', async () => {
    const [cluster, first, , spare] = withSpare()
    spare.primaryId = first.nodeId
    await undoStep({ ...replicate(spare, first), isFresh: true }, cluster.context())
    expect(spare.primaryId).toBe(first.nodeId)
  })

  it('keeps the data of a primary that gave it no slots', async () => {
    const [cluster, first, second, spare] = withSpare()
    spare.primaryId = first.nodeId
    await becomePrimaryAgain(spare.nodeId, second.nodeId, cluster.context())
    expect(spare.primaryId).toBe(first.nodeId)
    await becomePrimaryAgain(spare.nodeId, first.nodeId, cluster.context())
    expect(spare.primaryId).toBeUndefined()
  })

  it('keeps what may be the only copies, while its primary does not answer', async () => {
    const [cluster, first, , spare] = withSpare()
    await performStep(replicate(spare, first), cluster.context())
    first.isDown = true
    await expect(undoStep(replicate(spare, first), cluster.context())).rejects.toMatchObject({ code: 'NOT_EMPTY' })
    expect(spare.allKeys).toEqual(['{a}'])
  })
})
