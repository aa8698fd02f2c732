import { expect, it } from 'vitest'
import { parseAddressList } from '../../../../src-renderer/features/connect/address-input.ts'
import { backupName, plannedShards } from '../../../../src-renderer/features/change/jobs.ts'

it('takes every address of a long list, however it is separated', () => {
  const nodes = Array.from({ length: 40 }, (_, i) => ({ host: `10.0.0.${i}`, port: 7000 }))
  for (const between of [' ', '\r\n', ', ', '，', '\t', '; '])
    expect(parseAddressList(nodes.map(({ host, port }) => `${host}:${port}${between}`).join('')), between).toEqual(
      nodes,
    )
})

it('does not take a sentence for host names', () => {
  expect(parseAddressList('these are my servers')).toBeUndefined()
})

it('names a backup so that it stays in its folder', () => {
  expect(backupName('../商店 10.0.0.1:7000', new Date(2026, 0, 2, 3, 4, 5))).toBe(
    '商店-10-0-0-1-7000-2026-01-02-030405',
  )
})

it('says which new shards outlive the machine of their primary', () => {
  const node = (address: string, firstSlot: number, primaryId?: string) =>
    ({
      role: primaryId === undefined ? 'primary' : 'replica',
      nodeId: address,
      address,
      slotRanges: [[firstSlot, firstSlot]],
      slotCount: 1,
      primaryId,
      replicaCount: 0,
    }) as const
  const shards = plannedShards([
    node('c:1', 9),
    node('a:1', 0),
    node('b:1', 5),
    node('b:2', 0, 'a:1'),
    node('b:3', 0, 'b:1'),
  ])
  expect(shards.map(({ primary, replicas, outlivesHost }) => [primary, replicas, outlivesHost])).toEqual([
    ['a:1', ['b:2'], true],
    ['b:1', ['b:3'], false],
    ['c:1', [], false],
  ])
})
