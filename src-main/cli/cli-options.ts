import { resolve } from 'node:path'
import { BadUrl, readServerUrl, type ServerUrl, type UrlSettings } from '../contract/server-url.ts'
import { asciiLower } from '../engine/ascii.ts'
import type { NetworkPath } from '../explorer/connect/network-path.ts'
import { bareHost } from '../explorer/connect/typed-address.ts'
import { passwordOfEnvironment } from '../explorer/credentials.ts'
import type { NodeAddress } from '../explorer/hop-trace.ts'
import { BadOption, type OptionRow, readOption, rowNamed } from '../terminal/option-table.ts'
import type { OutputMode } from '../terminal/reply-format.ts'
import { defaultToolOptions, LONGEST_SECONDS, TOOL_OPTIONS, type ToolOptions } from '../terminal/tools/tool-options.ts'

/** The options of `slotscope cli`: redis-cli's, and some of our own. */
export interface CliOptions extends ToolOptions {
  host: string
  port: number
  socketPath: string | undefined
  cluster: boolean
  /** Host and port are a sentinel's, which names the primary that it watches under this name. */
  sentinel: string | undefined
  /** Other sentinels, or other nodes of a saved connection. */
  moreSeeds: readonly NodeAddress[]
  /** Without these two, sentinels get the login of the servers. */
  sentinelUsername: string | undefined
  sentinelPassword: string | undefined
  askSentinelPassword: boolean
  /** Something was given that only makes sense with `sentinel`. */
  needsSentinel: boolean
  uri: string | undefined
  unusedUriParts: readonly string[]
  /** The name of a saved connection. */
  connection: string | undefined
  /** That connection's way to the nodes, once it has been read. */
  path: NetworkPath | undefined
  /** The options as they were typed, without their values. */
  given: readonly string[]
  username: string | undefined
  password: string | undefined
  askPassword: boolean
  warnAboutPassword: boolean
  db: number
  protocol: 2 | 3 | '3-if-possible'
  repeat: number
  lastArgumentFromStdin: boolean
  tagFromStdin: string | undefined
  /** undefined: standard on a terminal, raw elsewhere. */
  mode: OutputMode | undefined
  elementDelimiter: string
  replyDelimiter: string
  quotedInput: boolean
  errorExitCode: boolean
  showPushes: boolean | undefined
  trace: boolean
  tls: boolean
  tlsFiles: {
    caFile?: string
    certFile?: string
    keyFile?: string
    caFolder?: string
    ciphers?: string
    cipherSuites?: string
  }
  servername: string | undefined
  insecure: boolean
  connectTimeoutMs: number | undefined
  addressOrder: 'ipv4first' | 'ipv6first' | undefined
  allowsForeignHosts: boolean
  pipelines: boolean
  /** The word after --cluster. `command` then has its operands and options. */
  tribSubcommand: string | undefined
}

/** The result of parsing: options, a refusal (print it to standard error and exit with 1), or help or version to print. */
export type ParsedCliOptions =
  | { readonly kind: 'options'; readonly options: CliOptions }
  | { readonly kind: 'refused'; readonly message: string }
  | { readonly kind: 'help' | 'version' }

const DEFAULT_PORT = 6379
const DEFAULT_SENTINEL_PORT = 26379
const URI_PROBLEMS: Readonly<Record<BadUrl['kind'], (part: string) => string>> = {
  scheme: () => 'Invalid URI scheme',
  form: () => 'Invalid URI',
  encoding: () => 'Illegal character in URI encoding',
  port: (port) => `Invalid server port: '${port}'`,
  unknown: (part) => `Invalid URI: the meaning of '${part}' is not known`,
  conflict: (part) => `Invalid URI: it has two values for ${part}`,
}

