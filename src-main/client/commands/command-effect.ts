import { asciiLower, asciiUpper } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import { textFromRawBytes } from '../../shared/text.ts'
import { clientMessages } from '../messages.ts'
import type { CommandTable } from './command-table.ts'

/* Which commands a read-only connection may send. The flags come from the server (COMMAND). */

/** Commands that only affect the connection or only read. They may be sent before the server's command table is known. */
const SESSION = new Set([
  'auth',
  'hello',
  'select',
  'ping',
  'echo',
  'quit',
  'reset',
  'command',
  'info',
  'readonly',
  'readwrite',
  'asking',
  'multi',
  'exec',
  'discard',
  'watch',
  'unwatch',
  'subscribe',
  'psubscribe',
  'ssubscribe',
  'unsubscribe',
  'punsubscribe',
  'sunsubscribe',
  'role',
  'time',
  'lolwut',
  'wait',
  'waitaof',
])

/**
 * Subcommands that only read, with a third word where that decides. The server's flags do not tell: before 7.0 a container has one
 * set of flags for all its subcommands, and 7.0 flags some of these `admin`.
 */
const LOOKING: ReadonlyMap<string, ReadonlySet<string>> = new Map([
  ['acl', new Set(['cat', 'dryrun', 'genpass', 'getuser', 'help', 'list', 'log', 'users', 'whoami'])],
  [
    'client',
    new Set([
      'caching',
      'capa',
      'getname',
      'getredir',
      'help',
      'id',
      'info',
      'list',
      'no-touch',
      'reply',
      'setinfo',
      'setname',
      'tracking',
      'trackinginfo',
    ]),
  ],
  [
    'cluster',
    new Set([
      'count-failure-reports',
      'countkeysinslot',
      'getkeysinslot',
      'help',
      'info',
      'keyslot',
      'links',
      'myid',
      'myshardid',
      'nodes',
      'replicas',
      'shards',
      'slaves',
      'slot-stats',
      'slots',
      'getslotmigrations',
      'migration status',
    ]),
  ],
  ['commandlog', new Set(['get', 'help', 'len'])],
  ['config', new Set(['get', 'help'])],
  ['debug', new Set(['digest-value', 'help', 'object'])],
  ['function', new Set(['dump', 'help', 'list', 'stats'])],
  ['hotkeys', new Set(['get', 'help'])],
  ['latency', new Set(['doctor', 'graph', 'help', 'histogram', 'history', 'latest'])],
  ['memory', new Set(['doctor', 'help', 'malloc-stats', 'stats', 'usage'])],
  ['module', new Set(['help', 'list'])],
  ['pubsub', new Set(['channels', 'help', 'numpat', 'numsub', 'shardchannels', 'shardnumsub'])],
  ['script', new Set(['exists', 'help', 'show'])],
  [
    'sentinel',
    new Set([
      'ckquorum',
      'config get',
      'get-master-addr-by-name',
      'get-primary-addr-by-name',
      'help',
      'info-cache',
      'master',
      'masters',
      'myid',
      'primaries',
      'primary',
      'replicas',
      'sentinels',
      'slaves',
    ]),
  ],
  ['slowlog', new Set(['get', 'help', 'len'])],
])

/** These change something although their first two words are in `LOOKING`. A server compares words only up to a NUL. */
const CHANGING_AFTER_ALL = new Set(['acl log reset'])

/** Flags that forbid a command, and the reason. They win over `readonly` (PSYNC is `admin` too), which wins over `may_replicate` (PFCOUNT). */
const CHANGES: readonly (readonly [flag: string, words: string])[] = [
  ['write', 'it writes'],
  ['admin', 'it manages the server'],
]

/** Refused too, since a script may write and a message reaches applications. Servers before 6.2 have no flag for that. */
const MAY_CHANGE = new Set(['eval', 'evalsha', 'fcall', 'publish', 'spublish'])

/** Refused whatever a server's table says: Kvrocks flags them `readonly`. */
const ALWAYS_CHANGE = new Set([
  'zdiffstore',
  'psync',
  'replconf',
  'compact',
  'perflog',
  'mpublish',
  '_fetch_meta',
  '_fetch_file',
])
const READING_SCRIPTS = new Set(['eval_ro', 'evalsha_ro', 'fcall_ro'])
/** Servers let a read-only script run these, since they write no key. */
const MANAGING_IN_SCRIPT =
  /\b(cluster["', \t-\r]+((add|del)slots(range)?|(flush|migrate|sync)slots|cancelslotmigrations|bumpepoch|failover|forget|meet|migration|replicate|saveconfig|set-config-epoch|setslot)|(slow|command)log["', \t-\r]+reset)\b/i

/** Whether a command only reads or only affects the connection, on any server. False also if only its flags would tell. */
export function isKnownToLook(args: readonly Bytes[]): boolean {
  const [name = '', second = '', third = ''] = args.slice(0, 3).map((word) => asciiLower(word))
  if (SESSION.has(name)) return true
  const looking = LOOKING.get(name)
  if (looking === undefined || CHANGING_AFTER_ALL.has(`${name} ${second} ${third.split('\0')[0]}`)) return false
  return args.length === 1 || looking.has(second) || looking.has(`${second} ${third}`)
}

/** Why a read-only connection must not send a command, as the text of an error reply; undefined if it may. */
export function refusalOf(args: readonly Bytes[], table: CommandTable | undefined): Message | undefined {
  const name = asciiLower(args[0] ?? '')
  if (isKnownToLook(args) || name === 'monitor') return undefined
  if (LOOKING.has(name)) return refused(args, 'this subcommand may change something')
  // The SCAN of Alibaba's proxy, whose table of commands is that of a server behind it.
  if (name === 'iscan' && table?.has(args) !== true) return undefined
  if (table === undefined || table.size === 0)
    return refused(args, 'the server does not say what its commands do (this user may not run COMMAND)')
  if (!table.has(args)) return refused(args, clientMessages.effectUnknown)
  const flags = table.flagsOf(args)
  const change = CHANGES.find(([flag]) => flags.has(flag))
  if (change !== undefined) return refused(args, `${change[1]} (COMMAND says: ${change[0]})`)
  // A server keeps such a script from writing by the same table.
  if (ALWAYS_CHANGE.has(name) || (READING_SCRIPTS.has(name) && table.flagsOf(['zdiffstore']).has('readonly')))
    return refused(args, 'it may write or manage the server, although COMMAND does not say so')
  if (READING_SCRIPTS.has(name) && MANAGING_IN_SCRIPT.test(args.join(' ')))
    return refused(args, clientMessages.scriptManages)
  if (flags.has('readonly') && !MAY_CHANGE.has(name)) return undefined
  return flags.has('may_replicate') || MAY_CHANGE.has(name)
    ? refused(args, 'it may write or send messages to applications')
    : undefined
}

function refused(args: readonly Bytes[], why: Message): Message {
  return clientMessages.notSent(textFromRawBytes(asciiUpper((args[0] ?? '').slice(0, 64))), why)
}
