import { replyBytes, replyItems } from '../resp/reply-value.ts'
import { textFromBytes } from '../shared/text.ts'
import { infoFields } from '../client/replies/info.ts'
import { ConnectFailure } from '../client/connect-failure.ts'
import type { Credentials } from '../client/credentials.ts'
import { fieldMap } from '../client/commands/key-spec.ts'
import { NodeConnection } from '../client/node-connection.ts'
import { linkAccess, sentinelLogin } from './cli-link.ts'
import type { CliOptions } from './cli-options.ts'

const ANSWER_WITHIN_MS = 5000

/** What kind of server the options lead to. */
export interface SeedKind {
  /** `cluster`, `standalone` or `sentinel`. */
  readonly mode: string | undefined
  /** The names under which a sentinel watches primaries. */
  readonly groups: readonly string[]
}

/** Asks with the servers' login, and then with the sentinels'. @returns undefined if it fails; the command will meet that failure too, and report it */
export async function askSeed(options: CliOptions): Promise<SeedKind | undefined> {
  const ownLogin = sentinelLogin(options)
  const kind = await askAs(linkAccess(options).credentials, options)
  const isKnown = kind?.mode !== undefined && (kind.mode !== 'sentinel' || kind.groups.length > 0)
  return isKnown || ownLogin === undefined ? kind : ((await askAs(ownLogin, options)) ?? kind)
}

async function askAs(credentials: Credentials | undefined, options: CliOptions): Promise<SeedKind | undefined> {
  const { host, socketPath = host, port, connectTimeoutMs } = options
  let connection: NodeConnection | undefined
  try {
    connection = await NodeConnection.open({
      ...linkAccess(options),
      address: { host: socketPath, port },
      credentials,
      connectTimeoutMs,
    })
    const mode = await modeOf(connection)
    const primaries =
      mode === 'sentinel' ? replyItems(await connection.send(['SENTINEL', 'MASTERS'], ANSWER_WITHIN_MS)) : undefined
    return {
      mode,
      groups: (primaries ?? []).map((primary) => textFromBytes(replyBytes(fieldMap(primary).get('name')) ?? '')),
    }
  } catch (error) {
    if (!(error instanceof ConnectFailure)) throw error
    return undefined
  } finally {
    connection?.close()
  }
}

/** Every user may send HELLO, but servers before 6.2 only tell their mode in INFO. */
async function modeOf(connection: NodeConnection): Promise<string | undefined> {
  const mode = replyBytes(fieldMap(await connection.send(['HELLO'], ANSWER_WITHIN_MS)).get('mode'))
  return mode ?? infoFields(await connection.send(['INFO', 'server'], ANSWER_WITHIN_MS)).get('redis_mode')
}
