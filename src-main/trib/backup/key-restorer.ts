import { createReadStream } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Bytes } from '../../engine/bytes.ts'
import { keySlot } from '../../engine/key-slot.ts'
import type { LoadedNode } from '../cluster-view.ts'
import type { TribListener } from '../event.ts'
import type { MoveMeter } from '../mover/move-meter.ts'
import { PATIENT_MS } from '../mover/slot-commands.ts'
import { slotsOf } from '../plan/slot-ranges.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import { UNFINISHED, type KeyFile } from './backup-folder.ts'
import { keepAside } from './keep-aside.ts'
import { readSnapshot } from './snapshot-backup.ts'
import { type KeyBatch, readStoredLine, type StoredKey } from './stored-key.ts'
import { counted } from '../transcript/counted.ts'

const BATCH = 500

/**
 * Reads the keys of one file in batches.
 * @throws TribRefusal if a line isn't a key of a backup; only the last line of an unfinished file may be cut short
 */
export async function* readKeyFile(folder: string, name: string): AsyncGenerator<readonly StoredKey[]> {
  let batch: StoredKey[] = []
  let lineNumber = 0
  let badLineNumber: number | undefined
  for await (const line of createInterface({ input: createReadStream(join(folder, name), 'utf8') })) {
    lineNumber++
    if (line === '') continue
    if (badLineNumber !== undefined) break
    const key = readStoredLine(line)
    if (key === undefined) badLineNumber = lineNumber
    else batch.push(key)
    if (batch.length < BATCH) continue
    yield batch
    batch = []
  }
  if (badLineNumber !== undefined && (badLineNumber !== lineNumber || !name.endsWith(UNFINISHED))) throw new TribRefusal('BAD_ARGUMENT', [`[ERR] Line ${badLineNumber} of ${name} is not a key of a backup.`])
  yield batch
}

async function* batchesOf(folder: string, { name, database }: KeyFile): AsyncGenerator<KeyBatch> {
  if (database === 'snapshot') yield* readSnapshot(folder, name)
  else for await (const keys of readKeyFile(folder, name)) yield { database, keys }
}

export interface RestoreChoices {
  readonly replace?: boolean | undefined
  readonly renewsTtl?: boolean | undefined
  readonly isDryRun?: boolean | undefined
  readonly onEvent: TribListener
  readonly signal?: AbortSignal | undefined
  readonly meter?: MoveMeter | undefined
  /** Where values are saved before `replace` overwrites them. */
  readonly asideFolder?: string | undefined
}

/** Restores keys at the nodes that serve their slots, and counts what became of them. */
export class KeyRestorer {
  keyCount = 0
  /** Keys that were there already. */
  keptCount = 0
  /** Keys that have expired since the backup. */
  endedCount = 0
  private savedCount = 0
  private readonly owners = new Map<number, TribNode>()
  private readonly choices: RestoreChoices

  constructor(nodes: readonly LoadedNode[], choices: RestoreChoices) {
    this.choices = choices
    for (const { node, myself } of nodes) if (myself.role !== 'replica') for (const slot of slotsOf(myself.slotRanges)) this.owners.set(slot, node)
  }

  /** @throws TribRefusal when a node refuses or the user stops it, ConnectFailure */
  async restoreFiles(folder: string, files: readonly KeyFile[]): Promise<void> {
    const { onEvent, meter, signal } = this.choices
    for (const file of files) {
      onEvent({ kind: 'step', text: `Restoring keys from ${file.name}` })
      for await (const { database, keys } of batchesOf(folder, file)) {
        await meter?.admit(keys.length, signal)
        if (signal?.aborted === true) throw new TribRefusal('CANCELLED', ['*** Stopped between two keys.'])
        await this.take(keys, database)
        meter?.keysMoved(keys.length)
      }
    }
    this.report()
  }

  private report(): void {
    const { keyCount, keptCount, endedCount, choices: { onEvent, isDryRun } } = this
    if (endedCount > 0) onEvent({ kind: 'warning', text: `Left out: ${counted(endedCount, 'key')} that expired since the backup. --renew-ttl restores such keys, too.` })
    if (isDryRun !== true) return onEvent({ kind: 'ok', text: `${counted(keyCount, 'key')} restored, ${keptCount} already there and left alone.` })
    onEvent({ kind: 'key-count', keyCount })
    onEvent({ kind: 'note', text: `Dry run: nothing was changed. ${counted(keyCount, 'key')} would be restored where there are none.` })
  }

  private async take(keys: readonly StoredKey[], database: number): Promise<void> {
    const living = this.choices.renewsTtl === true ? keys : keys.filter(({ endsAtMs }) => endsAtMs === undefined || endsAtMs > Date.now())
    this.endedCount += keys.length - living.length
    const byOwner = Map.groupBy(living, ({ key }) => this.ownerOf(key))
    if (this.choices.isDryRun === true) this.keyCount += living.length
    else await Promise.all([...byOwner].map(async ([owner, own]) => this.restoreAt(await owner.inDatabase(database), own)))
  }

  private ownerOf(key: Bytes): TribNode {
    const owner = this.owners.get(keySlot(key))
    if (owner === undefined) throw new TribRefusal('NEEDS_FIX', [`[ERR] Slot ${keySlot(key)} is not served by any node.`])
    return owner
  }

  private async restoreAt(node: TribNode, keys: readonly StoredKey[]): Promise<void> {
    await this.saveOverwritten(node, keys)
    const replies = await node.sendAll(keys.map((key) => this.commandFor(key)), PATIENT_MS)
    const refused = replies.find((reply) => reply.type === 'error' && !reply.message.includes('BUSYKEY'))
    const busyCount = replies.filter((reply) => reply.type === 'error' && reply.message.includes('BUSYKEY')).length
    this.keptCount += busyCount
    this.keyCount += replies.filter(({ type }) => type !== 'error').length
    if (refused?.type !== 'error') return
    throw new TribRefusal('COMMAND_FAILED', [`[ERR] Node ${node.name} replied to RESTORE: ${refused.message}`, `      ${counted(this.keyCount, 'key')} had been restored by then. Remove the cause and restore again: what is there is left alone.`])
  }

  private async saveOverwritten(node: TribNode, keys: readonly StoredKey[]): Promise<void> {
    const { replace, asideFolder, onEvent } = this.choices
    if (replace !== true || asideFolder === undefined) return
    const saved = await keepAside(node, keys.map(({ key }) => key), asideFolder)
    if (this.savedCount === 0 && saved.length > 0) onEvent({ kind: 'warning', text: `The values that are overwritten are saved in ${asideFolder}` })
    this.savedCount += saved.length
  }

  private commandFor({ key, dump, ttlMs, endsAtMs }: StoredKey): Bytes[] {
    // To RESTORE, 0 means no expiry. So a key that expires this very moment gets a millisecond.
    const leftMs = endsAtMs === undefined || this.choices.renewsTtl === true ? ttlMs : Math.max(1, endsAtMs - Date.now())
    return ['RESTORE', key, String(leftMs), dump, ...(this.choices.replace === true ? ['REPLACE'] : [])]
  }
}
