import { asciiUpper } from '../../../engine/ascii.ts'
import { quoted } from '../../../engine/resp/quoted.ts'
import { bytesFromText } from '../../../engine/text.ts'
import type { Machine } from '../machine.ts'
import { isBefore } from '../settings/versions.ts'
import type { Call, Status } from '../shell/call.ts'
import { filled, isUnknown, unknown } from '../unknown.ts'
import { wordsOf } from './image-scripts.ts'

/* Bitnami's images are set up by variables. */

type Option = readonly [name: string, ...values: (string | undefined)[]]

/** Those that have all their values. */
function given(options: readonly Option[]): string[][] {
  return options.filter((option) => option.every(Boolean)).map((option) => option.map(String))
}

/** The variables of one of Bitnami's containers, without their prefix. */
class BitnamiVariables {
  readonly server: string
  readonly #machine: Machine
  readonly #call: Call

  constructor(machine: Machine, call: Call) {
    this.server = /valkey/i.test(machine.setup.image!.name) ? 'valkey' : 'redis'
    this.#machine = machine
    this.#call = call
  }

  fullName(name: string): string {
    return this.server === 'valkey' ? `VALKEY_${name.replace('MASTER', 'PRIMARY')}` : `REDIS_${name}`
  }

  get(name: string): string | undefined {
    const { scope, files } = this.#call
    const names = [this.fullName(name), `${this.fullName('')}${name}`]
    const file = scope.list(`${names[0]}_FILE`)?.[0]
    if (file !== undefined) return files.textOf(file).replace(/\n+$/, '')
    return names.map((each) => scope.list(each)?.[0]).find((value) => value) ?? (scope.isOpen && name.endsWith('PASSWORD') ? filled(unknown(name)) : undefined)
  }

