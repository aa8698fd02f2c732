import { decode, ExtData } from '@msgpack/msgpack'
import { outline } from './outline.ts'

const MAX_ITEMS = 1_000_000

export function msgpackOutline(bytes: Buffer): string {
  // An object would reorder keys that are numbers, and takes no others than those and strings. So it only gets their places in this list.
  const keys: unknown[] = []
  const mapKeyConverter = (key: unknown): string => `k${keys.push(key) - 1}`
  // The outline limits the nesting, as for the other formats.
  const limits = { maxArrayLength: Math.min(bytes.length, MAX_ITEMS), maxDepth: bytes.length + 1 }
  const root = decode(bytes, { useBigInt64: true, mapKeyConverter, ...limits })
  return outline(root, (value) => {
    if (value instanceof Date) return `timestamp ${value.toJSON()}`
    if (value instanceof ExtData) return { name: `extension ${value.type}`, items: [value.data] }
    if (typeof value !== 'object' || value === null || Array.isArray(value) || value instanceof Uint8Array)
      return undefined
    return { pairs: Object.entries(value).map(([place, item]) => [keys[Number(place.slice(1))], item]) }
  })
}
