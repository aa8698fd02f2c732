import { sameAddress } from '../../../shared/address.ts'
import type { Message } from '../../../shared/message.ts'
import { importMessages } from '../../messages/import.ts'
import type { StepContext } from '../../operation/operation-context.ts'
import type { TribNode } from '../../trib-node.ts'
import { readActivity } from '../../verify/activity.ts'
import { unlessGone } from '../../verify/holders.ts'
import type { ClusterSide } from './cluster-side.ts'
import type { CopyRecord } from './copy-record.ts'
import { countLastingKeys, whatIsMissing } from './key-counts.ts'
import type { LiveCopier } from './live-copier.ts'
import type { LiveLibraries } from './live-libraries.ts'
import type { LiveSource } from './live-source.ts'
import { countSilentCalls, type SilentCalls } from './silent-changes.ts'
import {
  byServer,
  HeldWrites,
  inTurn,
  isReliedOn,
  keepSettings,
  lockWrites,
  restoreSettings,
  wasLocked,
  writeSettingsOf,
  type OldSetting,
} from './source-lock.ts'

export interface SwitchOverParts {
  readonly source: LiveSource
  readonly cluster: ClusterSide
  readonly record: CopyRecord
  readonly copier: LiveCopier
  readonly libraries: LiveLibraries
  readonly context: StepContext
  readonly db: number
  /** As they were when all keys were last compared with them. */
  readonly silentCalls: SilentCalls | undefined
  /** All keys were compared again after an earlier attempt. Only then may hashes with expiring fields explain different numbers. */
  readonly hasLookedAgain: boolean
}

/**
 * switched: the source takes no more writes, and everything is in the cluster. too-slow: the last changes took too long, so the source went
 * on. look-again: something has changed of which nobody told.
 */
export type SwitchOverEnd =
  | { readonly kind: 'switched'; readonly heldMs: number; readonly isLocked: boolean }
  | { readonly kind: 'too-slow'; readonly heldMs: number }
  | { readonly kind: 'look-again'; readonly why: Message; readonly isReplaced?: boolean }

/**
 * Holds the writes of the source, copies what has changed last, and then keeps all servers of the deployment from writing, so that a
 * failover doesn't open it again. If it doesn't get that far, all is as before.
 * @param limitMs how long writes may be held
 * @throws TribRefusal, ConnectFailure
 */
export function switchOver(parts: SwitchOverParts, limitMs: number): Promise<SwitchOverEnd> {
  return inTurn(parts.source.node, parts.context, () => attempt(parts, limitMs))
}

async function attempt(parts: SwitchOverParts, limitMs: number): Promise<SwitchOverEnd> {
  const { source, record, context } = parts
  const replicas = await source.replicas(
    (name, reason) =>
      context.onEvent({
        kind: 'warning',
        text: importMessages.replicaUnreachable(name, reason),
      }),
    (warning) => context.verification?.doubt(warning),
  )
  const servers = [source.node, ...replicas]
  try {
    const settings = await readSettings(servers)
    const lock = settings && ((): Promise<void> => lockServers(settings, record))
    let held: HeldWrites | undefined
    let end: SwitchOverEnd | undefined
    try {
      held = await HeldWrites.start(source.node, limitMs, lock)
      end = (await copyLast(parts, held, limitMs)) ?? (await lockAll(lock, held))
      if (end.kind === 'switched') {
        await held.end()
        end = (await whatHasMoved(parts)) ?? end
      }
      if (end.kind === 'switched') record.switched()
    } finally {
      if (end?.kind !== 'switched') await takeBack(servers, record)
      await held?.end()
    }
    if (end.kind !== 'switched') return end
    if (settings === undefined) context.verification?.doubt(importMessages.cannotLock(source.name))
    else await keepLocked([...settings.keys()], context)
    if (settings !== undefined && wasLocked(settings.get(source.node)!))
      context.onEvent({
        kind: 'warning',
        text: importMessages.lockedByOther(source.name),
      })
    for (const { name } of replicas.filter((replica) => settings?.has(replica) === false))
      context.verification?.doubt(importMessages.configRefused(name))
    for (const text of await source.rivalWarnings(replicas)) context.verification?.doubt(text)
    return end
  } finally {
    for (const replica of replicas) replica.close()
  }
}

/** @returns undefined if the primary's settings can't be changed */
async function readSettings(
  servers: readonly TribNode[],
): Promise<ReadonlyMap<TribNode, readonly OldSetting[]> | undefined> {
  const found = new Map<TribNode, readonly OldSetting[]>()
  for (const server of servers) {
    const settings = await writeSettingsOf(server)
    if (settings === undefined && server === servers[0]) return undefined
    if (settings !== undefined) found.set(server, settings)
  }
  return found
}

