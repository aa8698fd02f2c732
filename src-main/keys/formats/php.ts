import { unserialize } from 'php-serialize'
import { AppError } from '../../shared/error.ts'
import { exactText, inQuotes } from '../../shared/quoting/exact-text.ts'
import { valueMessages } from '../messages/value.ts'
import { outline } from './outline.ts'

const CLASS_NAME = Symbol('class name')

/** Every class is known, and is nothing but its name. One that serialises itself shows what it wrote. */
const ANY_CLASS = new Proxy(
  {},
  {
    get: (_, name) => ({
      prototype: {
        [CLASS_NAME]: name,
        unserialize(this: { serialized?: string }, payload: string): void {
          this.serialized = payload
        },
      },
    }),
  },
)

export function phpOutline(bytes: Buffer): string {
  return outline(read(bytes), (value) => {
    if (typeof value === 'string') return inQuotes(value)
    if (typeof value !== 'object' || value === null || !(CLASS_NAME in value)) return undefined
    return { name: exactText(String(value[CLASS_NAME])), pairs: Object.entries(value) }
  })
}

function read(bytes: Buffer): unknown {
  try {
    // PHP's strings are bytes, and need not be UTF-8.
    return unserialize(bytes, ANY_CLASS, { encoding: 'binary' })
  } catch (error) {
    const afterType = /^Unknown type at index (\d+)/.exec((error as Error).message)?.[1]
    throw afterType !== undefined && /^[rRE]:/.test(bytes.toString('latin1', Number(afterType) - 2))
      ? new AppError(valueMessages.phpReferences)
      : error
  }
}
