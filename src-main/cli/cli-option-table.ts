import { resolve } from 'node:path'
import { asciiLower, asciiUpper } from '../shared/ascii.ts'
import { bareHost } from '../client/transport/typed-address.ts'
import type { NodeAddress } from '../shared/address.ts'
import { WAY_OPTIONS, type WayOptions } from '../shared/way-options.ts'
import { BadOption, type OptionRow } from '../terminal/option-table.ts'
import type { OutputMode } from '../client/replies/reply-format.ts'
import { LONGEST_SECONDS, type ToolOptions } from '../terminal/tools/tool-options.ts'
import type { ShellTarget } from './access/shell-target.ts'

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
  readonly ways: { -readonly [Key in keyof WayOptions]: WayOptions[Key] }
  /** What these lead to, once it has been opened. */
  target: ShellTarget | undefined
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
  ...WAY_OPTIONS.map(({ key, name, value, meaning }): OptionRow<CliOptions> => [
    `--${name} <${value}>`,
    `${asciiUpper(meaning[0]!)}${meaning.slice(1)}.`,
    (o, given) => {
      o.ways[key] = given
    },
  ]),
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