export const CONNECTION_OPTIONS: readonly OptionRow<CliOptions>[] = [
  [
    '-h <hostname>',
    'Server hostname (default: 127.0.0.1).',
    (o, value) => {
      o.host = bareHost(value)
    },
  ],
  ['-p <port>', 'Server port (default: 6379).', setPort],
  [
    '-s <socket>',
    'Server socket (overrides hostname and port).',
    (o, value) => {
      o.socketPath = resolve(value)
    },
  ],
  [
    '-u <uri>',
    'redis://[[user:]password@]host[:port][/db] or valkey://; rediss:// or valkeys:// for TLS; redis+sentinel://host,host/name[/db].',
    setUri,
  ],
  [
    '--connection <name>',
    'A connection saved in the app, with its database, Sentinel group, TLS and tunnel. Give its password again.',
    (o, value) => {
      o.connection = value
    },
  ],
  ['-t <seconds>', 'How long connecting may take (default: 5; 0: no limit).', setConnectTimeout],
  [
    '-4',
    'Try the IPv4 addresses of a hostname first.',
    (o) => {
      o.addressOrder = 'ipv4first'
    },
  ],
  [
    '-6',
    'Try its IPv6 addresses first.',
    (o) => {
      o.addressOrder = 'ipv6first'
    },
  ],
  [
    '-a, --pass <password>',
    'Password. The environment variable REDISCLI_AUTH or VALKEYCLI_AUTH is safer.',
    (o, value) => {
      o.password = value
    },
  ],
  [
    '--user <username>',
    'ACL user. Without a password it logs in with an empty one.',
    (o, value) => {
      o.username = value
    },
  ],
  [
    '--askpass',
    'Ask for the password without showing it.',
    (o) => {
      o.askPassword = true
    },
  ],
  [
    '--no-auth-warning',
    'Do not warn about a password on the command line.',
    (o) => {
      o.warnAboutPassword = false
    },
  ],
  ['-n <db>', 'Database number.', setDb],
  [
    '-2',
    'Speak RESP2.',
    (o) => {
      o.protocol = 2
    },
  ],
  [
    '-3',
    'Speak RESP3.',
    (o) => {
      o.protocol = 3
    },
  ],
  [
    '-c',
    'Cluster mode: follow MOVED and ASK.',
    (o) => {
      o.cluster = true
    },
  ],
  [
    '--allow-foreign-hosts',
    'Let a cluster on this machine lead to other machines, such as containers.',
    (o) => {
      o.allowsForeignHosts = true
    },
  ],
  [
    '--sentinel <name>',
    "Talk to the primary of this name, also after a failover. -h and -p are a sentinel's (default port: 26379).",
    (o, value) => {
      o.sentinel = value
    },
  ],
  [
    '--sentinel-user <username>',
    'ACL user of the sentinels, if they have another login than the servers.',
    (o, value) => {
      o.sentinelUsername = value
    },
  ],
  [
    '--sentinel-pass <password>',
    'Their password. The environment variable SLOTSCOPE_SENTINEL_AUTH is safer.',
    (o, value) => {
      o.sentinelPassword = value
    },
  ],
  [
    '--sentinel-askpass',
    'Ask for it without showing it.',
    (o) => {
      o.askSentinelPassword = true
    },
  ],
  [
    '--tls',
    'Connect with TLS.',
    (o) => {
      o.tls = true
    },
  ],
  [
    '--sni <host>',
    'Server name to ask for and verify.',
    (o, value) => {
      o.servername = value
    },
  ],
  [
    '--cacert <file>',
    'CA certificates to trust.',
    (o, value) => {
      o.tlsFiles.caFile = value
    },
  ],
  [
    '--cacertdir <folder>',
    'A folder of them.',
    (o, value) => {
      o.tlsFiles.caFolder = value
    },
  ],
  [
    '--cert <file>',
    'Client certificate.',
    (o, value) => {
      o.tlsFiles.certFile = value
    },
  ],
  [
    '--key <file>',
    'Its private key.',
    (o, value) => {
      o.tlsFiles.keyFile = value
    },
  ],
  [
    '--insecure',
    'Accept any certificate.',
    (o) => {
      o.insecure = true
    },
  ],
  [
    '--tls-ciphers <list>',
    'Ciphers for TLS 1.2, separated by colons.',
    (o, value) => {
      o.tlsFiles.ciphers = value
    },
  ],
  [
    '--tls-ciphersuites <list>',
    'The same for TLS 1.3.',
    (o, value) => {
      o.tlsFiles.cipherSuites = value
    },
  ],
  ['--mptcp', 'Accepted for valkey-cli; the connection is plain TCP.', () => undefined],
]

