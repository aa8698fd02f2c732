import { expect, it } from 'vitest'
import { assignSlot } from '../../../../src-main/engine/cluster/slots.ts'
import { LoneNode } from './lone-node.ts'

it('a slot is assigned only if it has no owner', () => {
  const lone = new LoneNode(['1 myself,master 5', '2 master 20'])
  expect([20, 21].map((slot) => assignSlot(lone.core.view, lone.node(1), slot))).toEqual([false, true])
  expect([lone.core.slotOwner(20), lone.core.slotOwner(21)]).toEqual([lone.node(2), lone.node(1)])
})

it('the first slot of a node bounds its slots, whatever it had before', () => {
  const lone = new LoneNode(['1 myself,master 5 900', '2 master 20'])
  lone.admin({ kind: 'reset', hard: false })
  assignSlot(lone.core.view, lone.node(1), 100)
  expect(lone.node(1)).toMatchObject({ lowestSlot: 100, highestSlot: 100 })
})
