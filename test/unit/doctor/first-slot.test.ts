import { expect, it } from 'vitest'
import { reportOf } from '../../../src-main/doctor/report/report.ts'
import { findingsOf, server, snapshot } from '../../tools/support/snapshots.ts'

it('counts the keys of a primary that is getting its first slot', () => {
  const view = ['<a> a:1@2 master - 0 0 1 connected 0-16383', '<b> b:1@2 myself,master - 0 0 0 connected [5-<-<a>]']
  const { failures } = reportOf(snapshot([server('b:1', { view, info: { db0: 'keys=60,expires=0' } })])).whatIf
  expect(failures.find(({ name }) => name === 'b')).toMatchObject({
    outage: 'partial',
    downSlots: [[5, 5]],
    lostData: [{ keyCount: 60 }],
  })
})

it('calls an open slot whose target is down an error', () => {
  const view = [
    '<a> a:1@2 myself,master - 0 0 1 connected 0-16383 [5->-<b>]',
    '<b> b:1@2 master,fail - 1 0 0 disconnected',
  ]
  expect(findingsOf(snapshot([server('a:1', { view })]))).toContainEqual(
    expect.objectContaining({ rule: 'slots-open', severity: 'error' }),
  )
})