export const COMMAND_OPTIONS: readonly OptionRow<CliOptions>[] = [
  ['-r <repeat>', 'Run the command N times (-1: for ever), -i seconds apart.', setRepeat],
  [
    '-x',
    'Read the last argument from standard input.',
    (o) => {
      o.lastArgumentFromStdin = true
    },
  ],
  [
    '-X <tag>',
    'Replace the argument <tag> with standard input.',
    (o, value) => {
      o.tagFromStdin = value
    },
  ],
  [
    '--quoted-input',
    'Arguments are quoted strings with escapes.',
    (o) => {
      o.quotedInput = true
    },
  ],
  [
    '-e',
    'Exit with 1 when the reply is an error.',
    (o) => {
      o.errorExitCode = true
    },
  ],
  [
    '--no-pipeline',
    'Send each line of standard input only when the one before is answered.',
    (o) => {
      o.pipelines = false
    },
  ],
  [
    '--trace',
    'Print every hop of each command: the node, its reply and the time it took.',
    (o) => {
      o.trace = true
    },
  ],
  [
    '--raw',
    'Raw replies (default in a pipe).',
    (o) => {
      o.mode = 'raw'
    },
  ],
  [
    '--no-raw',
    'Formatted replies (default on a terminal).',
    (o) => {
      o.mode = 'standard'
    },
  ],
  [
    '--csv',
    'Replies as CSV.',
    (o) => {
      o.mode = 'csv'
    },
  ],
  [
    '--json',
    'Replies as JSON.',
    (o) => {
      o.mode = 'json'
    },
  ],
  [
    '--quoted-json',
    'Replies as JSON in ASCII.',
    (o) => {
      o.mode = 'quoted-json'
    },
  ],
  [
    '--table',
    'Replies as tables.',
    (o) => {
      o.mode = 'table'
    },
  ],
  [
    '-d <delimiter>',
    'Between the elements of a raw reply (default: newline).',
    (o, value) => {
      o.elementDelimiter = value
    },
  ],
  [
    '-D <delimiter>',
    'After each raw reply (default: newline).',
    (o, value) => {
      o.replyDelimiter = value
    },
  ],
  ['--show-pushes <yn>', 'Print RESP3 pushes (default: on a terminal).', setPushes],
  [
    '--cluster <subcommand>',
    'Run slotscope trib; --cluster help lists the subcommands.',
    (o, value) => {
      o.tribSubcommand = value
    },
  ],
  ['--verbose', 'Accepted for redis-cli; trib always tells what it does.', () => undefined],
]

const ALL_OPTIONS = [...CONNECTION_OPTIONS, ...COMMAND_OPTIONS, ...TOOL_OPTIONS]
/** Among the words of --cluster, all others are trib's. */
const BESIDE_TRIB = [...CONNECTION_OPTIONS, ...COMMAND_OPTIONS]

type Environment = Readonly<Record<string, string | undefined>>

/**
 * Parses arguments as redis-cli does (parseOptions in redis-cli.c): options come first, and the first word that is not an option
 * starts the command. With --cluster, options may stand anywhere.
 */
export function parseCliOptions(argv: readonly string[], env: Environment): ParsedCliOptions {
  const options = defaults()
  const given: string[] = []
  try {
    for (let at = 0; at < argv.length;) {
      const word = argv[at]!
      if (word === '--help' || (word === '-h' && at === argv.length - 1)) return { kind: 'help' }
      if (word === '--version' || word === '-v') return { kind: 'version' }
      if (isForTrib(options, argv, at)) options.command.push(argv[at++]!)
      else if (word.startsWith('-')) {
        given.push(word)
        at = readOption(ALL_OPTIONS, options, argv, at)
      } else {
        options.command = argv.slice(at)
        break
      }
    }
    if (options.uri !== undefined) applyUri(options, options.uri, given)
    refuseConflicts(options, given)
  } catch (error) {
    if (error instanceof BadOption) return { kind: 'refused', message: error.message }
    throw error
  }
  return { kind: 'options', options: completed(options, given, env) }
}

