import { randomUUID } from 'node:crypto'
import { Refusal } from '../contract/errors.ts'
import { valueMessages } from '../keys/messages/value.ts'

/** The longest text of the editor, in UTF-8. */
const MAX_BYTES = 48 * 1024 * 1024
const MAX_TRANSFERS = 8
const KEPT_MS = 60_000
const PIECE_BYTES = 128 * 1024

interface Transfer {
  readonly pieces: Buffer[]
  sizeBytes: number
  readonly timer: NodeJS.Timeout
}

/** Long texts on their way to or from the page, in pieces that hold neither side up. */
export class Transfers {
  readonly #open = new Map<string, Transfer>()

  /** @returns what the page fetches it by */
  offer(text: string | Uint8Array): { readonly transferId: string; readonly sizeBytes: number } {
    const transferId = this.#begin()
    const bytes = typeof text === 'string' ? Buffer.from(text) : Buffer.from(text.buffer, text.byteOffset, text.length)
    this.#get(transferId).pieces.push(bytes)
    return { transferId, sizeBytes: bytes.length }
  }

  /** The last piece ends the transfer. @throws Refusal */
  pieceOf(transferId: string, startByte: number): Buffer {
    const [bytes] = this.#get(transferId).pieces
    if (startByte + PIECE_BYTES >= bytes!.length) this.#end(transferId)
    return bytes!.subarray(startByte, startByte + PIECE_BYTES)
  }

  /** @throws Refusal */
  append(piece: Buffer, transferId = this.#begin()): string {
    const transfer = this.#get(transferId)
    transfer.pieces.push(piece)
    if ((transfer.sizeBytes += piece.length) <= MAX_BYTES) return transferId
    this.#end(transferId)
    throw new Refusal('REFUSED', valueMessages.tooLargeToEdit(MAX_BYTES / 1024 / 1024))
  }

  /** Ends the transfer. @throws Refusal unless exactly so much has arrived */
  take(transferId: string, sizeBytes: number): Buffer {
    const bytes = Buffer.concat(this.#get(transferId).pieces)
    this.#end(transferId)
    if (bytes.length !== sizeBytes) throw new Refusal('REFUSED', valueMessages.transferLost)
    return bytes
  }

  #begin(): string {
    const transferId = randomUUID()
    if (this.#open.size >= MAX_TRANSFERS) this.#end(this.#open.keys().next().value!)
    this.#open.set(transferId, {
      pieces: [],
      sizeBytes: 0,
      timer: setTimeout(() => this.#end(transferId), KEPT_MS).unref(),
    })
    return transferId
  }

  #get(transferId: string): Transfer {
    const transfer = this.#open.get(transferId)
    if (transfer === undefined) throw new Refusal('REFUSED', valueMessages.transferLost)
    transfer.timer.refresh()
    return transfer
  }

  #end(transferId: string): void {
    clearTimeout(this.#open.get(transferId)?.timer)
    this.#open.delete(transferId)
  }
}
