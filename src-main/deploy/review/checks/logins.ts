import { createHash } from 'node:crypto'
import { asciiLower } from '../../../shared/ascii.ts'
import { isSyncUser } from '../../scripts/sync-user.ts'
import { type Deployment, type Login, type Server, valueOf } from '../deployment.ts'
import type { ReviewCode } from '../review-data.ts'
import { filled, isUnknown } from '../unknown.ts'

export const NO_LOGIN: Login = { user: undefined, password: undefined }

/** Whether a server lets this login in; undefined if the files don't tell. The rights of ACL users are not looked at. */
export function accepts(server: Server, { user = 'default', password }: Login): boolean | undefined {
  if (server.users === undefined || !server.isWhole || isUnknown(user)) return undefined
  const rules = rulesOf(server, server.users, user)
  if (
    rules.some((rule) => rule.startsWith('⟦')) ||
    server.users.some(([name = '']) => isUnknown(name) && rules.length === 0)
  )
    return undefined
  if (!isEnabled(rules)) return false
  const secrets = secretsOf(rules)
  // A password that nobody asks for is an error to the server.
  if (secrets.includes('nopass'))
    return password === undefined || user !== 'default' || (isUnknown(password) ? undefined : false)
  if (password === undefined) return false
  if (secrets.includes(hashed(password))) return true
  return isUnknown(password) || secrets.some(isUnknown) ? undefined : false
}

function isEnabled(rules: readonly string[]): boolean {
  return /^on$/i.test(rules.findLast((rule) => /^(on|off|reset)$/i.test(rule)) ?? '')
}

export function hasAllCommands(rules: readonly string[]): boolean {
  return /^(\+@all|allcommands)$/i.test(
    rules.findLast((rule) => /^(\+@all$|allcommands$|-|nocommands$|reset$)/i.test(rule)) ?? '',
  )
}

/** Where the user default gets its password; empty if that is `requirepass`. */
export function passwordPlace(server: Server): string {
  return valueOf(server, 'aclfile') !== undefined
    ? 'aclfile'
    : server.users?.some(([name]) => name === 'default') === true
      ? 'user default'
      : ''
}

/** Users are loaded after `requirepass`. A line for `default` replaces that password, and an ACL file does so even without one. */
function rulesOf(server: Server, users: readonly (readonly string[])[], user: string): readonly string[] {
  const required = valueOf(server, 'aclfile') === undefined ? valueOf(server, 'requirepass') : undefined
  return (
    users.findLast(([name]) => name === user)?.slice(1) ??
    (user === 'default' ? ['on', required === undefined ? 'nopass' : `>${required}`] : [])
  )
}

/** The hashes of the passwords that the rules leave, or `nopass`. */
function secretsOf(rules: readonly string[]): string[] {
  let secrets: string[] = []
  for (const rule of rules) {
    const secret = /^[<>]/.test(rule) ? hashed(rule.slice(1)) : rule.slice(1)
    if (/^(nopass|resetpass|reset)$/i.test(rule)) secrets = asciiLower(rule) === 'nopass' ? ['nopass'] : []
    else if (/^[>#]/.test(rule)) secrets = [...secrets.filter((each) => each !== 'nopass'), secret]
    else if (/^[<!]/.test(rule)) secrets = secrets.filter((each) => each !== secret)
  }
  return secrets
}

/** An unknown password stands for its own hash. */
function hashed(password: string): string {
  return isUnknown(password) ? filled(password) : createHash('sha256').update(password).digest('hex')
}

/** Reports the ways around a server's password. */
export function checkPasswords({ findings }: Deployment, server: Server): void {
  const [isOpen, password] = [accepts(server, NO_LOGIN), valueOf(server, 'requirepass')]
  if (isOpen === undefined && !findings.has('no-such-file', 'missing-mount'))
    findings.add('unknown-value', [server.name], valueOf(server, 'aclfile') === undefined ? 'user' : 'aclfile')
  if (password !== undefined && (isOpen === true || accepts(server, { user: undefined, password }) === false))
    findings.add('ignored-password', [server.name])
  for (const [user = '', ...rules] of isOpen === true ? [] : (server.users ?? [])) {
    if (user === 'default' || !rules.some((rule) => /^(\(?\+(?!ping$)|allcommands$|⟦)/i.test(rule))) continue
    const isLetIn = accepts(server, { user, password: undefined })
    if (isLetIn !== false) findings.add(isLetIn === true ? 'open-user' : 'unknown-value', [server.name], `user ${user}`)
  }
}

export function replicaLogin(server: Server): Login {
  return { user: valueOf(server, 'masteruser'), password: valueOf(server, 'masterauth') }
}

/** Reports a login that a server refuses, or of which that is not known. @param setting where the login is set */
export function checkLogin(
  { findings, isExport }: Deployment,
  name: string,
  login: Login,
  server: Server,
  setting: string,
  code: ReviewCode = 'wrong-password',
): void {
  // An export makes this user at run time, with the password of default or without one.
  const isAccepted =
    isExport && isSyncUser(login.user)
      ? accepts(server, NO_LOGIN) === true || accepts(server, { ...login, user: undefined })
      : accepts(server, login)
  if (isAccepted === undefined && server.isWhole) findings.addUnknown(name, setting)
  if (isAccepted !== false) return
  if (
    setting === 'masterauth' &&
    login.user === undefined &&
    !isEnabled(rulesOf(server, server.users ?? [], 'default'))
  )
    findings.add('no-masteruser', [name])
  else if (code === 'wrong-password' && setting === 'masterauth' && login.password === undefined)
    findings.add('no-masterauth', [name])
  else findings.add(code, [name], code === 'wrong-password' ? setting : '')
}
