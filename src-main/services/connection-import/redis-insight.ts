import { ENVIRONMENTS } from '../../profiles/profile.ts'
import type { TlsProfile } from '../../shared/access-words.ts'
import { asciiLower } from '../../shared/ascii.ts'
import type { EntryFields } from './entry-fields.ts'
import { type ConnectionFile, entryOf, type Found, type InlineFile, loginIn, loginsOf } from './found.ts'

const BOOKKEEPING = ['id', 'lastConnection', 'connectionType', 'nodes', 'modules', 'provider', 'nameFromProvider']

/** Gives the path at which the PEM text in a field will be. */
type FileOf = (fields: EntryFields | undefined, name: string) => string | undefined

/** RedisInsight exports a JSON array, with certificates and keys as text. */
export function redisInsightFile(rows: readonly unknown[]): ConnectionFile {
  return { source: 'RedisInsight', entries: rows.map((row, index) => entryOf(row, index, connectionOf)) }
}

function connectionOf(fields: EntryFields, pathOf: (text: string) => string): Found {
  const inlineFiles: InlineFile[] = []
  const fileOf: FileOf = (part, name) => {
    const text = part?.text(name)
    if (part === undefined || text === undefined) return undefined
    if (!/-----BEGIN [A-Z0-9 ]+-----|^PuTTY-User-Key-File/.test(text)) throw part.bad(name)
    inlineFiles.push({ field: part.pathOf(name), text })
    return pathOf(text)
  }
  const isSentinel = asciiLower(fields.text('connectionType') ?? '') === 'sentinel'
  const primary = isSentinel ? fields.requiredPart('sentinelMaster') : fields.part('sentinelMaster')
  const logins = loginsOf(loginIn(fields), primary && { ...loginIn(primary), group: primary.required('name') })
  const ssh = isOn(fields, 'ssh', ['sshOptions']) ? fields.requiredPart('sshOptions') : undefined
  const [ca, client] = isOn(fields, 'tls', ['caCert', 'clientCert'])
    ? [fields.part('caCert'), fields.part('clientCert')]
    : []
  const environment = asciiLower(fields.text('environment') ?? 'unspecified')
  const known = ENVIRONMENTS.find((each) => each === environment)
  fields.pass('sshOptions', 'caCert', 'clientCert', 'tlsServername', 'verifyServerCert')
  return {
    profile: {
      name: fields.text('name'),
      seeds: [fields.address('host')],
      db: fields.number('db'),
      environment: known ?? 'none',
      ...logins.profile,
      tls: isOn(fields, 'tls', ['caCert', 'clientCert']) ? tlsOf(fields, ca, client, fileOf) : undefined,
      tunnel: ssh && {
        ...ssh.address('host', { port: 22 }),
        username: ssh.required('username'),
        keyFile: fileOf(ssh, 'privateKey'),
      },
    },
    secrets: { ...logins.secrets, sshPassword: ssh?.text('password'), sshPassphrase: ssh?.text('passphrase') },
    inlineFiles,
    notCarried: [
      ...(isSentinel ? fields.drop(['nodes']) : []),
      ...(known === undefined && environment !== 'unspecified' ? ['environment'] : []),
      ...(asciiLower(fields.text('compressor') ?? 'none') === 'none' ? [] : ['compressor']),
    ],
    bookkeeping: [
      ...fields.drop(BOOKKEEPING.filter((name) => !isSentinel || name !== 'nodes')),
      ...[ca, client, ssh].flatMap((part) => part?.drop(['id', 'name']) ?? []),
    ],
  }
}

/** Without its switch, a setting is on if its details are there. */
function isOn(fields: EntryFields, name: string, details: readonly string[]): boolean {
  return fields.flag(name) ?? details.some((detail) => fields.part(detail) !== undefined)
}

function tlsOf(
  fields: EntryFields,
  ca: EntryFields | undefined,
  client: EntryFields | undefined,
  fileOf: FileOf,
): TlsProfile {
  ca?.required('certificate')
  client?.required('certificate')
  return {
    caFile: fileOf(ca, 'certificate'),
    certFile: fileOf(client, 'certificate'),
    keyFile: fileOf(client, 'key'),
    servername: fields.text('tlsServername'),
    skipVerify: fields.flag('verifyServerCert') === false,
  }
}
