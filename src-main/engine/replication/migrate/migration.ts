import { type Bytes, isTooLongToHold, TOO_LONG_TO_HOLD } from '../../../shared/bytes.ts'
import { LongBytes } from '../../long-bytes.ts'
import type { Keyspace } from '../../keyspace/keyspace.ts'
import { subtractInt64, type WideInteger } from '../../keyspace/wide-integer.ts'
import type { NodeServices } from '../../node-services.ts'
import { dumpPayloadBytes } from '../rdb/dump-payload.ts'
import { TransferError } from './target-connection.ts'

/** The reply of a MIGRATE that finds none of its keys. It is no error. */
export const NO_KEY = 'NOKEY'
const CANNOT_CONNECT = 'IOERR error or timeout connecting to the client'
/* After these, as after a timeout, the target may have a key that also stays here. */
const ROLE_CHANGED = 'IOERR instance state changed (master -> replica?) while migrating to target instance'
const KEY_CHANGED = 'IOERR key changed while migrating to target instance'

/** What MIGRATE was asked to do. */
export interface MigrateRequest {
  readonly node: NodeServices
  readonly db: Keyspace
  readonly dbIndex: number
  readonly keys: readonly Bytes[]
  readonly host: Bytes
  readonly port: number
  readonly targetDb: number
  /** Time limit for each step of the transfer: connecting, writing 64 KB or more, reading a line. */
  readonly timeoutMs: number
  readonly copy: boolean
  readonly replace: boolean
  /** Password, or user and password. */
  readonly credentials: readonly Bytes[] | undefined
}

/** A key as it was when it was sent. */
interface SentKey {
  readonly key: Bytes
  readonly payload: Bytes
  readonly expiresAtMs: WideInteger | undefined
}

/**
 * Moves keys to another server: sends each as RESTORE, and deletes it here once the target has acknowledged it. Redis serves nobody in the
 * meantime. This node holds only writes and scripts, which is enough for the move to look atomic, and makes MIGRATEs run one after the other.
 *
 * @returns the error for the client, in migrateCommand's words; `NO_KEY` if the keys expired while it connected; undefined if everything worked
 */
export async function migrateKeys(request: MigrateRequest): Promise<Bytes | undefined> {
  // Node would dial this machine.
  if (request.host === '') return CANNOT_CONNECT
  const { clientPause } = request.node
  clientPause.start('write', Infinity, 'migrate')
  try {
    return await runWithRetry(request)
  } finally {
    clientPause.end('migrate')
  }
}

/** Runs the transfer. The other side may have closed a kept connection: then tries once more, unless a key has already been acknowledged. */
async function runWithRetry(request: MigrateRequest): Promise<Bytes | undefined> {
  const transfer = new Transfer(request)
  for (let mayRetry = true; ; mayRetry = false) {
    try {
      return await transfer.run()
    } catch (error) {
      if (isTooLongToHold(error)) return TOO_LONG_TO_HOLD
      if (!(error instanceof TransferError)) throw error
      request.node.migrationTargets.drop(request.host, request.port)
      if (error.during === 'connecting') return CANNOT_CONNECT
      if (mayRetry && error.fault === 'closed' && transfer.acknowledgedCount === 0) continue
      return `IOERR error or timeout ${error.during} to target instance`
    }
  }
}

class Transfer {
  acknowledgedCount = 0
  private readonly request: MigrateRequest
  private readonly wasPrimary: boolean
  /** The value that the database's change counter has if only this transfer has changed anything. */
  private knownDirty = -1

  constructor(request: MigrateRequest) {
    this.request = request
    this.wasPrimary = request.node.replication.role === 'primary'
  }

  async run(): Promise<Bytes | undefined> {
    const { node, db, host, port, keys, timeoutMs, targetDb, credentials } = this.request
    const connection = await node.migrationTargets.connection(host, port, timeoutMs)
    if (this.isDemoted) return ROLE_CHANGED
    const sent = [...new Set(keys)].flatMap((key) => this.snapshot(key))
    if (sent.length === 0) return NO_KEY
    this.knownDirty = db.dirty
    const mustSelect = connection.selectedDb !== targetDb
    connection.selectedDb = undefined
    const requests = new LongBytes()
    if (credentials !== undefined) requests.appendRequest(['AUTH', ...credentials])
    if (mustSelect) requests.appendRequest(['SELECT', String(targetDb)])
    for (const entry of sent) requests.appendRequest(this.restoreArguments(entry))
    for (const bytes of requests.take()) await connection.write(bytes, timeoutMs)
    const authReply = credentials === undefined ? '' : await connection.readLine(timeoutMs)
    const selectReply = mustSelect ? await connection.readLine(timeoutMs) : ''
    let failure: Bytes | undefined
    for (const entry of sent) {
      const refusal = [authReply, selectReply, await connection.readLine(timeoutMs)].find((line) =>
        line.startsWith('-'),
      )
      const outcome = refusal ? `ERR Target instance replied with error: ${refusal.slice(1)}` : await this.settle(entry)
      failure ??= outcome
    }
    if (failure === undefined) connection.selectedDb = targetDb
    return failure
  }

  private get isDemoted(): boolean {
    return this.wasPrimary && this.request.node.replication.role !== 'primary'
  }

  /**
   * Deletes a key that the target has acknowledged. Not in the pause of a failover, whose replica would take over without that. And
   * what is no write, such as DEBUG RELOAD or a primary's stream, may have changed the key.
   */
  private async settle({ key, payload, expiresAtMs }: SentKey): Promise<Bytes | undefined> {
    const { node, copy } = this.request
    this.acknowledgedCount++
    if (copy) return undefined
    while (node.clientPause.hasOtherThan('migrate')) await node.clientPause.changed()
    if (this.isDemoted) return ROLE_CHANGED
    const [now] = this.isUntouched() ? [] : this.snapshot(key)
    if (now !== undefined && (now.payload !== payload || now.expiresAtMs !== expiresAtMs)) return KEY_CHANGED
    this.deleteHere(key)
    return undefined
  }

  /** Whether only this transfer has changed the database since the keys were sent. Then the keys need not be compared again. */
  private isUntouched(): boolean {
    return this.request.db.dirty === this.knownDirty
  }

  /** The key as it is now; empty if it has expired or been deleted. */
  private snapshot(key: Bytes): SentKey[] {
    const { db } = this.request
    const value = db.get(key)
    return value === undefined ? [] : [{ key, payload: dumpPayloadBytes(value), expiresAtMs: db.expiresAtMs(key) }]
  }

  private restoreArguments({ key, payload, expiresAtMs }: SentKey): Bytes[] {
    const { node, replace } = this.request
    const leftMs = expiresAtMs === undefined ? 0 : subtractInt64(expiresAtMs, node.clock.nowMs())
    const ttlMs = expiresAtMs === undefined || leftMs > 0 ? leftMs : 1
    const name = node.config.boolean('cluster-enabled') ? 'RESTORE-ASKING' : 'RESTORE'
    return [name, key, String(ttlMs), payload, ...(replace ? ['REPLACE'] : [])]
  }

  private deleteHere(key: Bytes): void {
    const { node, db, dbIndex } = this.request
    const isUntouched = this.isUntouched()
    if (db.deleteAndNotify(key)) node.propagate(dbIndex, ['DEL', key])
    if (isUntouched) this.knownDirty = db.dirty
  }
}
