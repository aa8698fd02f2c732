import { describe, expect, it } from 'vitest'
import { takeSlots, tellNewOwner, tellOthers } from '../../../../src-main/trib/mover/hand-over.ts'
import { ModelCluster } from './model/model-cluster.ts'
import { failed, LOST } from './model/reply.ts'

const SLOTS = [1, 2, 3]
const KEEPS_DOUBTS = 'redis_version:7.0.15'

/** The target has taken the slots, and the source has yet to be told. */
function start(): { readonly cluster: ModelCluster; readonly tell: () => Promise<void> } {
  const cluster = ModelCluster.start([...SLOTS, 100])
  cluster.open(SLOTS)
  for (const slot of SLOTS) cluster.target.slots.set(slot, ['NODE', cluster.target.nodeId], 0)
  return {
    cluster,
    tell: () =>
      tellNewOwner(SLOTS, { sourceId: cluster.source.nodeId, targetId: cluster.target.nodeId }, cluster.context()),
  }
}

/** Gossip has told the source of the new owner. */
function hear({ source, target }: ModelCluster): void {
  for (const slot of SLOTS) source.slots.owners.set(slot, target.nodeId)
}

describe('a source that is told of the new owner', () => {
  it('gives the slots up', async () => {
    const { cluster, tell } = start()
    await tell()
    expect(SLOTS.map((slot) => cluster.source.slots.owners.get(slot))).toEqual(SLOTS.map(() => cluster.target.nodeId))
    expect(cluster.source.slots.migrating.size).toBe(0)
    expect([performance.now(), cluster.source.heardOf(/NODES/)]).toEqual([0, []])
  })

  it('may refuse, if it has heard by itself; what it has left open is closed', async () => {
    const { cluster, tell } = start()
    cluster.source.slots.migrating.set(100, cluster.third.nodeId)
    cluster.source.when(/SETSLOT 2 NODE/, () => {
      hear(cluster)
      return failed('UNBLOCKED force unblock from blocking operation')
    })
    await tell()
    expect([...cluster.source.slots.migrating.keys()]).toEqual([100])
    expect(performance.now()).toBeLessThan(1000)
  })

  it('may have become a replica, which closes no slots', async () => {
    const { cluster, tell } = start()
    hear(cluster)
    cluster.source.role = 'slave'
    await tell()
    expect(cluster.source.heard.filter((command) => command.includes('STABLE'))).toEqual([])
    expect(performance.now()).toBe(0)
  })

  it('may close its connections, and is asked again once it answers', async () => {
    const { cluster, tell } = start()
    cluster.source.when(/SETSLOT 1 NODE/, () => {
      hear(cluster)
      cluster.takeDown(7000, 5000)
      return LOST
    })
    await tell()
    expect(cluster.source.slots.migrating.size).toBe(0)
    expect(performance.now()).toBeGreaterThanOrEqual(5000)
  })

  it('that keeps them nevertheless is given 15 s, and then stops the move', async () => {
    const { cluster, tell } = start()
    cluster.source.when(/SETSLOT 3 NODE/, () => failed("ERR Can't assign hashslot 3 to a different node"))
    await expect(tell()).rejects.toMatchObject({
      code: 'MOVE_FAILED',
      lines: [
        "[ERR] Node 127.0.0.1:7000 refused the change of slot 3: ERR Can't assign hashslot 3 to a different node",
      ],
    })
    expect(performance.now()).toBe(15_000)
    expect(cluster.source.slots.owns(3)).toBe(true)
    // Its keys are at the target, so clients must still be sent there.
    expect([...cluster.source.slots.migrating.keys()]).toEqual([3])
  })
})

describe('the other primaries', () => {
  const ends = ({ source, target }: ModelCluster): { readonly sourceId: string; readonly targetId: string } => ({
    sourceId: source.nodeId,
    targetId: target.nodeId,
  })

  it('are told, and nobody else', async () => {
    const { cluster } = start()
    await tellOthers(SLOTS, ends(cluster), cluster.context())
    expect(SLOTS.map((slot) => cluster.third.slots.owners.get(slot))).toEqual(SLOTS.map(() => cluster.target.nodeId))
    expect([...cluster.source.heard, ...cluster.target.heard]).toEqual([])
  })

  it('stop nothing when they cannot be told', async () => {
    const { cluster } = start()
    cluster.takeDown(7002)
    await tellOthers(SLOTS, ends(cluster), cluster.context())
    expect(cluster.events).toEqual([
      {
        kind: 'warning',
        text: expect.stringMatching(
          /^Node 127\.0\.0\.1:7002 was not told about 3 moved slots, and will learn of them by gossip: .*Connection refused/,
        ),
      },
    ])
  })
})

