import { describe, expect, it } from 'vitest'
import { settledGroup, typesOf } from './settled-group.ts'

describe('an instance is down', () => {
  it('for one sentinel after down-after-milliseconds without an answer, and up with the first one', () => {
    const group = settledGroup({ quorum: 3 })
    const [one] = [...group.sentinels.values()]
    const replica = group.servers.get(7001)!
    replica.isStopped = true
    const tookMs = group.until('it is down', () =>
      one!.events.includes('+sdown slave 127.0.0.1:7001 127.0.0.1 7001 @ main 127.0.0.1 7000'),
    )
    expect(tookMs).toBeGreaterThan(1000)
    expect(tookMs).toBeLessThan(3500)
    replica.isStopped = false
    group.until('it is up', () =>
      one!.events.includes('-sdown slave 127.0.0.1:7001 127.0.0.1 7001 @ main 127.0.0.1 7000'),
    )
  })

  it('for all only if the quorum agrees', () => {
    const group = settledGroup({ quorum: 2 })
    const [one, two, three] = [...group.sentinels.values()]
    group.cut(one!.port, 7000)
    group.run(30_000)
    expect(typesOf(one!.events)).toContain('+sdown')
    expect([one, two, three].flatMap((each) => typesOf(each!.events))).not.toContain('+odown')
    group.cut(two!.port, 7000)
    group.until('two agree', () =>
      [one, two].some((each) => each!.events.includes('+odown master main 127.0.0.1 7000 #quorum 2/2')),
    )
  })

  it('unless it loads its data or has lost its own primary', () => {
    const group = settledGroup()
    const [one] = [...group.sentinels.values()]
    group.servers.get(7001)!.pingReply = { type: 'error', message: 'LOADING Redis is loading the dataset in memory' }
    group.servers.get(7002)!.pingReply = {
      type: 'error',
      message: "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.",
    }
    group.run(10_000)
    expect(typesOf(one!.events)).not.toContain('+sdown')
  })

  it('if a script keeps it busy, and the script is ended once', () => {
    const group = settledGroup({ quorum: 3, sentinels: 1 })
    const server = group.servers.get(7000)!
    server.pingReply = { type: 'error', message: 'BUSY Redis is busy running a script.' }
    group.until('the script is ended', () => server.served.includes('SCRIPT KILL'))
    group.run(5000)
    expect(server.served.filter((command) => command === 'SCRIPT KILL')).toHaveLength(1)
  })

  it('if it is a primary that says it is a replica for too long', () => {
    const group = settledGroup()
    const [one] = [...group.sentinels.values()]
    group.servers.get(7000)!.primaryPort = 7001
    group.servers.get(7001)!.primaryPort = undefined
    const tookMs = group.until('it is down', () => typesOf(one!.events).includes('+sdown'))
    expect(tookMs).toBeGreaterThan(20_000)
  })

  it('if it restarts and takes longer than master-reboot-down-after-period to load', () => {
    const group = settledGroup({
      sentinels: 1,
      quorum: 1,
      lines: ['master-reboot-down-after-period main 5000', 'down-after-milliseconds main 60000'],
    })
    const [one] = [...group.sentinels.values()]
    const server = group.servers.get(7000)!
    server.restart()
    server.pingReply = { type: 'error', message: 'LOADING Redis is loading the dataset in memory' }
    group.until('the restart is seen', () => typesOf(one!.events).includes('+reboot'))
    expect(group.until('it is down', () => typesOf(one!.events).includes('+sdown'))).toBeGreaterThan(4900)
  })
})

it('replaces a connection on which nothing comes back', () => {
  const group = settledGroup({ sentinels: 1, lines: ['down-after-milliseconds main 60000'] })
  const [one] = [...group.sentinels.values()]
  group.run(20_000)
  const before = group.primaryOf(one!).link.commands!.id
  group.cut(one!.port, 7000)
  group.run(35_000)
  expect(group.primaryOf(one!).link.commands!.id).toBeGreaterThan(before)
})

describe('TILT', () => {
  it('decides nothing while the clock is not to be trusted, and answers that nobody is down', () => {
    const group = settledGroup()
    const [one] = [...group.sentinels.values()]
    group.servers.get(7001)!.isStopped = true
    group.run(500)
    one!.clockAheadMs = 60_000
    group.run(200)
    expect(one!.events.at(-1)).toBe('+tilt #tilt mode entered')
    group.run(25_000)
    expect(typesOf(one!.events)).not.toContain('+sdown')
    expect(
      group.command(one!, { kind: 'is-primary-down', host: '127.0.0.1', port: 7000, epoch: 0n, candidate: '*' }),
    ).toMatchObject({ isDown: false })
    group.run(6000)
    expect(typesOf(one!.events)).toContain('-tilt')
    expect(typesOf(one!.events)).toContain('+sdown')
  })

  it('also begins when the clock is set back', () => {
    const group = settledGroup({ sentinels: 1 })
    const [one] = [...group.sentinels.values()]
    one!.clockAheadMs = -5000
    group.run(200)
    expect(typesOf(one!.events)).toContain('+tilt')
  })
})

it('shows as disconnected from a server that refuses the subscription', () => {
  const group = settledGroup({ sentinels: 1 })
  const [one] = [...group.sentinels.values()]
  const { pubsub } = group.primaryOf(one!).link
  group.input(one!, {
    kind: 'reply',
    connectionId: pubsub!.id,
    reply: { type: 'error', message: 'NOAUTH Authentication required.' },
  })
  expect(group.primaryOf(one!).link).toMatchObject({ isDisconnected: true, pubsub: undefined })
  expect(group.primaryOf(one!).link.commands).toBeDefined()
})
