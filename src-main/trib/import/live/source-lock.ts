import { failureOfDoubt } from '../../../client/connect-failure.ts'
import { type NodeAddress, formatAddress } from '../../../shared/address.ts'
import { errorText } from '../../../shared/error.ts'
import type { Message } from '../../../shared/message.ts'
import { importMessages } from '../../messages/import.ts'
import { settingOf } from '../../node-settings.ts'
import { tryMarking, unmarkConnection } from '../../operation/connection-marks.ts'
import type { OperationContext } from '../../operation/operation-context.ts'
import { waitFor } from '../../operation/wait-joined.ts'
import { TribRefusal } from '../../refusal.ts'
import type { TribNode } from '../../trib-node.ts'
import { unlessGone } from '../../verify/holders.ts'
import { markOf, relationOf, type ServerMark } from './server-mark.ts'

/** A setting of one server, as it was before this import changed it. */
export interface OldSetting {
  readonly host: string
  readonly port: number
  readonly name: string
  readonly value: string
  /** Missing in records of earlier releases. */
  readonly server?: ServerMark | undefined
  /** Its lock may be in a file, although the import has been opened again since. */
  readonly isKept?: true | undefined
}

export const MIN_REPLICAS = 'min-replicas-to-write'
/** With 0, a server doesn't count its replicas at all. */
const GREATEST_LAG = 'min-replicas-max-lag'
const USUAL_LAG = '10'
/** No primary has so many replicas, so it refuses every write (NOREPLICAS). Reads go on, and keys expire. */
export const UNREACHABLE_COUNT = '1000000000'
/** The same, once the import of another database relies on it, too. */
const SHARED_COUNT = '1000000001'
const TURN_MS = 120_000
/** Varied, because two imports that ask at the same moment both have to wait. */
const TURN_POLL_MS = 100

/** The settings that keep a server from writing, as they are now. Undefined if it doesn't let us read or change them, as hosted ones may. */
export async function writeSettingsOf(node: TribNode): Promise<OldSetting[] | undefined> {
  const settings: OldSetting[] = []
  const server = await markOf(node)
  for (const name of [GREATEST_LAG, MIN_REPLICAS]) {
    const value = await settingOf(node, name)
    if (value === undefined || (await node.send(['CONFIG', 'SET', name, value])).type === 'error') return undefined
    settings.push({ ...plain(node.address), name, value, server })
  }
  return settings
}

/** Changes nothing: a server checks a user's rights before it finds that there is no such setting. @throws ConnectFailure */
export async function mayLock(node: TribNode): Promise<boolean> {
  if ((await settingOf(node, MIN_REPLICAS)) === undefined) return false
  const reply = await node.send(['CONFIG', 'SET', 'slotscope-probe', ''])
  return reply.type !== 'error' || !/^(NOPERM|ERR unknown (sub)?command)/i.test(reply.message)
}

/**
 * From now on, the server refuses writes, or would if it became the primary.
 * @throws TribRefusal, ConnectFailure
 */
export async function lockWrites(node: TribNode, settings: readonly OldSetting[]): Promise<void> {
  const lag =
    settings.find(({ name }) => name === GREATEST_LAG)?.value === '0'
      ? [['CONFIG', 'SET', GREATEST_LAG, USUAL_LAG]]
      : []
  await node.run(...lag, ['CONFIG', 'SET', MIN_REPLICAS, wasLocked(settings) ? SHARED_COUNT : UNREACHABLE_COUNT])
}

/** Whether a live import keeps the server from writing. @throws ConnectFailure */
export async function isLocked(node: TribNode): Promise<boolean> {
  return isLock(await settingOf(node, MIN_REPLICAS))
}

/** Whether another import has switched over behind the lock that this one has set. @throws ConnectFailure */
export async function isReliedOn(node: TribNode, settings: readonly OldSetting[]): Promise<boolean> {
  return !wasLocked(settings) && (await settingOf(node, MIN_REPLICAS)) === SHARED_COUNT
}

/** Whether it has neither a lock nor its old setting: somebody has changed that, or another server has its address. @throws ConnectFailure */
export async function hasForeignSetting(node: TribNode, settings: readonly OldSetting[]): Promise<boolean> {
  const count = await settingOf(node, MIN_REPLICAS)
  return count !== undefined && !isLock(count) && !wasLocked(settings) && count !== oldestOf(settings).get(MIN_REPLICAS)
}

/** Whether a server that says that it has no lock is another process than the one that was locked. @throws ConnectFailure, also if it is surely another server */
export async function mayBeAnother(node: TribNode, now: ServerMark, settings: readonly OldSetting[]): Promise<boolean> {
  const before = settings.at(-1)!.server
  const relation = before && relationOf(before, now)
  if (relation === 'other') throw failureOfDoubt('other', node.address)
  const count = relation === 'new' ? await settingOf(node, MIN_REPLICAS) : undefined
  return count !== undefined && !isLock(count)
}

const isLock = (count: string | undefined): boolean => count === UNREACHABLE_COUNT || count === SHARED_COUNT

/** Gives a server its old settings back. @throws TribRefusal, ConnectFailure */
export async function restoreSettings(node: TribNode, settings: readonly OldSetting[]): Promise<void> {
  // The other import has the server's own settings, and may have given them back.
  if (!wasLocked(settings))
    await node.run(...[...oldestOf(settings)].map(([name, value]) => ['CONFIG', 'SET', name, value]))
}