describe('a server that keeps its doubts', () => {
  it('is told only when it has heard the claim to every slot', async () => {
    const { cluster, tell } = start()
    const { source, target } = cluster
    source.facts = KEEPS_DOUBTS
    let looks = 0
    source.when(/CLUSTER NODES/, () => void source.slots.owners.set(SLOTS[looks++]!, target.nodeId), SLOTS.length)
    await tell()
    expect(source.heardOf(/NODES|SETSLOT/).map((command) => command.split(' ')[1])).toEqual([
      'NODES',
      'NODES',
      'NODES',
      'SETSLOT',
      'SETSLOT',
      'SETSLOT',
    ])
    expect(performance.now()).toBe(3)
  })

  it('is told all the same after 2 s', async () => {
    const { cluster } = start()
    cluster.third.facts = KEEPS_DOUBTS
    await tellOthers(SLOTS, { sourceId: cluster.source.nodeId, targetId: cluster.target.nodeId }, cluster.context())
    expect(SLOTS.map((slot) => cluster.third.slots.owners.get(slot))).toEqual(SLOTS.map(() => cluster.target.nodeId))
    expect(performance.now()).toBe(2000)
    expect(cluster.third.heardOf(/NODES/).length).toBeCloseTo(100, -1)
  })
})

describe('a target that takes its slots', () => {
  async function take(
    facts: string,
    slots = SLOTS,
    prepare?: (cluster: ModelCluster) => void,
  ): Promise<{ readonly errors: unknown[]; readonly sent: string[] }> {
    const cluster = ModelCluster.start(slots)
    const { target } = cluster
    cluster.open(slots)
    target.facts = facts
    prepare?.(cluster)
    const errors = await takeSlots(await cluster.node(target), slots, target.nodeId)
    expect(slots.filter((slot) => target.slots.owns(slot) && !target.slots.importing.has(slot))).toEqual(
      slots.filter((_, i) => errors[i] === undefined),
    )
    return {
      errors,
      sent: target
        .heardOf(/SETSLOT|MULTI|EXEC/)
        .map((command) => command.replace('CLUSTER SETSLOT ', '').replace(` ${target.nodeId}`, '')),
    }
  }

  it('announces them in one packet, where late packets leave doubts', async () => {
    expect(await take(KEEPS_DOUBTS)).toEqual({
      errors: [undefined, undefined, undefined],
      sent: ['MULTI', 'EXEC', 'MULTI', '1 STABLE', '1 NODE', '2 STABLE', '2 NODE', '3 NODE', 'EXEC'],
    })
  })

  it.each([
    ['a newer Redis', 'redis_version:7.2.2', SLOTS],
    ['a fork, which a transaction might end', `${KEEPS_DOUBTS}\r\nserver_name:other`, SLOTS],
    ['one slot', KEEPS_DOUBTS, [1]],
  ])('takes them one by one for %s', async (_, facts, slots) => {
    expect((await take(facts, slots)).sent.sort()).toEqual(slots.map((slot) => `${slot} NODE`))
  })

  it('waits until its pings are answered', async () => {
    let looks = 0
    await take(KEEPS_DOUBTS, [1], ({ target }) => {
      target.when(
        /CLUSTER NODES/,
        () => void (target.pingSentAtMs = ++looks < 4 ? 1_700_000_000_000 + looks : 0),
        Infinity,
      )
      target.when(/SETSLOT/, () => void expect(looks).toBe(4))
    })
    expect([looks, performance.now()]).toEqual([4, 30])
  })

  it('waits 5 s for pings that get no answer, and only once', async () => {
    const cluster = ModelCluster.start(SLOTS)
    const { target } = cluster
    target.facts = KEEPS_DOUBTS
    target.pingSentAtMs = 1_700_000_000_000
    for (const slot of SLOTS) await takeSlots(await cluster.node(target), [slot], target.nodeId)
    expect([performance.now(), target.heardOf(/SETSLOT/).length]).toEqual([5000, 3])
  })

  it('does not wait for a node to which it has no link', async () => {
    await take(KEEPS_DOUBTS, SLOTS, ({ target, third }) =>
      target.when(
        /CLUSTER NODES/,
        () => target.lineOf(third).replace(/ 0 0 (\d) connected/, ' 17 0 $1 disconnected'),
        Infinity,
      ),
    )
    expect(performance.now()).toBe(0)
  })

  it('closes none of them early if it may not run a transaction', async () => {
    const { errors, sent } = await take(KEEPS_DOUBTS, SLOTS, ({ target }) => {
      for (const words of [/MULTI/, /EXEC/])
        target.when(words, () => failed('NOPERM this user has no permissions to run this command'), Infinity)
    })
    expect([errors, sent]).toEqual([
      [undefined, undefined, undefined],
      ['MULTI', 'EXEC', '1 NODE', '2 NODE', '3 NODE'],
    ])
  })

  it('gives the words with which a slot was refused', async () => {
    const { errors } = await take(KEEPS_DOUBTS, SLOTS, ({ target }) =>
      target.when(/SETSLOT 2 NODE/, () => failed('ERR no'), 2),
    )
    expect(errors).toEqual([undefined, 'ERR no', undefined])
  })
})
