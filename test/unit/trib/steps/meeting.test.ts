import { beforeEach, describe, expect, it } from 'vitest'
import { lackOfStep, performStep, undoStep } from '../../../../src-main/trib/steps/step-specs.ts'
import { UNDIALLED_HOST } from '../../../tools/support/undialled-address.ts'
import { PaperCluster } from './paper/paper-cluster.ts'
import type { PaperNode } from './paper/paper-node.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'

beforeEach(() => useStillTime({ ageMs: 1_000_000 }))

const idsOf = (nodes: readonly PaperNode[]): string[] => nodes.map(({ nodeId }) => nodeId)
/** The ports of those whom each was told to meet. */
const metBy = ({ heard }: PaperNode): number[] =>
  heard.filter((text) => text.startsWith('MEET')).map((text) => Number(text.split(' ')[2]))

/** Two members, and a third node that nobody knows. */
function withNewcomer(): readonly [PaperCluster, PaperNode, PaperNode, PaperNode] {
  const cluster = new PaperCluster(3)
  const [first, second, newcomer] = cluster.nodes as [PaperNode, PaperNode, PaperNode]
  newcomer.knows.clear()
  newcomer.slots.clear()
  for (const member of [first, second]) member.knows.delete(newcomer.nodeId)
  return [cluster, first, second, newcomer]
}

describe('nodes that are brought together', () => {
  it('all meet all: gossip would take seconds', async () => {
    const cluster = PaperCluster.ofStrangers(48)
    await performStep({ do: 'meet', nodeIds: idsOf(cluster.nodes) }, cluster.context())
    for (const node of cluster.nodes)
      expect(metBy(node)).toEqual(cluster.nodes.filter((other) => other !== node).map(({ port }) => port))
  })

  it('meet the first and the next eight where there are many', async () => {
    const cluster = PaperCluster.ofStrangers(49)
    await performStep({ do: 'meet', nodeIds: idsOf(cluster.nodes) }, cluster.context())
    expect(metBy(cluster.nodes[0]!)).toEqual([7002, 7003, 7004, 7005, 7006, 7007, 7008, 7009])
    expect(metBy(cluster.nodes[20]!)).toEqual([7001, 7022, 7023, 7024, 7025, 7026, 7027, 7028, 7029])
    expect(metBy(cluster.nodes[47]!)).toEqual([7001, 7002, 7003, 7004, 7005, 7006, 7007, 7049])
  })

  it('leave members alone that know each other', async () => {
    const [cluster, first, second, newcomer] = withNewcomer()
    await performStep({ do: 'meet', nodeIds: idsOf(cluster.nodes), newcomerIds: [newcomer.nodeId] }, cluster.context())
    expect([first, second, newcomer].map(metBy)).toEqual([[7003], [7003], [7001, 7002]])
  })

  it('are not told to meet 127.0.0.1, which is another node to each machine', async () => {
    const cluster = PaperCluster.ofStrangers(['127.0.0.1', UNDIALLED_HOST, UNDIALLED_HOST])
    await performStep({ do: 'meet', nodeIds: idsOf(cluster.nodes) }, cluster.context())
    expect(cluster.nodes.map(metBy)).toEqual([[7002, 7003], [7003], [7002]])
  })
})

describe('a node that was forgotten a moment ago', () => {
  const WAITING = 'For a minute after that, a node cannot come back. Waiting.'

  it.each(['the members', 'the newcomer'])('is met once %s would keep the acquaintance', async (who) => {
    const [cluster, first, second, newcomer] = withNewcomer()
    const [banning, banned] = who === 'the members' ? [second, newcomer] : [newcomer, first]
    const meetings: number[] = []
    banning.next(new RegExp(`^CLUSTER FORGET ${banned.nodeId}`), () => (meetings.push(newcomer.knows.size), 'OK'), 140)
    await performStep({ do: 'meet', nodeIds: idsOf(cluster.nodes), newcomerIds: [newcomer.nodeId] }, cluster.context())
    expect(meetings).toEqual(Array.from({ length: 140 }, () => 0))
    expect(newcomer.knows.size).toBe(2)
    expect(cluster.texts[0]).toBe(`note: ${banning.name} was told to forget ${banned.name}. ${WAITING}`)
    expect(cluster.texts[1]).toBe(`waiting: ${banning.name} was told to forget ${banned.name}. At most 57 s more.`)
    expect(cluster.texts.at(-1)).toBe(
      `waiting: ${banning.name} was told to forget ${banned.name}. Its cluster-blacklist-ttl says how long.`,
    )
  })

  it('holds up nobody whom it does not concern', async () => {
    const [cluster, first, second, newcomer] = withNewcomer()
    first.knows.delete(second.nodeId)
    first.bans.add(second.nodeId)
    await performStep({ do: 'meet', nodeIds: idsOf(cluster.nodes), newcomerIds: [newcomer.nodeId] }, cluster.context())
    expect(cluster.texts).toEqual([])
  })
})

