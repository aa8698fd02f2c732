import { afterEach, describe, expect, it } from 'vitest'
import type { AuthContext } from 'ssh2'
import { testConnection } from '../../../../src-main/profiles/connection-test.ts'
import { kindOfHostKey, signaturesFor } from '../../../../src-main/client/transport/host-key-types.ts'
import { NetworkPath } from '../../../../src-main/client/transport/network-path.ts'
import { LoginOrder, type LoginWay } from '../../../../src-main/client/transport/ssh-login.ts'
import { SshTunnel, type TunnelSettings } from '../../../../src-main/client/transport/ssh-tunnel.ts'
import { until } from '../../../tools/support/until.ts'
import { nodeAt } from '../../../unit/client/memory-nodes.ts'
import { keyPair, SshInProcess, type SshRules } from './ssh-in-process.ts'

const HOST_KEY = keyPair('ed25519')
const OTHER_KIND = keyPair('ecdsa')
const NODE = nodeAt(6379)

const servers: SshInProcess[] = []
const tunnels: SshTunnel[] = []
afterEach(async () => {
  tunnels.splice(0).forEach((tunnel) => tunnel.close())
  await Promise.all(servers.splice(0).map((server) => server.stop()))
})
const byPassword = (context: AuthContext): void =>
  context.method === 'password' && context.username === 'me' && context.password === 'sesame'
    ? context.accept()
    : context.reject(['password'])

async function serve(rules: Partial<SshRules> = {}): Promise<SshInProcess> {
  const server = await SshInProcess.start({ hostKeys: [HOST_KEY], login: byPassword, ...rules })
  servers.push(server)
  return server
}
function tunnelTo(server: SshInProcess, settings: Partial<TunnelSettings> = {}): SshTunnel {
  const tunnel = new SshTunnel({
    host: '127.0.0.1',
    port: server.port,
    username: 'me',
    password: 'sesame',
    hostKey: HOST_KEY.fingerprint,
    ...settings,
  })
  tunnels.push(tunnel)
  return tunnel
}
async function echoed(tunnel: SshTunnel): Promise<string> {
  const stream = await tunnel.forward(NODE, 5000)
  stream.setNoDelay(true)
  stream.setKeepAlive(true)
  stream.setTimeout(0)
  stream.write('PING')
  const heard = await new Promise<string>((resolve) => stream.once('data', (data) => resolve(String(data))))
  stream.destroy()
  return heard
}

describe('a way through an SSH server', () => {
  it('is one login for all nodes', async () => {
    const server = await serve()
    const tunnel = tunnelTo(server)
    expect(await Promise.all([echoed(tunnel), echoed(tunnel)])).toEqual(['PING', 'PING'])
    expect(server.heard).toEqual(['none', 'password', '224.0.0.7:6379', '224.0.0.7:6379'])
  })

  it('is made anew after the connection was lost', async () => {
    const server = await serve()
    const tunnel = tunnelTo(server)
    await echoed(tunnel)
    server.hangUp()
    await until('it goes on', () =>
      echoed(tunnel).then(
        () => true,
        () => false,
      ),
    )
    expect(server.heard.filter((what) => what === 'password')).toHaveLength(2)
  })

  it('ends with the tunnel', async () => {
    const server = await serve()
    const tunnel = tunnelTo(server)
    const waiting = tunnel.forward(NODE, 5000)
    tunnel.close()
    await expect(waiting).rejects.toMatchObject({ reason: 'lost', detail: 'Connection closed' })
    await expect(tunnel.forward(NODE, 5000)).rejects.toMatchObject({ reason: 'lost', address: NODE })
  })

  it('may lead to no node: the server forbids it, or nobody answers, or only too late', async () => {
    const forbidding = await serve({ forward: 'forbidden' })
    await expect(tunnelTo(forbidding).forward(NODE, 5000)).rejects.toMatchObject({
      reason: 'tunnel',
      address: { port: forbidding.port },
      detail: 'it does not allow forwarding to 224.0.0.7:6379 (AllowTcpForwarding, PermitOpen)',
    })
    const failing = tunnelTo(await serve({ forward: (_, reject) => reject() }))
    await expect(failing.forward(NODE, 5000)).rejects.toMatchObject({
      reason: 'unreachable',
      address: NODE,
      detail: expect.stringMatching(/^through the SSH tunnel: (?!.SSH)/),
    })
    const silent = tunnelTo(await serve({ forward: () => undefined }))
    await expect(silent.forward(NODE, 30)).rejects.toMatchObject({
      reason: 'timeout',
      address: NODE,
      detail: 'no answer through the SSH tunnel within 30 ms',
    })
  })

  it('is none where nobody listens', async () => {
    const server = await SshInProcess.start({ hostKeys: [HOST_KEY], login: byPassword })
    const tunnel = tunnelTo(server)
    await server.stop().catch(() => undefined)
    await expect(tunnel.forward(NODE, 5000)).rejects.toMatchObject({ reason: 'tunnel', detail: 'Connection refused' })
  })
})

