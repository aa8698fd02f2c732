import { describe, expect, it } from 'vitest'
import { refuseOldAuthentication } from '../../../../src-main/trib/mover/migration-address.ts'
import type { TribNode } from '../../../../src-main/trib/trib-node.ts'

const sourceOf = (version: string): TribNode =>
  ({
    name: 'old:7000',
    send: async () => ({ type: 'bulk', bytes: `redis_version:${version}\r\n` }),
  }) as unknown as TribNode

describe('a source that logs in at the target by MIGRATE', () => {
  it.each([
    ['4.0.6', { password: 'secret' }, 'a password since Redis 4.0.7'],
    ['5.0.14', { username: 'ops', password: 'secret' }, 'a user name since Redis 6.0'],
  ])('of version %s is refused before a slot is opened, with %o', async (version, credentials, why) => {
    await expect(refuseOldAuthentication(sourceOf(version), credentials)).rejects.toMatchObject({
      code: 'MOVE_FAILED',
      message: expect.stringContaining(why),
    })
  })

  it.each([
    ['unknown', { password: 'secret' }],
    ['3.0.7', undefined],
    ['4.0.7', { password: 'secret' }],
    ['6.0.0', { username: 'ops', password: 'secret' }],
  ])('of version %s may, with %o', async (version, credentials) => {
    await expect(refuseOldAuthentication(sourceOf(version), credentials)).resolves.toBeUndefined()
  })
})
