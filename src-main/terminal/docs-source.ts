import type { Bytes } from '../shared/bytes.ts'
import type { RespValue } from '../resp/reply-value.ts'
import { ConnectFailure } from '../client/connect-failure.ts'
import { docsFromCommandDocs, fallbackDocs, type CommandDocs } from './command-docs.ts'

/**
 * Loads the documentation of a server's commands, from COMMAND DOCS. If the server has none (before 7.0) or does not allow it, returns
 * the built-in documentation with additions from COMMAND. Without a connection, returns just the built-in documentation.
 */
export async function loadDocs(ask: (args: readonly Bytes[]) => Promise<RespValue>): Promise<CommandDocs> {
  try {
    const docs = docsFromCommandDocs(await ask(['COMMAND', 'DOCS']))
    return docs ?? fallbackDocs(await ask(['COMMAND']))
  } catch (error) {
    if (error instanceof ConnectFailure) return fallbackDocs()
    throw error
  }
}
