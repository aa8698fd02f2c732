import { isJustStarted, RUN_ID_SHOWS_WITHIN_MS } from '../topology/replication/run-id.ts'
import { setTimeout as sleep } from 'node:timers/promises'
import { asciiLower } from '../shared/ascii.ts'
import type { Bytes } from '../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../resp/reply-value.ts'
import { sameAddress, type NodeAddress } from '../shared/address.ts'
import type { ClientAccess } from '../client/router/cluster-client.ts'
import { checkedServerOf } from '../client/checked-server.ts'
import { infoFields } from '../client/replies/info.ts'
import { ConnectFailure, failureOfDoubt } from '../client/connect-failure.ts'
import { withTimeout } from '../shared/timeout.ts'
import type { PrimaryFinder } from '../topology/sentinel/primary-finder.ts'
import type { FollowedRedirect, OpenedLink, TerminalLink } from './terminal-link.ts'

/** During a failover, sentinels may name a server that is not the primary yet, or no longer. How long to try again. */
const RETRY_TIMEOUT_MS = 6000
const TRY_AGAIN_MS = 250
const ROLE_WITHIN_MS = 1000
const INFO_WITHIN_MS = 3000

/**
 * A terminal's link to the primary that sentinels name. Follows a failover: the next command goes to the new primary. `inner` is the
 * link to one server at a time.
 */
export class SentinelLink implements TerminalLink {
  private readonly inner: TerminalLink
  private readonly finder: PrimaryFinder
  private movedListener: ((to: NodeAddress) => void) | undefined
  /** The new primary, until the link leads there. */
  private movedTo: NodeAddress | undefined
  private db = 0
  private inTransaction = false
  private opening: Promise<OpenedLink> | undefined
  private openingAt: NodeAddress | undefined
  /** The user typed `connect HOST PORT`, and stays there. */
  private isElsewhere = false
  /** The server could not say who it is, as while it is busy or waits for a login. */
  private isUnchecked = false
  private checkedServer: ClientAccess['checkedServer']
  /** The sentinels may yet learn the run id of the server that was refused last. */
  private mayBeProvenSoon = false

  constructor(inner: TerminalLink, finder: PrimaryFinder) {
    this.inner = inner
    this.finder = finder
    finder.onSwitch((primary) => this.move(primary))
  }

  get address(): NodeAddress {
    return this.inner.address
  }

  /** A transaction at a primary that has been replaced is as good as lost: EXEC would succeed there, and the next sync undo it. */
  get isOpen(): boolean {
    return this.inner.isOpen && !(this.inTransaction && this.movedTo !== undefined)
  }

  get connectionNumber(): number {
    return this.inner.connectionNumber
  }

  get access(): ClientAccess {
    return { ...this.inner.access, checkedServer: this.isElsewhere ? undefined : this.checkedServer }
  }

  /** Joins an attempt that is already running: a failover and the next command may both want a new connection. */
  open(db: number, address?: NodeAddress): Promise<OpenedLink> {
    this.inTransaction = false
    this.db = db
    if (address !== undefined) this.isElsewhere = true
    if (this.isElsewhere) return this.inner.open(db, address)
    this.opening ??= this.openPrimary().finally(() => {
      this.opening = this.openingAt = undefined
    })
    return this.opening
  }

  /** A server that has become a replica refuses to write. Then nothing has happened yet, so the command can go to the new primary. */
  async send(args: readonly Bytes[], onRedirect: (redirect: FollowedRedirect) => void): Promise<RespValue> {
    if ((this.movedTo !== undefined || this.opening !== undefined) && !this.inTransaction) await this.reopen()
    else if (this.isUnchecked && !this.isElsewhere && !this.inTransaction) await this.checkedInfo(this.address)
    const reply = await this.inner.send(args, onRedirect)
    this.noteTransaction(args, reply)
    if (reply.type !== 'error' || !reply.message.startsWith('READONLY') || this.inTransaction || this.isElsewhere)
      return reply
    const primary = await this.finder.find()
    if (sameAddress(primary, this.address)) return reply
    this.movedListener?.(primary)
    await this.reopen()
    return this.inner.send(args, onRedirect)
  }

  /** @throws ConnectFailure if no sentinel answers */
  staysPrimary(address: NodeAddress): Promise<boolean> {
    return this.finder.staysPrimary(address)
  }

