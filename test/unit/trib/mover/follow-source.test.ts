import { describe, expect, it } from 'vitest'
import { followSources } from '../../../../src-main/trib/mover/follow-source.ts'
import { ModelCluster } from './model/model-cluster.ts'

const SLOTS = [1, 2, 3]

/** The target imports slots from the source, whose place the third node has taken. */
function start(): { readonly cluster: ModelCluster; readonly follow: () => Promise<void> } {
  const cluster = ModelCluster.start([...SLOTS, 100])
  const { source, target, third } = cluster
  cluster.open(SLOTS)
  source.role = 'slave'
  source.primaryId = third.nodeId
  for (const slot of [...SLOTS, 100]) third.slots.owners.set(slot, third.nodeId)
  return { cluster, follow: () => followSources(target.nodeId, cluster.context()) }
}

const importing = ({ target }: ModelCluster): unknown => Object.fromEntries(target.slots.importing)

describe('a node that imports slots from one whose replica has taken over', () => {
  it('imports them from that replica', async () => {
    const { cluster, follow } = start()
    const { target, third } = cluster
    await follow()
    expect(importing(cluster)).toEqual({ 1: third.nodeId, 2: third.nodeId, 3: third.nodeId })
    expect(SLOTS.map((slot) => target.slots.owners.get(slot))).toEqual(SLOTS.map(() => third.nodeId))
    expect(target.slots.owners.get(100)).toBe(cluster.source.nodeId)
  })

  it('leaves those alone that somebody else serves by now', async () => {
    const { cluster, follow } = start()
    const { source, third } = cluster
    third.slots.owners.set(2, 'somebody else')
    await follow()
    expect(importing(cluster)).toEqual({ 1: third.nodeId, 2: source.nodeId, 3: third.nodeId })
    for (const slot of SLOTS) third.slots.owners.delete(slot)
    cluster.open(SLOTS)
    await follow()
    expect(importing(cluster)).toEqual({ 1: source.nodeId, 2: source.nodeId, 3: source.nodeId })
  })

  it('first hears that the replica is a primary now', async () => {
    const { cluster, follow } = start()
    const { target, third } = cluster
    const isKnown = (): boolean => performance.now() > 500
    target.when(
      /CLUSTER NODES/,
      () =>
        isKnown()
          ? undefined
          : [target, cluster.source, third]
              .map((server) => target.lineOf(server))
              .join('')
              .replace(new RegExp(`(${third.nodeId} \\S+) master`), '$1 slave'),
      Infinity,
    )
    let wasKnown: boolean | undefined
    target.when(/SETSLOT 1 NODE/, () => void (wasKnown = isKnown()))
    await follow()
    expect(wasKnown).toBe(true)
  })

  it('waits for that no longer than a minute', async () => {
    const { cluster, follow } = start()
    const { target, third } = cluster
    target.when(
      /CLUSTER NODES/,
      () => [target, cluster.source].map((server) => target.lineOf(server)).join(''),
      Infinity,
    )
    await expect(follow()).rejects.toMatchObject({
      code: 'JOIN_TIMEOUT',
      lines: ['[ERR] Gave up after 60 s.', '      127.0.0.1:7001 does not know yet that 127.0.0.1:7002 is a primary.'],
    })
    expect(third.heard.filter((command) => command.includes('SETSLOT'))).toEqual([])
  })
})

describe('a node that imports slots', () => {
  const expectUnchanged = async (arrange: (cluster: ModelCluster) => unknown): Promise<void> => {
    const { cluster, follow } = start()
    arrange(cluster)
    const before = importing(cluster)
    await follow()
    expect(importing(cluster)).toEqual(before)
    expect(cluster.target.heard.filter((command) => command.includes('SETSLOT'))).toEqual([])
  }

  it('goes on when their owner is what it was', () => expectUnchanged(({ source }) => (source.role = 'master')))
  it('goes on when their owner is lost, which is for fix to settle', () =>
    expectUnchanged((cluster) => cluster.takeDown(7000)))
  it('is no source of its own', () =>
    expectUnchanged(({ source, target }) => {
      source.primaryId = target.nodeId
      target.slots.owners.set(1, target.nodeId)
    }))
  it('does not follow a node that it has forgotten', () =>
    expectUnchanged(({ target, third }) =>
      target.when(/CLUSTER NODES/, () => target.lineOf(target) + target.lineOf(third)),
    ))
  it('does not wait to hear of a replica that has none of the slots', () =>
    expectUnchanged(({ source, target, third }) => {
      third.slots.owners.clear()
      target.when(/CLUSTER NODES/, () => target.lineOf(target) + target.lineOf(source), Infinity)
    }))
  it('waits for nobody who has left the cluster', () =>
    expectUnchanged(({ target }) =>
      target.slots.importing.forEach((_, slot) => target.slots.importing.set(slot, 'f'.repeat(40))),
    ))
})

it('a slot that is imported from somebody else does not follow with the others', async () => {
  const { cluster, follow } = start()
  cluster.target.slots.importing.set(2, 'f'.repeat(40))
  await follow()
  expect(importing(cluster)).toEqual({ 1: cluster.third.nodeId, 2: 'f'.repeat(40), 3: cluster.third.nodeId })
})
