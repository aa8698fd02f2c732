import { posix } from 'node:path'
import { parse } from 'yaml'
import { asciiLower } from '../../engine/ascii.ts'
import type { DeployFile } from '../deploy-data.ts'
import { environmentOf, type Fields, fieldsOf, listOf, mountsOf, publicationsOf, textOf, variablesOf, withVariables, wordsOf } from './compose-values.ts'
import type { Findings } from './findings.ts'
import { type Directives, nearestFile, type NodeSetup, readDirectives, valueOf } from './node-setup.ts'

const SERVER = /(^|\/)(redis|valkey)-server$/
const SERVER_IMAGE = /(^|\/)(redis|valkey|redis-cluster|valkey-cluster|redis-stack|redis-stack-server)(:|@|$)/
/** Bitnami's images are set up by variables. */
const BITNAMI: Readonly<Record<string, string>> = {
  PORT_NUMBER: 'port', CLUSTER_ANNOUNCE_IP: 'cluster-announce-ip', CLUSTER_ANNOUNCE_PORT: 'cluster-announce-port', CLUSTER_ANNOUNCE_BUS_PORT: 'cluster-announce-bus-port', PASSWORD: 'requirepass',
}

export interface ComposeContent {
  readonly nodes: readonly NodeSetup[]
  /** The command of each service, with what its variables ask for. */
  readonly commands: readonly string[]
}

/** The servers of a compose file. @param files all that were opened, for `.env` and mounted configuration files */
export function readCompose(file: DeployFile, files: readonly DeployFile[], findings: Findings): ComposeContent | undefined {
  const variables = variablesOf(nearestFile(files, posix.join(posix.dirname(file.path), '.env'))?.text ?? '')
  let compose: Fields
  try {
    compose = fieldsOf(withVariables(parse(file.text.replace(/\r(?!\n)/g, '\n'), { merge: true, logLevel: 'error', maxAliasCount: 5000 }), variables, (name) => findings.add('unset-variable', [file.path], name)))
  } catch (error) {
    findings.add('unreadable', [file.path], (error instanceof Error ? error.message : String(error)).split('\n')[0]!.replace(/:$/, ''))
    return undefined
  }
  const services = Object.entries(fieldsOf(compose['services'])).map(([name, service]) => [name, fieldsOf(service)] as const)
  const find = (path: string): DeployFile | undefined => nearestFile(files, posix.join(posix.dirname(file.path), path))
  return { nodes: services.flatMap(([name, service]) => nodeOf(name, service, find, findings)), commands: services.map(([, service]) => commandOf(service)) }
}

function commandOf(service: Fields): string {
  const environment = environmentOf(service['environment'])
  const bitnami = (name: string): string | undefined => environment.get(`REDIS_${name}`) ?? environment.get(`VALKEY_${name}`)
  if (bitnami('CLUSTER_CREATOR') !== 'yes') return commandWords(service).join(' ')
  const members = (bitnami('NODES') ?? '').split(/[ ,]+/).map((member) => (member.includes(':') ? member : `${member}:${bitnami('PORT_NUMBER') ?? 6379}`))
  return `--cluster create ${members.join(' ')} --cluster-replicas ${bitnami('CLUSTER_REPLICAS') ?? 1}`
}

function commandWords({ entrypoint, command }: Fields): string[] {
  const asList = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : wordsOf(value))
  return entrypoint === undefined ? wordsOf(command) : wordsOf([...asList(entrypoint), ...asList(command)])
}

/** The arguments of the service's server; undefined if it runs none. */
function serverArguments(service: Fields): string[] | undefined {
  const words = commandWords(service)
  const at = words.findIndex((word) => SERVER.test(word))
  // The official images put the server before options and before a configuration file.
  if (at === -1 && !(SERVER_IMAGE.test(textOf(service['image'])) && /^(-|$)|\.conf$/.test(words[0] ?? ''))) return undefined
  const rest = words.slice(at + 1)
  const end = rest.findIndex((word) => /^[;&|]+$/.test(word))
  return rest.includes('--sentinel') ? undefined : rest.slice(0, end === -1 ? undefined : end)
}

function nodeOf(name: string, service: Fields, find: (path: string) => DeployFile | undefined, findings: Findings): NodeSetup[] {
  const args = serverArguments(service)
  if (args === undefined) return []
  const mounts = mountsOf(service['volumes'])
  const onHost = (path: string): string | undefined => {
    const mount = mounts.filter(({ target }) => path === target || path.startsWith(`${target}/`)).sort((a, b) => b.target.length - a.target.length)[0]
    return mount && posix.normalize(mount.source + path.slice(mount.target.length))
  }
  const findInside = (path: string): DeployFile | undefined => find(onHost(posix.resolve('/data', path)) ?? posix.basename(path))
  const directives = bitnamiDirectives(service)
  const confPath = args[0]?.startsWith('--') === false ? args[0] : undefined
  const conf = confPath === undefined ? undefined : findInside(confPath)
  if (confPath !== undefined && conf === undefined) findings.add('missing-file', [name], onHost(confPath) ?? confPath)
  const isWhole = confPath === undefined || (conf !== undefined && readDirectives(conf, directives, findInside, findings))
  for (const option of args.join('\0').split(/(?:^|\0)--/).slice(1)) {
    const [directive, ...words] = option.split(/[\0 ]/)
    directives.set(asciiLower(directive!), words)
  }
  const nodesFile = onHost(posix.resolve('/data', valueOf({ directives }, 'dir') ?? '.', valueOf({ directives }, 'cluster-config-file') ?? 'nodes.conf'))
  return [{ name, directives, isWhole, nodesFile: isWhole ? nodesFile : undefined, container: containerOf(name, service) }]
}

function bitnamiDirectives(service: Fields): Directives {
  // All images turn protected mode off.
  const directives: Directives = new Map([['protected-mode', ['no']]])
  if (!/(redis|valkey)-cluster/.test(textOf(service['image']))) return directives
  directives.set('cluster-enabled', ['yes'])
  for (const [name, value] of environmentOf(service['environment'])) {
    const directive = BITNAMI[name.replace(/^(REDIS|VALKEY)_/, '')]
    if (typeof directive === 'string') directives.set(directive, [value])
  }
  return directives.set('masterauth', directives.get('requirepass') ?? [])
}

function containerOf(name: string, service: Fields): NodeSetup['container'] {
  if (service['network_mode'] === 'host') return undefined
  const listed = listOf(service['networks']).map((network) => [textOf(network), undefined] as const)
  const mapped = Object.entries(fieldsOf(service['networks'])).map(([network, place]) => [network, textOf(fieldsOf(place)['ipv4_address']) || undefined] as const)
  const networks = new Map<string, string | undefined>(listed.length + mapped.length === 0 ? [['default', undefined]] : [...listed, ...mapped])
  return { published: publicationsOf(service['ports']), networks, names: [name, textOf(service['container_name']), textOf(service['hostname'])].filter((each) => each !== '') }
}
