import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { quoted } from '../../shared/quoting/quoted.ts'
import { bytesFromText } from '../../shared/text.ts'
import type { Setting } from '../modes/mode.ts'
import { ownCredentials, type SandboxAccess } from './access.ts'
import { TLS_FILES, TLS_FOLDER } from './tls-files.ts'
import { allPowerfulUser, OWN_USER } from './users.ts'

/*
 * What a sandbox's access means for one node. Paths start at the node's folder, so that kept data can be moved.
 */

const USERS_FILE = 'users.acl'

/** Where the node listens, and how it reaches the others. `tls-cluster` is also what MIGRATE goes by. */
export function portSettings(port: number, { tls }: SandboxAccess): Setting[] {
  if (!tls) return [['port', String(port)]]
  const at = (name: string): string => `../${TLS_FOLDER}/${name}`
  return [
    ['port', '0'],
    ['tls-port', String(port)],
    ['tls-cluster', 'yes'],
    ['tls-replication', 'yes'],
    ['tls-auth-clients', 'optional'],
    ['tls-ca-cert-file', at(TLS_FILES.ca)],
    ['tls-cert-file', at(TLS_FILES.nodeCert)],
    ['tls-key-file', at(TLS_FILES.nodeKey)],
  ]
}

/** Who may log in to a server, and how it logs in to its primary. Only for files: everybody can read a command line. */
export function serverLogins(access: SandboxAccess): Setting[] {
  const { username, password } = ownCredentials(access)
  if (password === undefined) return []
  const word = quoted(bytesFromText(password))
  return username === undefined
    ? [
        ['requirepass', word],
        ['masterauth', word],
      ]
    : [
        ['aclfile', USERS_FILE],
        ['masteruser', username],
        ['masterauth', word],
      ]
}

/** Sentinels log in to each other with the password that they ask for themselves. */
export function sentinelLogins({ password }: SandboxAccess, primaryName: string): Setting[] {
  if (password === undefined) return []
  const word = quoted(bytesFromText(password))
  return [
    ['requirepass', word],
    ['sentinel', `auth-pass ${primaryName} ${word}`],
  ]
}

/** Gives a new node its own ACL file. From then on only ACL SAVE changes it. */
export function provideUsersFile(folder: string, { password, users }: SandboxAccess): void {
  const path = join(folder, USERS_FILE)
  if (users === undefined || existsSync(path)) return
  // With an ACL file, servers ignore `requirepass`.
  const lines = [
    ...users.lines,
    allPowerfulUser(OWN_USER, users.ownPassword),
    ...(password === undefined ? [] : [allPowerfulUser('default', password)]),
  ]
  writeFileSync(path, `${lines.join('\n')}\n`, { encoding: 'latin1', mode: 0o600 })
}
