import type { Place, ValuePiece } from '../../../../src-main/contract/values.ts'
import type { KeyspaceAddress } from '../../connect/connections.svelte.ts'
import type { FeatureContext } from '../../../app/feature-context.ts'
import { saveFile } from '../../../ui/save-text-file.ts'
import { bytesOfBase64 } from './editor-transfer.ts'

interface Progress {
  readonly name: string
  readonly doneBytes: number
  readonly sizeBytes: number
}

/** Fetches one value in pieces, and saves it as a file once it is whole. */
export class ValueDownload {
  progress = $state.raw<Progress>()
  readonly #around: FeatureContext
  #run = 0

  constructor(around: FeatureContext) {
    this.#around = around
  }

  async start(
    from: KeyspaceAddress & { readonly key: string; readonly place: Place },
    sizeBytes: number,
  ): Promise<void> {
    const run = ++this.#run
    const { bridge, language, notices } = this.#around
    const pieces: Blob[] = []
    let first: ValuePiece | undefined
    let doneBytes = 0
    do {
      this.progress = { name: from.key, doneBytes, sizeBytes: first?.sizeBytes ?? sizeBytes }
      const result = await bridge.call('values.piece', { ...from, startByte: doneBytes })
      if (run !== this.#run) return
      const piece = result.ok ? result.value : null
      first ??= piece ?? undefined
      if (
        piece === null ||
        piece.sizeBytes !== first?.sizeBytes ||
        piece.version !== first.version ||
        (piece.base64 === '' && piece.sizeBytes > 0)
      ) {
        this.cancel()
        return notices.fail(
          result.ok ? { code: 'REFUSED', message: language.messages.values.changedWhileSaved } : result,
        )
      }
      pieces.push(new Blob([bytesOfBase64(piece.base64)]))
      doneBytes += pieces.at(-1)!.size
    } while (doneBytes < first.sizeBytes)
    this.cancel()
    if (doneBytes > first.sizeBytes)
      return notices.fail({ code: 'REFUSED', message: language.messages.values.changedWhileSaved })
    saveFile(
      `${from.key.replace(/[^\p{L}\p{N}_-]+/gu, '_').slice(0, 60)}.bin`,
      new Blob(pieces, { type: 'application/octet-stream' }),
    )
  }

  cancel(): void {
    this.#run++
    this.progress = undefined
  }
}
