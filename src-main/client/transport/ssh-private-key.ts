import { createPrivateKey, type KeyObject, type webcrypto } from 'node:crypto'
import { AppError } from '../../shared/error.ts'
import { clientMessages } from '../messages.ts'

/** PKCS#8, the format OpenSSL writes. ssh2 cannot read it, only the OpenSSH, PuTTY and older PEM formats. */
const PKCS8 = /-----BEGIN (ENCRYPTED )?PRIVATE KEY-----/

/** Converts a private key to a format that ssh2 can read, if needed. @throws Error with a message for the user */
export function readableBySsh2(privateKey: string | Buffer, passphrase: string | undefined): string | Buffer {
  if (!PKCS8.test(privateKey.toString('latin1'))) return privateKey
  const key = keyOf(privateKey, passphrase)
  if (key.asymmetricKeyType === 'rsa') return key.export({ type: 'pkcs1', format: 'pem' })
  if (key.asymmetricKeyType === 'ec') return key.export({ type: 'sec1', format: 'pem' })
  if (key.asymmetricKeyType === 'ed25519') return openSshPem(key.export({ format: 'jwk' }))
  throw new AppError(clientMessages.sshKeyUnsupported(key.asymmetricKeyType))
}

function keyOf(privateKey: string | Buffer, passphrase: string | undefined): KeyObject {
  try {
    return createPrivateKey({ key: privateKey, passphrase: passphrase ?? '' })
  } catch (error) {
    const isLocked = privateKey.toString('latin1').includes('BEGIN ENCRYPTED')
    throw new AppError(isLocked ? clientMessages.badSshPassphrase : clientMessages.badSshKey, { cause: error })
  }
}

/** An Ed25519 key as `ssh-keygen` writes it without a passphrase (PROTOCOL.key of OpenSSH). These keys have no older PEM format. */
function openSshPem({ x = '', d = '' }: webcrypto.JsonWebKey): string {
  const [publicPart, seed] = [Buffer.from(x, 'base64url'), Buffer.from(d, 'base64url')]
  const publicKey = Buffer.concat([field('ssh-ed25519'), field(publicPart)])
  const check = Buffer.alloc(8) // Two equal numbers, by which a reader can tell whether the passphrase was right.
  const secrets = Buffer.concat([check, publicKey, field(Buffer.concat([seed, publicPart])), field('')])
  const padding = Buffer.from(Array.from({ length: (8 - (secrets.length % 8)) % 8 }, (_, i) => i + 1))
  const count = Buffer.from([0, 0, 0, 1])
  const all = Buffer.concat([
    Buffer.from('openssh-key-v1\0'),
    field('none'),
    field('none'),
    field(''),
    count,
    field(publicKey),
    field(Buffer.concat([secrets, padding])),
  ])
  return `-----BEGIN OPENSSH PRIVATE KEY-----\n${all.toString('base64').replace(/.{70}/g, '$&\n')}\n-----END OPENSSH PRIVATE KEY-----\n`
}

/** A string in the SSH protocol (RFC 4251, 5): its length, then its bytes. */
function field(content: string | Buffer): Buffer {
  const bytes = Buffer.from(content)
  const length = Buffer.alloc(4)
  length.writeUInt32BE(bytes.length)
  return Buffer.concat([length, bytes])
}