/** Whether the import of another database had locked the server before. */
export function wasLocked(settings: readonly OldSetting[]): boolean {
  return isLock(oldestOf(settings).get(MIN_REPLICAS))
}

/** A setting may have been changed, restored and changed again. */
function oldestOf(settings: readonly OldSetting[]): Map<string, string> {
  return new Map(settings.toReversed().map(({ name, value }) => [name, value]))
}

/**
 * A pause and a lock hold for the whole server. So the imports of its databases switch over one at a time, or they would lift each other's.
 * @throws TribRefusal, ConnectFailure
 */
export async function inTurn<T>(
  node: TribNode,
  context: Pick<OperationContext, 'operationId' | 'onEvent' | 'signal'>,
  act: () => Promise<T>,
): Promise<T> {
  const lack = importMessages.otherSwitchOver(node.name)
  await waitFor(
    context,
    async () => ((await tryMarking(node, context.operationId ?? 'import')) ? undefined : lack),
    TURN_MS,
    TURN_POLL_MS * (1 + Math.random()),
  )
  try {
    return await act()
  } finally {
    await unlessGone(() => unmarkConnection(node))
  }
}

/** Writes the settings into the server's configuration file, so that a restart keeps them. @returns false if it has none, or refuses */
export async function keepSettings(node: TribNode): Promise<boolean> {
  return (await node.send(['CONFIG', 'REWRITE'])).type !== 'error'
}

/** Writes the old settings into the file. @returns a warning if that may still have the lock @throws ConnectFailure */
export async function unlockFile(node: TribNode): Promise<Message | undefined> {
  const reply = await node.send(['CONFIG', 'REWRITE'])
  if (reply.type !== 'error' || reply.message.includes('without a config file')) return undefined
  return importMessages.settingsNotSaved(node.name, reply.message, MIN_REPLICAS, UNREACHABLE_COUNT)
}

/** By server, in the order in which they were changed. */
export function byServer(settings: readonly OldSetting[]): [NodeAddress, OldSetting[]][] {
  return [...Map.groupBy(settings, formatAddress)].map(([, own]) => [plain(own[0]!), own])
}

const plain = ({ host, port }: NodeAddress): NodeAddress => ({ host, port })

/** How long writes may be held if this process ends without a word. */
const HOLD_MS = 1000
const RENEW_MS = 250

/**
 * Makes a server hold its writes: they wait, and are not refused. Each command to hold is short and renewed in time, so that a killed
 * process holds nobody up.
 */
export class HeldWrites {
  readonly sinceMs = performance.now()
  private readonly node: TribNode
  private readonly limitMs: number
  private readonly timer: NodeJS.Timeout
  private renewal: Promise<unknown> = Promise.resolve()
  private renewedAtMs = this.sinceMs
  private failure: TribRefusal | undefined
  private refuses = false

  private constructor(node: TribNode, limitMs: number) {
    this.node = node
    this.limitMs = limitMs
    this.timer = setInterval(() => void (this.renewal = this.renew()), RENEW_MS)
  }

  /**
   * Before 6.2, a server can only hold all commands, and so ours, too. There, writes are refused from now on.
   * @param limitMs after this time, writes go on by themselves, whatever the caller waits for
   * @param lock makes it refuse writes; undefined if its settings can't be changed
   * @throws TribRefusal if the server refuses, ConnectFailure
   */
  static async start(node: TribNode, limitMs: number, lock: (() => Promise<void>) | undefined): Promise<HeldWrites> {
    const held = new HeldWrites(node, limitMs)
    try {
      await held.renew()
      if (lock !== undefined && /wrong number of arguments|unknown subcommand/i.test(held.failure?.message ?? '')) {
        await lock()
        held.refuses = true
      }
      if (held.failure !== undefined && !held.refuses) throw held.failure
      return held
    } catch (error) {
      await held.end()
      throw error
    }
  }

  get heldMs(): number {
    return performance.now() - this.sinceMs
  }

  /** False if the server may have served writes meanwhile, because a command to hold them came late or was refused. */
  get isSafe(): boolean {
    return this.refuses || (this.failure === undefined && performance.now() - this.renewedAtMs <= HOLD_MS)
  }

  /** If the server can't be reached any more, it goes on by itself within a second. */
  async end(): Promise<void> {
    clearInterval(this.timer)
    await this.renewal
    await this.node.send(['CLIENT', 'UNPAUSE']).catch(() => undefined)
  }

  private async renew(): Promise<void> {
    if (this.refuses || this.heldMs > this.limitMs) return
    const sentAtMs = performance.now()
    const reply = await this.node.send(['CLIENT', 'PAUSE', String(HOLD_MS), 'WRITE']).catch((error: unknown) => ({
      type: 'error' as const,
      message: errorText(error),
    }))
    if (reply.type === 'error')
      this.failure ??= new TribRefusal('COMMAND_FAILED', [importMessages.pauseRefused(this.node.name, reply.message)])
    // Once it was late, it stays so.
    else if (sentAtMs - this.renewedAtMs <= HOLD_MS) this.renewedAtMs = sentAtMs
  }
}
