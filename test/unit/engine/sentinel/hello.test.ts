import { describe, expect, it } from 'vitest'
import { settledGroup, typesOf } from './settled-group.ts'
import { VirtualSentinels } from './virtual-sentinels.ts'

const ID = 'c'.repeat(40)

describe('a hello', () => {
  it('makes sentinels known to each other, with replicas, within seconds', () => {
    const group = new VirtualSentinels({ sentinels: 5, replicas: 3 })
    const all = [...group.sentinels.values()]
    const tookMs = group.until('all know each other', () =>
      all.every((each) => group.primaryOf(each).sentinels.size === 4 && group.primaryOf(each).replicas.size === 3),
    )
    expect(tookMs).toBeLessThan(5000)
    expect(typesOf(all[0]!.events).filter((type) => type === '+sentinel')).toHaveLength(4)
  })

  it('brings a new address of the primary if its epoch is greater, and none otherwise', () => {
    const group = settledGroup()
    const [one] = [...group.sentinels.values()]
    group.input(one!, { kind: 'hello', message: `127.0.0.1,26999,${ID},0,main,127.0.0.1,7001,0` })
    expect(group.primaryOf(one!).address.port).toBe(7000)
    group.input(one!, { kind: 'hello', message: `127.0.0.1,26999,${ID},3,main,127.0.0.1,7001,3` })
    expect(group.primaryOf(one!).address.port).toBe(7001)
    expect([...group.primaryOf(one!).replicas.keys()].sort()).toEqual(['127.0.0.1:7000', '127.0.0.1:7002'])
    expect(one!.events).toContain('+switch-master main 127.0.0.1 7000 127.0.0.1 7001')
    expect(one!.core.state.currentEpoch).toBe(3n)
    expect(one!.lines).toContain('sentinel monitor main 127.0.0.1 7001 2')
    expect(one!.lines).toContain('sentinel config-epoch main 3')
  })

  it('with a newer epoch ends an older failover of ours, also when it names the address from before that', () => {
    for (const reached of ['+selected-slave', '+promoted-slave']) {
      const group = settledGroup({ sentinels: 1, quorum: 1, replicas: 2 })
      const [one] = [...group.sentinels.values()]
      group.servers.get(7001)!.priority = 1
      group.run(11_000)
      group.command(one!, { kind: 'failover', name: 'main' })
      while (!typesOf(one!.events).includes(reached)) group.run(1)
      group.input(one!, { kind: 'hello', message: `127.0.0.1,26999,${ID},5,main,127.0.0.1,7000,5` })
      expect(group.primaryOf(one!)).toMatchObject({ configEpoch: 5n, failover: { state: 'none', promoted: undefined } })
      expect(one!.events.includes('+switch-master main 127.0.0.1 7001 127.0.0.1 7000')).toBe(
        reached === '+promoted-slave',
      )
      group.until('all follow the named primary', () =>
        [7001, 7002].every((port) => group.servers.get(port)!.primaryPort === 7000),
      )
      expect(group.primaryOf(one!)).toMatchObject({ configEpoch: 5n, address: { port: 7000 } })
    }
  })

  it('of a sentinel that moved replaces its address for all primaries', () => {
    const group = settledGroup({ lines: ['monitor other 127.0.0.1 7001 2'] })
    const [one, two] = [...group.sentinels.values()]
    const id = two!.core.state.myId
    group.until('both primaries know it', () => group.primaryOf(one!, 'other').sentinels.has(id))
    expect(group.primaryOf(one!).sentinels.get(id)!.link).toBe(group.primaryOf(one!, 'other').sentinels.get(id)!.link)
    group.input(one!, { kind: 'hello', message: `127.0.0.1,27777,${id},0,main,127.0.0.1,7000,0` })
    expect(['main', 'other'].map((name) => group.primaryOf(one!, name).sentinels.get(id)!.address.port)).toEqual([
      27777, 27777,
    ])
    expect(typesOf(one!.events)).toContain('+sentinel-address-update')
  })

  it('of a new id at a known address removes the old one', () => {
    const group = settledGroup()
    const [one, two] = [...group.sentinels.values()]
    group.crash(two!)
    group.input(one!, { kind: 'hello', message: `127.0.0.1,${two!.port},${ID},0,main,127.0.0.1,7000,0` })
    expect(typesOf(one!.events)).toContain('+sentinel-invalid-addr')
    expect(group.primaryOf(one!).sentinels.has(two!.core.state.myId)).toBe(false)
    expect(group.primaryOf(one!).sentinels.has(ID)).toBe(true)
  })

  it('that makes no sense changes nothing', () => {
    const group = settledGroup()
    const [one] = [...group.sentinels.values()]
    const before = one!.core.savedSettings()
    for (const message of [
      '',
      'x',
      ',,,,,,,',
      `127.0.0.1,x,${ID},1,main,127.0.0.1,7001,9`,
      `127.0.0.1,26999,${ID},9,unknown,127.0.0.1,7001,9`,
      `evil host,26999,${ID},0,main,127.0.0.1,7001,9`,
      `127.0.0.1,99999,${ID},0,main,127.0.0.1,7000,0`,
    ]) {
      group.input(one!, { kind: 'hello', message })
    }
    expect(one!.core.savedSettings()).toEqual(before)
  })

  it("can't put lines of its own into the configuration file", () => {
    const group = settledGroup()
    const [one] = [...group.sentinels.values()]
    group.input(one!, {
      kind: 'hello',
      message: '127.0.0.1,26999,x\nsentinel notification-script main /bin/sh,0,main,127.0.0.1,7000,0',
    })
    expect(one!.lines.every((line) => !line.includes('\n'))).toBe(true)
    expect(one!.lines).toContain(
      'sentinel known-sentinel main 127.0.0.1 26999 "x\\nsentinel notification-script main /bin/sh"',
    )
  })
})
