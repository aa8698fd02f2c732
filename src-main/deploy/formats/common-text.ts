import { stringify } from 'yaml'
import type { Deployment } from '../deployment.ts'
import type { PlannedNode } from '../placement.ts'

/** The user of both official images. */
export const IMAGE_UID = 999

/** @param secrets the folder with the certificates, as the server finds it */
export function confText({ settings, tls }: Deployment, own: readonly string[], secrets: string): string {
  const tlsLines =
    tls === undefined
      ? []
      : [
          '',
          `tls-cert-file ${secrets}/tls.crt`,
          `tls-key-file ${secrets}/tls.key`,
          `tls-ca-cert-file ${secrets}/ca.crt`,
          `tls-auth-clients ${tls.authClients}`,
          'tls-cluster yes',
          'tls-replication yes',
        ]
  return `${[...own, ...tlsLines, '', 'cluster-enabled yes', 'cluster-config-file nodes.conf', ...settings].join('\n')}\n`
}

export function portLines({ tls }: Deployment, port: number): string[] {
  return tls === undefined ? [`port ${port}`] : ['port 0', `tls-port ${port}`]
}

/** Lines of redis.conf as words of a command line. */
export function asOptions(lines: readonly string[]): string[] {
  return lines.flatMap((line) => `--${line}`.split(' '))
}

/** Protected mode refuses other machines only while there is no password, so it goes only where the user wants none. */
export function protectedModeLine({ needsPassword }: Deployment): string {
  return `protected-mode ${needsPassword ? 'yes' : 'no'}`
}

/** The lines of a node that runs on the host itself. */
export function hostNodeLines(deployment: Deployment, { host, port }: PlannedNode): string[] {
  return [
    ...portLines(deployment, port),
    `bind ${host}`,
    `cluster-announce-ip ${host}`,
    ...(host === '127.0.0.1' ? [] : [protectedModeLine(deployment)]),
  ]
}

/** Some readers follow YAML 1.1, where `yes` is no text and `22:22` is a number. */
export function yamlText(value: unknown): string {
  return stringify(value, { version: '1.1', lineWidth: 0, aliasDuplicateObjects: false })
}
