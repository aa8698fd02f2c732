import type { Deployment } from '../deployment.ts'
import type { ExportedFile } from '../export-data.ts'

/** A paragraph, or the commands of a block. */
export type Part = string | readonly string[]

export interface Manual {
  readonly start: readonly Part[]
  readonly connect: readonly Part[]
  readonly change: readonly Part[]
  readonly addReplicas: readonly Part[]
  readonly stop: readonly Part[]
  readonly recover: readonly Part[]
  readonly notes: readonly string[]
}

const NO_SECRETS =
  'These files have the shards, their slots and the main settings. They have no keys, ACL users, certificates or passwords.'

export function readme(deployment: Deployment, manual: Manual): ExportedFile {
  const { start, connect, change, addReplicas, stop, recover, notes } = manual
  const { server, shards, nodes, warnings } = deployment
  const sections: readonly (readonly [string, readonly Part[]])[] = [
    ['Warnings', warnings.length === 0 ? [] : [list(warnings.map(({ text }) => text))]],
    ['Start', [...secretsParts(deployment), ...start]],
    ['Connect', [...connect, ...tlsParts(deployment)]],
    ['Restart or change', change],
    ['Add replicas', addReplicas],
    ['Stop', stop],
    ['Lost files', recover],
    ['Notes', [list([...notes, NO_SECRETS])]],
  ]
  const title = `# A ${server === 'valkey' ? 'Valkey' : 'Redis'} cluster: ${shards.length} primaries, ${nodes.length - shards.length} replicas`
  const paragraphs = sections.flatMap(([heading, parts]) =>
    parts.length === 0 ? [] : [`## ${heading}`, ...parts.map(partText)],
  )
  return { path: 'README.md', text: `${[title, ...paragraphs].join('\n\n')}\n`, warnings }
}

/** Pasted commands would go on after one has refused. */
export function chained(commands: readonly string[]): string[] {
  return [commands.join(' &&\n')]
}

function secretsParts({ needsPassword, tls }: Deployment): Part[] {
  const sentences = [
    ...(needsPassword
      ? [
          '`make-secrets.sh` writes a random password into `secrets/password`, or the one in REDIS_PASSWORD. It keeps a file that is there.',
        ]
      : []),
    ...(tls === undefined
      ? []
      : [
          'For TLS, put your `tls.crt`, `tls.key` and `ca.crt` into `secrets`; the certificate must be valid for servers and for clients. Otherwise `make-secrets.sh` makes a CA, whose key is `ca.key`, and a certificate for 825 days.',
        ]),
  ]
  return sentences.length === 0 ? [] : [sentences.join(' '), ['./make-secrets.sh']]
}

function tlsParts({ tls }: Deployment): Part[] {
  if (tls === undefined) return []
  return [
    `The nodes take only TLS. Clients must trust \`secrets/ca.crt\`${tls.authClients === 'yes' ? ', and show a certificate that this CA has signed' : ''}.`,
  ]
}

function partText(part: Part): string {
  return typeof part === 'string' ? part : `\`\`\`sh\n${part.join('\n')}\n\`\`\``
}

function list(items: readonly string[]): string {
  return items.map((item) => `- ${item}`).join('\n')
}
