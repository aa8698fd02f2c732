import type { Bytes } from '../shared/bytes.ts'
import { bytesFromText, textFromBytes } from '../shared/text.ts'

/** How to log in to a node. Must never be logged or sent in an event. */
export interface Credentials {
  readonly username?: string | undefined
  readonly password?: string | undefined
}

/** Contents of the TLS files, not their paths. Where `true` is allowed instead, it means the CAs of Node and of the system. */
export interface TlsSettings {
  readonly ca?: string | Buffer | undefined
  readonly cert?: string | Buffer | undefined
  readonly key?: string | Buffer | undefined
  /** The passphrase of `key`. */
  readonly passphrase?: string | undefined
  readonly servername?: string | undefined
  /** OpenSSL's names of ciphers and of TLS 1.3 suites, separated by colons. */
  readonly ciphers?: string | undefined
  readonly rejectUnauthorized?: boolean | undefined
}

/** Undefined if there is nothing to log in with. A user always logs in, with an empty password if there is none: else `default` would do its work. */
export function givenCredentials(username: string | undefined, password: string | undefined): Credentials | undefined {
  return password === undefined && !username ? undefined : { username, password: password ?? '' }
}

/** The AUTH command for these credentials; undefined if there is no password. */
export function authCommand(credentials: Credentials | undefined): Bytes[] | undefined {
  if (credentials?.password === undefined) return undefined
  const password = bytesFromText(credentials.password)
  return credentials.username === undefined
    ? ['AUTH', password]
    : ['AUTH', bytesFromText(credentials.username), password]
}

/** The credentials in an AUTH command. */
export function credentialsOf([, second = '', third]: readonly Bytes[]): Credentials {
  return third === undefined
    ? { password: textFromBytes(second) }
    : { username: textFromBytes(second), password: textFromBytes(third) }
}

/** The password that redis-cli or valkey-cli would take from the environment. */
export function passwordOfEnvironment(env: Readonly<Record<string, string | undefined>>): string | undefined {
  return env['REDISCLI_AUTH'] ?? env['VALKEYCLI_AUTH']
}
