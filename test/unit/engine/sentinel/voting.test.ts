import { expect, it } from 'vitest'
import type { Bytes } from '../../../../src-main/shared/bytes.ts'
import type { CommandReply } from '../../../../src-main/engine/sentinel/core/commands.ts'
import { settledGroup, typesOf } from './settled-group.ts'
import type { VirtualSentinel, VirtualSentinels } from './virtual-sentinels.ts'

const [CANDIDATE, RIVAL] = ['a'.repeat(40), 'b'.repeat(40)] as const

function askForVote(group: VirtualSentinels, voter: VirtualSentinel, epoch: bigint, candidate: Bytes): CommandReply {
  return group.command(voter, { kind: 'is-primary-down', host: '127.0.0.1', port: 7000, epoch, candidate })
}

it('votes once an epoch, and says again whom it voted for', () => {
  const group = settledGroup()
  const [one] = [...group.sentinels.values()]
  expect(askForVote(group, one!, 5n, CANDIDATE)).toEqual({
    kind: 'primary-state',
    isDown: false,
    leader: CANDIDATE,
    epoch: 5n,
  })
  expect(askForVote(group, one!, 5n, RIVAL)).toMatchObject({ leader: CANDIDATE, epoch: 5n })
  expect(askForVote(group, one!, 4n, RIVAL)).toMatchObject({ leader: CANDIDATE, epoch: 5n })
  expect(askForVote(group, one!, 6n, RIVAL)).toMatchObject({ leader: RIVAL, epoch: 6n })
})

it('saves its vote before anybody hears of it, and keeps to it after a restart', () => {
  const group = settledGroup()
  const [one] = [...group.sentinels.values()]
  one!.effects.length = 0
  askForVote(group, one!, 5n, CANDIDATE)
  expect(one!.effects[0]).toMatchObject({ kind: 'persist' })
  expect(one!.lines).toContain('sentinel leader-epoch main 5')
  group.crash(one!)
  group.start(one!)
  expect(askForVote(group, one!, 5n, RIVAL)).toMatchObject({ leader: '', epoch: 5n })
})

it('leaves a failover to the sentinel it voted for', () => {
  const group = settledGroup({ lines: ['failover-timeout main 5000'] })
  const [one, two, three] = [...group.sentinels.values()]
  askForVote(group, one!, 1n, CANDIDATE)
  group.crash(two!)
  group.crash(three!)
  group.servers.get(7000)!.crash()
  group.run(9000)
  expect(one!.events.some((event) => event.startsWith('+try-failover'))).toBe(false)
})

it('does not lead by votes of a later epoch than its failover has', () => {
  const group = settledGroup({ quorum: 1 })
  const all = [...group.sentinels.values()]
  const [one, ...others] = all as [VirtualSentinel, VirtualSentinel, VirtualSentinel]
  for (const other of others) other.isStopped = true
  group.servers.get(7000)!.crash()
  group.until('it asks for votes', () => typesOf(one.events).includes('+try-failover'))
  for (const each of all) Object.assign(each.core.state, { currentEpoch: 7n })
  for (const other of others) other.isStopped = false
  group.until('its time is up', () => typesOf(one.events).includes('-failover-abort-not-elected'))
  expect(typesOf(one.events)).not.toContain('+elected-leader')
})

it('elects at most one leader an epoch, whatever the sentinels see', () => {
  for (let seed = 1; seed <= 25; seed++) {
    const group = settledGroup({ sentinels: 5, quorum: 2, seed })
    group.servers.get(7000)!.crash()
    const all = [...group.sentinels.values()]
    group.until('all have switched', () => all.every((each) => group.primaryOf(each).address.port !== 7000), 120_000)
    const epochs = all.flatMap((each) =>
      each.events.some((event) => event.startsWith('+elected-leader')) ? [group.primaryOf(each).failover.epoch] : [],
    )
    expect(new Set(epochs).size).toBe(epochs.length)
    expect(new Set(all.map((each) => group.primaryOf(each).address.port)).size).toBe(1)
  }
})
