import { describe, expect, it } from 'vitest'
import { currentAddress } from '../../../../src-main/engine/sentinel/core/instance.ts'
import { PAUSE_WINDOW_MS } from '../../../tools/sim/sentinel/two-primaries.ts'
import { settledGroup, typesOf } from './settled-group.ts'

describe('a failover', () => {
  it('promotes a replica, points the others to it, and is told to all sentinels', () => {
    const group = settledGroup()
    const all = [...group.sentinels.values()]
    group.servers.get(7000)!.crash()
    group.until('all sentinels have switched', () => all.every((each) => group.primaryOf(each).address.port !== 7000))
    const port = group.primaryOf(all[0]!).address.port
    expect(new Set(all.map((each) => group.primaryOf(each).address.port))).toEqual(new Set([port]))
    expect(group.servers.get(port)!.primaryPort).toBeUndefined()
    const other = port === 7001 ? 7002 : 7001
    expect(group.servers.get(other)!.primaryPort).toBe(port)
    const leaders = all.filter(({ events }) => typesOf(events).includes('+elected-leader'))
    expect(leaders).toHaveLength(1)
    expect(
      typesOf(leaders[0]!.events).filter((type) => /failover|select|elect|promot|switch|reconf/.test(type)),
    ).toEqual([
      '+try-failover',
      '+elected-leader',
      '+failover-state-select-slave',
      '+selected-slave',
      '+failover-state-send-slaveof-noone',
      '+failover-state-wait-promotion',
      '+promoted-slave',
      '+failover-state-reconf-slaves',
      '+slave-reconf-sent',
      '+slave-reconf-inprog',
      '+slave-reconf-done',
      '+failover-end',
      '+switch-master',
    ])
  })

  it('makes the old primary a replica when it is back', () => {
    const group = settledGroup()
    const all = [...group.sentinels.values()]
    group.servers.get(7000)!.crash()
    group.until('all sentinels have switched', () => all.every((each) => group.primaryOf(each).address.port !== 7000))
    group.servers.get(7000)!.restart()
    group.until(
      'the old primary follows the new one',
      () => group.servers.get(7000)!.primaryPort === group.primaryOf(all[0]!).address.port,
    )
  })

  it('needs a majority: with two of three sentinels gone nothing happens', () => {
    const group = settledGroup({ quorum: 1 })
    const [one, two, three] = [...group.sentinels.values()]
    group.crash(two!)
    group.crash(three!)
    group.servers.get(7000)!.crash()
    group.run(60_000)
    expect(typesOf(one!.events)).toContain('+odown')
    expect(typesOf(one!.events)).toContain('-failover-abort-not-elected')
    expect(group.servers.get(7001)!.primaryPort).toBe(7000)
    expect(currentAddress(group.primaryOf(one!)).port).toBe(7000)
  })

  it('is tried again by another attempt after twice the failover timeout', () => {
    const group = settledGroup({ sentinels: 1, quorum: 1, replicas: 1 })
    const [sentinel] = [...group.sentinels.values()]
    group.servers.get(7001)!.priority = 0
    group.run(11_000)
    group.servers.get(7000)!.crash()
    group.until('it finds no good replica', () => typesOf(sentinel!.events).includes('-failover-abort-no-good-slave'))
    const abortedMs = group.nowMs
    group.servers.get(7001)!.priority = 100
    group.until('the next attempt succeeds', () => group.primaryOf(sentinel!).address.port === 7001)
    expect(group.nowMs - abortedMs).toBeGreaterThan(18_000)
    expect(group.nowMs - abortedMs).toBeLessThan(26_000)
    const delayed = sentinel!.effects.filter(
      (effect) => effect.kind === 'log' && effect.message.startsWith('Next failover delay'),
    )
    expect(delayed).toHaveLength(1)
  })

  it('asked for by an operator needs no votes and no quorum', () => {
    const group = settledGroup()
    const [one, two, three] = [...group.sentinels.values()]
    group.crash(two!)
    group.crash(three!)
    expect(group.command(one!, { kind: 'failover', name: 'main' })).toEqual({ kind: 'ok' })
    expect(group.command(one!, { kind: 'failover', name: 'main' })).toEqual({
      kind: 'error',
      message: 'INPROG Failover already in progress',
    })
    group.until('it has switched', () => group.primaryOf(one!).address.port !== 7000)
    const followsAfterMs = group.until(
      'the old primary follows',
      () => group.servers.get(7000)!.primaryPort === group.primaryOf(one!).address.port,
    )
    expect(followsAfterMs).toBeLessThan(PAUSE_WINDOW_MS)
  })

  it('is given up if the promoted replica never confirms', () => {
    const group = settledGroup({ replicas: 1 })
    const [one] = [...group.sentinels.values()]
    group.command(one!, { kind: 'failover', name: 'main' })
    group.until('a replica is selected', () => typesOf(one!.events).includes('+selected-slave'))
    group.servers.get(7001)!.isStopped = true
    group.until('it is given up', () => typesOf(one!.events).includes('-failover-abort-slave-timeout'))
    expect(group.primaryOf(one!).failover).toMatchObject({ state: 'none', promoted: undefined, isForced: false })
    expect(group.primaryOf(one!).address.port).toBe(7000)
  })

  it('ends by time if a replica never follows, which then gets a last request', () => {
    const group = settledGroup({ sentinels: 1, quorum: 1, replicas: 3, lines: ['down-after-milliseconds main 60000'] })
    const [one] = [...group.sentinels.values()]
    group.servers.get(7003)!.priority = 1
    group.run(11_000)
    group.command(one!, { kind: 'failover', name: 'main' })
    group.until('the replica is promoted', () => typesOf(one!.events).includes('+promoted-slave'))
    group.servers.get(7001)!.isStopped = true
    group.until('it has switched', () => group.primaryOf(one!).address.port === 7003)
    expect(typesOf(one!.events)).toContain('+failover-end-for-timeout')
  })

  it('stops where SENTINEL SIMULATE-FAILURE says', () => {
    for (const [failures, last] of [
      [{ afterElection: true, afterPromotion: false }, '+elected-leader'],
      [{ afterElection: false, afterPromotion: true }, '+promoted-slave'],
    ] as const) {
      const group = settledGroup()
      const [one] = [...group.sentinels.values()]
      group.command(one!, { kind: 'simulate-failures', failures })
      group.command(one!, { kind: 'failover', name: 'main' })
      group.until('it has crashed', () => !one!.isUp)
      expect(typesOf(one!.events).at(-1)).toBe(last)
    }
  })
})
