import { expect, it } from 'vitest'
import { refuseOpenDoor } from '../../../src-main/proxy/open-door.ts'

it('does not take the empty password of a user for a password', () => {
  const doorWith = (password: string) => () =>
    refuseOpenDoor({
      place: { host: '0.0.0.0', port: 0 },
      login: { kind: 'own' },
      credentials: { username: 'app', password },
    })
  expect(doorWith('')).toThrow('anybody could reach the cluster')
  expect(doorWith('pw')).not.toThrow()
})
