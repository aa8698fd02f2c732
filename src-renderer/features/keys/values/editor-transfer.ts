import type { Result } from '../../../../src-main/contract/errors.ts'
import type { Transfer } from '../../../../src-main/contract/values.ts'
import type { Bridge } from '../../../bridge.ts'
import type { Text } from '../../../ui/editor/code-editor.ts'

/* Long texts go between the editor and the services in pieces, each of which is a task of its own. */

const PIECE_BYTES = 256 * 1024
const PIECE_CHARACTERS = 80_000
const BYTES_A_CALL = 8192

/** A script of the page can't be loaded while Slotscope is away, or after an update. */
export function loaded<T>(loading: Promise<T>): Promise<Result<T>> {
  return loading.then(
    (value) => ({ ok: true, value }),
    (error: unknown) => ({ ok: false, code: 'REFUSED', message: String(error) }),
  )
}

export async function receiveText(bridge: Bridge, { transferId, sizeBytes }: Transfer): Promise<Result<Text>> {
  const editor = await loaded(import('../../../ui/editor/code-editor.ts'))
  if (!editor.ok) return editor
  const { appended } = editor.value
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
  let text: Text | undefined
  for (let startByte = 0; text === undefined || startByte < sizeBytes;) {
    const piece = await bridge.call('values.receive', { transferId, startByte })
    if (!piece.ok) return piece
    const bytes = bytesOfBase64(piece.value)
    startByte += bytes.length
    text = appended(text, decoder.decode(bytes, { stream: startByte < sizeBytes }))
  }
  return { ok: true, value: text }
}

export function sendText(bridge: Bridge, text: Text): Promise<Result<Transfer>> {
  return send(bridge, piecesOfText(text))
}

export function sendFile(bridge: Bridge, file: Blob): Promise<Result<Transfer>> {
  return send(bridge, piecesOfFile(file))
}

async function send(
  bridge: Bridge,
  pieces: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
): Promise<Result<Transfer>> {
  let transferId: string | undefined
  let sizeBytes = 0
  for await (const piece of pieces) {
    const sent = await bridge.call('values.send', {
      ...(transferId !== undefined && { transferId }),
      base64: base64Of(piece),
    })
    if (!sent.ok) return sent
    transferId = sent.value
    sizeBytes += piece.length
  }
  return { ok: true, value: { transferId: transferId!, sizeBytes } }
}

/** At least one, and none ends between the halves of a character. */
function* piecesOfText(text: Text): Generator<Uint8Array> {
  let at = 0
  do {
    const piece = text.sliceString(at, at + PIECE_CHARACTERS)
    const whole =
      piece.length === PIECE_CHARACTERS && /[\ud800-\udbff]/.test(piece.at(-1)!) ? piece.slice(0, -1) : piece
    at += whole.length
    yield new TextEncoder().encode(whole)
  } while (at < text.length)
}

async function* piecesOfFile(file: Blob): AsyncGenerator<Uint8Array> {
  for (let at = 0; at === 0 || at < file.size; at += PIECE_BYTES)
    yield new Uint8Array(await file.slice(at, at + PIECE_BYTES).arrayBuffer())
}

function base64Of(bytes: Uint8Array): string {
  let binary = ''
  for (let at = 0; at < bytes.length; at += BYTES_A_CALL)
    binary += String.fromCharCode(...bytes.subarray(at, at + BYTES_A_CALL))
  return btoa(binary)
}

export function bytesOfBase64(base64: string): Uint8Array<ArrayBuffer> {
  const binary = atob(base64)
  const bytes = new Uint8Array(binary.length)
  for (let at = 0; at < bytes.length; at++) bytes[at] = binary.charCodeAt(at)
  return bytes
}