  isYes(name: string): boolean {
    return /^(yes|true|1)$/i.test((name === 'ALLOW_EMPTY_PASSWORD' ? this.#call.scope.get(name) : this.get(name)) ?? '')
  }

  require(name: string): void {
    const { findings, setup } = this.#machine
    if (this.get(name) !== undefined || (name.endsWith('PASSWORD') && this.isYes('ALLOW_EMPTY_PASSWORD'))) return
    if (this.#call.scope.isOpen) findings.add('unset-variable', [setup.name], this.fullName(name))
    else findings.add('image-variable', [setup.name], this.fullName(name) + (name.endsWith('PASSWORD') ? ' / ALLOW_EMPTY_PASSWORD=yes' : ''))
  }

  /** @param instead what would work */
  ignores(name: string, instead: string): void {
    if (this.get(name) !== undefined) this.#machine.findings.add('ignored-variable', [this.#machine.setup.name], `${this.fullName(name)} (→ ${this.fullName(instead)})`)
  }

  /** The file that the user has mounted under this name, as an argument or an included file. */
  mounted(image: string, name: string): string | undefined {
    const path = `/opt/bitnami/${image}/mounted-etc/${name}`
    return this.#call.files.has(path) === true || this.#call.files.locate(path).mount?.target === path ? path : undefined
  }

  /** The ports, with TLS if it is on. */
  ports(prefix: string, usual: string): Option[] {
    const [port = usual, tlsPort = usual] = [this.get(`${prefix}PORT_NUMBER`), this.get(`${prefix}TLS_PORT_NUMBER`)]
    return this.isYes(`${prefix}TLS_ENABLED`) ? [['port', port === tlsPort ? '0' : port], ['tls-port', tlsPort], ['tls-cluster', 'yes'], ['tls-replication', 'yes'], ['tls-cert-file', this.get(`${prefix}TLS_CERT_FILE`)], ['tls-key-file', this.get(`${prefix}TLS_KEY_FILE`)]] : [['port', port]]
  }
}

export function bitnamiRun(machine: Machine, call: Call): Status {
  const variables = new BitnamiVariables(machine, call)
  const { family } = machine.setup.image!
  if (family === 'bitnami-sentinel') return bitnamiSentinel(machine, call, variables)
  const { server } = variables
  const members = wordsOf(variables.get('NODES')?.replace(/[,;]/g, ' '))
  const isCreator = family === 'bitnami-cluster' && variables.isYes('CLUSTER_CREATOR')
  // In older images the creator is a container of its own, which runs no server.
  const isOnlyCreator = isCreator && machine.setup.place.kind === 'container' && members.every((member) => /^[A-Za-z][\w-]*(:\d+)?$/.test(member) && !machine.setup.place.names.includes(member.replace(/:\d+$/, '')))
  if (!isOnlyCreator) {
    variables.require('PASSWORD')
    if (variables.get('PORT_NUMBER') === undefined && variables.get('PORT') !== '6379') variables.ignores('PORT', 'PORT_NUMBER')
    const ownFile = variables.mounted(server, `${server}.conf`)
    const isCluster = family === 'bitnami-cluster'
    const options = given([
      ['dir', `/bitnami/${server}/data`], ['cluster-enabled', isCluster && ownFile === undefined ? 'yes' : undefined], ...variables.ports('', '6379'), ['protected-mode', variables.isYes('ALLOW_EMPTY_PASSWORD') ? 'no' : undefined],
      ['include', ownFile], ['include', variables.mounted(server, 'overrides.conf')], ['aclfile', variables.get('ACLFILE')], ['requirepass', variables.get('PASSWORD')], ['daemonize', 'no'],
      ...(isCluster ? clusterOptions(variables) : ownFile === undefined ? replicaOptions(variables) : []),
    ])
    machine.follow([`${server}-server`, ...options.flatMap(([name, ...values]) => [`--${name}`, ...values]), ...call.args, ...wordsOf(variables.get('EXTRA_FLAGS'))], { ...call, isBackground: true })
  }
  machine.keepsRunning()
  return !isCreator || bitnamiCreate(machine, call, variables, members)
}

function clusterOptions(variables: BitnamiVariables): Option[] {
  const hasFixedIp = variables.get('CLUSTER_DYNAMIC_IPS') !== undefined && !variables.isYes('CLUSTER_DYNAMIC_IPS')
  variables.require('NODES')
  if (hasFixedIp) variables.require('CLUSTER_ANNOUNCE_IP')
  else variables.ignores('CLUSTER_ANNOUNCE_IP', 'CLUSTER_DYNAMIC_IPS=no')
  const named = ['cluster-announce-hostname', 'cluster-preferred-endpoint-type', 'cluster-announce-port', 'cluster-announce-bus-port', ...(hasFixedIp ? ['cluster-announce-ip'] : [])]
  return [['masterauth', variables.get('PASSWORD')], ...named.map((name): Option => [name, variables.get(asciiUpper(name.replaceAll('-', '_')))])]
}

function replicaOptions(variables: BitnamiVariables): Option[] {
  const mode = variables.get('REPLICATION_MODE') ?? ''
  if (/^(master|primary)$/.test(mode)) return [['masterauth', variables.get('PASSWORD')]]
  const login: Option[] = [['masterauth', variables.get('MASTER_PASSWORD')], ['masteruser', variables.get('MASTER_USER')]]
  if (!/^(slave|replica)$/.test(mode) && !isUnknown(mode)) return login
  variables.require('MASTER_PASSWORD')
  if (variables.get('SENTINEL_HOST') === undefined) variables.require('MASTER_HOST')
  const host = isUnknown(mode) || variables.get('SENTINEL_HOST') !== undefined ? unknown('primary') : variables.get('MASTER_HOST')
  const port = variables.get('MASTER_PORT_NUMBER') ?? '6379'
  return [...login, ['replicaof', host, port], ['replica-announce-ip', variables.get('REPLICA_IP')], ['replica-announce-port', variables.get('REPLICA_PORT') ?? port]]
}

function bitnamiCreate(machine: Machine, call: Call, variables: BitnamiVariables, members: readonly string[]): Status {
  const port = variables.get(variables.isYes('TLS_ENABLED') ? 'TLS_PORT_NUMBER' : 'PORT_NUMBER') ?? '6379'
  const password = call.scope.list('REDISCLI_AUTH')?.[0] ?? variables.get('PASSWORD')
  // The image looks the names up itself, so what is said of redis-cli and names doesn't hold.
  return machine.follow(['redis-trib.rb', 'create', ...members.map((member) => (member.includes(':') ? member : `${member}:${port}`)), '--replicas', variables.get('CLUSTER_REPLICAS') ?? '1', '--yes', ...(variables.isYes('TLS_ENABLED') ? ['--tls'] : []), ...(password ? ['-a', password] : [])], { ...call, isBackground: true })
}

function bitnamiSentinel(machine: Machine, call: Call, variables: BitnamiVariables): Status {
  const { server } = variables
  const group = variables.get('MASTER_SET') ?? 'mymaster'
  const ownFile = variables.mounted(`${server}-sentinel`, 'sentinel.conf')
  const lines = given(ownFile !== undefined ? [['include', ownFile]] : [
    ...variables.ports('SENTINEL_', '26379'), ['requirepass', variables.get('SENTINEL_PASSWORD')],
    ['sentinel', 'monitor', group, variables.get('MASTER_HOST') ?? server, variables.get('MASTER_PORT_NUMBER') ?? '6379', variables.get('SENTINEL_QUORUM') ?? '2'],
    ['sentinel', 'auth-pass', group, variables.get('MASTER_PASSWORD')], ['sentinel', 'auth-user', group, variables.get('MASTER_USER')],
    ['sentinel', 'announce-ip', variables.get('SENTINEL_ANNOUNCE_IP')], ['sentinel', 'announce-port', variables.get('SENTINEL_ANNOUNCE_PORT')],
    ['sentinel', 'resolve-hostnames', isBefore(machine.setup.image!.version, 602) ? undefined : (variables.get('SENTINEL_RESOLVE_HOSTNAMES') ?? 'yes')],
    ['sentinel', 'announce-hostnames', isBefore(machine.setup.image!.version, 602) ? undefined : variables.get('SENTINEL_ANNOUNCE_HOSTNAMES')],
  ])
  call.files.own.put('/opt/bitnami/sentinel.conf', { text: lines.map((words) => words.map((word) => quoted(bytesFromText(word))).join(' ')).join('\n') })
  return machine.follow([`${server}-sentinel`, '/opt/bitnami/sentinel.conf', ...call.args], call)
}
