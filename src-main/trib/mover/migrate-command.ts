import type { Bytes } from '../../shared/bytes.ts'
import { authCommand, type Credentials } from '../../client/credentials.ts'
import type { NodeAddress } from '../../shared/address.ts'

export interface MigrateRequest {
  readonly target: NodeAddress
  readonly keys: readonly Bytes[]
  readonly timeoutMs: number
  readonly db?: number | undefined
  readonly copy?: boolean | undefined
  readonly replace?: boolean | undefined
  /** How the source logs in at the target: AUTH (since 4.0.7), or AUTH2 with a user name (since 6.0). */
  readonly credentials?: Credentials | undefined
}

/** MIGRATE with KEYS (since 3.0.6), even for a single key, so that the command has the same form whatever the key looks like. */
export function migrateCommand({ target, keys, timeoutMs, db, copy, replace, credentials }: MigrateRequest): Bytes[] {
  const command = ['MIGRATE', target.host, String(target.port), '', String(db ?? 0), String(timeoutMs)]
  if (copy === true) command.push('COPY')
  if (replace === true) command.push('REPLACE')
  const [, ...secret] = authCommand(credentials) ?? []
  if (secret.length > 0) command.push(secret.length === 1 ? 'AUTH' : 'AUTH2', ...secret)
  return [...command, 'KEYS', ...keys]
}

/** MIGRATE keeps its connection, which stays logged in when the password changes. Then AUTH fails, and the keys are stored all the same. */
export function isLoginRefused(error: Bytes): boolean {
  return /WRONGPASS|ERR invalid password|ERR (Client sent )?AUTH/.test(error)
}
