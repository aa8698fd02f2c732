import { createHash } from 'node:crypto'
import { type Deployment, type Login, type Server, valueOf } from '../deployment.ts'
import type { ReviewCode } from '../review-data.ts'
import { filled, isUnknown } from '../unknown.ts'

export const NO_LOGIN: Login = { user: undefined, password: undefined }

/** Whether a server lets this login in; undefined if the files don't tell. The rights of ACL users are not looked at. */
export function accepts(server: Server, { user = 'default', password }: Login): boolean | undefined {
  if (server.users === undefined || !server.isWhole || isUnknown(user)) return undefined
  const required = valueOf(server, 'requirepass')
  const rules = server.users.findLast(([name]) => name === user)?.slice(1) ?? (user === 'default' ? ['on', required === undefined ? 'nopass' : `>${required}`] : [])
  if (rules.findLast((rule) => rule === 'on' || rule === 'off') !== 'on') return server.users.flat().some((rule) => /^⟦/.test(rule)) ? undefined : false
  // `requirepass` is applied after the lines of users. A password that nobody asks for is an error to the server.
  const secrets = user === 'default' && required !== undefined ? [`>${required}`, ...rules.filter((rule) => rule !== 'nopass')] : rules
  if (secrets.includes('nopass')) return password === undefined || user !== 'default' || (isUnknown(password) ? undefined : false)
  if (password === undefined) return false
  if (secrets.some((secret) => filled(secret) === filled(`>${password}`)) || secrets.includes(`#${createHash('sha256').update(password).digest('hex')}`)) return true
  return isUnknown(password) || secrets.some(isUnknown) ? undefined : false
}

export function replicaLogin(server: Server): Login {
  return { user: valueOf(server, 'masteruser'), password: valueOf(server, 'masterauth') }
}

/** Reports a login that a server refuses, or of which that is not known. @param setting where the login is set */
export function checkLogin({ findings }: Deployment, name: string, login: Login, server: Server, setting: string, code: ReviewCode = 'wrong-password'): void {
  const isAccepted = accepts(server, login)
  if (isAccepted === undefined && server.isWhole) findings.addUnknown(name, setting)
  if (isAccepted !== false) return
  if (code === 'wrong-password' && setting === 'masterauth' && login.password === undefined) findings.add('no-masterauth', [name])
  else findings.add(code, [name], code === 'wrong-password' ? setting : '')
}
