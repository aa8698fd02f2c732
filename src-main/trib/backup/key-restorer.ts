import { usualMemoryBytes } from '../../engine/replication/rdb/payload-facts.ts'
import type { WriteResult } from '../../keys/bulk/key-writer.ts'
import type { StoredDump } from '../../keys/bulk/stored-dumps.ts'
import { formatAddress } from '../../shared/address.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import type { TribListener } from '../event.ts'
import { failureLines } from '../import/cluster/failed-keys.ts'
import type { ImportSide } from '../import/cluster/open-side.ts'
import { backupMessages } from '../messages/backup.ts'
import { importMessages } from '../messages/import.ts'
import type { MoveMeter } from '../mover/move-meter.ts'
import { refuseStopped, TribRefusal } from '../refusal.ts'
import { keyText } from '../transcript/key-text.ts'
import type { KeyFile } from './backup-folder.ts'
import { DumpWriter } from './dump-writer.ts'
import { batchesOf, expiredWords, livingKeys } from './key-files.ts'
import type { KeyOwners } from './key-owners.ts'
import type { OverwrittenValues } from './overwritten-values.ts'
import { leftMsOf, type StoredKey } from './stored-key.ts'

export interface RestoreChoices {
  readonly replace?: boolean | undefined
  readonly renewsTtl?: boolean | undefined
  readonly onEvent: TribListener
  readonly signal?: AbortSignal | undefined
  readonly meter?: MoveMeter | undefined
  readonly overwritten?: OverwrittenValues | undefined
  /** Gets the keys of each batch that were not as in the backup when they were read back. */
  onDiffering(lines: readonly Message[]): void
}

/** Restores keys at the nodes that serve their slots, and counts what became of them. */
export class KeyRestorer {
  keyCount = 0
  /** Keys that were there already. */
  keptCount = 0
  /** Keys that have expired since the backup. */
  endedCount = 0
  /** Whether a dump was refused. */
  usesCommands = false
  private readonly owners: KeyOwners
  private readonly target: ImportSide
  private readonly choices: RestoreChoices
  /** By database. */
  private readonly writers = new Map<number, DumpWriter>()

  /** @param target is closed with this */
  constructor(owners: KeyOwners, target: ImportSide, choices: RestoreChoices) {
    this.target = target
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

  close(): void {
    for (const writer of this.writers.values()) writer.close()
    this.target.close()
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
    for (const dumps of withoutRepeats(living, this.choices.renewsTtl)) {
      if (this.choices.replace === true) await this.save([...dumps.keys()], database)
      const { results, differing } = await this.writerFor(database).write(dumps)
      if (differing.size > 0) this.choices.onDiffering([backupMessages.differAfterRestore, ...failureLines(differing)])
      this.count(results)
    }
  }

  /** A write follows a redirect, so a key for which its owner sends one would be overwritten unsaved. */
  private async save(keys: readonly Bytes[], database: number): Promise<void> {
    await Promise.all(
      Array.from(this.owners.group(keys.map((key) => ({ key }))), async ([owner, own]) =>
        this.choices.overwritten?.save(
          await owner.inDatabase(database),
          own.map(({ key }) => key),
          'refuse',
        ),
      ),
    )
  }

  private writerFor(db: number): DumpWriter {
    const { replace = false, signal, onEvent } = this.choices
    const tell = (): void => {
      this.usesCommands = true
      onEvent({ kind: 'note', text: importMessages.copiedByCommands })
    }
    if (!this.writers.has(db))
      this.writers.set(db, new DumpWriter(this.target.cluster.in({ db }), replace, signal, tell))
    return this.writers.get(db)!
  }

  /** @throws TribRefusal for the first key that was not written */
  private count(results: ReadonlyMap<Bytes, WriteResult>): void {
    const { done = [], skipped = [], gone = [], ...others } = Object.groupBy(results, ([, { outcome }]) => outcome)
    this.keyCount += done.length
    this.keptCount += skipped.length
    this.endedCount += gone.length
    const [failed] = Object.values(others).flat()
    if (failed === undefined) return
    refuseStopped(this.choices.signal)
    const [key, { at, reason = '' }] = failed
    const node = at === undefined ? this.target.name : formatAddress(at)
    throw new TribRefusal('COMMAND_FAILED', [backupMessages.notRestored(node, keyText(key), reason, this.keyCount)])
  }
}

/** A file may have a key twice. Then its values are written in their order. */
function* withoutRepeats(keys: readonly StoredKey[], renewsTtl = false): Generator<Map<Bytes, StoredDump>> {
  let dumps = new Map<Bytes, StoredDump>()
  for (const one of keys) {
    if (dumps.has(one.key)) {
      yield dumps
      dumps = new Map()
    }
    const leftMs = leftMsOf(one, renewsTtl)
    dumps.set(one.key, { dump: one.dump, expiresAtMs: leftMs === 0 ? undefined : Date.now() + leftMs })
  }
  yield dumps
}
