/** What decides a replica's login, as far as it is known. Passwords may be hashed, if all are in the same way. */
export interface LoginFacts {
  readonly config?: ReadonlyMap<string, string> | undefined
  /** By user, separated by spaces, as are the passwords. */
  readonly users?: ReadonlyMap<string, string> | undefined
  readonly passwords?: ReadonlyMap<string, string> | undefined
}

/** Why a node cannot log in to replicate. `refused`: a log or a counter shows that it can't, but not why. */
export type LoginFault = 'no-password' | 'wrong-password' | 'needless-password' | 'no-user' | 'no-rights' | 'refused'

/** SYNC, PSYNC and REPLCONF are in the same categories. */
const CATEGORIES = ['@all', '@admin', '@slow', '@dangerous']

export function loginUserOf({ config }: LoginFacts): string {
  return config?.get('masteruser') || 'default'
}

/** Valkey's second channel asks for the snapshot with SYNC. */
export function syncCommandsAt({ config }: LoginFacts): string[] {
  return ['psync', 'replconf', ...(config?.get('dual-channel-replication-enabled') === 'yes' ? ['sync'] : [])]
}

/** What would happen if this replica connected now. */
export function loginOutcome({
  replica,
  primary,
}: Record<'replica' | 'primary', LoginFacts>): LoginFault | 'accepted' | 'unknown' {
  const password = replica.config?.get('masterauth')
  const usesCertificates = (primary.config?.get('tls-auth-clients-user') ?? 'off') !== 'off'
  if (password === undefined || usesCertificates) return 'unknown'
  // Without masterauth a replica sends no AUTH, whatever masteruser says.
  const user = userAt(primary, password === '' ? 'default' : loginUserOf(replica))
  if (user === undefined) return 'unknown'
  const isOpen = user.rules.includes('nopass')
  if (!user.rules.includes('on')) return 'no-user'
  if (isOpen && password !== '' && !replica.config?.get('masteruser')) return 'needless-password'
  if (!isOpen && password === '') return 'no-password'
  if (!isOpen && user.passwords?.includes(password) === false) return 'wrong-password'
  if (syncCommandsAt(primary).every((command) => mayRun(user.rules, command))) return 'accepted'
  return password === '' || loginUserOf(replica) === 'default' ? 'no-user' : 'no-rights'
}

/** An empty `requirepass` proves nothing, since ACLs can give the default user a password. */
function userAt(
  { users, passwords, config }: LoginFacts,
  name: string,
): { rules: string[]; passwords: string[] | undefined } | undefined {
  if (users !== undefined)
    return { rules: users.get(name)?.split(' ') ?? [], passwords: passwords?.get(name)?.split(' ') }
  const required = config?.get('requirepass')
  return name === 'default' && required ? { rules: ['on', '+@all'], passwords: [required] } : undefined
}

/** The last rule that covers a command decides. Selectors are assumed to allow it. */
function mayRun(rules: readonly string[], command: string): boolean {
  const last = rules.findLast((rule) => /^[+-]/.test(rule) && [command, ...CATEGORIES].includes(rule.slice(1)))
  return last?.startsWith('+') === true || rules.some((rule) => rule.startsWith('('))
}
