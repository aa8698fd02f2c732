import { expect, it } from 'vitest'
import type { ConnectionProfile } from '../../../src-main/profiles/profile.ts'
import { readProfiles } from '../../../src-main/profiles/profile-text.ts'

const seed = { host: 'redis-1', port: 6379 }
/** What becomes of connections in a file. */
const read = (...connections: unknown[]): readonly ConnectionProfile[] =>
  readProfiles(JSON.stringify({ slotscopeConnections: 1, connections })).profiles
const fieldOf = (name: keyof ConnectionProfile, value: unknown): unknown =>
  read({ seeds: [seed], [name]: value })[0]![name]
const long = (length: number): string => 'x'.repeat(length)

it('names in a file of connections are taken up to the length that any system allows', () => {
  expect([fieldOf('username', long(512)), fieldOf('username', long(513))]).toEqual([long(512), undefined])
  const full = { caFile: long(4096), certFile: 'cert', keyFile: 'key', servername: long(255), skipVerify: true }
  expect(fieldOf('tls', full)).toEqual(full)
  expect(fieldOf('tls', { caFile: long(4097), certFile: 7, servername: long(256), skipVerify: 'yes' })).toEqual({
    caFile: undefined,
    certFile: undefined,
    keyFile: undefined,
    servername: undefined,
    skipVerify: false,
  })
})

it.each([
  ['fe80::1%eth0', true],
  [long(255), true],
  [long(256), false],
  ['a/b', false],
  ['x\n', false],
])('a connection may have the host %o: %s', (host, isOne) => {
  expect(read({ seeds: [{ host, port: 1 }] })).toHaveLength(isOne ? 1 : 0)
})

it('a connection keeps all that is needed to go through an SSH server', () => {
  const tunnel = { ...seed, username: 'me', keyFile: '~/.ssh/id', useAgent: true, hostKey: 'SHA256:x' }
  expect([fieldOf('tunnel', tunnel), fieldOf('tunnel', { ...tunnel, port: 0 })]).toEqual([tunnel, undefined])
})

it('a broken file is refused with the place where it is broken', () => {
  expect(() => readProfiles('{"slotscopeConnections": 1,}')).toThrow(
    /^This is no list of Slotscope connections\. .*position 27/,
  )
  expect(() => readProfiles('{}')).toThrow(/^This is no list of Slotscope connections\.$/)
})
