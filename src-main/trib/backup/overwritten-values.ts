import { existsSync } from 'node:fs'
import type { Bytes } from '../../shared/bytes.ts'
import type { TribListener } from '../event.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { shellLine } from '../shell-line.ts'
import { plural } from '../../shared/plural.ts'
import { backupMessages } from '../messages/backup.ts'
import type { TribNode } from '../trib-node.ts'
import { keepAside, unusedFolder, usedFolders } from './keep-aside.ts'

/** Saves what `--replace` overwrites in one attempt of a restore or an import, and says how to bring it back. */
export class OverwrittenValues {
  readonly folder: string
  private readonly firstFolder: string
  private readonly onEvent: TribListener
  /** By database and name. A key that comes a second time has our own value by then. */
  private readonly saved = new Set<string>()

  /** @param firstFolder that of the operation's first attempt */
  constructor(firstFolder: string, onEvent: TribListener) {
    this.firstFolder = firstFolder
    this.folder = unusedFolder(firstFolder)
    this.onEvent = onEvent
  }

  /** Those of all attempts that have saved something, in their order. */
  get folders(): string[] {
    return usedFolders(this.firstFolder)
  }

  /** Call it before these keys are written. @returns those that it has saved now @throws TribRefusal, ConnectFailure */
  async save(owner: TribNode, keys: readonly Bytes[], ifRedirected: 'skip' | 'refuse' = 'skip'): Promise<Bytes[]> {
    const saved = await keepAside(
      owner,
      keys.filter((key) => !this.saved.has(idOf(owner, key))),
      this.folder,
      ifRedirected,
    )
    if (this.saved.size === 0 && saved.length > 0)
      this.onEvent({ kind: 'warning', text: backupMessages.overwrittenSaved(this.folder) })
    for (const key of saved) this.saved.add(idOf(owner, key))
    return saved
  }

  /** The same for values that clients have written, perhaps not for the first time. Later ones get a folder of their own. @throws TribRefusal, ConnectFailure */
  async saveEach(owner: TribNode, keys: readonly Bytes[]): Promise<Bytes[]> {
    const folder = `${this.folder}-later`
    const isKnown = existsSync(folder)
    const again = await keepAside(
      owner,
      keys.filter((key) => this.saved.has(idOf(owner, key))),
      folder,
    )
    if (again.length > 0 && !isKnown)
      this.onEvent({
        kind: 'warning',
        text: backupMessages.rewrittenSaved(folder),
      })
    return [...again, ...(await this.save(owner, keys))]
  }

  /** A later attempt has also saved what an earlier one wrote, so the first attempt's folder is restored last. */
  tell(address: string): void {
    const folders = this.folders.reverse()
    const commands = folders.map((folder) => shellLine(['restore', '--replace', address, folder])).join(' && ')
    if (folders.some((folder) => folder !== this.folder))
      this.onEvent({ kind: 'note', text: `Keys were overwritten. To bring the former values back: ${commands}` })
    else if (this.saved.size > 0)
      this.onEvent({
        kind: 'note',
        text: `${plural(this.saved.size, 'key')} overwritten. To bring the former values back: ${commands}`,
      })
  }

  /** For a rollback that leaves the new values in place. */
  tellLeft({ nodes, verification }: Pick<OperationContext, 'nodes' | 'verification'>): void {
    if (this.folders.length > 0) verification?.doubt(backupMessages.overwrittenStay)
    this.tell(nodes.nameOf(nodes.primaryIds[0]!))
  }
}

function idOf({ database }: TribNode, key: Bytes): string {
  return `${database} ${key}`
}

/** An import saves other things, too. These get a folder of their own, so that they can be restored alone. */
export function overwrittenByImport({
  asideFolder,
  onEvent,
}: Pick<OperationContext, 'asideFolder' | 'onEvent'>): OverwrittenValues | undefined {
  return asideFolder === undefined ? undefined : new OverwrittenValues(`${asideFolder}-replaced`, onEvent)
}
