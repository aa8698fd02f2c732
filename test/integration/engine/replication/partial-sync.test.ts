import { describe, expect, it } from 'vitest'
import { contentOf } from '../../../unit/engine/replication/in-memory/content.ts'
import { follow, type Pair, pairInSync, readable } from './in-memory/pair.ts'

/** The connection breaks after a moment in which nothing came through. */
function loseLink({ network }: Pair, meanwhile: () => void): void {
  const link = network.dialled.at(-1)!
  link.isCut = true
  meanwhile()
  network.time.settle()
  link.breakOff('read ECONNRESET')
  network.time.settle()
}

describe('a replica that lost its link', () => {
  it('is sent what it missed, and no more', () => {
    const pair = pairInSync()
    const { network, primary, replica } = pair
    primary.runIn(1, ['SET', 'before', 'x'])
    network.time.settle()
    const [offset, logged] = [primary.replication.offset, primary.log.length]
    replica.log.length = 0
    loseLink(pair, () => primary.runIn(1, ['SET', 'during', 'y']))
    expect(contentOf(replica)).toEqual(contentOf(primary))
    expect(primary.replication.counters).toEqual({ full: 1, partialAccepted: 1, partialRefused: 1 })
    expect(replica.log).toEqual([
      'Error condition on socket for SYNC: read ECONNRESET',
      'Successful partial resynchronization with master.',
    ])
    const missed = '*3\r\n$3\r\nSET\r\n$6\r\nduring\r\n$1\r\ny\r\n'.length
    expect(primary.log.slice(logged)).toEqual([
      'Connection with replica 127.0.0.1:7001 lost.',
      'Replica 127.0.0.1:7001 asks for synchronization',
      `Partial resynchronization request from 127.0.0.1:7001 accepted. Sending ${missed} bytes of backlog starting from offset ${offset + 1n}.`,
    ])
    expect(replica.events).toEqual(['is a replica', 'dataset replaced', 'link up', 'link down', 'link up'])
  })

  it('is sent everything when it missed more than the backlog holds', () => {
    const pair = pairInSync({ primary: { 'repl-backlog-size': '16384' } })
    const { network, primary, replica } = pair
    const next = primary.replication.offset + 1n
    loseLink(pair, () => {
      for (let index = 0; index < 30; index++) primary.run('SET', `key:${index}`, 'x'.repeat(1000))
    })
    network.time.pass(1000)
    expect(contentOf(replica)).toEqual(contentOf(primary))
    expect(primary.replication.counters).toEqual({ full: 2, partialAccepted: 0, partialRefused: 2 })
    expect(primary.log).toContain(
      `Unable to partial resync with replica 127.0.0.1:7001 for lack of backlog (Replica request was: ${next}).`,
    )
  })

  it('is sent everything once the primary has another history', () => {
    const pair = pairInSync()
    loseLink(pair, () => pair.primary.replication.changeId())
    expect(pair.primary.replication.counters.full).toBe(2)
    expect(contentOf(pair.replica)).toEqual(contentOf(pair.primary))
  })
})

