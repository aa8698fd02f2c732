import type { LoginFacts } from './login.ts'

/** How much a client may do without a password. */
const ACCESS = { none: 0, someCommands: 1, someKeys: 2, allKeys: 3 }

export interface AccessFacts extends LoginFacts {
  /** What a try has shown, where the users are not known. */
  readonly answersWithoutLogin?: boolean | undefined
}

/** Whether a client without a password, or without a certificate, could do more at the first server than at the second. */
export function isMoreOpen(one: AccessFacts, other: AccessFacts): boolean {
  if (needsCertificate(other) === true && needsCertificate(one) === false) return true
  return (accessOf(one) ?? ACCESS.none) > (accessOf(other) ?? ACCESS.allKeys) || hasWiderUser(one, other)
}

/** Any user with `nopass` is open to all who know its name. */
function hasWiderUser(one: AccessFacts, other: AccessFacts): boolean {
  const openUsers = ({ users }: AccessFacts): string[][] =>
    [...(users?.values() ?? [])].map((rules) => rules.split(' ')).filter((rules) => accessBy(rules) > ACCESS.none)
  if (other.users === undefined) return false
  return openUsers(one).some(
    (own) => accessBy(own) >= ACCESS.someKeys && !openUsers(other).some((rules) => grantsAll(rules, own)),
  )
}

/** It goes by the words of the grants and databases, and does not compare denials. */
function grantsAll(rules: readonly string[], others: readonly string[]): boolean {
  const granted = databasesIn(rules)
  if (granted && !databasesIn(others)?.every((db) => granted.includes(db))) return false
  return others
    .filter((rule) => /^[+~%]/.test(rule))
    .every((rule) => rules.includes(rule) || rules.includes(rule.startsWith('+') ? '+@all' : '~*'))
}

/** Undefined for all of them. */
function databasesIn(rules: readonly string[]): string[] | undefined {
  return rules.includes('resetdbs')
    ? []
    : rules
        .find((rule) => rule.startsWith('db='))
        ?.slice('db='.length)
        .split(',')
}

function needsCertificate({ config }: AccessFacts): boolean | undefined {
  return config?.has('port') ? config.get('port') === '0' && config.get('tls-auth-clients') === 'yes' : undefined
}

function accessOf({ users, config, answersWithoutLogin }: AccessFacts): number | undefined {
  if (users !== undefined) return accessBy(users.get('default')?.split(' ') ?? [])
  if (answersWithoutLogin === undefined && !config?.has('requirepass')) return undefined
  return (answersWithoutLogin ?? config?.get('requirepass') === '') ? ACCESS.allKeys : ACCESS.none
}

function accessBy(rules: readonly string[]): number {
  const has = (pattern: RegExp): boolean => rules.some((rule) => pattern.test(rule))
  if (!has(/^on$/) || !has(/^nopass$/) || !has(/^\(?\+/)) return ACCESS.none
  if (!has(/^\(?(~|%R)/)) return ACCESS.someCommands
  return has(/^(%R)?~\*$/) && has(/^\+@(all|read)$/) && !has(/^-@read$/) ? ACCESS.allKeys : ACCESS.someKeys
}
