import type { AddressInfo } from 'node:net'
import ssh2, { type AuthContext, type Connection, type Server, type ServerChannel } from 'ssh2'
import { fingerprintOf } from '../../../../src-main/client/transport/ssh-tunnel.ts'

const { utils } = ssh2

export interface KeyPair {
  /** As OpenSSH writes it. */
  readonly secret: string
  readonly fingerprint: string
  readonly publicBlob: Buffer
}

export function keyPair(kind: 'ed25519' | 'ecdsa', passphrase?: string): KeyPair {
  const locked = passphrase === undefined ? undefined : { passphrase, cipher: 'aes256-cbc', rounds: 1 }
  const keys =
    kind === 'ecdsa'
      ? utils.generateKeyPairSync('ecdsa', { bits: 256, ...locked })
      : utils.generateKeyPairSync('ed25519', locked)
  // About one in 400 of the Ed25519 keys that ssh2 generates is malformed.
  if (utils.parseKey(keys.private, passphrase) instanceof Error) return keyPair(kind, passphrase)
  const publicBlob = publicBlobOf(keys.private, passphrase)
  return { secret: keys.private, fingerprint: fingerprintOf(publicBlob), publicBlob }
}

/** The public half of a private key, as it goes over the wire. */
export function publicBlobOf(secret: string | Buffer, passphrase?: string): Buffer {
  const parsed = utils.parseKey(secret, passphrase)
  if (parsed instanceof Error) throw parsed
  return parsed.getPublicSSH()
}

export interface SshRules {
  readonly hostKeys: readonly KeyPair[]
  readonly login: (context: AuthContext) => void
  /** Asked to reach an address. Unless told otherwise it repeats what it hears. */
  readonly forward?: 'forbidden' | ((accept: () => ServerChannel, reject: () => void) => void)
}

/** An SSH server in this process, on a port of its own. */
export class SshInProcess {
  /** What was asked for: ways to log in, and addresses to reach. */
  readonly heard: string[] = []
  private readonly server: Server
  private readonly clients = new Set<Connection>()

  private constructor(rules: SshRules) {
    this.server = new ssh2.Server({ hostKeys: rules.hostKeys.map(({ secret }) => secret) }, (client) => {
      this.clients.add(client)
      client.on('error', () => undefined)
      client.on('authentication', (context) => {
        this.heard.push(context.method)
        rules.login(context)
      })
      if (rules.forward === 'forbidden') return
      client.on('tcpip', (accept, reject, { destIP, destPort }) => {
        this.heard.push(`${destIP}:${destPort}`)
        const echo = (): void =>
          void accept().on('data', function (this: ServerChannel, data: Buffer) {
            this.write(data)
          })
        if (typeof rules.forward !== 'function') echo()
        else rules.forward(accept, reject)
      })
    })
  }

  static async start(rules: SshRules): Promise<SshInProcess> {
    const ssh = new SshInProcess(rules)
    await new Promise<void>((resolve) => ssh.server.listen(0, '127.0.0.1', resolve))
    return ssh
  }

  get port(): number {
    return (this.server.address() as AddressInfo).port
  }

  /** Ends all connections; new ones are taken. */
  hangUp(): void {
    for (const client of this.clients) client.end()
    this.clients.clear()
  }

  async stop(): Promise<void> {
    const closed = new Promise<void>((resolve) => this.server.close(() => resolve()))
    this.hangUp()
    await closed
  }
}
