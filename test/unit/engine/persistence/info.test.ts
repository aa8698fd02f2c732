import { describe, expect, it } from 'vitest'
import { persistenceInfo } from '../../../../src-main/engine/persistence/info.ts'
import { loadingInfo } from '../../../../src-main/engine/persistence/loading-info.ts'
import type { StartupLoad } from '../../../../src-main/engine/persistence/startup-load.ts'
import type { Replication } from '../../../../src-main/engine/replication/replication.ts'
import { KeptDataset, START_MS } from './kept-dataset.ts'

const SECOND = START_MS / 1000
const NOT_LOADING = { isRunning: false } as StartupLoad

/** INFO's persistence section, by field. */
function infoOf(node: KeptDataset, isSendingSnapshot = false): Record<string, string> {
  const lines = persistenceInfo(node.rdb, node.aof, {
    replication: { isSendingSnapshot } as Replication,
    snapshots: node.snapshots,
    startupLoad: NOT_LOADING,
  })
  return Object.fromEntries(lines.map((line) => line.split(':') as [string, string]))
}

describe('INFO persistence', () => {
  it('tells of a node that has saved nothing yet', () => {
    expect(infoOf(new KeptDataset())).toEqual({
      current_cow_peak: '0',
      current_cow_size: '0',
      current_cow_size_age: '0',
      current_fork_perc: '0.00',
      current_save_keys_processed: '0',
      current_save_keys_total: '0',
      rdb_changes_since_last_save: '0',
      rdb_bgsave_in_progress: '0',
      rdb_last_save_time: `${SECOND}`,
      rdb_last_bgsave_status: 'ok',
      rdb_last_bgsave_time_sec: '-1',
      rdb_current_bgsave_time_sec: '-1',
      rdb_saves: '0',
      rdb_last_cow_size: '0',
      rdb_last_load_keys_expired: '0',
      rdb_last_load_keys_loaded: '0',
      aof_enabled: '0',
      aof_rewrite_in_progress: '0',
      aof_rewrite_scheduled: '0',
      aof_last_rewrite_time_sec: '-1',
      aof_current_rewrite_time_sec: '-1',
      aof_last_bgrewrite_status: 'ok',
      aof_rewrites: '0',
      aof_rewrites_consecutive_failures: '0',
      aof_last_write_status: 'ok',
      aof_last_cow_size: '0',
      module_fork_in_progress: '0',
      module_fork_last_cow_size: '0',
    })
  })

  it('tells how far a save is, how it ended, and what a load brought', () => {
    const node = new KeptDataset()
    for (let i = 0; i < 4; i++) node.set(`${i}`, 'x')
    node.databases[0]!.setExpiry('0', START_MS + 1)
    node.rdb.saveInBackground()
    node.nowMs += 2900
    node.set('1', 'y')
    const during = infoOf(node)
    expect(during).toMatchObject({
      rdb_bgsave_in_progress: '1',
      rdb_current_bgsave_time_sec: '2',
      current_save_keys_total: '4',
      current_save_keys_processed: '1',
      current_fork_perc: '25.00',
    })
    expect(Number(during['current_cow_size'])).toBeGreaterThan(0)
    expect(during['current_cow_peak']).toBe(during['current_cow_size'])
    node.turns.finish()
    expect(infoOf(node)).toMatchObject({
      rdb_bgsave_in_progress: '0',
      rdb_changes_since_last_save: '1',
      rdb_last_save_time: `${SECOND + 2}`,
      rdb_last_bgsave_time_sec: '3',
      rdb_saves: '1',
      rdb_last_cow_size: during['current_cow_size'],
    })
    const again = new KeptDataset({}, node)
    again.rdb.load()
    expect(infoOf(again)).toMatchObject({ rdb_last_load_keys_expired: '1', rdb_last_load_keys_loaded: '3' })
    node.disk.faults.add('open')
    node.rdb.saveInBackground()
    expect(infoOf(node)).toMatchObject({ rdb_last_bgsave_status: 'err' })
  })

  it('calls a snapshot for replicas a save, as redis-server does', () => {
    expect(infoOf(new KeptDataset(), true)['rdb_bgsave_in_progress']).toBe('1')
  })

  it('tells of an append-only file, its rewrites and what waits to be written', () => {
    const node = new KeptDataset().start()
    const baseBytes = node.disk.size('appendonlydir/appendonly.aof.1.base.rdb')!
    node.set('a', '1')
    const waiting = node.aof.writer.log!.pendingBytes
    expect(infoOf(node)).toMatchObject({
      aof_enabled: '1',
      aof_last_write_status: 'ok',
      aof_current_size: `${baseBytes}`,
      aof_base_size: `${baseBytes}`,
      aof_pending_rewrite: '0',
      aof_buffer_length: `${waiting}`,
      aof_pending_bio_fsync: '0',
      aof_delayed_fsync: '0',
    })
    node.turns.finish()
    node.wait(1000)
    expect(infoOf(node)).toMatchObject({
      aof_current_size: `${baseBytes + waiting}`,
      aof_buffer_length: '0',
      aof_pending_bio_fsync: '1',
    })
    node.aof.rewrites.ask()
    node.nowMs += 1700
    expect(infoOf(node)).toMatchObject({
      aof_rewrite_in_progress: '1',
      aof_current_rewrite_time_sec: '1',
      aof_rewrites: '1',
    })
    node.disk.faults.add('write')
    node.set('b', '1')
    node.turns.finish()
    expect(infoOf(node)).toMatchObject({
      aof_last_write_status: 'err',
      aof_last_bgrewrite_status: 'err',
      aof_rewrites_consecutive_failures: '1',
      aof_last_rewrite_time_sec: '2',
    })
    node.isInTransaction = true
    node.aof.rewrites.ask()
    expect(infoOf(node)).toMatchObject({ aof_rewrite_scheduled: '1', aof_pending_rewrite: '1' })
  })
})

describe('INFO while the dataset is read', () => {
  it.each([
    [0, 0, 1000, ['0.00', '1']],
    [4000, 249, 1000, ['24.90', '12']],
    [4000, 1000, 1000, ['100.00', '0']],
    [2000, 0, 0, ['0.00', '2']],
  ])('after %i ms, at %i of %i bytes', (elapsedMs, loadedBytes, totalBytes, [percent, eta]) => {
    const load = { isRunning: true, startedAtMs: START_MS, loadedBytes, totalBytes } as StartupLoad
    expect(loadingInfo(load, START_MS + elapsedMs, '77')).toEqual([
      `loading_start_time:${SECOND}`,
      `loading_total_bytes:${totalBytes}`,
      'loading_rdb_used_mem:77',
      `loading_loaded_bytes:${loadedBytes}`,
      `loading_loaded_perc:${percent}`,
      `loading_eta_seconds:${eta}`,
    ])
  })

  it('says nothing of memory that the file does not tell', () => {
    expect(
      loadingInfo({ isRunning: true, startedAtMs: 0, loadedBytes: 0, totalBytes: 0 } as StartupLoad, 0, undefined),
    ).toContain('loading_rdb_used_mem:0')
  })
})
