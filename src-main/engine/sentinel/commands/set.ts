import { asciiLower } from '../../../shared/ascii.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import type { CommandContext } from '../../commands/context.ts'
import { integerFromText } from '../../keyspace/integer-text.ts'
import { ReplyError } from '../../reply-error.ts'
import type { PrimaryChange, PrimaryOptions } from '../core/primary-changes.ts'
import { accepted, primaryNamed, sentinelOf, sentinelSubcommand } from './subcommand.ts'

export const setCommand = sentinelSubcommand({
  name: 'set',
  arity: -5,
  since: '2.8.4',
  syntax: 'master-name option value [option value ...]{option_value}',
  complexity: 'O(1)',
  summary: 'Changes how a primary is watched.',
  run(ctx, args) {
    const { name } = primaryNamed(ctx, args[2]!)
    const { changes, refusal } = readChanges(ctx, args.slice(3))
    // Like Redis, what stands before a refused option takes effect.
    const reply = changes.length > 0 ? sentinelOf(ctx).command({ kind: 'set', name, changes }) : undefined
    if (refusal !== undefined) throw refusal
    if (reply !== undefined) accepted(reply)
    ctx.reply.ok()
  },
})

/** Reads the options up to the first that is refused. */
function readChanges(
  ctx: CommandContext,
  words: readonly Bytes[],
): { readonly changes: readonly PrimaryChange[]; readonly refusal: ReplyError | undefined } {
  const changes: PrimaryChange[] = []
  for (let at = 0; at < words.length;) {
    const option = words[at]!
    const known = OPTIONS.get(asciiLower(option))
    const values = words.slice(at + 1, at + 1 + (known?.valueCount ?? 1))
    try {
      if (known === undefined || values.length < known.valueCount)
        throw new ReplyError(`ERR Unknown option or number of arguments for SENTINEL SET '${option}'`)
      changes.push({
        option,
        words: values,
        isSecret: known.isSecret === true,
        values: known.read({ ctx, option }, ...values),
      })
    } catch (error) {
      if (error instanceof ReplyError) return { changes, refusal: error }
      throw error
    }
    at += 1 + values.length
  }
  return { changes, refusal: undefined }
}

interface Asked {
  readonly ctx: CommandContext
  readonly option: Bytes
}

interface Option {
  readonly valueCount: number
  /** Its value is kept out of events and logs. */
  readonly isSecret?: true
  /** @throws ReplyError for a value that doesn't fit */
  readonly read: (asked: Asked, ...values: readonly Bytes[]) => PrimaryOptions
}

function invalid(option: Bytes, value: Bytes): ReplyError {
  return new ReplyError(`ERR Invalid argument '${value}' for SENTINEL SET '${option}'`)
}

const number = (name: keyof PrimaryOptions, least = 1): Option => ({
  valueCount: 1,
  read({ option }, text) {
    const value = integerFromText(text!)
    if (typeof value !== 'number' || value < least) throw invalid(option, text!)
    return { [name]: value }
  },
})
const text = (name: 'authUser' | 'authPassword'): Option => ({ valueCount: 1, read: (_, value) => ({ [name]: value }) })
const script = (name: 'notificationScript' | 'clientReconfigScript', title: string): Option => ({
  valueCount: 1,
  read({ ctx }, path) {
    const sentinel = sentinelOf(ctx)
    if (sentinel.core.state.settings.deniesScriptsReconfig) throw new ReplyError(SCRIPTS_DENIED)
    if (path !== '' && !sentinel.isExecutable(path!))
      throw new ReplyError(`ERR ${title} seems non existing or non executable`)
    return { [name]: path }
  },
})

const SCRIPTS_DENIED =
  'ERR Reconfiguration of scripts path is denied for security reasons. Check the deny-scripts-reconfig configuration directive in your Sentinel configuration'

const OPTIONS: ReadonlyMap<string, Option> = new Map<string, Option>([
  ['down-after-milliseconds', number('downAfterMs')],
  ['failover-timeout', number('failoverTimeoutMs')],
  ['parallel-syncs', number('parallelSyncs')],
  ['quorum', number('quorum')],
  ['master-reboot-down-after-period', number('rebootDownAfterMs', 0)],
  ['notification-script', script('notificationScript', 'Notification script')],
  ['client-reconfig-script', script('clientReconfigScript', 'Client reconfiguration script')],
  ['auth-pass', { ...text('authPassword'), isSecret: true }],
  ['auth-user', text('authUser')],
  [
    'rename-command',
    {
      valueCount: 2,
      read({ option }, from, to) {
        if (from === '' || to === '') throw invalid(option, '')
        return { renamed: { from: from!, to: to! } }
      },
    },
  ],
])
