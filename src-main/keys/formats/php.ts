import { unserialize } from 'php-serialize'
import { exactText, inQuotes } from '../../explorer/exact-text.ts'
import { outline } from './outline.ts'

const CLASS_NAME = Symbol('class name')

/** Every class is known, and is nothing but its name. One that serialises itself shows what it wrote. */
const ANY_CLASS = new Proxy({}, {
  get: (_, name) => ({
    prototype: {
      [CLASS_NAME]: name,
      unserialize(this: { serialized?: string }, payload: string): void {
        this.serialized = payload
      },
    },
  }),
})

export function phpOutline(bytes: Buffer): string {
  // PHP's strings are bytes, and need not be UTF-8.
  return outline(unserialize(bytes, ANY_CLASS, { encoding: 'binary' }), (value) => {
    if (typeof value === 'string') return inQuotes(value)
    if (typeof value !== 'object' || value === null || !(CLASS_NAME in value)) return undefined
    return { name: exactText(String(value[CLASS_NAME])), pairs: Object.entries(value) }
  })
}
