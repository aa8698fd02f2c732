import type { NewMember, Place, TypedValue } from '../../../../src-main/contract/values.ts'

export const KEY_TYPES = ['string', 'hash', 'list', 'set', 'zset', 'stream'] as const
export const TIME_UNITS_MS = { s: 1000, min: 60_000, h: 3_600_000, d: 86_400_000 } as const

/** What is typed for a new member of any type. Only a stream's entry has more than one field. */
export interface MemberForm {
  as: TypedValue['as']
  fields: { name: string; text: string }[]
  score: string
  end: 'head' | 'tail'
  id: string
}

export function emptyMemberForm(): MemberForm {
  return { as: 'text', fields: [{ name: '', text: '' }], score: '0', end: 'tail', id: '' }
}

export function memberOf(type: NewMember['type'], { as, fields, score, end, id }: MemberForm): NewMember {
  const typed = fields.map(({ name, text }) => ({ name, value: { text, as } }))
  const { name, value } = typed[0]!
  if (type === 'stream') return { type, id: id.trim() || '*', fields: typed }
  if (type === 'hash') return { type, name, value }
  if (type === 'list') return { type, end, value }
  return type === 'zset' ? { type, score: score.trim(), value } : { type, value }
}

/** The time that is left, in its two largest units: `3 d 4 h`, `59 s`. */
export function formatTimeLeft(leftMs: number): string {
  const seconds = Math.max(0, Math.ceil(leftMs / 1000))
  const parts = [
    [Math.floor(seconds / 86_400), 'd'],
    [Math.floor(seconds / 3600) % 24, 'h'],
    [Math.floor(seconds / 60) % 60, 'min'],
    [seconds % 60, 's'],
  ] as const
  const first = parts.findIndex(([count]) => count > 0)
  return first === -1
    ? '0 s'
    : parts
        .slice(first, first + 2)
        .filter(([count]) => count > 0)
        .map((part) => part.join(' '))
        .join(' ')
}

/** When a stream's entry was added, if its id is a time. */
export function timeOfEntry(id: string): string | undefined {
  const unixMs = parseInt(id, 10)
  // Sweden writes dates as ISO 8601 does.
  return unixMs > 1e12 && unixMs < 1e13 ? new Date(unixMs).toLocaleString('sv-SE') : undefined
}

export type MemberPlace = Exclude<Place, { type: 'string' | 'ReJSON-RL' }>

export function labelOf(place: MemberPlace, words: { readonly item: (index: number | string) => string }): string {
  if (place.type === 'list' || place.type === 'array') return words.item(place.index)
  return place.type === 'stream' ? place.id : place.name.slice(0, 300)
}
