import { asciiUpper } from '../../../shared/ascii.ts'
import { quoted } from '../../../shared/quoting/quoted.ts'
import { bytesFromText } from '../../../shared/text.ts'
import { BITNAMI_SENTINEL_FILE } from '../images.ts'
import type { Machine } from '../machine.ts'
import { isBefore } from '../settings/versions.ts'
import type { Call, Status } from '../shell/call.ts'
import { filled, isUnknown, unknown } from '../unknown.ts'
import { wordsOf } from './image-scripts.ts'

/* Bitnami's images are set up by variables. */

type Option = readonly [name: string, ...values: (string | undefined)[]]

const TLS_VARIABLES = [
  ['tls-cert-file', 'CERT_FILE'],
  ['tls-key-file', 'KEY_FILE'],
  ['tls-key-file-pass', 'KEY_FILE_PASS'],
  ['tls-ca-cert-file', 'CA_FILE'],
  ['tls-ca-cert-dir', 'CA_DIR'],
  ['tls-dh-params-file', 'DH_PARAMS_FILE'],
  ['tls-auth-clients', 'AUTH_CLIENTS'],
] as const
/** A name, waits and retries, and what only the creator of a cluster uses. */
const HARMLESS =
  /^(REDIS|VALKEY)_(DATABASE|DNS_RETRIES|CLUSTER_(DNS_LOOKUP_(RETRIES|SLEEP)|SLEEP_BEFORE_DNS_LOOKUP|REPLICAS))$/

/** Those that have all their values. */
function given(options: readonly Option[]): string[][] {
  return options.filter((option) => !option.includes(undefined)).map((option) => option.map(String))
}

