import { accessIn, isOpen } from '../sandbox/access/access.ts'
import { type SandboxTlsFiles, tlsFilesIn } from '../sandbox/access/tls-files.ts'
import { userNames } from '../sandbox/access/users.ts'
import { SANDBOX_MODES } from '../sandbox/modes/modes.ts'
import type { SandboxSnapshot } from '../sandbox/snapshot.ts'

/** What may be printed about the access to a sandbox: no passwords, because output ends up in logs. */
export interface AccessFacts {
  readonly tls: SandboxTlsFiles | undefined
  readonly hasPassword: boolean
  readonly users: readonly string[]
}

/** Undefined if everybody can simply connect. */
export function accessFacts(sandboxPath: string | undefined): AccessFacts | undefined {
  if (sandboxPath === undefined) return undefined
  const access = accessIn(sandboxPath)
  if (isOpen(access)) return undefined
  return {
    tls: access.tls ? tlsFilesIn(sandboxPath) : undefined,
    hasPassword: access.password !== undefined,
    users: userNames(access.users?.lines ?? []),
  }
}

/** The options for `slotscope cli`, `slotscope trib` and redis-cli, each after a space. */
export function accessFlags(facts: AccessFacts | undefined): string {
  if (facts === undefined) return ''
  const { tls, hasPassword, users } = facts
  return `${tls === undefined ? '' : ` --tls --cacert ${shellWord(tls.caFile)}`}${hasPassword ? ' --askpass' : users.length > 0 ? ' --user USER --askpass' : ''}`
}

/** Tells how clients connect. */
export function connectingLines(facts: AccessFacts, { mode, nodes }: SandboxSnapshot): string[] {
  const { tls, hasPassword, users } = facts
  const { host, port } =
    nodes.find(({ role, membership }) => role === 'primary' && membership === 'member') ?? nodes[0]!
  const login = hasPassword ? 'default:PASSWORD@' : users.length > 0 ? 'USER:PASSWORD@' : ''
  const ofDefault = users.includes('default')
    ? []
    : [hasPassword ? 'default' : 'default (needs no password and may do everything)']
  return [
    'Clients connect like this:',
    `  shell        slotscope cli${SANDBOX_MODES[mode].hasBus === true ? ' -c' : ''} -p ${port}${accessFlags(facts)}`,
    `  address      ${tls === undefined ? 'redis' : 'rediss'}://${login}${host}:${port}`,
    ...(users.length === 0 ? [] : [`  users        ${[...users, ...ofDefault].join(', ')}`]),
    ...(tls === undefined
      ? []
      : [
          `  authority    ${tls.caFile}`,
          `  certificate  ${tls.certFile} (clients may show it)`,
          `  its key      ${tls.keyFile}`,
        ]),
  ]
}

export function shellWord(text: string): string {
  if (/^[\w./:-]+$/.test(text)) return text
  return process.platform === 'win32' ? `"${text}"` : `'${text.replaceAll("'", "'\\''")}'`
}
