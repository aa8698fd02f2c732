import { asciiLower } from '../../../../shared/ascii.ts'
import type { Bytes } from '../../../../shared/bytes.ts'
import type { Point } from '../../../keyspace/geo/cells.ts'
import { pointOf } from '../../../keyspace/geo/geo-score.ts'
import { centerOf, type Shape } from '../../../keyspace/geo/shape.ts'
import type { SortedSetValue } from '../../../keyspace/types/sorted-set-value.ts'
import { integerFromText } from '../../../keyspace/integer-text.ts'
import { ReplyError } from '../../../reply-error.ts'
import { readInteger } from '../../arguments/integer.ts'
import { syntaxError } from '../../reply-errors.ts'
import { readBox, readPoint, readRadius } from './geo-arguments.ts'

const MIN_VERTICES = 3

/** The command of the GEORADIUS and GEOSEARCH family whose arguments are read. */
export interface SearchForm {
  readonly kind: 'georadius' | 'georadiusbymember' | 'geosearch' | 'geosearchstore'
  /** Whether STORE and STOREDIST are allowed. Not for GEORADIUS_RO and GEORADIUSBYMEMBER_RO. */
  readonly mayStore: boolean
}

export type SearchOrder = 'none' | 'asc' | 'desc'

/** The arguments of a search. If the source key doesn't exist, center and extent may be missing, because nothing is searched. */
export interface SearchRequest {
  center?: Point
  extent?:
    | { readonly kind: 'circle'; readonly radius: number }
    | { readonly kind: 'box'; readonly width: number; readonly height: number }
    | { readonly kind: 'polygon'; readonly vertices: readonly Point[] }
  metersAUnit: number
  isFromMember: boolean
  isFromLonLat: boolean
  withDist: boolean
  withHash: boolean
  withCoord: boolean
  /** Stop as soon as `count` members are found, even if others are nearer. */
  any: boolean
  order: SearchOrder
  /** 0 means all. */
  count: number
  storeKey: Bytes | undefined
  /** Store the distances as scores instead of the positions. */
  storeDist: boolean
}

/** Reads the arguments of a search. @throws ReplyError with the wording of georadiusGeneric, and with its checks in the same order */
export function readSearch(
  args: readonly Bytes[],
  form: SearchForm,
  source: SortedSetValue | undefined,
): SearchRequest {
  const request: SearchRequest = {
    metersAUnit: 1,
    isFromMember: false,
    isFromLonLat: false,
    withDist: false,
    withHash: false,
    withCoord: false,
    any: false,
    order: 'none',
    count: 0,
    storeKey: form.kind === 'geosearchstore' ? args[1] : undefined,
    storeDist: false,
  }
  let at = readLeadingArguments(args, form, source, request)
  while (at < args.length) at = readOption(args, at, form, source, request)
  checkRequest(args, form, request)
  return request
}

/** The shape to search. Center and extent must be set. */
export function shapeOf({ center, extent, metersAUnit }: SearchRequest): Shape {
  if (center === undefined || extent === undefined)
    throw new Error('a search was not refused although nothing says where')
  if (extent.kind === 'polygon') return { kind: 'polygon', center, vertices: extent.vertices }
  if (extent.kind === 'circle') return { kind: 'circle', center, radiusMeters: extent.radius * metersAUnit }
  return { kind: 'box', center, widthMeters: extent.width * metersAUnit, heightMeters: extent.height * metersAUnit }
}

/** Reads the arguments that have fixed positions. Returns where the options start. */
function readLeadingArguments(
  args: readonly Bytes[],
  { kind }: SearchForm,
  source: SortedSetValue | undefined,
  request: SearchRequest,
): number {
  if (kind === 'georadius') {
    request.center = readPoint(args[2]!, args[3]!)
    setRadius(request, args[4]!, args[5]!)
    return 6
  }
  if (kind === 'georadiusbymember') {
    if (source === undefined) return 5
    request.center = memberPoint(source, args[2]!)
    setRadius(request, args[3]!, args[4]!)
    return 5
  }
  return kind === 'geosearch' ? 2 : 3
}

const FLAGS: ReadonlyMap<string, (request: SearchRequest) => void> = new Map<string, (request: SearchRequest) => void>([
  ['withdist', (request) => void (request.withDist = true)],
  ['withhash', (request) => void (request.withHash = true)],
  ['withcoord', (request) => void (request.withCoord = true)],
  ['any', (request) => void (request.any = true)],
  ['asc', (request) => void (request.order = 'asc')],
  ['desc', (request) => void (request.order = 'desc')],
])

/** Reads the option at `at`. Returns where the next one starts. */
function readOption(
  args: readonly Bytes[],
  at: number,
  form: SearchForm,
  source: SortedSetValue | undefined,
  request: SearchRequest,
): number {
  const word = asciiLower(args[at]!)
  const left = args.length - at - 1
  const flag = FLAGS.get(word)
  if (flag !== undefined) {
    flag(request)
    return at + 1
  }
  if (word === 'count' && left >= 1) {
    request.count = readInteger(args[at + 1]!)
    if (request.count <= 0) throw new ReplyError('ERR COUNT must be > 0')
    return at + 2
  }
  return form.kind.startsWith('geosearch')
    ? readSearchOption(args, at, word, form, source, request)
    : readRadiusOption(args, at, word, form, request)
}

