import { posix } from 'node:path'
import { asciiLower, asciiTrim } from '../../engine/ascii.ts'
import { splitInlineArguments } from '../../engine/resp/inline.ts'
import type { DeployFile } from '../deploy-data.ts'
import type { Findings } from './findings.ts'

const MOST_NESTED_INCLUDES = 8

/** A server's directives by name. The last line wins, as in the server. */
export type Directives = Map<string, readonly string[]>

export interface Publication {
  /** Empty for all addresses of the host. */
  readonly hostIp: string
  readonly hostPort: number
  readonly port: number
}

/** One server as its files describe it. */
export interface NodeSetup {
  readonly name: string
  readonly directives: Directives
  /** False if a file that it reads is missing. What it doesn't say may then be said there. */
  readonly isWhole: boolean
  /** undefined if it runs in the host's network. */
  readonly container: { readonly published: readonly Publication[]; readonly networks: ReadonlyMap<string, string | undefined>; readonly names: readonly string[] } | undefined
  /** Where its `nodes.conf` lies, if other nodes can reach that place. */
  readonly nodesFile: string | undefined
}

export function valueOf({ directives }: Pick<NodeSetup, 'directives'>, name: string): string | undefined {
  return directives.get(name)?.[0] || undefined
}

export function isOn(node: Pick<NodeSetup, 'directives'>, name: string): boolean {
  return asciiLower(valueOf(node, name)) === 'yes'
}

/** The ports that a node listens on and those that it announces. */
export function portsOf(node: NodeSetup): { readonly port: number; readonly busPort: number; readonly announcedPort: number; readonly announcedBusPort: number } {
  const numberOf = (name: string): number | undefined => Number(valueOf(node, name)) || undefined
  const isTls = isOn(node, 'tls-cluster')
  const port = (isTls ? numberOf('tls-port') : undefined) ?? numberOf('port') ?? numberOf('tls-port') ?? 6379
  const busPort = numberOf('cluster-port') ?? port + 10_000
  return { port, busPort, announcedPort: (isTls ? numberOf('cluster-announce-tls-port') : undefined) ?? numberOf('cluster-announce-port') ?? port, announcedBusPort: numberOf('cluster-announce-bus-port') ?? busPort }
}

/** Reads a configuration file with those that it includes. @returns false if one of them is missing */
export function readDirectives(file: DeployFile, into: Directives, find: (path: string) => DeployFile | undefined, findings: Findings, depth = 0): boolean {
  let isWhole = true
  for (const [at, raw] of file.text.split(/\r\n|\r|\n/).entries()) {
    const line = asciiTrim(raw)
    if (line === '' || line.startsWith('#')) continue
    const [name, ...words] = splitInlineArguments(line) ?? []
    if (name === undefined) findings.add('unreadable', [file.path], `line ${at + 1}: unbalanced quotes`)
    else if (asciiLower(name) !== 'include') into.set(asciiLower(name), words)
    else {
      const included = depth < MOST_NESTED_INCLUDES ? find(words[0] ?? '') : undefined
      if (included === undefined) findings.add('missing-file', [file.path], words[0] ?? '')
      isWhole = included !== undefined && readDirectives(included, into, find, findings, depth + 1) && isWhole
    }
  }
  return isWhole
}

/** The file whose path ends most like this one. Files name each other by paths of the machine that they were written for. */
export function nearestFile(files: readonly DeployFile[], path: string): DeployFile | undefined {
  const parts = posix.normalize(path.replaceAll('\\', '/')).split('/')
  for (let first = 0; first < parts.length; first++) {
    const end = `/${parts.slice(first).join('/')}`
    const found = files.filter((file) => `/${file.path}`.endsWith(end))
    if (found.length > 0) return found.find((file) => `/${file.path}` === end) ?? (found.length === 1 ? found[0] : undefined)
  }
  return undefined
}
