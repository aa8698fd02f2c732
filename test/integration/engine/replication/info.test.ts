import { describe, expect, it } from 'vitest'
import { replicationInfo } from '../../../../src-main/engine/replication/info.ts'
import { MemoryNetwork } from '../../../unit/engine/replication/in-memory/memory-network.ts'
import type { MemoryNode } from '../../../unit/engine/replication/in-memory/memory-node.ts'
import { pairInSync } from './in-memory/pair.ts'
import { Talker } from './in-memory/talker.ts'

const NO_ID = '0'.repeat(40)
const BACKLOG = ['repl_backlog_size:1048576']

const linesOf = (node: MemoryNode): string[] =>
  replicationInfo(node.replication, { clock: node.network.time, config: node.config })

describe('INFO replication', () => {
  it('of a node alone', () => {
    const node = new MemoryNetwork().node(7000)
    const { replication } = node
    expect(linesOf(node)).toEqual([
      'role:master',
      'connected_slaves:0',
      'master_failover_state:no-failover',
      `master_replid:${replication.history.id}`,
      `master_replid2:${NO_ID}`,
      'master_repl_offset:0',
      'second_repl_offset:-1',
      'repl_backlog_active:0',
      ...BACKLOG,
      'repl_backlog_first_byte_offset:0',
      'repl_backlog_histlen:0',
    ])
  })

  it('of a primary and its replica', () => {
    const { network, primary, replica } = pairInSync({
      primary: { 'min-replicas-to-write': '1' },
      replica: { 'replica-priority': '7', 'replica-announced': 'no' },
    })
    network.time.pass(1000)
    primary.run('SET', 'a', '1')
    const { offset } = primary.replication
    network.time.pass(2500)
    const { id } = primary.replication.history
    const stream = [
      `master_replid:${id}`,
      `master_replid2:${NO_ID}`,
      `master_repl_offset:${offset}`,
      'second_repl_offset:-1',
      'repl_backlog_active:1',
      ...BACKLOG,
      'repl_backlog_first_byte_offset:1',
      `repl_backlog_histlen:${offset}`,
    ]
    expect(linesOf(primary)).toEqual([
      'role:master',
      'connected_slaves:1',
      'min_slaves_good_slaves:1',
      `slave0:ip=127.0.0.1,port=7001,state=online,offset=${offset},lag=0`,
      'master_failover_state:no-failover',
      ...stream,
    ])
    expect(linesOf(replica)).toEqual([
      'role:slave',
      'master_host:127.0.0.1',
      'master_port:7000',
      'master_link_status:up',
      'master_last_io_seconds_ago:2',
      'master_sync_in_progress:0',
      `slave_read_repl_offset:${offset}`,
      `slave_repl_offset:${offset}`,
      'replica_full_sync_buffer_size:0',
      'replica_full_sync_buffer_peak:0',
      'slave_priority:7',
      'slave_read_only:1',
      'replica_announced:0',
      'connected_slaves:0',
      'master_failover_state:no-failover',
      ...stream,
    ])
  })

  it('shows the same offset all through the pause of a failover, although a client sends WAIT', () => {
    const { network, primary } = pairInSync()
    primary.run('SET', 'a', '1')
    const { replication } = primary
    const { offset } = replication
    const counts: number[] = []
    replication.isPaused = true
    replication.watchAcknowledgements(() => counts.push(replication.countAcknowledged(offset)))
    network.time.pass(2000)
    expect(linesOf(primary)).toContain(`master_repl_offset:${offset}`)
    expect(counts).toEqual([1, 1])
  })

  it('of a replica that has lost its primary', () => {
    const { network, primary, replica } = pairInSync()
    network.serve(7000, (socket) => socket.destroy())
    primary.replication.close()
    network.time.pass(4000)
    expect(linesOf(replica).slice(3, 12)).toEqual([
      'master_link_status:down',
      'master_last_io_seconds_ago:-1',
      'master_sync_in_progress:0',
      `slave_read_repl_offset:${primary.replication.offset}`,
      `slave_repl_offset:${primary.replication.offset}`,
      'replica_full_sync_buffer_size:0',
      'replica_full_sync_buffer_peak:0',
      'master_link_down_since_seconds:4',
      'slave_priority:100',
    ])
    expect([replica.replication.dataAgeMs, replica.replication.masterLinkDownSinceMs]).toEqual([
      4000,
      network.time.nowMs() - 4000,
    ])
  })

  it('of a replica that receives its data', () => {
    const network = new MemoryNetwork()
    const primaries = Talker.at(network, 7000)
    const node = network.node(7001)
    const { replication } = node
    replication.becomeReplicaOf('127.0.0.1', 7000)
    network.time.settle()
    expect([linesOf(node)[3], linesOf(node)[10], replication.dataAgeMs]).toEqual([
      'master_link_status:down',
      'master_link_down_since_seconds:-1',
      Infinity,
    ])
    const [primary] = primaries as [Talker]
    primary.write('+PONG\r\n')
    primary.write('+OK\r\n+OK\r\n+OK\r\n')
    primary.write(`+FULLRESYNC ${'a'.repeat(40)} 5\r\n`)
    expect(linesOf(node)).toContain('master_sync_perc:0.00')
    primary.write('$800\r\nREDIS0010')
    network.time.pass(3000)
    expect(linesOf(node).slice(3, 17)).toEqual([
      'master_link_status:down',
      'master_last_io_seconds_ago:-1',
      'master_sync_in_progress:1',
      'slave_read_repl_offset:0',
      'slave_repl_offset:0',
      'replica_full_sync_buffer_size:0',
      'replica_full_sync_buffer_peak:0',
      'master_sync_total_bytes:800',
      'master_sync_read_bytes:9',
      'master_sync_left_bytes:791',
      'master_sync_perc:1.13',
      'master_sync_last_io_seconds_ago:3',
      'master_link_down_since_seconds:-1',
      'slave_priority:100',
    ])
  })

  it('says nothing of good replicas where none are wanted, by number or by lag', () => {
    const off: readonly Readonly<Record<string, string>>[] = [
      { 'min-replicas-to-write': '0' },
      { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '0' },
    ]
    for (const settings of off) {
      expect(linesOf(new MemoryNetwork().node(7000, settings)).join()).not.toContain('good')
    }
  })
})
