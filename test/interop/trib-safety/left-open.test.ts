import { expect, it } from 'vitest'
import { keySlot } from '../../../src-main/engine/key-slot.ts'
import { isKindMissing } from '../../support/server-kinds.ts'
import { until } from '../../support/until.ts'
import { ImportProcess } from '../live-import/import-process.ts'
import { namesIn, sizesOf, slotsAt, threePrimaries, writeMixed } from './filled-cluster.ts'
import { expectSuccess, openSlots } from './move-lab.ts'

it.skipIf(isKindMissing('redis-7.4', 'a rollback that was killed'))('a rollback closes a slot that went back while its last owner was not told', async () => {
  const { cluster, source, target } = await threePrimaries('redis-7.4')
  const names = namesIn(3000, 3000).filter((name) => keySlot(name) > 0)
  await writeMixed(source, names)
  const moving = new ImportProcess(['reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '0-2999', '--yes', '--throttle', '500'], cluster.journalFolder)
  await moving.says('Moving slot 0 from 127')
  await moving.end('SIGINT')

  await source.call('cluster', 'setslot', 0, 'importing', cluster.ids[1]!)
  await target.call('cluster', 'setslot', 0, 'migrating', cluster.ids[0]!)
  await source.call('cluster', 'setslot', 0, 'node', cluster.ids[0]!)
  await until('gossip has told it', async () => !(await slotsAt(target)).startsWith('0'))
  expect(await openSlots([target])).toContain(0)

  expectSuccess(await cluster.trib('rollback', moving.operation!))
  expect([await openSlots(cluster.nodes), await sizesOf(source, target)]).toEqual([[], [names.length, 0]])
})
