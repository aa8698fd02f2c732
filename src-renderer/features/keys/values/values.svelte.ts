import { SvelteMap } from 'svelte/reactivity'
import { createContext } from 'svelte'
import type { Edit, EditOutcome, Place, TypedValue } from '../../../../src-main/contract/values.ts'
import type { Message } from '../../../../src-main/shared/message.ts'
import { type KeyspaceAddress, keyspaceId } from '../../connect/connections.svelte.ts'
import type { FeatureContext } from '../../../app/feature-context.ts'
import { ValueDownload } from './value-download.svelte.ts'

export interface KeyAddress extends KeyspaceAddress {
  readonly key: string
}

/** An edit that is not saved yet. */
export interface Draft {
  readonly place: Place
  /** What it started from. */
  readonly version: string
  readonly original: TypedValue
  readonly text: string
}

export type EditResult = { readonly outcome: EditOutcome } | { readonly outcome: 'refused'; readonly message: Message }

/** What outlasts the panel of one key: drafts, and a file that is being saved. */
export class Values {
  readonly around: FeatureContext
  readonly download: ValueDownload
  readonly #drafts = new SvelteMap<string, Draft>()

  constructor(around: FeatureContext) {
    this.around = around
    this.download = new ValueDownload(around)
  }

  draftOf(address: KeyAddress): Draft | undefined {
    return this.#drafts.get(nameOf(address))
  }

  setDraft(address: KeyAddress, draft: Draft | undefined): void {
    if (draft === undefined) this.#drafts.delete(nameOf(address))
    else this.#drafts.set(nameOf(address), draft)
  }

  async edit(address: KeyAddress, edit: Edit): Promise<EditResult> {
    const result = await this.around.bridge.call('values.edit', { ...address, edit })
    if (result.ok) return { outcome: result.value }
    // With these, the call itself was lost on its way.
    return ['UNREACHABLE', 'TIMEOUT', 'INTERNAL'].includes(result.code)
      ? { outcome: 'unknown' }
      : { outcome: 'refused', message: result.message }
  }

  /** Why an edit was not done, in the user's language. */
  problemOf(result: EditResult | undefined): string | undefined {
    const { messages } = this.around.language
    if (result === undefined || result.outcome === 'done') return undefined
    return result.outcome === 'refused' ? messages.render(result.message) : messages.values.outcomes[result.outcome]
  }
}

function nameOf(address: KeyAddress): string {
  return `${keyspaceId(address)} ${address.key}`
}

export const [getValues, setValues] = createContext<Values>()
