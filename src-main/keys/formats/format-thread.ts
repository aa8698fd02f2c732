import { parentPort } from 'node:worker_threads'
import { AppError, errorText } from '../../shared/error.ts'
import type { Message } from '../../shared/message.ts'
import { decode, type Decoding } from './decode.ts'
import { editableOf, type EditedAs } from './editable.ts'
import type { Shown, TypedValue } from './format-data.ts'

export type FormatOrder = { readonly bytes: Uint8Array } & (
  { readonly choice: Decoding; readonly part: number } | { readonly editedAs: EditedAs; readonly isGzip: boolean }
)

export type Editable = TypedValue | { readonly refusal: Message }

function answerTo(order: FormatOrder): Shown | Editable {
  const bytes = Buffer.from(order.bytes.buffer, order.bytes.byteOffset, order.bytes.length)
  if ('choice' in order) return decode(bytes, order.choice, order.part)
  try {
    return editableOf(bytes, order.editedAs, order.isGzip)
  } catch (error) {
    return { refusal: error instanceof AppError ? error.text : errorText(error) }
  }
}

// The library for Java warns of each class that it has no code for, and here it has none for any.
globalThis.console.warn = () => undefined

parentPort!.on('message', (order: FormatOrder) => parentPort!.postMessage(answerTo(order)))
parentPort!.postMessage('ready')
