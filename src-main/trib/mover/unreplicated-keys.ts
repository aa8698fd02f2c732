import { existsSync, rmSync } from 'node:fs'
import type { Bytes } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import { keepAside, unusedFolder } from '../backup/keep-aside.ts'
import { moveMessages } from '../messages/move.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { shellLine } from '../shell-line.ts'
import type { TribNode } from '../trib-node.ts'
import { unlessGone } from '../verify/holders.ts'

const BATCH = 500

type Context = Pick<OperationContext, 'asideFolder' | 'onEvent' | 'settings'>

/** Keys that have left their source, and that no replica of their target is known to have yet. A failover would lose them. */
export class UnreplicatedKeys {
  private readonly target: TribNode
  private readonly context: Context
  /** Most lists are never needed, so they are made on demand. */
  private readonly batches: (() => Iterable<Bytes>)[] = []
  private folder: string | undefined
  private savedBatchCount = 0

  constructor(target: TribNode, context: Context) {
    this.target = target
    this.context = context
  }

  get batchCount(): number {
    return this.batches.length
  }

  /** For the last lines of a failure; none if nothing is saved. */
  get advice(): Message[] {
    return this.folder === undefined || !existsSync(this.folder)
      ? []
      : [moveMessages.lastKeysSaved(this.restoreLine('HOST:PORT', this.folder))]
  }

  add(keys: () => Iterable<Bytes>): void {
    this.batches.push(keys)
  }

  /** Reads them from the target while that still answers. */
  async save(): Promise<void> {
    const { asideFolder, onEvent } = this.context
    if (asideFolder === undefined || this.batches.length === this.savedBatchCount) return
    const folder =
      this.folder ??
      unusedFolder(`${asideFolder}-unreplicated-${this.target.name.replace(/\W/g, '_')}-db${this.target.database}`)
    this.folder = folder
    const keys = [...new Set(this.batches.slice(this.savedBatchCount).flatMap((batch) => [...batch()]))]
    this.savedBatchCount = this.batches.length
    let savedCount = 0
    await unlessGone(async () => {
      for (let at = 0; at < keys.length; at += BATCH)
        savedCount += (await keepAside(this.target, keys.slice(at, at + BATCH), folder)).length
    })
    const command = this.restoreLine(this.target.name, folder)
    if (existsSync(folder))
      onEvent({
        kind: 'warning',
        text: moveMessages.unreplicatedSaved(this.target.name, savedCount, command),
      })
  }

  /** @param isReplicated false if there is no replica left to wait for. What was saved then stays on disk */
  forget(batchCount: number, isReplicated: boolean): void {
    this.batches.splice(0, batchCount)
    if (this.folder !== undefined && isReplicated) rmSync(this.folder, { recursive: true, force: true })
    this.folder = undefined
    this.savedBatchCount = 0
  }

  /** Where keys were overwritten, the successor has their former values. */
  private restoreLine(address: string, folder: string): string {
    return shellLine(['restore', ...(this.context.settings.replace ? ['--replace'] : []), address, folder])
  }
}
