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
  arity: -4,
  since: '6.2.0',
  complexity: 'O(1)',
  syntax:
    '<SET{set_param_value} parameter value [parameter value ...] | GET{parameter} parameter [parameter ...]>{set_or_get}',
  summary: 'Shows or changes settings that concern all primaries.',
  run(ctx, args) {
    const what = asciiLower(args[2]!)
    if (what === 'set' && args.length >= 5) set(ctx, args.slice(3))
    else if (what === 'get' && args.length >= 4) get(ctx, args.slice(3))
    else
      throw new ReplyError(
        'ERR Only SENTINEL CONFIG GET <param> [<param> <param> ...] / SET <param> <value> [<param> <value> ...] are supported.',
      )
  },
})

interface Setting {
  /** The log level is the node's, not the sentinel's. */
  readonly name: keyof SentinelSettings | 'loglevel'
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
  [
    'loglevel',
    { name: 'loglevel', read: (text) => (/^(debug|verbose|notice|warning|nothing)$/i.test(text) ? text : undefined) },
  ],
])

/** Sets all pairs or none. */
function set(ctx: CommandContext, words: readonly Bytes[]): void {
  const values = new Map<Setting['name'], Bytes | number | boolean>()
  for (let at = 0; at < words.length; at += 2) {
    const [option, text] = [words[at]!, words[at + 1]]
    const setting = SETTINGS.get(asciiLower(option))
    if (setting === undefined) throw new ReplyError(`ERR Invalid argument '${option}' to SENTINEL CONFIG SET`)
    if (values.has(setting.name)) throw new ReplyError(`ERR Duplicate argument '${option}' to SENTINEL CONFIG SET`)
    if (text === undefined) throw new ReplyError(`ERR Missing argument '${option}' value`)
    const value = setting.read(text)
    if (value === undefined) throw new ReplyError(`ERR Invalid value '${text}' to SENTINEL CONFIG SET '${option}'`)
    values.set(setting.name, value)
  }
  const { loglevel, ...settings } = Object.fromEntries(values)
  if (loglevel !== undefined) ctx.node.config.set([['loglevel', String(loglevel)]])
  obey(ctx, { kind: 'configure', settings })
}

function get(ctx: CommandContext, patterns: readonly Bytes[]): void {
  const { settings } = sentinelOf(ctx).core.state
  const globs = patterns.map((pattern) => new GlobPattern(pattern, true))
  const found = new Map(globs.flatMap((glob) => [...SETTINGS].filter(([option]) => glob.matches(option))))
  ctx.reply.map(found.size)
  for (const [option, { name }] of found) {
    const value = name === 'loglevel' ? ctx.node.config.get(name) : settings[name]
    ctx.reply.bulk(option)
    ctx.reply.bulk(typeof value === 'boolean' ? (value ? 'yes' : 'no') : String(value))
  }
}
