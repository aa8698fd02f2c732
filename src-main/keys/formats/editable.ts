import { isUtf8 } from 'node:buffer'
import { AppError } from '../../shared/error.ts'
import { inQuotes } from '../../shared/quoting/exact-text.ts'
import { valueMessages } from '../messages/value.ts'
import { decompress } from './decompress.ts'
import type { Format, TypedValue } from './format-data.ts'
import { indented, inOneLine, jsonProblem } from './json-layout.ts'
import { EDITED_EXACT_BYTES, WHOLE_BYTES } from './limits.ts'
import { typedText } from './typed-value.ts'

/** `any` takes the first of JSON, text and exact bytes that fits. */
export type EditedAs = TypedValue['as'] | 'any'

/** Whether a value that is shown in these formats can be saved back in them. */
export function canBeSavedBack(formats: readonly Format[]): boolean {
  const [inner, ...outer] = formats.toReversed()
  return ['text', 'json', 'exact'].includes(inner!) && ['', 'gzip'].includes(outer.join())
}

/** All of a value as the editor holds it. Saved unchanged, it gives the same content. Only the format thread calls this. @throws AppError */
export function editableOf(stored: Buffer, as: EditedAs, isGzip: boolean): TypedValue {
  const bytes = isGzip ? decompress(stored, 'gzip') : stored
  if (bytes.length > WHOLE_BYTES) throw new AppError(valueMessages.tooLargeToEdit(WHOLE_BYTES / 1024 / 1024))
  const typed = as === 'exact' ? undefined : typedText(bytes)
  if (typed !== undefined) return { ...(as === 'text' ? typed : asJsonIfItIs(typed, as)), isGzip }
  if (as !== 'exact' && as !== 'any')
    throw new AppError(isUtf8(bytes) ? valueMessages.hasHiddenCharacters : valueMessages.notUtf8)
  if (bytes.length > EDITED_EXACT_BYTES)
    throw new AppError(valueMessages.tooLargeForExact(EDITED_EXACT_BYTES / 1024 / 1024))
  return { text: inQuotes(bytes.toString('latin1')), as: 'exact', isGzip }
}

function asJsonIfItIs(typed: TypedValue, as: EditedAs): TypedValue {
  const mayBeJson = as === 'json' || /^[ \t-\r]*[{[]/.test(typed.text.slice(0, 1000))
  if (!mayBeJson || jsonProblem(typed.text) !== undefined) return typed
  const oneLine = (['compact', 'spaced'] as const).find((style) => inOneLine(typed.text, style) === typed.text)
  try {
    return { ...typed, as: 'json', oneLine, text: oneLine === undefined ? typed.text : indented(typed.text) }
  } catch (error) {
    // What is too deep or too long for indents is edited as it is stored.
    if (error instanceof AppError) return { ...typed, as: 'json' }
    throw error
  }
}
