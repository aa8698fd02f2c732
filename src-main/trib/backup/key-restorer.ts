import type { Bytes } from '../../shared/bytes.ts'
import { usualMemoryBytes } from '../../engine/replication/rdb/payload-facts.ts'
import type { Message } from '../../shared/message.ts'
import type { TribListener } from '../event.ts'
import { LATEST_END_MS } from '../mover/far-expiries.ts'
import type { MoveMeter } from '../mover/move-meter.ts'
import { LONG_TIMEOUT_MS } from '../mover/slot-commands.ts'
import { refuseStopped, TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import type { KeyFile } from './backup-folder.ts'
import { batchesOf, expiredWords, livingKeys } from './key-files.ts'
import type { KeyOwners } from './key-owners.ts'
import type { OverwrittenValues } from './overwritten-values.ts'
import type { StoredKey } from './stored-key.ts'
import { backupMessages } from '../messages/backup.ts'

export interface RestoreChoices {
  readonly replace?: boolean | undefined
  readonly renewsTtl?: boolean | undefined
  readonly onEvent: TribListener
  readonly signal?: AbortSignal | undefined
  readonly meter?: MoveMeter | undefined
  readonly overwritten?: OverwrittenValues | undefined
}

/** Restores keys at the nodes that serve their slots, and counts what became of them. */
export class KeyRestorer {
  keyCount = 0
  /** Keys that were there already. */
  keptCount = 0
  /** Keys that have expired since the backup. */
  endedCount = 0
  private readonly owners: KeyOwners
  private readonly choices: RestoreChoices

  constructor(owners: KeyOwners, choices: RestoreChoices) {
    this.owners = owners
    this.choices = choices
  }

  /** @throws TribRefusal when a node refuses or the user stops it, ConnectFailure */
  async restoreFiles(folder: string, files: readonly KeyFile[]): Promise<void> {
    const { onEvent, meter, signal } = this.choices
    for (const file of files) {
      onEvent({ kind: 'step', text: `Restoring keys from ${file.name}` })
      for await (const { database, keys: batch } of batchesOf(folder, file)) {
        for (const keys of meter?.portions(batch) ?? [batch]) {
          await meter?.admit(keys.length, signal, async () =>
            keys.map(({ key, dump }) => key.length + usualMemoryBytes(dump)),
          )
          refuseStopped(signal)
          await this.take(keys, database)
          meter?.keysMoved(keys.length)
        }
      }
    }
    this.tellOthers()
  }

  get summary(): Message {
    return backupMessages.restored(this.keyCount, this.keptCount)
  }

  private tellOthers(): void {
    const {
      endedCount,
      choices: { onEvent, overwritten },
    } = this
    if (endedCount > 0) onEvent({ kind: 'warning', text: expiredWords(endedCount, this.choices.renewsTtl) })
    overwritten?.tell(this.owners.nodes[0]!.name)
  }

  private async take(keys: readonly StoredKey[], database: number): Promise<void> {
    const living = livingKeys(keys, this.choices)
    this.endedCount += keys.length - living.length
    await Promise.all(
      [...this.owners.group(living)].map(async ([owner, own]) => this.restoreAt(await owner.inDatabase(database), own)),
    )
  }

  private async restoreAt(node: TribNode, keys: readonly StoredKey[]): Promise<void> {
    if (this.choices.replace === true)
      await this.choices.overwritten?.save(
        node,
        keys.map(({ key }) => key),
      )
    const replies = await node.sendAll(
      keys.map((key) => restoreCommand(key, this.choices)),
      LONG_TIMEOUT_MS,
    )
    const refused = replies.find((reply) => reply.type === 'error' && !reply.message.includes('BUSYKEY'))
    const busyCount = replies.filter((reply) => reply.type === 'error' && reply.message.includes('BUSYKEY')).length
    this.keptCount += busyCount
    this.keyCount += replies.filter(({ type }) => type !== 'error').length
    if (refused?.type !== 'error') return
    const advice = refused.message.startsWith('ASK ') ? backupMessages.closeSlotFirst : backupMessages.removeCauseFirst
    throw new TribRefusal('COMMAND_FAILED', [
      backupMessages.restoreRefused(node.name, refused.message, this.keyCount, advice),
    ])
  }
}

export function restoreCommand(
  { key, dump, ttlMs, endsAtMs }: StoredKey,
  { replace, renewsTtl }: Pick<RestoreChoices, 'replace' | 'renewsTtl'>,
): Bytes[] {
  // To RESTORE, 0 means no expiry. So a key that expires this very moment gets a millisecond.
  const leftMs = endsAtMs === undefined || renewsTtl === true ? ttlMs : Math.max(1, endsAtMs - Date.now())
  return [
    'RESTORE',
    key,
    String(Math.min(leftMs, LATEST_END_MS - Date.now())),
    dump,
    ...(replace === true ? ['REPLACE'] : []),
  ]
}
