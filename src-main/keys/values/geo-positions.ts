import { replyItems } from '../../resp/reply-value.ts'
import { bytesFromExact } from '../../shared/quoting/exact-text.ts'
import { bytesOf, type KeyLine } from './key-line.ts'
import type { MemberPage } from './value-data.ts'

/** A geohash has 52 bits. Lower scores are mostly counts and times in milliseconds; as places they would all be near the South Pole. */
const GEOHASHES = { least: 2 ** 44, beyond: 2 ** 52 }

/** Nothing marks a sorted set as one of GEOADD, so positions are added wherever the scores may be geohashes. */
export async function withPositions(line: KeyLine, page: MemberPage): Promise<MemberPage> {
  const { rows } = page
  if (rows.length === 0 || !rows.every(({ preview }) => mayBeGeohash(Number(preview)))) return page
  const names = rows.map(({ place }) => (place?.type === 'zset' ? bytesFromExact(place.name) : ''))
  const positions = replyItems((await line.ask(['GEOPOS', line.key, ...names]))[0]) ?? []
  const placed = rows.map((row, at) => {
    const [longitude, latitude] = (replyItems(positions[at]) ?? []).map((each) => Number(bytesOf(each)))
    return row.place === undefined || latitude === undefined
      ? row
      : { ...row, position: { longitude: longitude!, latitude } }
  })
  return { ...page, rows: placed }
}

function mayBeGeohash(score: number): boolean {
  return Number.isInteger(score) && score >= GEOHASHES.least && score < GEOHASHES.beyond
}
