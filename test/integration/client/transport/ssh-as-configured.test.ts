import { generateKeyPairSync, type KeyObject } from 'node:crypto'
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import ssh2, { type Connection, type Server } from 'ssh2'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { signaturesFor } from '../../../../src-main/client/transport/host-key-types.ts'
import { LoginOrder } from '../../../../src-main/client/transport/ssh-login.ts'
import { readableBySsh2 } from '../../../../src-main/client/transport/ssh-private-key.ts'
import { fingerprintOf, SshTunnel, type TunnelSettings } from '../../../../src-main/client/transport/ssh-tunnel.ts'
import { isMissing } from '../../../tools/support/program.ts'
import { startNodes, stopNodes, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { lacksPasswordLogins, SSHD, startSshServer, type SshServer } from '../../../tools/support/ssh-server.ts'
import { until } from '../../../tools/support/until.ts'

let nodes: TestNode[] = []
const folder = mkdtempSync(join(tmpdir(), 'slotscope-ssh-keys-'))
beforeAll(async () => {
  nodes = await startNodes('slotscope', 1)
})
afterAll(async () => {
  await stopNodes(nodes)
  rmSync(folder, { recursive: true, force: true })
})

/** 'reached', or why the node was not. */
async function reach(settings: TunnelSettings): Promise<string> {
  const tunnel = new SshTunnel(settings)
  try {
    const stream = await tunnel.forward({ host: '127.0.0.1', port: nodes[0]!.port }, 10_000)
    stream.destroy()
    return 'reached'
  } catch (error) {
    return String(error)
  } finally {
    tunnel.close()
  }
}

describe('the way to log in', () => {
  it('is what the server takes, and begins anew after a step it accepted', () => {
    const order = new LoginOrder(['publickey', 'agent', 'password', 'keyboard-interactive'])
    expect(order.next(null, null)).toBe('none')
    expect(order.next(['password'], false)).toBe('password')
    expect(order.next(['publickey', 'keyboard-interactive'], true)).toBe('publickey')
    expect(order.next(['publickey', 'keyboard-interactive'], false)).toBe('agent')
    expect(order.next(['keyboard-interactive'], true)).toBe('keyboard-interactive')
    expect(order.next(['keyboard-interactive'], false)).toBe(false)
  })

  it('asks for the known host key’s kind first', () => {
    expect(signaturesFor('ssh-rsa', new Set())[0]).toBe('rsa-sha2-512')
    expect(signaturesFor(undefined, new Set(['ssh-ed25519']))[0]).toBe('ecdsa-sha2-nistp256')
  })
})

describe.skipIf(lacksPasswordLogins('two-step logins'))('an SSH server that wants a key and a password', () => {
  let ssh: SshServer
  beforeAll(async () => {
    ssh = await startSshServer({ password: 'open sesame', isTwoStep: true })
  })
  afterAll(() => ssh?.stop())

  it('gets both, and refuses one alone', async () => {
    const { port, username, hostKey, keyFile } = ssh
    const at = { host: '127.0.0.1', port, username, hostKey }
    const privateKey = readFileSync(keyFile)
    expect(await reach({ ...at, privateKey, password: 'open sesame' })).toBe('reached')
    expect(await reach({ ...at, privateKey })).toContain('did not accept')
    expect(await reach({ ...at, password: 'open sesame' })).toContain('did not accept')
  })
})

describe.skipIf(isMissing(SSHD, 'keys of and for SSH servers'))('an SSH server', () => {
  let ssh: SshServer
  beforeAll(async () => {
    ssh = await startSshServer()
  })
  afterAll(() => ssh?.stop())
  const at = (): TunnelSettings => ({ host: '127.0.0.1', port: ssh.port, username: ssh.username, hostKey: ssh.hostKey })

  it('with several keys is known by any of them, and by no other', async () => {
    const privateKey = readFileSync(ssh.keyFile)
    expect(await reach({ ...at(), privateKey, hostKey: ssh.laterHostKey })).toBe('reached')
    expect(await reach({ ...at(), privateKey, hostKey: `SHA256:${'A'.repeat(43)}` })).toContain(
      `shows another key than before: ${ssh.hostKey}`,
    )
  })

  it.each([
    ['Ed25519', () => generateKeyPairSync('ed25519').privateKey],
    ['RSA', () => generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey],
    ['ECDSA', () => generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey],
  ])('takes a key of PKCS#8, locked or not: %s', async (_, make: () => KeyObject) => {
    const key = make()
    const plain = key.export({ type: 'pkcs8', format: 'pem' })
    const locked = key.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: 'dolmen' })
    const parsed = ssh2.utils.parseKey(readableBySsh2(plain, undefined))
    if (parsed instanceof Error) throw parsed
    appendFileSync(
      join(dirname(ssh.keyFile), 'authorized_keys'),
      `${parsed.type} ${parsed.getPublicSSH().toString('base64')}\n`,
    )
    expect(await reach({ ...at(), privateKey: plain })).toBe('reached')
    expect(await reach({ ...at(), privateKey: locked, passphrase: 'dolmen' })).toBe('reached')
    for (const passphrase of ['menhir', undefined])
      expect(await reach({ ...at(), privateKey: locked, passphrase })).toContain(
        'the passphrase of the SSH key is missing or wrong',
      )
  })
})