function isForTrib({ tribSubcommand, command }: CliOptions, argv: readonly string[], at: number): boolean {
  const word = argv[at]!
  // In `call … LRANGE key 0 -2`, the last word is a number.
  if (rowNamed(BESIDE_TRIB, word) !== undefined)
    return tribSubcommand === 'call' && command.length > 1 && /^-\d/.test(word)
  return (
    tribSubcommand !== undefined ||
    command.length > 0 ||
    (word.startsWith('--cluster-') && argv.includes('--cluster', at))
  )
}

function defaults(): CliOptions {
  return {
    ...defaultToolOptions(),
    host: '127.0.0.1',
    port: DEFAULT_PORT,
    socketPath: undefined,
    cluster: false,
    sentinel: undefined,
    username: undefined,
    password: undefined,
    askPassword: false,
    moreSeeds: [],
    sentinelUsername: undefined,
    sentinelPassword: undefined,
    askSentinelPassword: false,
    needsSentinel: false,
    uri: undefined,
    unusedUriParts: [],
    connection: undefined,
    path: undefined,
    given: [],
    warnAboutPassword: true,
    db: 0,
    protocol: 2,
    repeat: 1,
    lastArgumentFromStdin: false,
    tagFromStdin: undefined,
    mode: undefined,
    elementDelimiter: '\n',
    replyDelimiter: '\n',
    quotedInput: false,
    errorExitCode: false,
    showPushes: undefined,
    trace: false,
    tls: false,
    tlsFiles: {},
    servername: undefined,
    insecure: false,
    connectTimeoutMs: undefined,
    addressOrder: undefined,
    allowsForeignHosts: false,
    pipelines: true,
    tribSubcommand: undefined,
  }
}

const CONFLICTS = [
  ['-c', '-s'],
  ['--sentinel', '-c'],
  ['--sentinel', '-s'],
  ['-2', '-3'],
  ['-x', '-X'],
  ['-4', '-6'],
  ['--functions-rdb', '--rdb'],
  ['--askpass', '-a'],
  ['--askpass', '--pass'],
  ['--sentinel-askpass', '--sentinel-pass'],
]
export const TLS_DETAILS = [
  '--sni',
  '--cacert',
  '--cacertdir',
  '--cert',
  '--key',
  '--insecure',
  '--tls-ciphers',
  '--tls-ciphersuites',
]
/** A saved connection has all that these say. */
const NOT_WITH_SAVED = ['-h', '-p', '-s', '-u', '--tls', ...TLS_DETAILS]
/** What a URI may say, the options that say the same, and the one that would replace it. */
const URI_PARTS: readonly (readonly [
  name: Exclude<keyof UrlSettings, 'sentinelGroup'> | 'sentinel' | 'host' | 'port',
  meaning: string,
  same: readonly string[],
  instead?: string,
])[] = [
  ['host', 'the host', ['-h'], '-s'],
  ['port', 'the port', ['-p'], '-s'],
  ['db', 'the database', ['-n']],
  ['tls', 'TLS', ['--tls']],
  ['username', 'the user', ['--user']],
  ['password', 'the password', ['-a', '--pass'], '--askpass'],
  ['sentinel', 'the Sentinel group', ['--sentinel']],
  ['sentinelUsername', "the sentinels' user", ['--sentinel-user']],
  ['sentinelPassword', "the sentinels' password", ['--sentinel-pass'], '--sentinel-askpass'],
]

function refuseConflicts(options: CliOptions, given: readonly string[]): void {
  const conflict = [...CONFLICTS, ...NOT_WITH_SAVED.map((word) => ['--connection', word])].find((pair) =>
    pair.every((word) => given.includes(word)),
  )
  if (conflict !== undefined) throw new BadOption(`Options ${conflict.join(' and ')} are mutually exclusive.`)
  const hasSentinelLogin =
    (options.sentinelUsername ?? options.sentinelPassword) !== undefined || options.askSentinelPassword
  if ((options.needsSentinel || hasSentinelLogin) && (options.sentinel ?? options.connection) === undefined)
    throw new BadOption('Say which primary of the sentinels is meant: --sentinel <name>.')
  if (options.sentinel !== undefined && (options.cluster || options.socketPath !== undefined))
    throw new BadOption('A URI of sentinels does not go with -c or -s.')
  if (options.sentinel !== undefined && options.tribSubcommand !== undefined)
    throw new BadOption('Option --cluster does not go with sentinels.')
  if (options.debugging !== undefined && options.tool !== 'eval')
    throw new BadOption('Options --ldb and --ldb-sync-mode require --eval.')
}