describe('a promoted replica', () => {
  it('is followed by the others from where they stood, under a new id', () => {
    const { network, primary, replica: chosen } = pairInSync()
    const other = network.node(7002)
    follow(other, primary)
    primary.run('SET', 'last', 'words')
    network.time.settle()
    const former = primary.replication.history.id
    chosen.replication.becomePrimary()
    network.time.settle()
    expect(chosen.events.slice(-2)).toEqual(['link down', 'is a primary'])
    expect([chosen.replication.role, chosen.config.get('replicaof')]).toEqual(['primary', ''])
    expect([chosen.replication.history.previousId, chosen.replication.history.previousIdEnds]).toEqual([
      former,
      primary.replication.offset + 1n,
    ])
    chosen.run('SET', 'new', 'era')
    follow(other, chosen)
    follow(primary, chosen)
    expect(contentOf(other)).toEqual(contentOf(chosen))
    expect(contentOf(primary)).toEqual(contentOf(chosen))
    expect(chosen.replication.counters).toEqual({ full: 0, partialAccepted: 2, partialRefused: 0 })
    expect(other.replication.history.id).toBe(chosen.replication.history.id)
    expect(readable(other.log, { ID: chosen.replication.history.id })).toContain('Master replication ID changed to ID')
  })

  it('gives its former primary everything anew when that has written something else meanwhile', () => {
    const { network, primary, replica } = pairInSync()
    replica.replication.becomePrimary()
    primary.run('SET', 'only', 'here')
    network.time.settle()
    follow(primary, replica)
    expect(primary.run('GET', 'only')).toBe('$-1\r\n')
    expect(contentOf(primary)).toEqual(contentOf(replica))
    expect(replica.replication.counters.full).toBe(1)
  })

  it('has its own replicas come back and go on', () => {
    const { network, replica: middle } = pairInSync()
    const last = network.node(7002)
    follow(last, middle)
    network.time.pass(1000)
    middle.replication.becomePrimary()
    middle.runIn(1, ['SET', 'after', 'x'])
    network.time.pass(2000)
    expect(contentOf(last)).toEqual(contentOf(middle))
    expect([last.replication.history.id, last.replication.offset]).toEqual([
      middle.replication.history.id,
      middle.replication.offset,
    ])
    expect(middle.replication.counters).toMatchObject({ full: 1, partialAccepted: 1 })
  })

  it('takes writes as its own: they expire, and reach nobody it followed', () => {
    const { network, primary, replica } = pairInSync()
    replica.run('SET', 'mine', 'x', 'PX', '500')
    expect(replica.databases[0]!.isReplica).toBe(true)
    replica.replication.becomePrimary()
    expect(replica.databases.map(({ isReplica }) => isReplica)).toEqual([false, false])
    network.time.pass(1000)
    expect([replica.run('GET', 'mine'), primary.run('GET', 'mine')]).toEqual(['$-1\r\n', '$-1\r\n'])
  })
})

describe('after a restart', () => {
  it('a replica goes on from the position its file was saved at', () => {
    const { network, primary, replica } = pairInSync()
    primary.runIn(1, ['SET', 'elsewhere', '3'])
    network.time.settle()
    const position = replica.replication.savedPosition!
    expect(position).toEqual({ id: primary.replication.history.id, offset: primary.replication.offset, selectedDb: 1 })
    replica.replication.close()
    network.time.settle()
    const restarted = network.node(7003)
    for (const [database, key, value] of [
      [0, 'first', '1'],
      [1, 'elsewhere', '3'],
    ] as const)
      restarted.runIn(database, ['SET', key, value])
    restarted.replication.resumePosition(position, { isReplica: true })
    primary.runIn(1, ['SET', 'meanwhile', 'x'])
    follow(restarted, primary)
    expect(contentOf(restarted)).toEqual(contentOf(primary))
    expect(primary.replication.counters).toMatchObject({ full: 1, partialAccepted: 1 })
  })

  it('a primary lets replicas go on, and tells them which keys ran out while it was away', () => {
    const { network, primary, replica } = pairInSync()
    const position = primary.replication.savedPosition!
    const restarted = network.node(7003)
    restarted.runIn(1, ['SET', 'elsewhere', '2'])
    restarted.replication.noteExpired(0, 'first')
    restarted.replication.resumePosition(position, { isReplica: false })
    restarted.run('SET', 'new', 'x')
    follow(replica, restarted)
    expect(contentOf(replica)).toEqual(contentOf(restarted))
    expect(restarted.replication.counters).toEqual({ full: 0, partialAccepted: 1, partialRefused: 0 })
    expect(restarted.replication.history.previousId).toBe(position.id)
    expect(replica.replication.offset).toBe(restarted.replication.offset)
  })

  it('nobody goes on from a file that tells no position', () => {
    const { network } = pairInSync()
    const restarted = network.node(7003)
    restarted.replication.noteExpired(0, 'gone')
    restarted.replication.resumePosition(undefined, { isReplica: false })
    expect(restarted.replication.backlogState.isActive).toBe(false)
    expect(restarted.replication.savedPosition).toBeUndefined()
  })
})
