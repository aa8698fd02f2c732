import { expect, it } from 'vitest'
import { staysAfterRollback } from '../../../../src-main/trib/plan/stays-after-rollback.ts'
import type { Step } from '../../../../src-main/trib/plan/step.ts'

const importing = { do: 'import-keys', host: 'h', port: 7000, db: 0, replace: false } as const

it.each<[boolean, string, Step]>([
  [
    true,
    'the value that the user has chosen',
    { do: 'settle-key', key: '', database: 0, holderId: 'a', ownerId: 'b', keeps: 'owner' },
  ],
  [true, 'copied keys', { ...importing, copy: true, movedKeysPath: '/moved' }],
  [true, 'moved keys of which there is no list', { ...importing, copy: false }],
  [false, 'moved keys of which there is a list', { ...importing, copy: false, movedKeysPath: '/moved' }],
  [false, 'who serves a slot', { do: 'move-slots', sourceId: 'a', targetId: 'b', ranges: [[0, 1]] }],
])('after a rollback it is %s that there stays: %s', (stays, _, step) => {
  expect(staysAfterRollback(step)).toBe(stays)
})
