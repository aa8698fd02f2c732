import type { RedirectReport } from '../engine/redirect-batches.ts'
import { textFromBytes } from '../shared/text.ts'
import type { ClientRedirect } from './client-redirect-data.ts'
import { commandText } from '../client/commands/command-text.ts'
import { hopReplyOf } from '../client/router/hop-reply.ts'

/** Converts a node's report for display. `host` is where the sandbox's nodes listen. */
export function clientRedirectOf(id: number, report: RedirectReport, host: string): ClientRedirect {
  const reply = hopReplyOf({ type: 'error', message: report.message }, host)
  return {
    id,
    atMs: report.atMs,
    node: { host, port: Number(report.key) },
    client: {
      id: report.clientId,
      name: textFromBytes(report.clientName),
      address: report.clientAddress,
      library: textFromBytes(report.libName),
      user: textFromBytes(report.userName),
    },
    command: commandText(report.args),
    slot: reply.kind === 'moved' || reply.kind === 'ask' ? reply.slot : undefined,
    reply,
  }
}
