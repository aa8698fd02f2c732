import { join, resolve } from 'node:path'
import { isMissing } from './program.ts'

/** What most tests run on: this machine's own redis-server first, then those that `test/tools/support/newer-servers.sh` unpacks. */
export const REAL_KINDS = ['redis-server', 'redis-8', 'valkey-8', 'valkey-9'] as const
/** What `test/tools/support/conda-servers.sh` installs. */
export const CONDA_KINDS = ['redis-6.2', 'redis-7.2', 'redis-7.4', 'redis-8.6', 'redis-8.8', 'valkey-9.0'] as const
export const ALL_REAL_KINDS = [...REAL_KINDS, ...CONDA_KINDS] as const
export type RealKind = (typeof ALL_REAL_KINDS)[number]
export type ServerKind = 'slotscope' | RealKind

/** The version that the built-in node states, and whose answers it is compared with. */
export const REFERENCE_KIND = 'redis-8' satisfies RealKind

/** How a test names them. */
export const KIND_NAMES: Readonly<Record<ServerKind, string>> = {
  slotscope: 'embedded nodes',
  'redis-6.2': 'Redis 6.2',
  'redis-server': 'Redis 7.0',
  'redis-7.2': 'Redis 7.2',
  'redis-7.4': 'Redis 7.4',
  'redis-8': 'Redis 8.0',
  'redis-8.6': 'Redis 8.6',
  'redis-8.8': 'Redis 8.8',
  'valkey-8': 'Valkey 8.1',
  'valkey-9.0': 'Valkey 9.0',
  'valkey-9': 'Valkey 9.1',
}

const FOLDER = resolve(process.env['SLOTSCOPE_SERVERS'] ?? join(import.meta.dirname, '../../../.cache/servers'), 'bin')

/** A program of a conda environment beside the servers. */
export function installedProgram(environment: string, program = environment): string {
  return join(FOLDER, '..', environment, 'bin', program)
}

/** The program that serves. */
export function serverProgram(kind: RealKind): string {
  return kind === 'redis-server' ? kind : join(FOLDER, `${kind}-server`)
}

/** A program that comes with the server of `REFERENCE_KIND`, by its usual name, such as `redis-check-rdb`. */
export function referenceProgram(name: string): string {
  return join(FOLDER, name.replace(/^redis/, REFERENCE_KIND))
}

/** The server's own redis-cli or valkey-cli; embedded nodes are asked with the machine's. */
export function cliProgram(kind: ServerKind): string {
  return kind === 'slotscope' || kind === 'redis-server' ? 'redis-cli' : join(FOLDER, `${kind}-cli`)
}

/** As `isMissing`, for the server of a kind; embedded nodes are always there. */
export function isKindMissing(kind: ServerKind, what: string): boolean {
  if (kind === 'slotscope') return false
  const script = CONDA_KINDS.some((one) => one === kind) ? 'conda-servers.sh' : 'newer-servers.sh'
  return isMissing(
    serverProgram(kind),
    kind === 'redis-server' ? what : `${what} (test/tools/support/${script} brings ${KIND_NAMES[kind]})`,
  )
}

export function isValkey(kind: ServerKind): boolean {
  return kind.startsWith('valkey')
}

/** How many databases tests give a cluster node of this kind. */
export function clusterDatabases(kind: ServerKind): number {
  return kind.startsWith('valkey-9') ? 4 : 1
}

/** Whether the fields of a hash can expire. */
export function expiresFields(kind: ServerKind): boolean {
  return !['redis-6.2', 'redis-server', 'redis-7.2', 'valkey-8'].includes(kind)
}
