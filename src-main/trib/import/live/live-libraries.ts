import { createHash } from 'node:crypto'
import type { Bytes } from '../../../engine/bytes.ts'
import { carryLibraries, presentPrimaries } from '../../carry-libraries.ts'
import { listLibraries, notIn, type Libraries } from '../../function-libraries.ts'
import type { StepContext } from '../../operation/operation-context.ts'
import type { TribNode } from '../../trib-node.ts'
import { restoreReplacedLibraries } from '../restore-overwritten.ts'
import type { CopyRecord } from './copy-record.ts'

const markOf = (name: Bytes, code: Bytes): string => `${name} ${createHash('sha1').update(code, 'latin1').digest('hex')}`

/** Keeps the cluster's function libraries the same as the source's. No server tells of their changes, so they are compared. */
export class LiveLibraries {
  /** False if the cluster may lack a library of the source, or has other code for it. */
  areAllCopied = true
  /** The names of those that it has. */
  copied: readonly Bytes[] = []
  private readonly record: CopyRecord
  private readonly context: StepContext
  private readonly replace: boolean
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
  async follow(source: TribNode, when: 'always' | 'changed'): Promise<void> {
    const { record, context, replace, last } = this
    const wanted = await listLibraries(source)
    if ('refusal' in wanted) {
      // The user was warned of this when the import was planned.
      this.areAllCopied = wanted.isUnsupported
      return
    }
    if (when === 'changed' && last?.size === wanted.size && notIn(wanted, last).length === 0) return
    // Only what a client has deleted: a source that has just been found, or has restarted, may have lost its libraries.
    await this.dropOwn((name) => last?.has(name) === true && !wanted.has(name))
    const onLoading = (name: Bytes, code: Bytes): void => record.loading(markOf(name, code))
    const isOwn = (name: Bytes, code: Bytes): boolean => record.libraries.has(markOf(name, code))
    this.copied = wanted.size === 0 ? [] : await carryLibraries(wanted, await presentPrimaries(context), { ...context, replace, isOwn, onLoading })
    this.areAllCopied = this.copied.length === wanted.size
    this.last = wanted
  }

  /** Call this when the connection to the source was lost. */
  forgetSource(): void {
    this.last = undefined
  }

  /** Deletes this import's own copies of libraries that the source has just said it has, or puts back what they replaced. @throws TribRefusal, ConnectFailure */
  async takeBack(source: TribNode): Promise<void> {
    const atSource = await listLibraries(source)
    const isAtSource = (name: Bytes): boolean => !('refusal' in atSource) && atSource.has(name)
    const restored = await restoreReplacedLibraries((name, code) => isAtSource(name) && this.record.libraries.has(markOf(name, code)), this.context)
    await this.dropOwn((name) => isAtSource(name) && !restored.includes(name))
  }

  private async dropOwn(isDue: (name: Bytes) => boolean): Promise<void> {
    if (![...this.record.libraries].some((mark) => isDue(mark.split(' ')[0]!))) return
    for (const node of await presentPrimaries(this.context)) {
      const present = await listLibraries(node)
      if ('refusal' in present) this.context.onEvent({ kind: 'warning', text: `Copied function libraries stay at ${node.name}, which replied to FUNCTION LIST: ${present.refusal}` })
      else for (const [name, code] of present) if (isDue(name) && this.record.libraries.has(markOf(name, code))) await node.run(['FUNCTION', 'DELETE', name])
    }
  }
}
