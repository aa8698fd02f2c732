import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { ImportProcess } from '../live-import/import-process.ts'
import { namesIn, sizesOf, slotsAt, threePrimaries, writeMixed } from './filled-cluster.ts'
import { expectSuccess, openSlots } from './move-lab.ts'

it.skipIf(isKindMissing('redis-7.4', 'a rollback that was killed'))(
  'a rollback closes a slot that went back while its last owner was not told',
  async () => {
    const { cluster, source, target } = await threePrimaries('redis-7.4')
    const names = namesIn(3000, 3000).filter((name) => keySlot(name) > 0)
    await writeMixed(source, names)
    const moving = new ImportProcess(
      ['reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '0-2999', '--yes', '--throttle', '500'],
      cluster.journalFolder,
    )
    await moving.says('Moving slot 0 from 127')
    await moving.end('SIGINT')

    await source.call('cluster', 'setslot', 0, 'importing', cluster.ids[1]!)
    await target.call('cluster', 'setslot', 0, 'migrating', cluster.ids[0]!)
    await source.call('cluster', 'setslot', 0, 'node', cluster.ids[0]!)
    await until('gossip has told it', async () => !(await slotsAt(target)).startsWith('0'))
    expect(await openSlots([target])).toContain(0)

    expectSuccess(await cluster.trib('rollback', moving.operation!))
    expect([await openSlots(cluster.nodes), await sizesOf(source, target)]).toEqual([[], [names.length, 0]])
  },
)

it.skipIf(isKindMissing('redis-7.4', 'a rollback that was stopped'))(
  'a new primary that has given back its last slot is not taken for one that has failed over',
  async () => {
    const { cluster, source } = await threePrimaries('redis-7.4', 1)
    await writeMixed(source, namesIn(5000, 3000))
    const growing = new ImportProcess(
      ['grow', cluster.address(0), cluster.address(3), '--yes', '--throttle', '200'],
      cluster.journalFolder,
    )
    await growing.says('Moving slot')
    await growing.end('SIGINT')
    // The rollback cannot take the node out, so it stops after the moves.
    const newcomer = cluster.nodes[3]!
    await newcomer.call('acl', 'setuser', 'default', '-cluster|reset')
    expect((await cluster.trib('rollback', growing.operation!)).code).toBe(1)
    await newcomer.call('acl', 'setuser', 'default', '+@all')
    await until('it is a replica', async () => (await newcomer.text('info', 'replication')).includes('role:slave'))
    dropUndone(cluster.journalFolder, growing.operation!)

    expect(await cluster.trib('resume', growing.operation!)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('is being rolled back'),
    })
    expectSuccess(await cluster.trib('rollback', growing.operation!))
    expect([await slotsAt(source), await sizesOf(source)]).toEqual(['0-5460', [3000]])
  },
)

/** As if the rollback had been stopped just before it noted a step as undone. */
function dropUndone(folder: string, operationId: string): void {
  const path = join(folder, 'slotscope', 'trib', `${operationId}.jsonl`)
  writeFileSync(
    path,
    readFileSync(path, 'utf8')
      .split('\n')
      .filter((line) => !line.includes('"record":"undone"'))
      .join('\n'),
  )
}