describe('a forgotten node that meets the others again by itself', () => {
  it.each([
    ['at the first look', [true, true, false]],
    ['while the ban is waited out', [false, false]],
  ])('is not met before the minute is over if they know it %s', async (_, isKnownAtLook) => {
    const [cluster, first, second, newcomer] = withNewcomer()
    const startedAt = performance.now()
    let looks = 0
    let metAfterMs = 0
    first.bans.add(newcomer.nodeId)
    first.next(
      /CLUSTER NODES/,
      () => {
        const isKnown = isKnownAtLook[looks++] ?? true
        for (const member of [first, second]) member.knows[isKnown ? 'add' : 'delete'](newcomer.nodeId)
        return undefined
      },
      Infinity,
    )
    newcomer.next(/CLUSTER MEET/, () => void (metAfterMs = performance.now() - startedAt))
    await performStep({ do: 'meet', nodeIds: idsOf(cluster.nodes), newcomerIds: [newcomer.nodeId] }, cluster.context())
    expect(metAfterMs).toBeGreaterThanOrEqual(60_000)
  })
})

describe('joining', () => {
  it('takes until everybody knows everybody', async () => {
    const [cluster, first, second, newcomer] = withNewcomer()
    const step = { do: 'joined', nodeIds: idsOf(cluster.nodes) } as const
    const context = cluster.context()
    expect(await lackOfStep(step, context)).toBe(`${first.name} does not know ${newcomer.name} any more.`)
    let looks = 0
    second.next(
      /CLUSTER NODES/,
      () => {
        if (++looks === 10)
          for (const node of cluster.nodes)
            for (const other of cluster.nodes) if (other !== node) node.knows.add(other.nodeId)
        return undefined
      },
      10,
    )
    await performStep(step, context)
    expect(looks).toBe(10)
    expect(await lackOfStep(step, context)).toBeUndefined()
    newcomer.knows.delete(first.nodeId)
    expect(await lackOfStep(step, context)).toBe(`${newcomer.name} does not know ${first.name} any more.`)
  })

  it('begins anew for a node that was restarted meanwhile, and knows nobody any more', async () => {
    const cluster = new PaperCluster(3)
    const [first, second, restarted] = cluster.nodes as [PaperNode, PaperNode, PaperNode]
    restarted.knows.clear()
    await performStep({ do: 'joined', nodeIds: idsOf(cluster.nodes) }, cluster.context())
    expect([first, second, restarted].map(metBy)).toEqual([[7003], [7003], [7001, 7002]])
  })

  it('ends when it is cancelled', async () => {
    const [cluster] = withNewcomer()
    await expect(
      performStep({ do: 'joined', nodeIds: idsOf(cluster.nodes) }, cluster.context({ signal: AbortSignal.abort() })),
    ).rejects.toMatchObject({ code: 'CANCELLED' })
  })
})

