import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest'
import { credentialsOf, pathOfProfile } from '../../../src-main/profiles/profile-path.ts'
import type { ConnectionSecrets, TunnelProfile } from '../../../src-main/profiles/profile.ts'
import { SessionSecrets } from '../../../src-main/profiles/secret-store.ts'
import { nodeAt } from '../../unit/client/memory-nodes.ts'
import { profileFor } from '../../unit/profiles/profiles.ts'
import { keyPair, SshInProcess } from '../client/transport/ssh-in-process.ts'

const folder = mkdtempSync(join(tmpdir(), 'slotscope-ways-'))
const fileWith = (name: string, text: string): string => {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}
afterAll(() => rmSync(folder, { recursive: true, force: true }))
afterEach(() => vi.unstubAllEnvs())
const HOST_KEY = keyPair('ed25519')
const OWN_KEY = keyPair('ed25519')

describe('the way into a saved cluster', () => {
  it('is as the profile says', () => {
    const announced = nodeAt(1)
    const path = pathOfProfile(profileFor(1, { readOnly: true, natMap: [{ announced, actual: nodeAt(2) }] }), {})
    expect([
      path.guard?.isOn,
      path.speaksTls,
      path.natMap.actualOf(announced),
      path.isForeign(nodeAt(3)),
      path.isForeign(announced),
    ]).toEqual([true, false, nodeAt(2), true, false])
    expect(pathOfProfile(profileFor(1, { trustsAnnounced: true, tls: {} }), {})).toMatchObject({
      speaksTls: true,
      guard: { isOn: false },
    })
    expect(pathOfProfile(profileFor(1, { trustsAnnounced: true }), {}).isForeign(nodeAt(3))).toBe(false)
  })

  it.each([
    ['tls', { tls: { caFile: join(folder, 'gone.crt') } }, 'gone.crt', { host: '127.0.0.1', port: 1 }],
    ['tls', { tls: { caFile: '', certFile: '~/gone-too.crt' } }, '~/gone-too.crt', { host: '127.0.0.1', port: 1 }],
    [
      'tunnel',
      { tunnel: { host: 'bastion', port: 22, username: 'me', keyFile: join(folder, 'gone.key') } },
      'gone.key',
      { host: 'bastion', port: 22 },
    ],
  ])('is none where a file cannot be read: %s', (reason, changes, name, address) => {
    expect(() => pathOfProfile(profileFor(1, changes), {})).toThrow(
      expect.objectContaining({
        reason,
        address,
        detail: expect.stringMatching(new RegExp(`^the file .*${name} cannot be read \\(ENOENT\\)$`)),
      }),
    )
  })

  it('goes through the SSH server with whatever logs in there', async () => {
    const ssh = await SshInProcess.start({
      hostKeys: [HOST_KEY],
      login: (context) =>
        (context.method === 'publickey' && context.key.data.equals(OWN_KEY.publicBlob)) ||
        (context.method === 'password' && context.password === 'sesame')
          ? context.accept()
          : context.reject(['publickey', 'password']),
    })
    const reached = async (tunnel: Partial<TunnelProfile>, secrets: ConnectionSecrets): Promise<string> => {
      const path = pathOfProfile(
        profileFor(1, {
          tunnel: { host: '127.0.0.1', port: ssh.port, username: 'me', hostKey: HOST_KEY.fingerprint, ...tunnel },
        }),
        secrets,
      )
      try {
        const stream = await path.dial(nodeAt(1), 5000)
        stream.destroy()
        return 'reached'
      } catch (error) {
        return error instanceof Error ? error.message : String(error)
      } finally {
        path.close()
      }
    }
    vi.stubEnv('SSH_AUTH_SOCK', '')
    expect(await reached({ keyFile: fileWith('id', OWN_KEY.secret) }, {})).toBe('reached')
    expect(await reached({}, { sshPassword: 'sesame' })).toBe('reached')
    expect(await reached({ useAgent: true }, {})).toContain('no SSH agent is running')
    expect(await reached({}, {})).toMatch(/did not accept the user name, password or key\.$/)
    await ssh.stop()
  })
})

describe('who logs in to a saved cluster', () => {
  it.each([
    [undefined, undefined, undefined],
    [undefined, 'x', { username: undefined, password: 'x' }],
    ['ops', 'x', { username: 'ops', password: 'x' }],
    ['guest', undefined, { username: 'guest', password: '' }],
  ])('is %s with the password %s', (username, password, credentials) => {
    expect(credentialsOf(profileFor(1, { username }), { password })).toEqual(credentials)
  })
})

describe('secrets without a keychain', () => {
  it('are kept until they are forgotten, each with its connection', async () => {
    const secrets = new SessionSecrets()
    expect([await secrets.load('a'), await secrets.whereKept('a')]).toEqual([{}, 'none'])
    expect(await secrets.save('a', { password: 'x' })).toBe('session')
    expect([await secrets.load('a'), await secrets.whereKept('a'), await secrets.load('b')]).toEqual([
      { password: 'x' },
      'session',
      {},
    ])
    await secrets.forget('a')
    expect([await secrets.load('a'), await secrets.whereKept('a')]).toEqual([{}, 'none'])
  })
})
