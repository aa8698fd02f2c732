import { replyItems } from '../../resp/reply-value.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { bytesFromExact, exactText } from '../../shared/quoting/exact-text.ts'
import { accepted, bytesOf, type KeyLine } from './key-line.ts'
import { previewOf } from './preview.ts'
import { isBarred } from './rights.ts'
import type { MemberPage, MemberRow, VectorElement } from './value-data.ts'

const MAX_NAME_BYTES = 64 * 1024
const MAX_COMPONENTS = 8192
const NEIGHBOUR_COUNT = 10

/** Elements with their attributes, by name. Without VRANGE, which came with Redis 8.4, some at random. @throws ValueRefusal */
export async function vectorPage(line: KeyLine, from: string | undefined, count: number): Promise<MemberPage> {
  const start = from === undefined ? '-' : `[${bytesFromExact(from)}`
  const [range] = await line.ask(['VRANGE', line.key, start, '+', String(count + 1)])
  if (isBarred(range!)) return samplePage(line, from, count)
  const names = (replyItems(accepted(range!)) ?? []).map(bytesOf)
  const next = names[count]?.slice(0, MAX_NAME_BYTES)
  return {
    rows: await rowsOf(line, names.slice(0, count)),
    next: next === undefined ? undefined : `>${exactText(next)}`,
  }
}

async function samplePage(line: KeyLine, wanted: string | undefined, count: number): Promise<MemberPage> {
  if (wanted !== undefined) {
    const name = bytesFromExact(wanted)
    const isThere = (await line.read(['VEMB', line.key, name])).type !== 'nil'
    return { rows: await rowsOf(line, isThere ? [name] : []), next: undefined }
  }
  const names = (replyItems(await line.read(['VRANDMEMBER', line.key, String(count + 1)])) ?? []).map(bytesOf)
  return { rows: await rowsOf(line, names.slice(0, count).sort()), next: undefined, isSample: names.length > count }
}

async function rowsOf(line: KeyLine, names: readonly Bytes[]): Promise<MemberRow[]> {
  const replies = await line.ask(...names.map((name) => ['VGETATTR', line.key, name]))
  return names.map((name, at) => {
    const bytes = bytesOf(accepted(replies[at]!))
    return {
      place: name.length > MAX_NAME_BYTES ? undefined : { type: 'vectorset', name: exactText(name) },
      label: previewOf({ bytes: name, sizeBytes: name.length }),
      preview: bytes === '' ? '' : previewOf({ bytes, sizeBytes: bytes.length }),
      sizeBytes: bytes.length,
    }
  })
}

/** @returns null if there is no such element @throws ValueRefusal */
export async function readVector(line: KeyLine, element: string): Promise<VectorElement | null> {
  const name = bytesFromExact(element)
  const components = replyItems(await line.read(['VEMB', line.key, name]))
  if (components === undefined) return null
  const asking = ['VSIM', line.key, 'ELE', name, 'WITHSCORES', 'COUNT', String(NEIGHBOUR_COUNT + 1)]
  const similar = (replyItems(await line.read(asking)) ?? []).map(bytesOf)
  const neighbours = similar.flatMap((other, at) =>
    at % 2 === 1 || other === name
      ? []
      : [{ name: exactText(other.slice(0, MAX_NAME_BYTES)), score: similar[at + 1]! }],
  )
  return {
    components: components.slice(0, MAX_COMPONENTS).map(bytesOf),
    neighbours: neighbours.slice(0, NEIGHBOUR_COUNT),
  }
}
