import { replyBytes } from '../../resp/reply-value.ts'
import { bytesFromExact } from '../../shared/quoting/exact-text.ts'
import { canBeSavedBack } from '../formats/editable.ts'
import type { FormatChoice } from '../formats/format-data.ts'
import { type Formatter, isPlain } from '../formats/formatter.ts'
import { PART_BYTES, WHOLE_BYTES } from '../formats/limits.ts'
import { partStart, type Stretch, STRETCH_BYTES } from '../formats/plain-view.ts'
import { mayBeBitmap } from '../formats/signatures.ts'
import { valueMessages } from '../messages/value.ts'
import { type Clip, clipOf, clipsOf, isWhole, listOf, readClipped } from './clipped-read.ts'
import { accepted, bytesOf, type Command, type KeyLine, numberOf, ValueRefusal } from './key-line.ts'
import { fieldTtls } from './member-pages.ts'
import { previewOf } from './preview.ts'
import type { OpenedValue, Place, ValuePiece } from './value-data.ts'
import { versionInTurns, versionOf } from './version.ts'

type Found = Clip & Pick<OpenedValue, 'score' | 'ttlMs' | 'fieldNames'>

/** In Base64 it stays below the length at which texts for the page are cut. */
const PIECE_BYTES = 512 * 1024
const MAX_FIELD_NAMES = 500

/** @returns null if nothing is at that place @throws ValueRefusal */
export async function openValue(
  line: KeyLine,
  formatter: Formatter,
  place: Place,
  choice: FormatChoice,
  part: number,
): Promise<OpenedValue | null> {
  const startByte = isPlain(choice) ? part * PART_BYTES[choice] : 0
  const found = place.type === 'string' ? await findString(line, startByte) : await findMember(line, place, startByte)
  if (found === undefined) return null
  const { bytes, ...facts } = found
  const lastStart = isPlain(choice) ? partStart(choice, part, facts.sizeBytes) : 0
  if (!isWhole(found) && isPlain(choice) && lastStart < startByte)
    return openValue(line, formatter, place, choice, lastStart / PART_BYTES[choice])
  const stretch = {
    bytes: Buffer.from(bytes, 'latin1'),
    startByte: isWhole(found) ? 0 : startByte,
    sizeBytes: facts.sizeBytes,
  }
  const shown = await formatter.show(stretch, choice === 'auto' ? likelyFormatAt(place, stretch) : choice, part)
  const canBeEdited =
    isWhole(found) && canBeSavedBack(shown.formats) && place.type !== 'array' && place.type !== 'vectorset'
  return { ...facts, ...shown, canBeEdited, canBeSaved: place.type === 'string' || isWhole(found) }
}

function likelyFormatAt({ type }: Place, { bytes }: Stretch): FormatChoice {
  if (type === 'ReJSON-RL') return 'json'
  return type === 'string' && mayBeBitmap(bytes) ? 'bits' : 'auto'
}

/** All of a value with its version, for an edit. @returns undefined if nothing is at that place @throws ValueRefusal */
export async function readWhole(line: KeyLine, place: Place): Promise<{ bytes: Buffer; version: string } | undefined> {
  const found = place.type === 'string' ? await findString(line, 0) : await findMember(line, place, 0)
  if (found !== undefined && (!isWhole(found) || found.version === ''))
    throw new ValueRefusal(valueMessages.tooLargeToEdit(WHOLE_BYTES / 1024 / 1024))
  return found && { bytes: Buffer.from(found.bytes, 'latin1'), version: found.version }
}

/** The next bytes for a file. @returns null if nothing is at that place @throws ValueRefusal */
export async function readPiece(line: KeyLine, place: Place, startByte: number): Promise<ValuePiece | null> {
  const found =
    place.type === 'string' ? await findRange(line, startByte, PIECE_BYTES) : await findMember(line, place, 0)
  if (found === undefined) return null
  // For each piece of a member, the server would have to read all of it.
  if (place.type !== 'string' && !isWhole(found))
    throw new ValueRefusal(valueMessages.memberTooLarge(WHOLE_BYTES / 1024 / 1024))
  const bytes = place.type === 'string' ? found.bytes : found.bytes.slice(startByte, startByte + PIECE_BYTES)
  return { base64: Buffer.from(bytes, 'latin1').toString('base64'), sizeBytes: found.sizeBytes, version: found.version }
}

async function findString(line: KeyLine, startByte: number): Promise<Found | undefined> {
  if (numberOf(await line.read(['STRLEN', line.key]))! <= WHOLE_BYTES) {
    // One more byte shows whether it has grown meanwhile.
    const found = await findRange(line, 0, WHOLE_BYTES + 1)
    if (found === undefined) return undefined
    if (found.bytes.length <= WHOLE_BYTES)
      return { bytes: found.bytes, sizeBytes: found.bytes.length, version: await versionInTurns(found.bytes) }
  }
  return findRange(line, startByte, STRETCH_BYTES)
}

async function findRange(line: KeyLine, startByte: number, countBytes: number): Promise<Found | undefined> {
  // The bytes come last: while they wait to be sent, a full node evicts keys for them at the next command.
  const [type, length, range] = (
    await line.ask(
      ['TYPE', line.key],
      ['STRLEN', line.key],
      ['GETRANGE', line.key, String(startByte), String(startByte + countBytes - 1)],
    )
  ).map(accepted)
  const [bytes, sizeBytes] = [bytesOf(range), numberOf(length) ?? 0]
  const hasGone = bytesOf(type) === 'none' || (bytes === '' && sizeBytes > startByte)
  return hasGone ? undefined : { bytes, sizeBytes, version: '' }
}

async function findMember(
  line: KeyLine,
  place: Exclude<Place, { type: 'string' }>,
  startByte: number,
): Promise<Found | undefined> {
  const { key } = line
  const only = async (command: Command): Promise<Clip | undefined> =>
    clipOf(await readClipped(line, command, { wanted: 1, startByte }))
  if (place.type === 'list') return only(['LINDEX', key, String(place.index)])
  if (place.type === 'array') return only(['ARGET', key, place.index])
  if (place.type === 'ReJSON-RL') return only(['JSON.GET', key])
  if (place.type === 'stream') {
    // The entry's id comes first, and then each field's name and value.
    const [entry] = listOf(
      await readClipped(line, ['XRANGE', key, place.id, place.id, 'COUNT', '1'], {
        wanted: 2 * place.fieldIndex + 3,
        startByte,
      }),
    )
    const strings = clipsOf(listOf(entry)[1])
    const value = strings[2 * place.fieldIndex + 1]
    return (
      value && {
        ...value,
        fieldNames: strings
          .slice(0, 2 * MAX_FIELD_NAMES)
          .filter((_, at) => at % 2 === 0)
          .map(previewOf),
      }
    )
  }
  const name = bytesFromExact(place.name)
  if (place.type === 'vectorset') return only(['VGETATTR', key, name])
  if (place.type === 'hash') {
    const value = await only(['HGET', key, name])
    return value && { ...value, ttlMs: (await fieldTtls(line, [name]))[0] }
  }
  const member = { bytes: name, sizeBytes: name.length, version: versionOf(name) }
  if (place.type === 'set') return numberOf(await line.read(['SISMEMBER', key, name])) === 1 ? member : undefined
  const score = replyBytes(await line.read(['ZSCORE', key, name]))
  return score === undefined ? undefined : { ...member, score }
}
