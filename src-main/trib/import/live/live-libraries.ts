import { createHash } from 'node:crypto'
import type { Bytes } from '../../../shared/bytes.ts'
import { keepLibrariesAside, unusedFolder } from '../../backup/keep-aside.ts'
import type { NamedCode } from '../../backup/library-file.ts'
import { carryLibraries, presentPrimaries } from '../../carry-libraries.ts'
import { listLibraries, notIn, type Libraries } from '../../function-libraries.ts'
import { importMessages } from '../../messages/import.ts'
import type { StepContext } from '../../operation/operation-context.ts'
import type { TribNode } from '../../trib-node.ts'
import { restoreReplacedLibraries, stayingLibrariesWarning } from '../restore-overwritten.ts'
import type { CopyRecord } from './copy-record.ts'

const markOf = (name: Bytes, code: Bytes): string =>
  `${name} ${createHash('sha1').update(code, 'latin1').digest('hex')}`

/** Keeps the cluster's function libraries the same as the source's. No server tells of their changes, so they are compared. */
export class LiveLibraries {
  /** False if the cluster may lack a library of the source, or has other code for it. */
  areAllCopied = true
  /** The names of those that it has. */
  copied: readonly Bytes[] = []
  private readonly record: CopyRecord
  private readonly context: StepContext
  private readonly replace: boolean
  private readonly saved = new Set<string>()
  private readonly left = new Set<Bytes>()
  private last: Libraries | undefined

  constructor(record: CopyRecord, context: StepContext, replace: boolean) {
    this.replace = replace
    this.record = record
    this.context = context
  }

  /**
   * Loads what the source has, and deletes this import's own copies of what it no longer has.
   * @param when changed: only if the source has other libraries than at the last call
   * @throws TribRefusal, ConnectFailure
   */
  async follow(sources: readonly TribNode[], when: 'always' | 'changed'): Promise<void> {
    const { record, context, replace, last } = this
    const wanted = await librariesOfAny(sources)
    if ('refusal' in wanted) {
      // The user was warned of this when the import was planned.
      this.areAllCopied = wanted.isUnsupported
      return
    }
    if (when === 'changed' && last?.size === wanted.size && notIn(wanted, last).length === 0) return
    await this.retireOwn(wanted)
    const onLoading = (name: Bytes, code: Bytes): void => record.loading(markOf(name, code))
    const isOwn = (name: Bytes, code: Bytes): boolean => this.isOwn(name, code)
    this.copied =
      wanted.size === 0
        ? []
        : await carryLibraries(wanted, await presentPrimaries(context), { ...context, replace, isOwn, onLoading })
    this.areAllCopied = this.copied.length === wanted.size
    this.last = wanted
  }

  /** Call this when the connection to the source was lost. */
  forgetSource(): void {
    this.last = undefined
  }

  /**
   * Puts back the libraries that this import has replaced. The others stay, because clients of the cluster may rely on them by now.
   * @throws TribRefusal, ConnectFailure
   */
  async takeBack(source: TribNode): Promise<void> {
    const { record, context } = this
    const atSource = await listLibraries(source)
    const restored = await restoreReplacedLibraries(
      (name, code) => !('refusal' in atSource) && atSource.get(name) === code && this.isOwn(name, code),
      context,
    )
    const copied = new Set([...record.libraries].map((mark) => mark.split(' ')[0]!))
    const staying =
      'refusal' in atSource ? [] : [...atSource.keys()].filter((name) => copied.has(name) && !restored.includes(name))
    if (staying.length > 0) context.onEvent({ kind: 'warning', text: stayingLibrariesWarning(staying) })
  }

  private isOwn(name: Bytes, code: Bytes): boolean {
    return this.record.libraries.has(markOf(name, code))
  }

  /**
   * Saves this import's own copies that are about to go, unless the source has just updated them. A source that has been found again may
   * have lost its libraries or have older ones, so only those are deleted that a client has deleted there.
   */
  private async retireOwn(wanted: Libraries): Promise<void> {
    const { record, last, context } = this
    if (record.libraries.size === 0) return
    const isDeleted = (name: Bytes): boolean => last?.has(name) === true && !wanted.has(name)
    const isSetBack = (name: Bytes, code: Bytes): boolean =>
      wanted.has(name) && wanted.get(name) !== code && last?.get(name) !== code
    for (const node of await presentPrimaries(context)) {
      const present = await listLibraries(node)
      // A node that lists none gets none either, and that is warned of.
      const going =
        'refusal' in present
          ? []
          : [...present].filter(([name, code]) => this.isOwn(name, code) && (isDeleted(name) || isSetBack(name, code)))
      for (const library of going) this.save(library)
      for (const [name, code] of 'refusal' in present ? [] : present)
        if (this.isOwn(name, code) && !wanted.has(name) && !isDeleted(name)) this.tellLeft(name)
      for (const [name] of going) if (isDeleted(name)) await node.run(['FUNCTION', 'DELETE', name])
    }
  }

  private tellLeft(name: Bytes): void {
    if (this.left.has(name)) return
    this.left.add(name)
    this.context.onEvent({
      kind: 'warning',
      text: importMessages.libraryGone(name),
    })
  }

  private save([name, code]: NamedCode): void {
    const { asideFolder, onEvent } = this.context
    if (asideFolder === undefined || this.saved.has(markOf(name, code))) return
    const folder = unusedFolder(`${asideFolder}-libraries`)
    keepLibrariesAside([[name, code]], folder)
    this.saved.add(markOf(name, code))
    onEvent({
      kind: 'warning',
      text: importMessages.libraryChanged(name, folder),
    })
  }
}

/** The primaries of a cluster don't share their libraries by themselves. */
async function librariesOfAny(nodes: readonly TribNode[]): ReturnType<typeof listLibraries> {
  const lists = await Promise.all(nodes.map(listLibraries))
  return (
    lists.find((each) => 'refusal' in each) ?? new Map(lists.flatMap((each) => ('refusal' in each ? [] : [...each])))
  )
}
