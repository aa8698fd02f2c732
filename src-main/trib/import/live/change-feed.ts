import type { Bytes } from '../../../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../../../resp/reply-value.ts'
import { fieldMap } from '../../../client/commands/key-spec.ts'
import { infoFields } from '../../../client/replies/info.ts'
import { type NodeAddress, formatAddress } from '../../../shared/address.ts'
import { NodeConnection } from '../../../client/node-connection.ts'
import { serverWords } from '../../../client/server-words.ts'
import { TribRefusal } from '../../refusal.ts'
import type { NodeAccess } from '../../../client/target.ts'
import { importMessages } from '../../messages/import.ts'

/** What has changed at a server since somebody last took it. */
export interface Changes {
  readonly keys: ReadonlySet<Bytes>
  /** A whole database was emptied, whichever. */
  readonly isFlushed: boolean
  /** So many keys have changed that not all are listed. */
  readonly isCut: boolean
  /** When the first of them was told, by `performance.now()`; undefined if nothing has changed. */
  readonly sinceMs: number | undefined
}

const TIMEOUT_MS = 5000
/** More changed keys than this are not listed: looking at all keys is quicker then, and takes less memory. */
const MAX_KEYS = 2_000_000

/**
 * Hears from a server which keys have changed, expired or been evicted since it was opened, in whichever database. Uses CLIENT TRACKING in
 * its broadcasting mode: that needs no replica and no change of the configuration, and servers offer it that refuse to replicate. It tells
 * nothing of SWAPDB, and nothing of the groups of a stream: see `silent-changes.ts`.
 */
export class ChangeFeed {
  private readonly connection: NodeConnection
  private keys = new Set<Bytes>()
  private isFlushed = false
  private isCut = false
  private sinceMs: number | undefined
  /** All keys that were told, each time that they were. */
  toldCount = 0

  private constructor(connection: NodeConnection) {
    this.connection = connection
    connection.setPushListener((push) => this.hear(push))
  }

  /** @throws TribRefusal if the server can't do this, ConnectFailure */
  static async open(address: NodeAddress, { credentials, path, tls, checkedServer }: NodeAccess): Promise<ChangeFeed> {
    const connection = await NodeConnection.open({
      address,
      credentials,
      path,
      tls,
      checkedServer,
      protocol: 3,
      connectTimeoutMs: TIMEOUT_MS,
      commandTimeoutMs: TIMEOUT_MS,
    })
    const feed = new ChangeFeed(connection)
    try {
      const reply = await connection.send(['CLIENT', 'TRACKING', 'ON', 'BCAST'])
      if (reply.type !== 'error') return feed
      const info = infoFields(await connection.send(['INFO', 'server']))
      throw refuseServer(formatAddress(address), info.get('redis_version'), reply.message)
    } catch (error) {
      connection.close()
      throw error
    }
  }

  get isOpen(): boolean {
    return this.connection.isOpen
  }

  get waitingCount(): number {
    return this.keys.size
  }

  /** Whether `take` would not list all that has changed. */
  get hasGap(): boolean {
    return this.isFlushed || this.isCut
  }

  /** Catches up, too. Every user may send HELLO. @throws ConnectFailure */
  async isAtPrimary(): Promise<boolean> {
    return replyBytes(fieldMap(await this.connection.send(['HELLO', '3'])).get('role')) === 'master'
  }

  /** Everything that was told since the last call. */
  take(): Changes {
    const { keys, isFlushed, isCut, sinceMs } = this
    this.keys = new Set()
    this.isFlushed = this.isCut = false
    this.sinceMs = undefined
    return { keys, isFlushed, isCut, sinceMs }
  }

  /** When this returns, all has been heard that had changed before the call. @throws ConnectFailure */
  async catchUp(): Promise<void> {
    await this.connection.send(['PING'])
  }

  close(): void {
    this.connection.close()
  }

  /** `invalidate` with a list of keys, or with nothing if a database was emptied. */
  private hear(push: RespValue): void {
    const [kind, list] = replyItems(push) ?? []
    if (replyBytes(kind) !== 'invalidate') return
    this.sinceMs ??= performance.now()
    const keys = replyItems(list)
    this.isFlushed ||= keys === undefined
    this.isCut ||= this.keys.size > MAX_KEYS
    this.toldCount += keys?.length ?? 0
    if (!this.isCut) for (const key of keys ?? []) this.keys.add(replyBytes(key) ?? '')
  }
}

function refuseServer(name: string, version: string | undefined, message: Bytes): TribRefusal {
  const isOld = version !== undefined && Number(version.split('.')[0]) < 6
  if (isOld) return new TribRefusal('BAD_ARGUMENT', [importMessages.noTracking(name, version)])
  return new TribRefusal('BAD_ARGUMENT', [importMessages.trackingRefused(name, serverWords(message))])
}