/** @returns why the switch-over can't go on; undefined if the cluster has everything */
async function copyLast(
  { source, cluster, record, copier, libraries, db, silentCalls, hasLookedAgain }: SwitchOverParts,
  held: HeldWrites,
  limitMs: number,
): Promise<SwitchOverEnd | undefined> {
  const calls = await countSilentCalls(source.node)
  if (calls?.swaps !== silentCalls?.swaps) return { kind: 'look-again', why: importMessages.databasesSwapped }
  let silent = calls === undefined || calls.streams !== silentCalls?.streams ? [...copier.streams] : []
  for (;;) {
    await source.feed.catchUp()
    // What is taken must be copied, so the time is up before that or not at all.
    if (held.heldMs > limitMs) return { kind: 'too-slow', heldMs: held.heldMs }
    const { keys, isFlushed, isCut } = source.feed.take()
    if (isFlushed || isCut) return { kind: 'look-again', why: importMessages.databaseEmptied }
    if (keys.size === 0 && silent.length === 0) break
    await copier.copy([...new Set([...keys, ...silent])], { isTold: true })
    silent = []
  }
  await libraries.follow([source.node], 'always')
  const [inSource, ...counts] = await Promise.all([
    countLastingKeys(source.node, db),
    ...(await cluster.nodes()).map((owner) => countLastingKeys(owner, 0)),
  ])
  const inCluster = counts.includes(undefined) ? undefined : counts.reduce<number>((sum, count) => sum + count!, 0)
  const volatileHashes = hasLookedAgain ? (await readActivity(source.node))?.volatileHashes : 0
  const missing = whatIsMissing({ source: inSource, copied: record.lastingCount, cluster: inCluster, volatileHashes })
  if (missing !== undefined) return { kind: 'look-again', why: missing }
  // Keys that expire are not counted, so the numbers don't show that one of them was left out.
  if (copier.taken.size > 0) return { kind: 'look-again', why: importMessages.keysInTheWay }
  return held.heldMs > limitMs ? { kind: 'too-slow', heldMs: held.heldMs } : undefined
}

/** The old settings are recorded as late as possible. After a crash they are given back, which must not lift the lock of another import. */
async function lockServers(settings: ReadonlyMap<TribNode, readonly OldSetting[]>, record: CopyRecord): Promise<void> {
  for (const setting of [...settings.values()].flat()) record.locking(setting)
  await Promise.all([...settings].map(([server, own]) => lockWrites(server, own)))
}

async function lockAll(lock: (() => Promise<void>) | undefined, held: HeldWrites): Promise<SwitchOverEnd> {
  if (held.isSafe) await lock?.()
  return held.isSafe
    ? { kind: 'switched', heldMs: held.heldMs, isLocked: lock !== undefined }
    : { kind: 'too-slow', heldMs: held.heldMs }
}

/** A failover on either side may have lost something at the last moment. */
async function whatHasMoved({ source, cluster }: SwitchOverParts): Promise<SwitchOverEnd | undefined> {
  if (await source.isReplaced()) return { kind: 'look-again', why: importMessages.primaryChanged, isReplaced: true }
  return (await cluster.hasChanged()) ? { kind: 'look-again', why: importMessages.clusterChanged } : undefined
}

/** Gives the settings back that were changed. Those of a server that is gone, or whose lock another import needs, stay in the record for later. */
async function takeBack(servers: readonly TribNode[], record: CopyRecord): Promise<void> {
  const restored = await Promise.all(
    byServer(record.oldSettings).map(async ([address, settings]) => {
      const server = servers.find((one) => sameAddress(one.address, address))
      return (
        server !== undefined &&
        (await unlessGone(
          async () => !(await isReliedOn(server, settings)) && restoreSettings(server, settings).then(() => true),
        ))
      )
    }),
  )
  if (restored.every((isRestored) => isRestored === true)) record.opened()
}

async function keepLocked(servers: readonly TribNode[], { onEvent }: StepContext): Promise<void> {
  const kept = await Promise.all(servers.map((server) => keepSettings(server).catch(() => false)))
  const forgetting = servers.filter((_, i) => !kept[i]).map(({ name }) => name)
  if (forgetting.length > 0)
    onEvent({
      kind: 'warning',
      text: importMessages.lockNotSaved(forgetting.join(', ')),
    })
}
