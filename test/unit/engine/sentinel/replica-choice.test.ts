import { describe, expect, it } from 'vitest'
import { settledGroup, typesOf } from './settled-group.ts'
import type { VirtualSentinels } from './virtual-sentinels.ts'

function promotedIn(group: VirtualSentinels): number {
  const [one] = [...group.sentinels.values()]
  expect(group.command(one!, { kind: 'failover', name: 'main' })).toEqual({ kind: 'ok' })
  group.until('it has switched', () => group.primaryOf(one!).address.port !== 7000)
  return group.primaryOf(one!).address.port
}

describe('the replica to promote', () => {
  it('has the lowest priority number', () => {
    const group = settledGroup({ replicas: 3 })
    group.servers.get(7002)!.priority = 10
    group.run(11_000)
    expect(promotedIn(group)).toBe(7002)
  })

  it('has the most data among those of the same priority', () => {
    const group = settledGroup({ replicas: 3 })
    for (const [port, offset] of [
      [7001, 5n],
      [7002, 7n],
      [7003, 6n],
    ] as const) {
      // Without the primary nobody copies any more.
      Object.assign(group.servers.get(port)!, { offset, replicate: () => undefined })
    }
    group.run(11_000)
    expect(promotedIn(group)).toBe(7002)
  })

  it('has the smallest run id if all else is equal', () => {
    const group = settledGroup({ replicas: 3 })
    for (const port of [7001, 7002, 7003])
      Object.assign(group.servers.get(port)!, {
        offset: 5n,
        replicate: () => undefined,
        runId: `${port === 7003 ? 'a' : 'b'}${port}`.padEnd(40, '0'),
      })
    group.run(11_000)
    expect(promotedIn(group)).toBe(7003)
  })

  it('is none that has priority 0, is down, or lost its primary long before', () => {
    const group = settledGroup({ replicas: 3, sentinels: 1, quorum: 1, lines: ['failover-timeout main 100000'] })
    const [one] = [...group.sentinels.values()]
    group.servers.get(7001)!.priority = 0
    group.servers.get(7002)!.crash()
    Object.assign(group.servers.get(7003)!, { primaryPort: 9999 })
    group.run(25_000)
    expect(group.command(one!, { kind: 'failover', name: 'main' })).toEqual({
      kind: 'error',
      message: 'NOGOODSLAVE No suitable replica to promote',
    })
  })
})

describe('the other replicas', () => {
  it('are pointed to the new primary as many at a time as parallel-syncs says', () => {
    for (const parallel of [1, 3]) {
      const group = settledGroup({ replicas: 4, sentinels: 1, quorum: 1, lines: [`parallel-syncs main ${parallel}`] })
      const [one] = [...group.sentinels.values()]
      promotedIn(group)
      let [underWay, most] = [0, 0]
      for (const type of typesOf(one!.events)) {
        if (type === '+slave-reconf-sent') most = Math.max(most, ++underWay)
        if (type === '+slave-reconf-done') underWay--
      }
      expect(most).toBe(parallel)
    }
  })

  it("don't wait for one that does not obey", () => {
    const group = settledGroup({ replicas: 3, sentinels: 1, quorum: 1, lines: ['failover-timeout main 60000'] })
    const [one] = [...group.sentinels.values()]
    // It confirms SLAVEOF and goes on following the old primary.
    const deaf = group.servers.get(7001)!
    Object.defineProperty(deaf, 'primaryPort', { get: () => 7000, set: () => undefined })
    deaf.priority = 200
    group.run(11_000)
    promotedIn(group)
    expect(typesOf(one!.events)).toContain('-slave-reconf-sent-timeout')
    expect(typesOf(one!.events)).not.toContain('+failover-end-for-timeout')
  })

  it('are put right if somebody points one elsewhere or promotes it', () => {
    const group = settledGroup({ replicas: 2, sentinels: 1, quorum: 1 })
    const [one] = [...group.sentinels.values()]
    group.servers.get(7001)!.primaryPort = 7002
    group.until('it follows the primary again', () => group.servers.get(7001)!.primaryPort === 7000)
    expect(typesOf(one!.events)).toContain('+fix-slave-config')
    group.servers.get(7002)!.primaryPort = undefined
    group.until('it is a replica again', () => group.servers.get(7002)!.primaryPort === 7000)
    expect(typesOf(one!.events)).toContain('+convert-to-slave')
  })
})
