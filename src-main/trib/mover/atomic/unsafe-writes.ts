import { callsIn, hasExpiringFieldsIn } from '../../../client/replies/info.ts'
import { serverFacts } from '../../../client/server-facts.ts'
import { setTimeout as delay } from 'node:timers/promises'
import { asciiUpper } from '../../../shared/ascii.ts'
import { replyBytes, replyItems, type RespValue } from '../../../resp/reply-value.ts'
import type { Message } from '../../../shared/message.ts'
import { commandStatsOf, successfulCallsIn } from '../../command-calls.ts'
import { infoOf } from '../../import/live/info-of.ts'
import { moveMessages } from '../../messages/move.ts'
import type { TribNode } from '../../trib-node.ts'
import { unlessGone } from '../../verify/holders.ts'
import { DROPPED_COMMANDS, HASH_COMMANDS, PROVEN_COMMANDS, SCRIPT_COMMANDS } from './proven-commands.ts'

const QUIET_MS = 1000

/** Calls by command. */
type Counts = ReadonlyMap<string, number>

/** By the server's run id: its counts before the last wait. A plan and its run both ask, and counts that still hold need no second wait. */
const waitedSince = new Map<string, Counts>()

export interface UnsafeWrite {
  /** In upper case. */
  readonly command: string
  /** Migrations are known to drop it. Otherwise they are only not known to keep it. */
  readonly isDropped: boolean
}

/**
 * Watches a source for writes that an atomic migration may drop. They would be deleted with the source's keys, and no count would show that.
 * It sees none if this user may not run INFO.
 */
export class UnsafeWrites {
  private readonly source: TribNode
  /** By command. */
  private readonly isUnsafe = new Map<string, boolean>()
  private before: Counts = new Map()
  /** At any look since the watch began. */
  private hasExpiringFields = false

  private constructor(source: TribNode) {
    this.source = source
  }

  /** @throws ConnectFailure */
  static async watch(source: TribNode): Promise<UnsafeWrites> {
    const writes = new UnsafeWrites(source)
    writes.before = await writes.counts()
    return writes
  }

  /** The worst that clients have sent since the server's start. */
  static ever(source: TribNode): Promise<UnsafeWrite | undefined> {
    return new UnsafeWrites(source).seen()
  }

  /** One that clients keep sending. Takes a second if they ever have. @throws ConnectFailure */
  static async running(source: TribNode): Promise<UnsafeWrite | undefined> {
    const writes = await UnsafeWrites.watch(source)
    const { runId } = await serverFacts(source)
    const earlier = runId === undefined ? undefined : waitedSince.get(runId)
    if (writes.sentBetween(earlier ?? new Map(), writes.before).length === 0) return undefined
    await delay(QUIET_MS)
    if (runId !== undefined) waitedSince.set(runId, writes.before)
    return writes.seen()
  }

  /** The worst that clients have sent since the watch began. */
  async seen(): Promise<UnsafeWrite | undefined> {
    const names = this.sentBetween(this.before, (await unlessGone(() => this.counts())) ?? new Map())
    const name = names.find((one) => DROPPED_COMMANDS.has(one)) ?? names[0]
    return name === undefined ? undefined : { command: asciiUpper(name), isDropped: DROPPED_COMMANDS.has(name) }
  }

  /** CONFIG RESETSTAT may have lowered a count. */
  private sentBetween(before: Counts, after: Counts): string[] {
    return [...after].flatMap(([name, count]) => (count === before.get(name) || this.isProven(name) ? [] : [name]))
  }

  private async counts(): Promise<Map<string, number>> {
    const [stats, keyspace] = await Promise.all([commandStatsOf(this.source), infoOf(this.source, 'keyspace')])
    this.hasExpiringFields ||= keyspace.values().some(hasExpiringFieldsIn)
    const fields = [...(stats ?? [])].filter(([field]) => field.startsWith('cmdstat_'))
    const counts = fields
      .map(([field, value]) => [field.slice('cmdstat_'.length), value] as const)
      .filter(([name]) => !PROVEN_COMMANDS.has(name) || HASH_COMMANDS.has(name))
    await this.classify(counts.map(([name]) => name).filter((name) => !this.isUnsafe.has(name)))
    // A script may write before it fails.
    return new Map(
      counts
        .map(([name, value]) => [name, SCRIPT_COMMANDS.has(name) ? callsIn(value) : successfulCallsIn(value)] as const)
        .filter(([name, count]) => count > 0 && this.isUnsafe.get(name) === true),
    )
  }

  private isProven(name: string): boolean {
    return PROVEN_COMMANDS.has(name) && !(this.hasExpiringFields && HASH_COMMANDS.has(name))
  }

  private async classify(names: readonly string[]): Promise<void> {
    if (names.length === 0) return
    const infos = replyItems(await this.source.send(['COMMAND', 'INFO', ...names]))
    for (const [i, name] of names.entries())
      this.isUnsafe.set(name, DROPPED_COMMANDS.has(name) || SCRIPT_COMMANDS.has(name) || writesKeys(infos?.[i]))
  }
}

export function lostWritesText(source: TribNode, { command, isDropped }: UnsafeWrite): Message {
  return moveMessages.writesNotPassedOn(command, source.name, isDropped)
}

/** @param info of COMMAND INFO */
function writesKeys(info: RespValue | undefined): boolean {
  const [, , flagList, firstKey] = replyItems(info) ?? []
  const flags = new Set(replyItems(flagList)?.map(replyBytes))
  return (
    flags.has('write') &&
    (flags.has('module') || flags.has('movablekeys') || (firstKey?.type === 'integer' && firstKey.value > 0n))
  )
}
