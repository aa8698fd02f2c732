import { X509Certificate } from 'node:crypto'
import tls, { type SecureContext } from 'node:tls'
import type { TlsSettings } from '../credentials.ts'

/** Cached, since loading hundreds of CA certificates takes a while and a cluster's nodes are dialled again and again. */
const contexts = new WeakMap<TlsSettings, SecureContext>()

/** The certificates and keys for a connection. @throws Error with OpenSSL's code */
export function tlsContext(settings: TlsSettings): SecureContext {
  const known = contexts.get(settings)
  if (known !== undefined) return known
  const { ca, cert, key, passphrase, ciphers, rejectUnauthorized } = settings
  const authorities = ca !== undefined ? inPem(ca) : rejectUnauthorized === false ? undefined : authoritiesOfSystem()
  const context = tls.createSecureContext({
    ca: authorities,
    cert: cert === undefined ? undefined : inPem(cert),
    key,
    passphrase,
    ciphers,
  })
  contexts.set(settings, context)
  return context
}

let found: string[] | undefined

/** The CAs of Node and of the system. A company's own CA is only in the system's list, where redis-cli finds it too. */
function authoritiesOfSystem(): string[] {
  return (found ??= [...new Set([...tls.getCACertificates('default'), ...tls.getCACertificates('system')])])
}

/** Converts a certificate to PEM if needed. Windows saves them in binary (DER), which OpenSSL ignores without an error. */
function inPem(file: string | Buffer): string | Buffer {
  if (/-----BEGIN [A-Z0-9 ]*CERTIFICATE-----/.test(file.toString('latin1'))) return file
  try {
    return new X509Certificate(file).toString()
  } catch {
    throw Object.assign(new Error('no certificate'), { code: 'ERR_OSSL_PEM_NO_START_LINE' })
  }
}
