import { type CodedMessage, english, isCoded } from '../../../src-main/shared/message.ts'

export type InEnglish<T> = T extends CodedMessage
  ? string
  : T extends Map<infer Key, infer Value>
    ? Map<Key, InEnglish<Value>>
    : T extends ((...args: never[]) => unknown) | Error | Uint8Array | Set<unknown>
      ? T
      : T extends object
        ? { [Key in keyof T]: InEnglish<T[Key]> }
        : T

/** A copy of plain data, with each message as its English text. */
export function inEnglish<T>(value: T): InEnglish<T> {
  return copy(value) as InEnglish<T>
}

function copy(value: unknown): unknown {
  if (isCoded(value)) return english(value)
  if (Array.isArray(value)) return value.map(copy)
  if (value instanceof Map) return new Map([...value].map(([key, each]) => [key, copy(each)]))
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype) return value
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, copy(each)]))
}
