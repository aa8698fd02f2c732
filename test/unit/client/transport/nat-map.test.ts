import { expect, it } from 'vitest'
import { NatMap } from '../../../../src-main/client/transport/nat-map.ts'

const actual = { host: 'localhost', port: 17000 }
const map = new NatMap([{ announced: { host: 'Redis-1.internal', port: 6379 }, actual }])

it('a mapped address is dialled where it is reached, however its name is spelled', () => {
  expect(map.actualOf({ host: 'redis-1.INTERNAL', port: 6379 })).toEqual(actual)
  expect(map.announcedOf({ host: 'LOCALHOST', port: 17000 })).toEqual({ host: 'Redis-1.internal', port: 6379 })
})

it('any other address is dialled as it is', () => {
  const other = { host: 'Redis-1.internal', port: 6380 }
  expect([map.actualOf(other), map.announcedOf(other), map.find(other)]).toEqual([other, other, undefined])
})
