import { isUtf8 } from 'node:buffer'
import { CorruptHyperLogLog, HyperLogLog } from '../../engine/keyspace/hyperloglog/hyperloglog.ts'
import { errorText, AppError } from '../../shared/error.ts'
import { english, type Message } from '../../shared/message.ts'
import { valueMessages } from '../messages/value.ts'
import { decompress } from './decompress.ts'
import type { Compression, Format, Serialisation, Shown } from './format-data.ts'
import { javaOutline } from './java.ts'
import { indented, jsonProblem } from './json-layout.ts'
import { TOO_DEEP } from './limits.ts'
import { msgpackOutline } from './msgpack.ts'
import { phpOutline } from './php.ts'
import { pickleOutline } from './pickle.ts'
import { forClipboard, plainFormatOf, plainView, wholeStretch } from './plain-view.ts'
import { compressionOf, serialisationOf } from './signatures.ts'
import { typedJson } from './typed-value.ts'

export type Decoding = Compression | Serialisation | 'auto'

const MAX_LAYERS = 3
const OUTLINES: Readonly<Record<Serialisation, (bytes: Buffer) => string>> = {
  json: jsonOutline,
  msgpack: msgpackOutline,
  java: javaOutline,
  php: phpOutline,
  pickle: pickleOutline,
  hll: estimateOf,
}

/** Hostile data can make this take any time and memory, so only the format thread calls it. What can't be decoded is shown plainly. */
export function decode(value: Buffer, choice: Decoding, part: number): Shown {
  const layers: Format[] = []
  const isCompression = choice === 'gzip' || choice === 'zstd'
  let bytes = value
  let isExpected = true
  const inLayers = (shown: Shown): Shown => ({
    ...shown,
    formats: [...layers, ...shown.formats],
    ...(layers.length > 0 && { editable: undefined, storedBase64: undefined }),
  })
  const plainly = (problem?: Message): Shown =>
    inLayers({ ...plainView(wholeStretch(bytes), plainFormatOf(wholeStretch(bytes)), part), problem })
  try {
    for (
      let layer = isCompression ? choice : compressionOf(bytes);
      layer !== undefined && layers.length < MAX_LAYERS;
      layer = compressionOf(bytes)
    ) {
      bytes = decompress(bytes, layer)
      layers.push(layer)
    }
    const guess = choice === 'auto' || isCompression ? serialisationOf(bytes) : { format: choice, isSure: true }
    if (guess === undefined) return plainly()
    isExpected = guess.isSure
    return inLayers(decodedView(bytes, guess.format, part))
  } catch (error) {
    return plainly(isExpected ? reasonOf(error) : undefined)
  }
}

function decodedView(bytes: Buffer, format: Serialisation, part: number): Shown {
  const shown = plainView(wholeStretch(Buffer.from(OUTLINES[format](bytes))), 'text', part)
  const { editable, isTooLongToEdit } = plainView(wholeStretch(bytes), 'text', 0)
  return {
    ...shown,
    formats: [format],
    isTooLongToEdit,
    storedBase64: format === 'json' ? forClipboard(bytes) : undefined,
    editable: format === 'json' && editable !== undefined ? typedJson(editable) : undefined,
  }
}

function jsonOutline(bytes: Buffer): string {
  const text = bytes.toString('utf8').replace(/^\ufeff/, '')
  if (!isUtf8(bytes)) throw new AppError(valueMessages.notUtf8)
  const problem = jsonProblem(text)
  if (problem !== undefined) throw new Error(problem)
  return indented(text)
}

/** What PFCOUNT would answer. That command itself may write to the key. */
function estimateOf(bytes: Buffer): string {
  const counter = HyperLogLog.from(bytes.toString('latin1'))
  if (counter === undefined) throw new AppError(valueMessages.damaged)
  try {
    return String(counter.findCardinality())
  } catch (error) {
    throw error instanceof CorruptHyperLogLog ? new AppError(valueMessages.damaged) : error
  }
}

function reasonOf(error: unknown): Message {
  if (error instanceof AppError) return error.text
  const message = english(errorText(error))
  if (message.includes('call stack')) return TOO_DEEP
  return error instanceof RangeError || error instanceof TypeError ? valueMessages.damaged : message.slice(0, 200)
}
