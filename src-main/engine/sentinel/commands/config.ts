import { asciiLower } from '../../../shared/ascii.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { GlobPattern } from '../../commands/arguments/glob-pattern.ts'
import type { CommandContext } from '../../commands/context.ts'
import { integerFromText } from '../../keyspace/integer-text.ts'
import { ReplyError } from '../../reply-error.ts'
import type { SentinelSettings } from '../core/state.ts'
import { obey, sentinelOf, sentinelSubcommand } from './subcommand.ts'

export const configCommand = sentinelSubcommand({
  name: 'config',
  arity: -3,
  since: '6.2.0',
  complexity: 'O(1)',
  syntax:
    '<SET{set_param_value} parameter value [parameter value ...] | GET{parameter} parameter [parameter ...]>{set_or_get}',
  summary: 'Shows or changes settings that concern all primaries.',
  run(ctx, args) {
    const what = asciiLower(args[2]!)
    if (what === 'set' && args.length === 5) set(ctx, args[3]!, args[4]!)
    else if (what === 'get' && args.length === 4) get(ctx, args[3]!)
    else throw new ReplyError('ERR Only SENTINEL CONFIG GET <option> / SET <option> <value> are supported.')
  },
})

interface Setting {
  readonly name: keyof SentinelSettings
  /** Undefined for a value that doesn't fit. */
  readonly read: (text: Bytes) => Bytes | number | boolean | undefined
}

const asText = (text: Bytes): Bytes => text
const asFlag = (text: Bytes): boolean | undefined => ({ yes: true, no: false })[asciiLower(text)]
const asPort = (text: Bytes): number | undefined => {
  const port = integerFromText(text)
  return typeof port === 'number' && port >= 0 && port <= 65535 ? port : undefined
}

/** In the order in which SENTINEL CONFIG GET shows them. */
const SETTINGS: ReadonlyMap<Bytes, Setting> = new Map<Bytes, Setting>([
  ['resolve-hostnames', { name: 'resolvesHostnames', read: asFlag }],
  ['announce-hostnames', { name: 'announcesHostnames', read: asFlag }],
  ['announce-ip', { name: 'announceIp', read: asText }],
  ['announce-port', { name: 'announcePort', read: asPort }],
  ['sentinel-user', { name: 'sentinelUser', read: asText }],
  ['sentinel-pass', { name: 'sentinelPassword', read: asText }],
])

function set(ctx: CommandContext, option: Bytes, text: Bytes): void {
  const setting = SETTINGS.get(asciiLower(option))
  if (setting === undefined) throw new ReplyError(`ERR Invalid argument '${option}' to SENTINEL CONFIG SET`)
  const value = setting.read(text)
  if (value === undefined) throw new ReplyError(`ERR Invalid value '${text}' to SENTINEL CONFIG SET '${option}'`)
  obey(ctx, { kind: 'configure', settings: { [setting.name]: value } })
}

function get(ctx: CommandContext, pattern: Bytes): void {
  const { settings } = sentinelOf(ctx).core.state
  const glob = new GlobPattern(pattern, true)
  const found = [...SETTINGS].filter(([option]) => glob.matches(option))
  ctx.reply.map(found.length)
  for (const [option, { name }] of found) {
    const value = settings[name]
    ctx.reply.bulk(option)
    ctx.reply.bulk(typeof value === 'boolean' ? (value ? 'yes' : 'no') : String(value))
  }
}
