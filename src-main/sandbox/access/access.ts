import { randomBytes } from 'node:crypto'
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { Bytes } from '../../shared/bytes.ts'
import type { Credentials } from '../../client/credentials.ts'
import type { Message } from '../../shared/message.ts'
import { sandboxMessages } from '../messages.ts'
import { SandboxRefusal } from '../refusal.ts'
import { provideCertificates } from './tls-files.ts'
import { OWN_USER, readUsers, userNames } from './users.ts'

/** Apart from the sandbox's description, which is printed and shown. */
const ACCESS_FILE = 'access.json'

export interface AccessOptions {
  /** The nodes speak only TLS, to clients and to each other, with certificates of an authority that is made for this sandbox. */
  readonly tls?: boolean | undefined
  /** The password of the default user, and of the sentinels. */
  readonly password?: string | undefined
  /** Path of an ACL file, with lines like `user app on >secret ~app:* +@all`. Every node gets these users. Not with sentinels. */
  readonly acl?: string | undefined
}

/** What the nodes of a sandbox ask of those who connect. Must never be logged or sent in an event. */
export interface SandboxAccess {
  readonly tls: boolean
  readonly password?: string | undefined
  readonly users?: { readonly lines: readonly Bytes[]; readonly ownPassword: string } | undefined
}

export const OPEN_ACCESS: SandboxAccess = { tls: false }

export function isOpen({ tls, password, users }: SandboxAccess): boolean {
  return !tls && password === undefined && users === undefined
}

/** How the sandbox and its replicas log in. */
export function ownCredentials({ password, users }: SandboxAccess): Credentials {
  return users === undefined ? { password } : { username: OWN_USER, password: users.ownPassword }
}

/** What the sandbox in that folder was started with. @throws SandboxRefusal NODE_FAILED if its file is damaged */
export function accessIn(sandboxPath: string): SandboxAccess {
  const path = join(sandboxPath, ACCESS_FILE)
  if (!existsSync(path)) return OPEN_ACCESS
  try {
    return JSON.parse(readFileSync(path, 'utf8')) as SandboxAccess
  } catch {
    // The parser's message would quote the file.
    throw new SandboxRefusal('NODE_FAILED', sandboxMessages.unreadable(path))
  }
}

/**
 * Settles the access to a sandbox that is about to start, and writes its files. On kept data it is as it was.
 * @throws SandboxRefusal BAD_OPTIONS; NAME_TAKEN if the options ask for something else than the kept data have
 */
export async function prepareAccess(
  options: AccessOptions,
  { name, path, isKept }: { readonly name: string; readonly path: string; readonly isKept: boolean },
): Promise<SandboxAccess> {
  const asked = accessOf(options)
  const access = isKept ? accessIn(path) : asked
  const difference = differenceOf(options, asked, access)
  if (difference !== undefined)
    throw new SandboxRefusal('NAME_TAKEN', sandboxMessages.keptWithOtherAccess(name, difference))
  if (!isKept && !isOpen(access)) {
    writeFileSync(join(path, `${ACCESS_FILE}.new`), JSON.stringify(access), { mode: 0o600 })
    renameSync(join(path, `${ACCESS_FILE}.new`), join(path, ACCESS_FILE))
  }
  if (access.tls) await provideCertificates(path)
  return access
}

function accessOf({ tls = false, password, acl }: AccessOptions): SandboxAccess {
  if (typeof tls !== 'boolean')
    throw new SandboxRefusal('BAD_OPTIONS', 'tls is true or false: a sandbox makes its own certificates')
  if (password !== undefined && (typeof password !== 'string' || password === ''))
    throw new SandboxRefusal('BAD_OPTIONS', sandboxMessages.emptyPassword)
  if (acl === undefined) return { tls, password }
  const lines = readUsers(String(acl))
  if (password !== undefined && userNames(lines).includes('default'))
    throw new SandboxRefusal(
      'BAD_OPTIONS',
      `the password is for the user "default", whom ${acl} describes, too; leave out one of the two`,
    )
  return { tls, password, users: { lines, ownPassword: randomBytes(24).toString('hex') } }
}

function differenceOf(
  { tls }: AccessOptions,
  { password, users }: SandboxAccess,
  kept: SandboxAccess,
): Message | undefined {
  if (tls !== undefined && tls !== kept.tls) return kept.tls ? sandboxMessages.withTls : sandboxMessages.withoutTls
  if (password !== undefined && password !== kept.password)
    return kept.password === undefined ? sandboxMessages.withoutPassword : sandboxMessages.withOtherPassword
  if (users === undefined || isDeepStrictEqual(users.lines.filter(Boolean), kept.users?.lines.filter(Boolean)))
    return undefined
  return kept.users === undefined ? sandboxMessages.withoutAcl : sandboxMessages.withOtherUsers
}
