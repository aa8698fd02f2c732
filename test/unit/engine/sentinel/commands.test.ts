import { expect, it } from 'vitest'
import { isIp } from '../../../../src-main/engine/sentinel/core/address.ts'
import { describeInstance, quorumState } from '../../../../src-main/engine/sentinel/core/describe.ts'
import { settledGroup, typesOf } from './settled-group.ts'

it('watches a primary from the moment it is told to, until it is told to stop', () => {
  const group = settledGroup({ sentinels: 2 })
  const [one, two] = [...group.sentinels.values()]
  for (const each of [one!, two!])
    expect(group.command(each, { kind: 'monitor', name: 'new', host: '127.0.0.1', port: 7001, quorum: 1 })).toEqual({
      kind: 'ok',
    })
  expect(group.command(one!, { kind: 'monitor', name: 'new', host: '127.0.0.1', port: 7001, quorum: 1 })).toEqual({
    kind: 'error',
    message: 'Duplicate master name.',
  })
  expect(one!.lines).toContain('sentinel monitor new 127.0.0.1 7001 1')
  group.until('they know each other', () => group.primaryOf(one!, 'new').sentinels.size === 1)
  expect(group.command(one!, { kind: 'remove', name: 'new' })).toEqual({ kind: 'ok' })
  expect(group.command(one!, { kind: 'remove', name: 'new' })).toEqual({
    kind: 'error',
    message: 'No such master with that name',
  })
  group.run(5000)
  expect(one!.lines.filter((line) => line.includes(' new '))).toEqual([])
  // The connection to the other sentinel belonged to both primaries.
  expect([...group.primaryOf(one!).sentinels.values()][0]!.link).toMatchObject({ owners: 1, isDisconnected: false })
})

it('forgets replicas and sentinels on reset, and finds them again', () => {
  const group = settledGroup()
  const [one] = [...group.sentinels.values()]
  group.command(one!, { kind: 'reset', names: ['main'] })
  expect([group.primaryOf(one!).replicas.size, group.primaryOf(one!).sentinels.size]).toEqual([0, 0])
  expect(typesOf(one!.events)).toContain('+reset-master')
  group.until(
    'it found them',
    () => group.primaryOf(one!).replicas.size === 2 && group.primaryOf(one!).sentinels.size === 2,
    15_000,
  )
})

it('connects anew with other passwords, and hides them in its events', () => {
  const group = settledGroup()
  const [one] = [...group.sentinels.values()]
  group.command(one!, {
    kind: 'set',
    name: 'main',
    changes: [{ option: 'auth-pass', words: ['secret'], isSecret: true, values: { authPassword: 'secret' } }],
  })
  expect(one!.events.at(-1)).toBe('+set master main 127.0.0.1 7000 auth-pass ******')
  group.run(2000)
  expect(group.servers.get(7000)!.served).toContain('AUTH secret')
  expect(group.servers.get(7001)!.served).toContain('AUTH secret')
  group.command(one!, { kind: 'configure', settings: { sentinelUser: 'me', sentinelPassword: 'mine' } })
  group.run(2000)
  const sent = one!.effects.flatMap((effect) => (effect.kind === 'send' ? [effect.args.join(' ')] : []))
  expect(sent).toContain('AUTH me mine')
})

it('uses the names that a primary has given to its commands', () => {
  const group = settledGroup({ lines: ['rename-command main PING knock', 'rename-command main slaveof follow'] })
  expect(group.servers.get(7000)!.served).toContain('knock')
  expect(group.servers.get(7001)!.served).toContain('knock')
})

it('tells whether a failover could be agreed on', () => {
  const group = settledGroup({ quorum: 2 })
  const [one, two, three] = [...group.sentinels.values()]
  expect(quorumState(group.primaryOf(one!))).toEqual({ usable: 3, hasQuorum: true, hasMajority: true })
  group.crash(two!)
  group.crash(three!)
  group.run(5000)
  expect(quorumState(group.primaryOf(one!))).toEqual({ usable: 1, hasQuorum: false, hasMajority: false })
})

it('describes instances by their state', () => {
  const group = settledGroup({ quorum: 1 })
  const [one] = [...group.sentinels.values()]
  const fieldsOf = (instance: Parameters<typeof describeInstance>[1]): Record<string, unknown> =>
    Object.fromEntries(describeInstance(one!.core.state, instance, group.nowMs))
  group.servers.get(7000)!.crash()
  group.until('it is down for all', () => group.primaryOf(one!).isObjectivelyDown)
  expect(fieldsOf(group.primaryOf(one!))['flags']).toMatch(/^s_down,o_down,master,disconnected/)
  expect(fieldsOf([...group.primaryOf(one!).sentinels.values()][0]!)['flags']).toMatch(/^sentinel/)
})

it('resolves host names, and adds replicas once their names are known', () => {
  const group = settledGroup({ sentinels: 1, replicas: 1, lines: ['resolve-hostnames yes'] })
  const [one] = [...group.sentinels.values()]
  group.input(one!, {
    kind: 'command',
    command: { kind: 'monitor', name: 'named', host: 'db.example', port: 7000, quorum: 1 },
  })
  expect(one!.effects).toContainEqual({ kind: 'resolve', hostname: 'db.example' })
  expect(group.primaryOf(one!, 'named').address).toEqual({ hostname: 'db.example', ip: '', port: 7000 })
  group.input(one!, { kind: 'name-resolved', hostname: 'DB.example', ip: '127.0.0.1' })
  expect(group.primaryOf(one!, 'named').address).toEqual({ hostname: 'db.example', ip: '127.0.0.1', port: 7000 })
  expect(
    group.command(one!, { kind: 'is-primary-down', host: 'db.example', port: 7000, epoch: 0n, candidate: '*' }),
  ).toMatchObject({ kind: 'primary-state' })
})

it('tells IP addresses from host names', () => {
  expect(['127.0.0.1', '::1', 'fe80::1%eth0', '::ffff:10.0.0.1', '2001:db8::1'].map(isIp)).toEqual([
    true,
    true,
    true,
    true,
    true,
  ])
  expect(['localhost', '256.1.1.1', '1.2.3', 'a.b.c.d', '', 'fade', ':'].map(isIp)).toEqual([
    false,
    false,
    false,
    false,
    false,
    false,
    false,
  ])
})
