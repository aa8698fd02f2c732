import * as v from 'valibot'
import { callSchemas, type CallName } from '../contract/contract.ts'
import { Refusal, type Result } from '../contract/errors.ts'
import { sharedMessages } from '../shared/messages.ts'
import { safePayload } from './safe-payload.ts'
import type { Call, CallerScope, CallTable } from './call-table.ts'

/** Answers that must not be changed by {@link safePayload}: they contain only the page's own input with offsets into it, or a file to save. */
const ECHOES: ReadonlySet<CallName> = new Set<CallName>([
  'slot.lookup',
  'lab.crc',
  'profile.export',
  'bulk.report',
  'evidence.collect',
  'evidence.markdown',
  'figures.csv',
  'sizes.export',
  'rdb.export',
  'compare.export',
  'pubsub.export',
  'monitor.export',
])

/**
 * Checks the name and argument of a call, and runs it. No other place checks them.
 * Never rejects: a refusal is returned as data. Any other error is logged in detail, and the page gets INTERNAL with a general
 * message.
 */
export async function dispatch(
  table: CallTable,
  caller: CallerScope,
  call: unknown,
  arg: unknown,
  log: (line: string) => void,
): Promise<Result<unknown>> {
  if (!isCallName(call)) return { ok: false, code: 'BAD_REQUEST', message: 'there is no such call' }
  const parsed = v.safeParse(callSchemas[call], arg)
  if (!parsed.success) return { ok: false, code: 'BAD_REQUEST', message: wordsOf(call, parsed.issues[0]) }
  try {
    // The argument was parsed with the schema of this call, but TypeScript cannot see that.
    const value = await (table[call] as Call<CallName>)(parsed.output as never, caller)
    return { ok: true, value: ECHOES.has(call) ? value : safePayload(value, call === 'values.open') }
  } catch (failure) {
    if (failure instanceof Refusal)
      return {
        ok: false,
        code: failure.code,
        message: safePayload(failure.text),
        ...(failure.about === undefined ? {} : { about: failure.about }),
      }
    log(`${call} failed: ${withoutSecrets(traceOf(failure), arg)}`)
    return { ok: false, code: 'INTERNAL', message: sharedMessages.internal }
  }
}

function isCallName(call: unknown): call is CallName {
  return typeof call === 'string' && Object.hasOwn(callSchemas, call)
}

function wordsOf(call: CallName, issue: v.BaseIssue<unknown>): string {
  const field = v.getDotPath(issue)
  // Valibot's message would quote the regular expression, which helps few people.
  const words = issue.type === 'regex' ? `${issue.received} does not have the right format` : issue.message
  return `${call}: ${field === null ? '' : `${field}: `}${words}`
}

function traceOf(failure: unknown): string {
  return failure instanceof Error ? (failure.stack ?? failure.message) : String(failure)
}

/** Removes the call's secrets from text that will be logged, in case an error quoted them. */
function withoutSecrets(text: string, arg: unknown): string {
  return secretsIn(arg).reduce((clean, secret) => clean.replaceAll(secret, '******'), text)
}

function secretsIn(arg: unknown): string[] {
  if (typeof arg !== 'object' || arg === null) return []
  return Object.entries(arg).flatMap(([name, value]) => {
    if (typeof value === 'string') return /^(password|passphrase)$/.test(name) && value !== '' ? [value] : []
    return secretsIn(value)
  })
}