/** The variables of one of Bitnami's containers, without their prefix. */
class BitnamiVariables {
  readonly server: string
  readonly #machine: Machine
  readonly #call: Call
  readonly #read = new Set<string>()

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
    for (const each of [...names, `${names[0]}_FILE`]) this.#read.add(each)
    const file = scope.list(`${names[0]}_FILE`)?.[0]
    if (file !== undefined) return files.textOf(file).replace(/\n+$/, '')
    return (
      names.map((each) => scope.list(each)?.[0]).find((value) => value) ??
      (scope.isOpen && name.endsWith('PASSWORD') ? filled(unknown(name)) : undefined)
    )
  }

  isYes(name: string): boolean {
    return /^(yes|true|1)$/i.test((name === 'ALLOW_EMPTY_PASSWORD' ? this.#call.scope.get(name) : this.get(name)) ?? '')
  }

  require(name: string): void {
    const { findings, setup } = this.#machine
    if (this.get(name) !== undefined || (name.endsWith('PASSWORD') && this.isYes('ALLOW_EMPTY_PASSWORD'))) return
    if (this.#call.scope.isOpen) findings.add('unset-variable', [setup.name], this.fullName(name))
    else
      findings.add(
        'image-variable',
        [setup.name],
        this.fullName(name) + (name.endsWith('PASSWORD') ? ' / ALLOW_EMPTY_PASSWORD=yes' : ''),
      )
  }

  /** @param instead what would work */
  ignores(name: string, instead: string): void {
    if (this.get(name) !== undefined)
      this.#machine.findings.add(
        'ignored-variable',
        [this.#machine.setup.name],
        `${this.fullName(name)} (→ ${this.fullName(instead)})`,
      )
  }

  /** Lists the variables that nothing has asked for. */
  reportUnread(): void {
    const { findings, setup } = this.#machine
    for (const [name, value] of this.#call.scope.environment)
      if (/^(REDIS|VALKEY)_/.test(name) && value !== '' && !this.#read.has(name) && !HARMLESS.test(name))
        findings.add('unread-part', [setup.name], name)
  }

  /** The file that the user has mounted under this name, as an argument or an included file. */
  mounted(image: string, name: string): string | undefined {
    const path = `/opt/bitnami/${image}/mounted-etc/${name}`
    return this.#call.files.has(path) === true || this.#call.files.locate(path).mount?.target === path
      ? path
      : undefined
  }

  /** Settings whose variables have their names. */
  named(...names: readonly string[]): Option[] {
    return names.map((name) => [name, this.get(asciiUpper(name.replaceAll('-', '_')))])
  }

  tlsPort(prefix: string): string | undefined {
    return this.get(`${prefix}TLS_PORT_NUMBER`) ?? (prefix === '' ? this.get('TLS_PORT') : undefined)
  }

  /** The ports, with TLS if it is on. */
  ports(prefix: string, usual: string): Option[] {
    const port = this.get(`${prefix}PORT_NUMBER`) ?? usual
    if (!this.isYes(`${prefix}TLS_ENABLED`)) return [['port', port]]
    const tlsPort = this.tlsPort(prefix) ?? usual
    return [
      ['port', port === tlsPort ? '0' : port],
      ['tls-port', tlsPort],
      ...TLS_VARIABLES.map(([setting, name]): Option => [setting, this.get(`${prefix}TLS_${name}`)]),
    ]
  }
}

export function bitnamiRun(machine: Machine, call: Call): Status {
  const variables = new BitnamiVariables(machine, call)
  const status = (machine.setup.image!.family === 'bitnami-sentinel' ? bitnamiSentinel : bitnamiServer)(
    machine,
    call,
    variables,
  )
  variables.reportUnread()
  return status
}

function bitnamiServer(machine: Machine, call: Call, variables: BitnamiVariables): Status {
  const { family } = machine.setup.image!
  const { server } = variables
  const members = wordsOf(variables.get('NODES')?.replace(/[,;]/g, ' '))
  const isCreator = family === 'bitnami-cluster' && variables.isYes('CLUSTER_CREATOR')
  // In older images the creator is a container of its own, which runs no server.
  const isOnlyCreator =
    isCreator &&
    machine.setup.place.kind === 'container' &&
    members.every(
      (member) =>
        /^[A-Za-z][\w-]*(:\d+)?$/.test(member) && !machine.setup.place.names.includes(member.replace(/:\d+$/, '')),
    )
  if (!isOnlyCreator) {
    variables.require('PASSWORD')
    if (variables.get('PORT_NUMBER') === undefined && variables.get('PORT') !== '6379')
      variables.ignores('PORT', 'PORT_NUMBER')
    const ownFile = variables.mounted(server, `${server}.conf`)
    const isCluster = family === 'bitnami-cluster'
    const ownOptions: Option[] = [
      ['port', isCluster ? variables.get('PORT_NUMBER') : undefined],
      ['include', ownFile],
    ]
    const options = given([
      ['dir', `/bitnami/${server}/data`],
      ...(ownFile === undefined ? fileOptions(variables, isCluster) : ownOptions),
      ['daemonize', 'no'],
      ...(isCluster ? clusterOptions(variables) : []),
    ])
    const flags = wordsOf(variables.get('EXTRA_FLAGS'))
    // Not every release of the cluster's image passes them on.
    if (isCluster && flags.length > 0)
      machine.findings.add('unread-part', [machine.setup.name], variables.fullName('EXTRA_FLAGS'))
    machine.follow(
      [`${server}-server`, ...options.flatMap(([name, ...values]) => [`--${name}`, ...values]), ...flags, ...call.args],
      { ...call, isBackground: true },
    )
  }
  machine.keepsRunning()
  return !isCreator || bitnamiCreate(machine, call, variables, members)
}

/** The file that the image writes unless the user has mounted one. It has an append-only file, and outside a cluster no snapshots. */
function fileOptions(variables: BitnamiVariables, isCluster: boolean): Option[] {
  const policy = wordsOf(variables.get('RDB_POLICY')).flatMap((rule) => rule.split('#'))
  const savesNone = variables.isYes('RDB_POLICY_DISABLED') || !isCluster
  return [
    ['cluster-enabled', isCluster ? 'yes' : undefined],
    ...variables.ports('', '6379'),
    ['protected-mode', variables.isYes('ALLOW_EMPTY_PASSWORD') ? 'no' : undefined],
    ['appendonly', variables.get('AOF_ENABLED') ?? 'yes'],
    policy.length > 0 ? ['save', ...policy] : ['save', savesNone ? '' : undefined],
    ...variables.named('aclfile', 'io-threads', 'io-threads-do-reads'),
    ['requirepass', variables.get('PASSWORD')],
    ...wordsOf(variables.get('DISABLE_COMMANDS')?.replaceAll(',', ' ')).map((command): Option => [
      'rename-command',
      command,
      '',
    ]),
    ['include', variables.mounted(variables.server, 'overrides.conf')],
    ...(isCluster ? [] : replicaOptions(variables)),
  ]
}

function clusterOptions(variables: BitnamiVariables): Option[] {
  const hasFixedIp = variables.get('CLUSTER_DYNAMIC_IPS') !== undefined && !variables.isYes('CLUSTER_DYNAMIC_IPS')
  variables.require('NODES')
  if (hasFixedIp) variables.require('CLUSTER_ANNOUNCE_IP')
  else variables.ignores('CLUSTER_ANNOUNCE_IP', 'CLUSTER_DYNAMIC_IPS=no')
  const named = [
    'cluster-announce-hostname',
    'cluster-preferred-endpoint-type',
    'cluster-announce-port',
    'cluster-announce-bus-port',
    ...(hasFixedIp ? ['cluster-announce-ip'] : []),
  ]
  const tls = variables.isYes('TLS_ENABLED') ? 'yes' : undefined
  return [
    ['requirepass', variables.get('PASSWORD')],
    ['masterauth', variables.get('PASSWORD')],
    ['protected-mode', variables.isYes('ALLOW_EMPTY_PASSWORD') ? 'no' : undefined],
    ['tls-cluster', tls],
    ['tls-replication', tls],
    ...variables.named(...named),
  ]
}

function replicaOptions(variables: BitnamiVariables): Option[] {
  const mode = variables.get('REPLICATION_MODE') ?? ''
  const common: Option[] =
    mode === ''
      ? []
      : [
          ['tls-replication', variables.isYes('TLS_ENABLED') ? 'yes' : undefined],
          ['replica-announce-ip', variables.get('REPLICA_IP')],
        ]
  const login: Option[] = [
    ['masterauth', variables.get('MASTER_PASSWORD')],
    ['masteruser', variables.get('MASTER_USER')],
  ]
  // A primary takes its own password for the time when it is a replica.
  if (/^(master|primary)$/.test(mode))
    return [
      ...common,
      ['replica-announce-port', variables.get('REPLICA_PORT')],
      ['masterauth', variables.get('PASSWORD')],
    ]
  if (!/^(slave|replica)$/.test(mode) && !isUnknown(mode)) return login
  variables.require('MASTER_PASSWORD')
  if (variables.get('SENTINEL_HOST') === undefined) variables.require('MASTER_HOST')
  const host =
    isUnknown(mode) || variables.get('SENTINEL_HOST') !== undefined ? unknown('primary') : variables.get('MASTER_HOST')
  const port = variables.get('MASTER_PORT_NUMBER') ?? '6379'
  return [
    ...common,
    ...login,
    ['replicaof', host, port],
    ['replica-announce-port', variables.get('REPLICA_PORT') ?? port],
  ]
}

function bitnamiCreate(machine: Machine, call: Call, variables: BitnamiVariables, members: readonly string[]): Status {
  const port = (variables.isYes('TLS_ENABLED') ? variables.tlsPort('') : variables.get('PORT_NUMBER')) ?? '6379'
  const password = [call.scope.list('REDISCLI_AUTH')?.[0], variables.get('PASSWORD')].find((each) => each !== undefined)
  const tls = variables.isYes('TLS_ENABLED')
    ? ['--tls', ...given([['--cert', variables.get('TLS_CERT_FILE')]]).flat()]
    : []
  // The image looks the names up itself, so what is said of redis-cli and names doesn't hold.
  return machine.follow(
    [
      'redis-trib.rb',
      'create',
      ...members.map((member) => (member.includes(':') ? member : `${member}:${port}`)),
      '--replicas',
      variables.get('CLUSTER_REPLICAS') ?? '1',
      '--yes',
      ...tls,
      ...(password ? ['-a', password] : []),
    ],
    { ...call, isBackground: true },
  )
}

function bitnamiSentinel(machine: Machine, call: Call, variables: BitnamiVariables): Status {
  const { server } = variables
  const group = variables.get('MASTER_SET') ?? 'mymaster'
  const ownFile = variables.mounted(`${server}-sentinel`, 'sentinel.conf')
  const lines = given(
    ownFile !== undefined
      ? [['include', ownFile]]
      : [
          ...variables.ports('SENTINEL_', '26379'),
          ['tls-replication', variables.isYes('SENTINEL_TLS_ENABLED') ? 'yes' : undefined],
          ['requirepass', variables.get('SENTINEL_PASSWORD')],
          [
            'sentinel',
            'monitor',
            group,
            variables.get('MASTER_HOST') ?? server,
            variables.get('MASTER_PORT_NUMBER') ?? '6379',
            variables.get('SENTINEL_QUORUM') ?? '2',
          ],
          ['sentinel', 'down-after-milliseconds', group, variables.get('SENTINEL_DOWN_AFTER_MILLISECONDS')],
          ['sentinel', 'failover-timeout', group, variables.get('SENTINEL_FAILOVER_TIMEOUT')],
          ['sentinel', 'auth-pass', group, variables.get('MASTER_PASSWORD')],
          ['sentinel', 'auth-user', group, variables.get('MASTER_USER')],
          ['sentinel', 'announce-ip', variables.get('SENTINEL_ANNOUNCE_IP')],
          ['sentinel', 'announce-port', variables.get('SENTINEL_ANNOUNCE_PORT')],
          [
            'sentinel',
            'resolve-hostnames',
            isBefore(machine.setup.image!.version, 602)
              ? undefined
              : (variables.get('SENTINEL_RESOLVE_HOSTNAMES') ?? 'yes'),
          ],
          [
            'sentinel',
            'announce-hostnames',
            isBefore(machine.setup.image!.version, 602) ? undefined : variables.get('SENTINEL_ANNOUNCE_HOSTNAMES'),
          ],
        ],
  )
  call.files.own.put(BITNAMI_SENTINEL_FILE, {
    text: lines.map((words) => words.map((word) => quoted(bytesFromText(word))).join(' ')).join('\n'),
  })
  return machine.follow([`${server}-sentinel`, BITNAMI_SENTINEL_FILE, ...call.args], call)
}
