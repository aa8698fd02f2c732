import { parentPort } from 'node:worker_threads'
import { decode, type Decoding } from './decode.ts'

export interface FormatOrder {
  readonly bytes: Uint8Array
  readonly choice: Decoding
  readonly part: number
}

// The library for Java warns of each class that it has no code for, and here it has none for any.
globalThis.console.warn = () => undefined

parentPort!.on('message', ({ bytes, choice, part }: FormatOrder) =>
  parentPort!.postMessage(decode(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length), choice, part)),
)
parentPort!.postMessage('ready')
