import { asciiLower, asciiUpper } from '../../../shared/ascii.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { integerFromText } from '../../keyspace/integer-text.ts'
import { ReplyError } from '../../reply-error.ts'
import type { Periods } from '../core/periods.ts'
import { obey, sentinelOf, sentinelSubcommand } from './subcommand.ts'

/** In the order in which they are shown. */
const NAMES: ReadonlyMap<Bytes, keyof Periods> = new Map([
  ['info-period', 'info'],
  ['ping-period', 'ping'],
  ['ask-period', 'ask'],
  ['publish-period', 'publish'],
  ['default-down-after', 'defaultDownAfter'],
  ['default-failover-timeout', 'defaultFailoverTimeout'],
  ['tilt-trigger', 'tiltTrigger'],
  ['tilt-period', 'tilt'],
  ['slave-reconf-timeout', 'replicaReconfiguration'],
  ['min-link-reconnect-period', 'minReconnect'],
  ['election-timeout', 'election'],
  ['script-max-runtime', 'scriptRuntime'],
  ['script-retry-delay', 'scriptRetry'],
])

export const debugCommand = sentinelSubcommand({
  name: 'debug',
  arity: -2,
  since: '7.0.0',
  syntax: 'parameter value [parameter value ...]{parameter_value}',
  complexity: 'O(N) where N is the number of parameters',
  summary: 'Shows or changes how often things happen and how long they may take, in milliseconds.',
  run(ctx, args) {
    if (args.length > 2) return obey(ctx, { kind: 'set-periods', periods: readPeriods(args.slice(2)) })
    const { periods } = sentinelOf(ctx).core.state
    ctx.reply.map(NAMES.size)
    for (const [option, name] of NAMES) {
      ctx.reply.bulk(asciiUpper(option))
      ctx.reply.bulk(String(periods[name]))
    }
  },
})

function readPeriods(words: readonly Bytes[]): Partial<Periods> {
  const periods: Partial<Periods> = {}
  for (let at = 0; at < words.length; at += 2) {
    const [option, text] = [words[at]!, words[at + 1]]
    const name = NAMES.get(asciiLower(option))
    if (name === undefined || text === undefined)
      throw new ReplyError(`ERR Unknown option or number of arguments for SENTINEL DEBUG '${option}'`)
    const value = integerFromText(text)
    if (typeof value !== 'number' || value <= 0)
      throw new ReplyError(`ERR Invalid argument '${text}' for SENTINEL DEBUG '${option}'`)
    periods[name] = value
  }
  return periods
}
