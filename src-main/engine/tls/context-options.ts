import { constants } from 'node:crypto'
import { resolve } from 'node:path'
import { DEFAULT_CIPHERS, type SecureContextOptions } from 'node:tls'
import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { Config } from '../config/config.ts'
import type { ConfigFiles } from '../ports/config-files.ts'
import { textFromBytes } from '../../shared/text.ts'

/** Each version, and the option of OpenSSL that turns it off. */
const VERSIONS = [
  ['TLSv1', constants.SSL_OP_NO_TLSv1],
  ['TLSv1.1', constants.SSL_OP_NO_TLSv1_1],
  ['TLSv1.2', constants.SSL_OP_NO_TLSv1_2],
  ['TLSv1.3', constants.SSL_OP_NO_TLSv1_3],
] as const
const USUAL_VERSIONS = 'TLSv1.2 TLSv1.3'

/**
 * Certificates, keys and rules for TLS, as the `tls-…` settings name them (tls.c, tlsConfigure).
 * @param side as a client, a node may have another certificate (`tls-client-cert-file`); without it, both sides use that of the server
 * @throws Error if a file can't be read or a setting makes no sense
 */
export function contextOptions(config: Config, files: ConfigFiles, side: 'client' | 'server'): SecureContextOptions {
  const own = side === 'client' && config.get('tls-client-cert-file') !== '' ? 'tls-client' : 'tls'
  const contentOf = (name: string): Bytes | undefined => load(config, name, (path) => files.readFile(path))
  const passphrase = config.get(`${own}-key-file-pass`)
  return {
    cert: contentOf(`${own}-cert-file`),
    key: contentOf(`${own}-key-file`),
    passphrase: passphrase === '' ? undefined : textFromBytes(passphrase),
    ca: authorities(config, files),
    dhparam: contentOf('tls-dh-params-file'),
    ciphers: ciphers(config),
    honorCipherOrder: config.boolean('tls-prefer-server-ciphers'),
    sessionTimeout: config.integer('tls-session-cache-timeout'),
    minVersion: 'TLSv1',
    secureOptions:
      versionsTurnedOff(config.get('tls-protocols') || USUAL_VERSIONS) |
      (config.boolean('tls-session-caching') ? 0 : constants.SSL_OP_NO_TICKET),
  }
}

/** Who may have signed the peer's certificate; undefined if the settings name nobody. */
function authorities(config: Config, files: ConfigFiles): Bytes[] | undefined {
  const inFile = load(config, 'tls-ca-cert-file', (path) => withCertificates([files.readFile(path)]))
  const inFolder = load(config, 'tls-ca-cert-dir', (path) => withCertificates(files.readFolder?.(path) ?? []))
  return (inFile ?? inFolder) && [...(inFile ?? []), ...(inFolder ?? [])]
}

function withCertificates(contents: readonly Bytes[]): Bytes[] {
  const found = contents.filter((content) => content.includes('CERTIFICATE-----'))
  if (found.length === 0) throw new Error('no certificate found')
  return found
}

/** Reads what a setting names; undefined if it is not set. A relative path starts at `dir`, or else where the node was started. */
function load<T>(config: Config, name: string, read: (path: Bytes) => T): T | undefined {
  const path = config.get(name)
  if (path === '') return undefined
  let failure: unknown
  for (const place of new Set([resolve(config.get('dir'), path), path])) {
    try {
      return read(place)
    } catch (error) {
      failure ??= error
    }
  }
  throw new Error(`Failed to load ${name} ${path}: ${failure instanceof Error ? failure.message : String(failure)}`)
}

/** Node.js has one list for the suites of TLS 1.3 and the older ciphers. A kind that is missing there would turn its versions off. */
function ciphers(config: Config): string | undefined {
  const [suites, older] = [config.get('tls-ciphersuites'), config.get('tls-ciphers')]
  if (suites === '' && older === '') return undefined
  const usual = (isSuite: boolean): string =>
    DEFAULT_CIPHERS.split(':')
      .filter((name) => name.startsWith('TLS_') === isSuite)
      .join(':')
  return `${suites || usual(true)}:${older || usual(false)}`
}

function versionsTurnedOff(protocols: Bytes): number {
  const named = new Set(asciiLower(protocols).split(' '))
  const others = VERSIONS.filter(([version]) => !named.has(asciiLower(version)))
  if (others.length + named.size !== VERSIONS.length)
    throw new Error(
      "Invalid tls-protocols specified. Use a combination of 'TLSv1', 'TLSv1.1', 'TLSv1.2' and 'TLSv1.3'.",
    )
  return others.reduce((all, [, option]) => all | option, 0)
}
