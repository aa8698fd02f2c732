import { describe, expect, it } from 'vitest'
import { waitForOldPackets } from '../../../../src-main/trib/mover/old-packets.ts'
import { turnRound } from '../../../../src-main/trib/mover/turn-round.ts'
import { ModelCluster } from './model/model-cluster.ts'
import { failed } from './model/reply.ts'

const VALKEY = 'redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:8.1.1'
/** PUBLISH is answered, and its message gets lost. */
const lost = (): number => 0

function start(): ModelCluster {
  const cluster = ModelCluster.start([1, 2, 100])
  for (const server of cluster.servers) server.facts = VALKEY
  return cluster
}

async function wait(cluster: ModelCluster): Promise<void> {
  const [owner, importer] = [await cluster.node(cluster.source), await cluster.node(cluster.target)]
  await waitForOldPackets({ importer, owner, ownerId: cluster.source.nodeId }, cluster.context())
}

describe('waiting for old packets', () => {
  it('ends when an empty message of the owner has reached the importer, and leaves no connection behind', async () => {
    const cluster = start()
    await wait(cluster)
    const [subscribed] = cluster.target.heardOf(/SUBSCRIBE/)
    expect(subscribed).toMatch(/^SUBSCRIBE __slotscope__:[-0-9a-f]{36}$/)
    expect(cluster.source.heardOf(/PUBLISH/)).toEqual([`${subscribed!.replace('SUBSCRIBE', 'PUBLISH')} `])
    expect(cluster.openCount(7001)).toBe(1)
  })

  it('is not needed at Redis', async () => {
    const cluster = ModelCluster.start([1])
    await wait(cluster)
    expect([cluster.target.heardOf(/SUBSCRIBE|NODES/), performance.now()]).toEqual([[], 0])
  })

  it('sends a lost message again after a second', async () => {
    const cluster = start()
    cluster.source.when(/PUBLISH/, lost, 2)
    await wait(cluster)
    expect(cluster.source.heardOf(/PUBLISH/)).toHaveLength(3)
    expect(performance.now()).toBeGreaterThanOrEqual(2000)
  })

  it.each(['SUBSCRIBE', 'PUBLISH'])('takes half a second where %s is forbidden', async (command) => {
    const cluster = start()
    for (const server of cluster.servers)
      server.when(new RegExp(command), () => failed('NOPERM No permissions to access a channel'))
    await wait(cluster)
    expect([performance.now(), cluster.openCount(7001)]).toEqual([500, 1])
  })

  it('goes on until a ping to the owner is answered', async () => {
    const cluster = start()
    const { target } = cluster
    let looks = 0
    target.when(/CLUSTER NODES/, () => void (target.pingSentAtMs = ++looks < 4 ? 1_700_000_000_000 : 0), Infinity)
    await wait(cluster)
    expect(looks).toBe(4)
  })

  it('takes that ping for lost after 2 s', async () => {
    const cluster = start()
    const lookedAtMs: number[] = []
    cluster.target.pingSentAtMs = 1_700_000_000_000
    cluster.target.when(/CLUSTER NODES/, () => void lookedAtMs.push(performance.now()), Infinity)
    await wait(cluster)
    expect(performance.now() - lookedAtMs[0]!).toBe(2000)
  })
})

describe('a node that does not hear from the owner', () => {
  it('opens no slot for a move', async () => {
    const cluster = start()
    cluster.source.when(/PUBLISH/, lost, Infinity)
    expect((await cluster.refusal([1, 2])).lines).toEqual([
      '[ERR] Gave up after 30 s.',
      '      Node 127.0.0.1:7001 does not hear from 127.0.0.1:7000 on the cluster bus.',
    ])
    expect([cluster.target.heardOf(/SETSLOT/), cluster.touched, cluster.openCount(7001)]).toEqual([[], [], 1])
  })

  it('does not import slots that were turned round', async () => {
    const cluster = start()
    const { source, target } = cluster
    cluster.open([1, 2])
    source.when(/CLUSTER NODES/, () => void cluster.gossip(), Infinity)
    target.when(/PUBLISH/, lost, Infinity)
    await expect(
      turnRound([1, 2], { sourceId: source.nodeId, targetId: target.nodeId }, cluster.context()),
    ).rejects.toThrow('Node 127.0.0.1:7000 does not hear from 127.0.0.1:7001')
    expect(source.heardOf(/IMPORTING/)).toEqual([])
  })
})
