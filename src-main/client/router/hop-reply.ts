import type { RespValue } from '../../resp/reply-value.ts'
import { replySummary } from '../commands/command-text.ts'
import type { HopReply } from './hop-trace.ts'
import { classifyError } from '../classify-error.ts'
import { parseRedirect } from '../redirect.ts'

/** Longer error messages are cut in the trace: scripts can produce very long ones. */
const MAX_MESSAGE_CHARS = 2000

/** A node's reply as a trace keeps it. */
export function hopReplyOf(reply: RespValue, askedHost: string): HopReply {
  if (reply.type !== 'error') return { kind: 'reply', summary: replySummary(reply) }
  const redirect = parseRedirect(reply.message, askedHost)
  if (redirect) return redirect
  const kind = classifyError(reply.message)
  const message =
    reply.message.length > MAX_MESSAGE_CHARS ? `${reply.message.slice(0, MAX_MESSAGE_CHARS)}…` : reply.message
  if (kind === 'tryagain' || kind === 'clusterdown' || kind === 'crossslot') return { kind, message }
  return { kind: 'error', code: /^[A-Z]{1,32}/.exec(message)?.[0] ?? 'ERR', message }
}