/** Does as `act` says with each connection. */
describe('an SSH server in trouble', () => {
  let server: Server
  let act: (client: Connection) => void = () => undefined
  let settings: TunnelSettings

  beforeAll(async () => {
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
    const hostKey = privateKey.export({ type: 'pkcs1', format: 'pem' }) as string
    writeFileSync(join(folder, 'host_key'), hostKey)
    server = new ssh2.Server({ hostKeys: [hostKey] }, (client) => {
      client.on('error', () => undefined) // Clients come and go.
      act(client)
    })
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    const parsed = ssh2.utils.parseKey(hostKey)
    if (parsed instanceof Error) throw parsed
    settings = {
      host: '127.0.0.1',
      port: (server.address() as AddressInfo).port,
      username: 'guest',
      password: 'old',
      hostKey: fingerprintOf(parsed.getPublicSSH()),
    }
  })
  afterAll(() => new Promise<void>((resolve) => server.close(() => resolve())))

  it('that wants a new password first says so', async () => {
    act = (client) =>
      client.on('authentication', (context) =>
        context.method === 'password'
          ? context.requestChange('Your password has expired.', () => undefined)
          : context.reject(['password']),
      )
    expect(await reach(settings)).toContain('wants a new password for guest first; log in there once with ssh')
  })

  it('that opens a channel too late has it closed', async () => {
    let isClosed = false
    act = (client) => {
      client.on('authentication', (context) => context.accept())
      client.on(
        'tcpip',
        (accept) =>
          void setTimeout(
            () =>
              accept()
                .on('close', () => (isClosed = true))
                .resume(),
            300,
          ),
      )
    }
    const tunnel = new SshTunnel(settings)
    await expect(tunnel.forward({ host: '127.0.0.1', port: 1 }, 100)).rejects.toThrow(
      'no answer through the SSH tunnel',
    )
    await until('the late channel is closed', () => isClosed, 5000)
    tunnel.close()
  })

  it('that lets in too late is left again', async () => {
    let isLeft = false
    act = (client) => {
      client.on('authentication', (context) => void setTimeout(() => context.accept(), 300))
      client.on('close', () => (isLeft = true))
    }
    const tunnel = new SshTunnel(settings)
    const asked = tunnel.forward({ host: '127.0.0.1', port: 1 }, 5000)
    tunnel.close()
    await expect(asked).rejects.toThrow('Connection closed')
    await until('the connection is left', () => isLeft, 5000)
  })
})