  /** Sets who is called when a failover has moved the primary. The link leads there from the next command on. */
  onMoved(listener: (to: NodeAddress) => void): void {
    this.movedListener = listener
  }

  useDb(db: number): void {
    this.db = db
    this.inner.useDb(db)
  }

  ask(args: readonly Bytes[]): Promise<RespValue> {
    return this.inner.ask(args)
  }

  sendBeside(address: NodeAddress, args: readonly Bytes[], timeoutMs: number): Promise<RespValue> {
    return this.inner.sendBeside(address, args, timeoutMs)
  }

  stream(
    args: readonly Bytes[],
    onReply: (reply: RespValue) => boolean,
    onLost: (detail: string) => void,
  ): Promise<void> {
    return this.inner.stream(args, onReply, onLost)
  }

  sendToStream(args: readonly Bytes[]): void {
    this.inner.sendToStream(args)
  }

  onPush(listener: (push: RespValue) => void): void {
    this.inner.onPush(listener)
  }

  onLost(listener: () => void): void {
    this.inner.onLost(listener)
  }

  explainError(args: readonly Bytes[], error: Bytes): Promise<readonly string[]> {
    return this.inner.explainError(args, error)
  }

  drop(): void {
    this.inner.drop()
  }

  close(): void {
    this.finder.close()
    this.inner.close()
  }

  /** The new primary may lack the database, and the waiting command must not go to another. */
  private async reopen(): Promise<void> {
    const { db, problems } = await this.open(this.db)
    if (db !== this.db) throw new ConnectFailure('refused', this.address, problems.join('; '))
  }

  private move(primary: NodeAddress): void {
    if (this.isElsewhere || sameAddress(primary, this.openingAt ?? this.address)) return
    this.movedTo = primary
    this.movedListener?.(primary)
  }

  private async openPrimary(): Promise<OpenedLink> {
    const startMs = performance.now()
    const isPast = (limitMs: number): boolean => performance.now() - startMs > limitMs
    for (;;) {
      const primary = (this.openingAt = await this.finder.find())
      this.movedTo = undefined
      this.mayBeProvenSoon = false
      try {
        const opened = await this.inner.open(this.db, primary, true)
        const info = await this.checkedInfo(primary)
        if (opened.problems.length > 0 || (await this.isPrimary(info)) || isPast(RETRY_TIMEOUT_MS)) return opened
      } catch (error) {
        if (isPast(this.mayBeProvenSoon ? RUN_ID_SHOWS_WITHIN_MS : RETRY_TIMEOUT_MS)) throw error
      }
      await sleep(TRY_AGAIN_MS)
    }
  }

  /** The sentinels' address for the primary may lead to another server from here. @returns no fields if the user may not run INFO */
  private async checkedInfo(primary: NodeAddress): Promise<ReadonlyMap<string, string>> {
    try {
      const reply = await withTimeout(this.inner.ask(['INFO']), INFO_WITHIN_MS)
      if (reply === undefined) throw failureOfDoubt('unproven', primary)
      const info = infoFields(reply)
      const { credentials, tls, path } = this.access
      const doubt = await this.finder.doubtAbout(primary, info, { credentials, tls, path })
      this.isUnchecked = reply.type === 'error' && !/^(NOPERM|ERR)\b/.test(reply.message)
      this.mayBeProvenSoon = doubt === 'unproven' || (doubt === 'other' && isJustStarted(info))
      if (doubt !== undefined) throw failureOfDoubt(doubt, primary)
      this.checkedServer = checkedServerOf(primary, info.get('run_id'))
      return info
    } catch (error) {
      this.inner.drop()
      this.movedTo = primary
      throw error
    }
  }

  /** A server that does not answer in time is no primary. A user who may run neither INFO nor ROLE has to trust the sentinel. */
  private async isPrimary(info: ReadonlyMap<string, string>): Promise<boolean> {
    if (info.has('role')) return info.get('role') === 'master'
    const reply = await withTimeout(this.inner.ask(['ROLE']), ROLE_WITHIN_MS)
    return reply?.type === 'error' || replyBytes(replyItems(reply)?.[0]) === 'master'
  }

  private noteTransaction(args: readonly Bytes[], reply: RespValue): void {
    const name = asciiLower(args[0]) ?? ''
    if (name === 'multi' && reply.type !== 'error') this.inTransaction = true
    else if (['exec', 'discard', 'reset'].includes(name) && args.length === 1) this.inTransaction = false
  }
}
