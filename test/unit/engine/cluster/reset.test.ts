import { expect, it } from 'vitest'
import { id, sixNodes } from './lone-node.ts'

const RESET = { kind: 'reset', hard: false } as const

it('a reset primary has no slots, none open, and has that on disk', () => {
  const lone = sixNodes(1)
  lone.admin({ kind: 'set-slot-migrating', slot: 0, nodeId: id(2) })
  lone.admin({ kind: 'set-slot-importing', slot: 20, nodeId: id(2) })
  const effects = lone.admin(RESET)
  expect(effects).toEqual(expect.arrayContaining(['sync', 'state-changed fail']))
  expect(effects).not.toContain('flush-all-keys')
  expect([lone.core.slotOwner(0), lone.core.migratingTo(0), lone.core.importingFrom(20)]).toEqual(
    Array(3).fill(undefined),
  )
  expect(lone.core.view.assignedSlots).toBe(0)
})

it('a primary that is reset during a manual failover takes writes again', () => {
  const lone = sixNodes(1)
  expect(lone.hear('mfstart', 4)).toContainEqual(expect.stringMatching(/^pause-writes/))
  expect(lone.admin(RESET)).toContain('resume-writes')
})
