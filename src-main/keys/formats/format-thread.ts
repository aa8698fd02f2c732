import { parentPort } from 'node:worker_threads'
import { AppError, errorText } from '../../shared/error.ts'
import type { Message } from '../../shared/message.ts'
import { decode, type Decoding } from './decode.ts'
import { editableOf, type EditedAs } from './editable.ts'
import type { Shown, TypedValue } from './format-data.ts'

export type FormatOrder = { readonly bytes: Uint8Array } & (
  { readonly choice: Decoding; readonly part: number } | { readonly editedAs: EditedAs; readonly isGzip: boolean }
)

/** The text is in UTF-8, so that it can be handed over without a copy. */
export type Editable =
  (Omit<TypedValue, 'text'> & { readonly text: Uint8Array<ArrayBuffer> }) | { readonly refusal: Message }

function answerTo(order: FormatOrder): Shown | Editable {
  const bytes = Buffer.from(order.bytes.buffer, order.bytes.byteOffset, order.bytes.length)
  if ('choice' in order) return decode(bytes, order.choice, order.part)
  try {
    const { text, ...form } = editableOf(bytes, order.editedAs, order.isGzip)
    return { ...form, text: new TextEncoder().encode(text) }
  } catch (error) {
    return { refusal: error instanceof AppError ? error.text : errorText(error) }
  }
}

// The library for Java warns of each class that it has no code for, and here it has none for any.
globalThis.console.warn = () => undefined

parentPort!.on('message', (order: FormatOrder) => {
  const answer = answerTo(order)
  parentPort!.postMessage(answer, 'text' in answer && answer.text instanceof Uint8Array ? [answer.text.buffer] : [])
})
parentPort!.postMessage('ready')
