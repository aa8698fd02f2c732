import type { Bytes } from '../../../shared/bytes.ts'
import { hasCode } from '../../../shared/message.ts'
import { overwrittenByImport, OverwrittenValues } from '../../backup/overwritten-values.ts'
import { backupMessages } from '../../messages/backup.ts'
import { importMessages } from '../../messages/import.ts'
import type { OperationContext } from '../../operation/operation-context.ts'
import { shellLine } from '../../shell-line.ts'
import type { ImportSide } from './open-side.ts'
import { SideNodes } from './side-nodes.ts'

/** Saves values of the target before an import replaces or deletes them: its own, and copies that may be newer than the source's. */
export class SavedValues {
  readonly #target: ImportSide
  readonly #nodes: SideNodes
  readonly #context: OperationContext
  readonly #replaced: OverwrittenValues
  #copies: OverwrittenValues | undefined

  constructor(target: ImportSide, context: OperationContext) {
    this.#target = target
    this.#nodes = new SideNodes(target)
    this.#context = context
    this.#replaced = overwrittenByImport(context)!
  }

  /** The copies of each pass through all keys get a folder and a warning of their own. */
  beginAnew(): void {
    this.#copies = undefined
  }

  /** @returns the keys that are on disk now @throws TribRefusal */
  async save(keys: readonly Bytes[], whose: 'target' | 'copy'): Promise<Bytes[]> {
    if (keys.length === 0) return []
    const folder = whose === 'target' ? this.#replaced : (this.#copies ??= this.#newCopies())
    const answers = await this.#nodes.atOwners(keys, (owner, own) => folder.saveEach(owner, own))
    return answers.flatMap(([, saved]) => saved)
  }

  close(): void {
    this.#replaced.tell(this.#target.name)
    this.#nodes.close()
  }

  #newCopies(): OverwrittenValues {
    const { asideFolder, onEvent } = this.#context
    const copies = new OverwrittenValues(`${asideFolder!}-copies`, (event) => {
      const isFirst = event.kind === 'warning' && hasCode(event.text, backupMessages.overwrittenSaved)
      const command = shellLine(['restore', '--replace', this.#target.name, copies.folder])
      if (isFirst) return onEvent({ kind: 'warning', text: importMessages.copiesSaved(command) })
      const isLater = event.kind === 'warning' && hasCode(event.text, backupMessages.rewrittenSaved)
      onEvent(isLater ? { kind: 'note', text: importMessages.laterCopiesSaved(`${copies.folder}-later`) } : event)
    })
    return copies
  }
}