function readRadiusOption(
  args: readonly Bytes[],
  at: number,
  word: string,
  { mayStore }: SearchForm,
  request: SearchRequest,
): number {
  if ((word !== 'store' && word !== 'storedist') || at + 1 >= args.length || !mayStore) throw syntaxError()
  request.storeKey = args[at + 1]!
  request.storeDist = word === 'storedist'
  return at + 2
}

function readSearchOption(
  args: readonly Bytes[],
  at: number,
  word: string,
  form: SearchForm,
  source: SortedSetValue | undefined,
  request: SearchRequest,
): number {
  const left = args.length - at - 1
  if (word === 'storedist' && form.kind === 'geosearchstore') {
    request.storeDist = true
    return at + 1
  }
  if (
    word === 'bypolygon' &&
    left >= 1 &&
    maySearchBy('polygon', request) &&
    !request.isFromMember &&
    !request.isFromLonLat
  )
    return readPolygon(args, at, request)
  if (word === 'frommember' && left >= 1 && !request.isFromLonLat && request.extent?.kind !== 'polygon') {
    request.isFromMember = true
    if (source !== undefined) request.center = memberPoint(source, args[at + 1]!)
    return at + 2
  }
  if (word === 'fromlonlat' && left >= 2 && !request.isFromMember && request.extent?.kind !== 'polygon') {
    request.isFromLonLat = true
    request.center = readPoint(args[at + 1]!, args[at + 2]!)
    return at + 3
  }
  if (word === 'byradius' && left >= 2 && maySearchBy('circle', request)) {
    setRadius(request, args[at + 1]!, args[at + 2]!)
    return at + 3
  }
  if (word === 'bybox' && left >= 3 && maySearchBy('box', request)) {
    const { width, height, metersAUnit } = readBox(args[at + 1]!, args[at + 2]!, args[at + 3]!)
    request.extent = { kind: 'box', width, height }
    request.metersAUnit = metersAUnit
    return at + 4
  }
  throw syntaxError()
}

/** Whether a shape of this kind may follow. The same kind may be repeated, but there can't be two kinds. */
function maySearchBy(kind: NonNullable<SearchRequest['extent']>['kind'], { extent }: SearchRequest): boolean {
  return extent === undefined || extent.kind === kind
}

/** Reads Valkey 9.0's BYPOLYGON, whose center is calculated from its vertices. Returns where the next option starts. */
function readPolygon(args: readonly Bytes[], at: number, request: SearchRequest): number {
  const count = integerFromText(args[at + 1]!)
  if (count === undefined) throw new ReplyError('ERR invalid number of vertices')
  if (count < MIN_VERTICES || args.length < at + 2 + Number(count) * 2)
    throw new ReplyError(`ERR GEOSEARCH BYPOLYGON must have at least ${MIN_VERTICES} vertices`)
  const vertices = Array.from({ length: Number(count) }, (_, index) =>
    readPoint(args[at + 2 + index * 2]!, args[at + 3 + index * 2]!),
  )
  request.extent = { kind: 'polygon', vertices }
  request.center = centerOf(vertices)
  return at + 2 + vertices.length * 2
}

function setRadius(request: SearchRequest, text: Bytes, unit: Bytes): void {
  const { amount, metersAUnit } = readRadius(text, unit)
  request.extent = { kind: 'circle', radius: amount }
  request.metersAUnit = metersAUnit
}

function memberPoint(source: SortedSetValue, member: Bytes): Point {
  const score = source.score(member)
  if (score === undefined) throw new ReplyError('ERR could not decode requested zset member')
  return pointOf(score)
}

function checkRequest(args: readonly Bytes[], { kind }: SearchForm, request: SearchRequest): void {
  const isSearch = kind.startsWith('geosearch')
  if (request.storeKey !== undefined && (request.withDist || request.withHash || request.withCoord)) {
    const subject = kind === 'geosearchstore' ? 'GEOSEARCHSTORE' : 'STORE option in GEORADIUS'
    throw new ReplyError(`ERR ${subject} is not compatible with WITHDIST, WITHHASH and WITHCOORD options`)
  }
  if (isSearch && !request.isFromMember && !request.isFromLonLat && request.extent?.kind !== 'polygon')
    throw new ReplyError(`ERR exactly one of FROMMEMBER or FROMLONLAT can be specified for ${args[0]}`)
  if (isSearch && request.extent === undefined)
    throw new ReplyError(`ERR exactly one of BYRADIUS and BYBOX can be specified for ${args[0]}`)
  if (request.any && request.count === 0) throw new ReplyError('ERR the ANY argument requires COUNT argument')
}