describe('the key of an SSH server', () => {
  it('must be accepted before anybody logs in', async () => {
    const server = await serve()
    await expect(tunnelTo(server, { hostKey: undefined }).forward(NODE, 5000)).rejects.toMatchObject({
      reason: 'host-key',
      detail: HOST_KEY.fingerprint,
      address: { host: '127.0.0.1', port: server.port },
    })
    expect(server.heard).toEqual([])
  })

  it('is told by a trial of the connection, so that it may be accepted', async () => {
    const path = new NetworkPath({ tunnel: tunnelTo(await serve(), { hostKey: undefined }) })
    const report = await testConnection({ seeds: [NODE], credentials: undefined, path })
    expect([report.hostKey, report.seeds[0]!.failure?.reason]).toEqual([HOST_KEY.fingerprint, 'host-key'])
  })

  it('may be any of its keys', async () => {
    const server = await serve({ hostKeys: [HOST_KEY, OTHER_KIND] })
    for (const { fingerprint } of [HOST_KEY, OTHER_KIND])
      expect(await echoed(tunnelTo(server, { hostKey: fingerprint }))).toBe('PING')
  })

  it('that is another than before is told with both, and nobody logs in', async () => {
    const server = await serve()
    await expect(tunnelTo(server, { hostKey: 'SHA256:before' }).forward(NODE, 5000)).rejects.toMatchObject({
      reason: 'host-key',
      detail: `${HOST_KEY.fingerprint}, expected SHA256:before`,
    })
    expect(server.heard).toEqual([])
  })

  it('is asked for by kind: the known one first, and none that was seen to be another', () => {
    const all = signaturesFor(undefined, new Set())
    expect(all).toEqual([
      'ssh-ed25519',
      'ecdsa-sha2-nistp256',
      'ecdsa-sha2-nistp384',
      'ecdsa-sha2-nistp521',
      'rsa-sha2-512',
      'rsa-sha2-256',
      'ssh-rsa',
    ])
    expect(signaturesFor('ssh-rsa', new Set(['ssh-ed25519']))).toEqual([...all.slice(4), ...all.slice(1, 4)])
    expect([HOST_KEY, OTHER_KIND].map(({ publicBlob }) => kindOfHostKey(publicBlob))).toEqual([
      'ssh-ed25519',
      'ecdsa-sha2-nistp256',
    ])
  })
})

