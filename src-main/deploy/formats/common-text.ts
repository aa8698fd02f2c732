import { stringify } from 'yaml'
import type { Blueprint, PlannedNode } from '../blueprint.ts'
import type { DeployFile } from '../deploy-data.ts'

/** Both, because every primary may become a replica. An empty password is none. */
export const PASSWORD_WORDS = '--requirepass "${REDIS_PASSWORD:-}" --masterauth "${REDIS_PASSWORD:-}"'

export function confText({ settings }: Blueprint, own: readonly string[]): string {
  return `${[...own, '', 'cluster-enabled yes', 'cluster-config-file nodes.conf', ...settings].join('\n')}\n`
}

/** The lines of a node that runs on the host itself. It is bound to one address, so protected mode has nothing to add. */
export function hostNodeLines({ port }: PlannedNode, host: string): string[] {
  return [`port ${port}`, `bind ${host}`, `cluster-announce-ip ${host}`, ...(host.startsWith('127.') ? [] : ['protected-mode no'])]
}

/** Some readers follow YAML 1.1, where `yes` is no text and `22:22` is a number. */
export function yamlText(value: unknown): string {
  return stringify(value, { version: '1.1', lineWidth: 0, aliasDuplicateObjects: false })
}

export function readme(blueprint: Blueprint, steps: readonly string[], notes: readonly string[]): DeployFile {
  const replicas = blueprint.shards.reduce((sum, { replicaCount }) => sum + replicaCount, 0)
  const text = `# A ${blueprint.server === 'valkey' ? 'Valkey' : 'Redis'} cluster: ${blueprint.shards.length} primaries, ${replicas} replicas

\`\`\`sh
${steps.join('\n')}
\`\`\`

${[...notes, 'These files have the shards, their slots and the main settings. They have no keys, ACL users, certificates or passwords.'].map((note) => `- ${note}`).join('\n')}
`
  return { path: 'README.md', text }
}