describe('a node that was taken in, and is taken out again', () => {
  it('is forgotten by all members, and knows nobody', async () => {
    const cluster = new PaperCluster(3)
    const [first, second, newcomer] = cluster.nodes as [PaperNode, PaperNode, PaperNode]
    newcomer.slots.clear()
    await undoStep({ do: 'meet', nodeIds: idsOf(cluster.nodes), newcomerIds: [newcomer.nodeId] }, cluster.context())
    expect([first, second, newcomer].map(({ knows }) => [...knows])).toEqual([[second.nodeId], [first.nodeId], []])
    expect(newcomer.heard).toEqual(['RESET SOFT'])
  })

  it('is not reset while a handshake would bring it back', async () => {
    const cluster = new PaperCluster(3)
    const [first, second, newcomer] = cluster.nodes as [PaperNode, PaperNode, PaperNode]
    newcomer.slots.clear()
    first.greetings = 10
    second.next(/CLUSTER FORGET/, () => {
      expect(first.greetings).toBe(0)
      return undefined
    })
    await undoStep({ do: 'meet', nodeIds: idsOf(cluster.nodes), newcomerIds: [newcomer.nodeId] }, cluster.context())
    expect(newcomer.knows.size).toBe(0)
  })

  it.each([
    ['a member', 0, 2],
    ['the node itself', 2, 0],
  ])('is taken out each time %s has heard of the other again', async (_, hearing, heardOf) => {
    const cluster = new PaperCluster(3)
    const newcomer = cluster.nodes[2]!
    newcomer.slots.clear()
    let looks = 0
    // The looks at which a packet that was still on its way has been read.
    cluster.nodes[hearing]!.next(
      /CLUSTER NODES/,
      () => {
        if ([6, 14].includes(++looks)) cluster.nodes[hearing]!.knows.add(cluster.nodes[heardOf]!.nodeId)
        return undefined
      },
      14,
    )
    await undoStep({ do: 'meet', nodeIds: idsOf(cluster.nodes), newcomerIds: [newcomer.nodeId] }, cluster.context())
    expect(looks).toBe(14)
    expect(newcomer.knows.size).toBe(0)
    expect(cluster.nodes[0]!.knows.has(newcomer.nodeId)).toBe(false)
  })

  it.each<[string, (member: PaperNode, newcomer: PaperNode) => void]>([
    ['127.0.0.1:7003 is shaking hands with 127.0.0.1:7999.', (_, newcomer) => void (newcomer.greetings = 1)],
    [
      '127.0.0.1:7001 still knows a node that was to be taken out.',
      (member, newcomer) => void member.knows.add(newcomer.nodeId),
    ],
    ['127.0.0.1:7003 still knows members.', (member, newcomer) => void newcomer.knows.add(member.nodeId)],
    ['A MEET may still be on its way.', () => undefined],
  ])('is what a cancelled operation was waiting for: %s', async (text, arrange) => {
    const cluster = new PaperCluster(3)
    const [member, , newcomer] = cluster.nodes as [PaperNode, PaperNode, PaperNode]
    newcomer.slots.clear()
    const abort = new AbortController()
    newcomer.next(/CLUSTER RESET/, () => {
      newcomer.next(/CLUSTER NODES/, () => {
        abort.abort()
        arrange(member, newcomer)
        return undefined
      })
      return undefined
    })
    const done = undoStep(
      { do: 'meet', nodeIds: idsOf(cluster.nodes), newcomerIds: [newcomer.nodeId] },
      cluster.context({ signal: abort.signal }),
    )
    await expect(done).rejects.toMatchObject({
      code: 'CANCELLED',
      lines: ['*** Stopped while waiting.', `      ${text}`],
    })
  })

  it.each([1, 4])('is reset again if all were new and it has read a late MEET at look %i', async (lateLook) => {
    const cluster = new PaperCluster(3)
    const [first, second] = cluster.nodes as [PaperNode, PaperNode]
    let looks = 0
    second.next(/CLUSTER RESET/, () => {
      second.next(
        /CLUSTER NODES/,
        () => {
          if (++looks === lateLook) second.knows.add(first.nodeId)
          return undefined
        },
        lateLook,
      )
      return undefined
    })
    await undoStep({ do: 'fresh-nodes', nodeIds: idsOf(cluster.nodes) }, cluster.context())
    expect([looks, ...cluster.nodes.map(({ knows }) => knows.size)]).toEqual([lateLook, 0, 0, 0])
  })

  it('is reset without a wait for handshakes if all were new, because a closed bus port never ends one', async () => {
    const cluster = new PaperCluster(2)
    const [first] = cluster.nodes as [PaperNode]
    first.greetings = Infinity
    first.next(/CLUSTER RESET/, () => void (first.greetings = 0))
    await undoStep({ do: 'fresh-nodes', nodeIds: idsOf(cluster.nodes) }, cluster.context())
    expect(first.heard).toEqual(['RESET SOFT'])
  })

  it('stays where all were new: each of them is reset for itself', async () => {
    const cluster = new PaperCluster(3)
    await undoStep({ do: 'meet', nodeIds: idsOf(cluster.nodes) }, cluster.context())
    expect(cluster.nodes.flatMap(({ heard }) => heard)).toEqual([])
  })
})
