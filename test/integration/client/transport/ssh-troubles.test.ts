import { createServer, type AddressInfo, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { AuthContext, ServerChannel } from 'ssh2'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { SshTunnel, type TunnelSettings } from '../../../../src-main/client/transport/ssh-tunnel.ts'
import { nodeAt } from '../../../unit/client/memory-nodes.ts'
import { keyPair, SshInProcess, type SshRules } from './ssh-in-process.ts'

const HOST_KEY = keyPair('ed25519')
const NODE = nodeAt(6379)
const ends: (() => unknown)[] = []
afterEach(async () => {
  vi.useRealTimers()
  for (const end of ends.splice(0).toReversed()) await end()
})

async function tunnelTo(rules: Partial<SshRules>, settings: Partial<TunnelSettings> = {}): Promise<SshTunnel> {
  const server = await SshInProcess.start({ hostKeys: [HOST_KEY], login: (context) => context.accept(), ...rules })
  const tunnel = new SshTunnel({
    host: '127.0.0.1',
    port: server.port,
    username: 'me',
    hostKey: HOST_KEY.fingerprint,
    ...settings,
  })
  ends.push(
    () => server.stop(),
    () => tunnel.close(),
  )
  return tunnel
}
const byKey =
  (own: Buffer) =>
  (context: AuthContext): void =>
    context.method === 'publickey' && context.key.data.equals(own) ? context.accept() : context.reject(['publickey'])

describe('logging in to an SSH server', () => {
  it('says that a new password is due', async () => {
    const tunnel = await tunnelTo(
      {
        login: (context) =>
          context.method === 'password'
            ? context.requestChange('New password: ', () => undefined)
            : context.reject(['password']),
      },
      { password: 'old' },
    )
    await expect(tunnel.forward(NODE, 5000)).rejects.toMatchObject({
      reason: 'tunnel',
      detail: 'the SSH server wants a new password for me first; log in there once with ssh',
    })
  })

  it('says what is wrong with the agent', async () => {
    const tunnel = await tunnelTo(
      { login: (context) => context.reject(['publickey']) },
      { usesAgent: true, agentSocket: join(tmpdir(), 'slotscope-no-agent.sock') },
    )
    await expect(tunnel.forward(NODE, 5000)).rejects.toMatchObject({
      detail:
        'the SSH server did not accept the user name, password or key; the SSH agent failed (Failed to connect to agent)',
    })
  })

  it('opens a key with its passphrase, and says so without it', async () => {
    const { secret: privateKey, publicBlob } = keyPair('ed25519', 'dolmen')
    const login = byKey(publicBlob)
    const reached = await (await tunnelTo({ login }, { privateKey, passphrase: 'dolmen' })).forward(NODE, 5000)
    expect(reached.destroyed).toBe(false)
    for (const passphrase of [undefined, 'menhir'])
      await expect((await tunnelTo({ login }, { privateKey, passphrase })).forward(NODE, 5000)).rejects.toMatchObject({
        reason: 'tunnel',
      })
    await expect((await tunnelTo({ login }, { privateKey })).forward(NODE, 5000)).rejects.toMatchObject({
      detail: 'the passphrase of the SSH key is missing or wrong',
    })
  })

  it('is given up after ten seconds with a server that says nothing, however short the time for a node is', async () => {
    const sockets: Socket[] = []
    const heard = Promise.withResolvers<void>()
    const silent = createServer((socket) =>
      sockets.push(socket.on('error', () => undefined).on('data', () => heard.resolve())),
    )
    await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve))
    ends.push(
      () => silent.close(),
      () => sockets.forEach((socket) => socket.destroy()),
    )
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    const tunnel = new SshTunnel({
      host: '127.0.0.1',
      port: (silent.address() as AddressInfo).port,
      username: 'me',
      hostKey: 'SHA256:x',
    })
    let failure: unknown
    const trying = tunnel.forward(NODE, 50).catch((error: unknown) => (failure = error))
    await heard.promise
    vi.advanceTimersByTime(9999)
    await new Promise(setImmediate)
    expect(failure).toBeUndefined()
    vi.advanceTimersByTime(1)
    await trying
    expect(failure).toMatchObject({ reason: 'tunnel', detail: 'no SSH server answered in time' })
  })
})

describe('a way to a node that opens too late', () => {
  it('is closed again', async () => {
    const asked = Promise.withResolvers<() => ServerChannel>()
    const tunnel = await tunnelTo({ forward: (accept) => asked.resolve(accept) })
    await expect(tunnel.forward(NODE, 200)).rejects.toMatchObject({ reason: 'timeout' })
    const channel = (await asked.promise)()
    const closed = new Promise((resolve) => channel.once('close', () => resolve('closed')))
    channel.resume()
    expect(await closed).toBe('closed')
  })
})
