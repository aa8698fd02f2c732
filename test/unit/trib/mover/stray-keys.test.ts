import { describe, expect, it } from 'vitest'
import { gatherKeys } from '../../../../src-main/trib/mover/stray-keys.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { ModelCluster } from './model/model-cluster.ts'

const SLOT = 7

/** The target serves the slot, and the source has keys of it. */
function start(): { readonly cluster: ModelCluster; readonly gather: () => Promise<number> } {
  const cluster = ModelCluster.start([100])
  const { source, target, servers } = cluster
  for (const { slots, settings } of servers) {
    slots.owners.set(SLOT, target.nodeId)
    settings.set('cluster-databases', '16')
  }
  source.slots.importing.set(SLOT, target.nodeId)
  return { cluster, gather: () => gatherKeys(SLOT, source.nodeId, target.nodeId, cluster.context()) }
}

describe('stray keys', () => {
  it('come to the owner of their slot from every database, and no others', async () => {
    const { cluster, gather } = start()
    const { source, target } = cluster
    const kept = cluster.fill([100])
    const [strays, others] = [cluster.fill([SLOT]), cluster.fill([SLOT], 2)]
    for (const key of kept.keys()) strays.delete(key)
    expect(await gather()).toBe(strays.size + others.size)
    expect([target.keys(), target.keys(2)]).toEqual([strays, others])
    expect([source.keys(), source.keys(2)]).toEqual([kept, new Map()])
    expect([source.slots.importing.get(SLOT), target.slots.owns(SLOT)]).toEqual([target.nodeId, true])
  })

  it('are fetched until none is left', async () => {
    const { cluster, gather } = start()
    for (let i = 0; i < 2300; i++) cluster.source.keys().set(`{${tagOfSlot(SLOT)}}:${i}`, '')
    expect(await gather()).toBe(2300)
    expect([cluster.source.keys().size, cluster.target.keys().size]).toEqual([0, 2300])
  })

  it('that the owner has with the same value are its own: they are not replaced, for it knows how long they live', async () => {
    const { cluster, gather } = start()
    const { source, target } = cluster
    const keys = cluster.fill([SLOT])
    const [known] = [...keys.keys()] as [string]
    target.keys().set(known, keys.get(known)!)
    await gather()
    expect([source.keys(), target.keys()]).toEqual([new Map(), keys])
    expect(source.heard.filter((command) => command.includes('REPLACE'))).toEqual([])
    expect(
      cluster.events.flatMap((event) => (event.kind === 'deletion' ? [[event.node, event.seenAt, event.keys]] : [])),
    ).toEqual([['127.0.0.1:7000', '127.0.0.1:7001', [known]]])
  })

  it('that a client has written anew at the owner since they were compared are compared again', async () => {
    const { cluster, gather } = start()
    const { source, target } = cluster
    const [first, second] = [`{${tagOfSlot(SLOT)}}:1`, `{${tagOfSlot(SLOT)}}:2`]
    for (const key of [first, second]) source.keys().set(key, 'value')
    target.keys().set(second, 'old')
    target.when(/DIGEST-VALUE/, () => void target.keys().delete(second))
    let sent = 0
    source.when(/^MIGRATE/, () => void (++sent === 3 && target.keys().set(second, 'new')), Infinity)
    await expect(gather()).rejects.toMatchObject({ code: 'BUSY_KEYS' })
    expect([source.keys().get(second), target.keys().get(second)]).toEqual(['value', 'new'])
  })

  it('stay where the owner has no such database', async () => {
    const { cluster, gather } = start()
    cluster.fill([SLOT], 9)
    cluster.target.settings.set('cluster-databases', '4')
    await expect(gather()).rejects.toThrow('node 127.0.0.1:7001 has no such database')
    expect(cluster.source.keys(9).size).toBeGreaterThan(0)
  })
})
