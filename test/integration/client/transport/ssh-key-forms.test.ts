import { generateKeyPairSync, type KeyObject } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { readableBySsh2 } from '../../../../src-main/client/transport/ssh-private-key.ts'
import { keyPair, publicBlobOf } from './ssh-in-process.ts'

const KEYS: readonly (readonly [string, KeyObject])[] = [
  ['Ed25519', generateKeyPairSync('ed25519').privateKey],
  ['ECDSA', generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey],
  ['RSA', generateKeyPairSync('rsa', { modulusLength: 1024 }).privateKey],
]
const partOf = (key: KeyObject): Buffer => {
  const { x, n } = key.export({ format: 'jwk' })
  return Buffer.from((x ?? n)!, 'base64url')
}

describe('a private key as OpenSSL writes it', () => {
  it.each(KEYS)('is read for SSH, with a passphrase and without (%s)', (_, key) => {
    const plain = key.export({ type: 'pkcs8', format: 'pem' })
    const locked = key.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: 'dolmen' })
    for (const form of [readableBySsh2(plain, undefined), readableBySsh2(Buffer.from(locked), 'dolmen')])
      expect(publicBlobOf(form).includes(partOf(key))).toBe(true)
    expect(() => readableBySsh2(locked, undefined)).toThrow('the passphrase of the SSH key is missing or wrong')
  })

  it('is refused where SSH has no such keys', () => {
    const pem = generateKeyPairSync('x25519').privateKey.export({ type: 'pkcs8', format: 'pem' })
    expect(() => readableBySsh2(pem, undefined)).toThrow('SSH does not support this type of key (x25519)')
  })

  it('stays as it is in the forms of SSH itself', () => {
    const { secret } = keyPair('ed25519')
    expect([readableBySsh2(secret, undefined), readableBySsh2('anything', undefined)]).toEqual([secret, 'anything'])
  })
})