describe('logging in to an SSH server', () => {
  const ways = (context: AuthContext, ...taken: ('publickey' | 'keyboard-interactive' | 'password')[]): void =>
    context.reject(taken)

  it('fails with a wrong password, and says so', async () => {
    const server = await serve()
    await expect(tunnelTo(server, { password: 'barley' }).forward(NODE, 5000)).rejects.toMatchObject({
      reason: 'tunnel',
      detail: 'the SSH server did not accept the user name, password or key',
    })
  })

  it('says that there is no agent where that was to help', async () => {
    const server = await serve()
    await expect(tunnelTo(server, { password: undefined, usesAgent: true }).forward(NODE, 5000)).rejects.toMatchObject({
      detail:
        'the SSH server did not accept the user name, password or key; no SSH agent is running (SSH_AUTH_SOCK is not set)',
    })
  })

  it('goes by key before the password is told', async () => {
    const own = keyPair('ed25519')
    const server = await serve({
      login: (context) =>
        context.method === 'publickey' && context.key.data.equals(own.publicBlob)
          ? context.accept()
          : ways(context, 'publickey', 'password'),
    })
    expect(await echoed(tunnelTo(server, { privateKey: own.secret }))).toBe('PING')
    expect(server.heard).not.toContain('password')
  })

  it('gives the password to the one hidden prompt, once, and to no second factor', async () => {
    const told: string[][] = []
    const prompting = (
      prompts: readonly { prompt: string; echo: boolean }[],
      isRight: (answers: readonly string[]) => boolean,
    ): Partial<SshRules> => ({
      login: (context) => {
        if (context.method !== 'keyboard-interactive') return ways(context, 'keyboard-interactive')
        context.prompt([...prompts], (answers) => {
          told.push([...answers])
          if (isRight(answers)) context.accept()
          else ways(context, 'keyboard-interactive')
        })
      },
    })
    expect(
      await echoed(
        tunnelTo(
          await serve(
            prompting(
              [
                { prompt: 'Name: ', echo: true },
                { prompt: 'Password: ', echo: false },
              ],
              ([, word]) => word === 'sesame',
            ),
          ),
        ),
      ),
    ).toBe('PING')
    const twoFactors = await serve(
      prompting(
        [
          { prompt: 'Password: ', echo: false },
          { prompt: 'Code: ', echo: false },
        ],
        () => false,
      ),
    )
    await expect(tunnelTo(twoFactors).forward(NODE, 5000)).rejects.toMatchObject({ reason: 'tunnel' })
    expect(told).toEqual([
      ['', 'sesame'],
      ['', ''],
    ])
  })

  it.each([
    ['no key at all', undefined, 'the SSH key file contains no readable private key'],
    [
      '-----BEGIN PRIVATE KEY-----\nxx\n-----END PRIVATE KEY-----',
      undefined,
      'the SSH key file contains no readable private key',
    ],
    [
      '-----BEGIN ENCRYPTED PRIVATE KEY-----\nxx\n-----END ENCRYPTED PRIVATE KEY-----',
      'x',
      'the passphrase of the SSH key is missing or wrong',
    ],
  ])('is not tried with a key that cannot be read: %s', async (privateKey, passphrase, detail) => {
    await expect(tunnelTo(await serve(), { privateKey, passphrase }).forward(NODE, 5000)).rejects.toMatchObject({
      reason: 'tunnel',
      detail,
    })
  })
})

describe('the order of ways to log in', () => {
  function tried(
    ways: readonly LoginWay[],
    ...answers: (readonly [readonly string[] | null, boolean | null])[]
  ): unknown[] {
    const order = new LoginOrder(ways)
    return answers.map(([left, isPartial]) => order.next(left, isPartial))
  }
  const all = ['publickey', 'password', 'keyboard-interactive']

  it('is ours, as far as the server takes them, each once', () => {
    expect(
      tried(
        ['publickey', 'agent', 'password'],
        [null, null],
        [all, false],
        [all, false],
        [['password'], false],
        [all, false],
      ),
    ).toEqual(['none', 'publickey', 'agent', 'password', false])
    expect(tried(['publickey', 'password'], [['password'], false], [['publickey'], false])).toEqual([
      'password',
      'publickey',
    ])
  })

  it('begins anew after a step that was accepted, without that', () => {
    expect(
      tried(['publickey', 'password'], [all, false], [all, false], [['publickey'], true], [['password'], true]),
    ).toEqual(['publickey', 'password', 'publickey', false])
    expect(tried(['password'], [all, true])).toEqual(['password'])
  })
})
