import { AppError } from '../../shared/error.ts'
import { inQuotes } from '../../shared/quoting/exact-text.ts'
import { DECODED_BYTES, DEEPEST_LEVEL, TOO_DEEP, TOO_LARGE } from './limits.ts'

/** What an object of a decoded value looks like: one word, or a name with items and pairs in brackets. */
export type Shape =
  | string
  | {
      readonly name?: string
      readonly items?: Iterable<unknown>
      readonly pairs?: Iterable<readonly [unknown, unknown]> | undefined
    }

/** Knows a format's own kinds of values. @returns undefined for the usual ones */
export type ShapeOf = (value: unknown) => Shape | undefined

/** Writes a decoded value as indented text, much like JSON. @throws Error if it is too deep or too long */
export function outline(root: unknown, shapeOf: ShapeOf): string {
  const pieces: string[] = []
  const around = new Set<unknown>()
  let length = 0
  const put = (text: string): void => {
    if ((length += text.length) > DECODED_BYTES) throw new AppError(TOO_LARGE)
    pieces.push(text)
  }
  const write = (value: unknown): void => {
    if (around.has(value)) return put('<cycle>')
    const shape = shapeOf(value) ?? usualShape(value)
    if (typeof shape === 'string') return put(shape)
    if (around.size >= DEEPEST_LEVEL) throw new AppError(TOO_DEEP)
    const [open, close] = shape.pairs === undefined ? '[]' : '{}'
    const outer = `\n${'  '.repeat(around.size)}`
    const [first, later] = [`${outer}  `, `,${outer}  `]
    let count = 0
    around.add(value)
    put(shape.name === undefined ? open! : `${shape.name} ${open}`)
    for (const item of shape.items ?? []) {
      put(count++ === 0 ? first : later)
      write(item)
    }
    for (const [name, item] of shape.pairs ?? []) {
      put(count++ === 0 ? first : later)
      write(name)
      put(': ')
      write(item)
    }
    put(count === 0 ? close! : outer + close)
    around.delete(value)
  }
  write(root)
  return pieces.join('')
}

function usualShape(value: unknown): Shape {
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? '-0' : String(value)
  if (value instanceof Uint8Array) return `b${inQuotes(Buffer.from(value).toString('latin1'))}`
  if (value instanceof Map) return { pairs: value }
  if (value instanceof Set) return { name: 'set', items: value }
  return Array.isArray(value) ? { items: value } : { pairs: Object.entries(value) }
}