/** Adds what follows from the options that were given. */
function completed(options: CliOptions, given: readonly string[], env: Environment): CliOptions {
  if (options.sentinel !== undefined && !given.some((word) => word === '-p' || word === '-u'))
    options.port = DEFAULT_SENTINEL_PORT
  const json = options.mode === 'json' || options.mode === 'quoted-json'
  if (json && options.protocol === 2 && !given.includes('-2')) options.protocol = '3-if-possible'
  options.cluster ||= options.tool === 'eval' && !options.thisNodeOnly && options.sentinel === undefined
  options.given = given
  options.warnAboutPassword &&= (options.password ?? options.sentinelPassword) !== undefined
  options.sentinelPassword ??= env['SLOTSCOPE_SENTINEL_AUTH']
  options.password ??= passwordOfEnvironment(env)
  return options
}

function setConnectTimeout(options: CliOptions, value: string): void {
  if (!/^\d*\.?\d+$/.test(value)) throw new BadOption('Invalid connection timeout for -t.')
  options.connectTimeoutMs = Math.min(Number(value) || Infinity, LONGEST_SECONDS) * 1000
}

function setPort(options: CliOptions, value: string): void {
  const port = /^\d{1,5}$/.test(value) ? Number(value) : 0
  if (port < 1 || port > 65535) throw new BadOption(`Invalid server port: '${value}'`)
  options.port = port
}

function setPushes(options: CliOptions, value: string): void {
  const first = asciiLower(value.slice(0, 1))
  if (first !== 'y' && first !== 'n')
    throw new BadOption(`Unknown --show-pushes value '${value}' (valid: '[y]es', '[n]o')`)
  options.showPushes = first === 'y'
}

function setDb(options: CliOptions, value: string): void {
  if (!/^\d{1,9}$/.test(value)) throw new BadOption(`Invalid database number for -n: '${value}'`)
  options.db = Number(value)
}

function setRepeat(options: CliOptions, value: string): void {
  if (!/^-?\d{1,15}$/.test(value))
    throw new BadOption(`Invalid value '${value}' for -r: give a whole number, or -1 for ever`)
  options.repeat = Number(value)
}

function setUri(options: CliOptions, value: string): void {
  if ((options.uri ?? value) !== value) throw new BadOption('Option -u is given twice, with different URIs.')
  options.uri = value
}

/** Options may add what the URI leaves out, wherever they stand, but not contradict it. No message has a value, which may be a password. */
function applyUri(options: CliOptions, uri: string, given: readonly string[]): void {
  const {
    addresses: [first, ...more],
    areSentinels,
    settings: { sentinelGroup: sentinel, ...settings },
    unused,
  } = readUri(uri)
  if (more.length > 0 && !areSentinels) throw new BadOption('Invalid URI: only sentinels may have several addresses')
  const told = { ...settings, sentinel, host: first!.host || undefined, port: first!.port }
  for (const [name, meaning, same, instead] of URI_PARTS) {
    if (told[name] === undefined) continue
    const word = given.find((each) => each === instead || (same.includes(each) && options[name] !== told[name]))
    if (word !== undefined)
      throw new BadOption(`Option ${word} and the URI of -u disagree about ${meaning}. Give it once.`)
    Object.assign(options, { [name]: told[name] })
  }
  options.moreSeeds = more.map(({ host, port = DEFAULT_SENTINEL_PORT }) => ({ host, port }))
  options.needsSentinel = areSentinels
  options.unusedUriParts = unused
}

function readUri(value: string): ServerUrl {
  try {
    return readServerUrl(value, 'password')
  } catch (error) {
    throw error instanceof BadUrl ? new BadOption(URI_PROBLEMS[error.kind](error.part)) : error
  }
}
