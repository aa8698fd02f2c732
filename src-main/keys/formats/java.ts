import dataStream from 'java-object-serialization/lib/DataStream.js'
import objectStream from 'java-object-serialization/lib/JavaObjectStream.js'
import { outline, type Shape } from './outline.ts'

interface ClassInfo {
  readonly flags: number
  readonly superClassDesc: unknown
}

/** The library's reader, with the methods that its types hide. */
const Reader = objectStream.JavaObjectStream as unknown as new (bytes: Uint8Array) => {
  read(): Iterable<unknown>
  readFromTypeCode(typeCode: string): unknown
  readPrevObject(): { readonly object: unknown }
  readClassDescInfo(): ClassInfo
}

const [WRITES_ITSELF, SERIALIZABLE, EXTERNALIZABLE, IN_BLOCKS] = [1, 2, 4, 8]
const BITS: Readonly<Record<string, number>> = { B: 8, S: 16, I: 32, J: 64 }
const CYCLE = Symbol('cycle')
const BOXED = /^java\.lang\.(Boolean|Byte|Character|Short|Integer|Long|Float|Double)$/
const MAP = /^java\.util\.(HashMap|LinkedHashMap|TreeMap|Hashtable|Properties)$/
const COLLECTION = /^java\.util\.(ArrayList|LinkedList|ArrayDeque|HashSet|LinkedHashSet)$/

/** Mends what the library gets wrong or leaves out. */
class ExactReader extends Reader {
  /** Java's numbers have a sign. */
  override readFromTypeCode(typeCode: string): unknown {
    const value = super.readFromTypeCode(typeCode)
    const bits = BITS[typeCode]
    return bits === undefined ? value : BigInt.asIntN(bits, BigInt(value as number | bigint))
  }

  /** An object that is still being read would pass for null. */
  override readPrevObject(): { readonly object: unknown } {
    const handle = super.readPrevObject()
    return handle.object === null ? { object: CYCLE } : handle
  }

  /** Externalizable classes, such as those of java.time, write what a class with `writeObject` and no fields writes. */
  override readClassDescInfo(): ClassInfo {
    const info = super.readClassDescInfo()
    return info.flags === (EXTERNALIZABLE | IN_BLOCKS)
      ? { ...info, flags: SERIALIZABLE | WRITES_ITSELF, superClassDesc: null }
      : info
  }
}

export function javaOutline(bytes: Buffer): string {
  // A copy, for the library reads past the end of a buffer that shares its memory.
  const objects = [...new ExactReader(new Uint8Array(bytes)).read()]
  return outline(objects.length === 1 ? objects[0] : objects, shapeOf)
}

function shapeOf(value: unknown): Shape | undefined {
  if (value === CYCLE) return '<cycle>'
  if (value instanceof dataStream.DataStream) {
    const { buffer, byteOffset, byteLength } = (value as unknown as { readonly buffer: DataView }).buffer
    return `0x${Buffer.from(buffer, byteOffset, byteLength).toString('hex')}`
  }
  if (typeof value === 'object' && value !== null && 'enumConstantName' in value && 'classDesc' in value)
    return `${(value.classDesc as { className: string }).className}.${String(value.enumConstantName)}`
  if (!(value instanceof objectStream.JavaObject)) return undefined
  const { className: name, fields, annotations } = value
  const members: unknown[] = annotations.filter((each) => !(each instanceof dataStream.DataStream))
  if (BOXED.test(name))
    return name.endsWith('Character') ? JSON.stringify(fields.get('value') ?? null) : String(fields.get('value'))
  if (MAP.test(name))
    return { name, pairs: members.flatMap((key, at) => (at % 2 === 0 ? [[key, members[at + 1]] as const] : [])) }
  return COLLECTION.test(name) ? { name, items: members } : { name, pairs: fields, items: annotations }
}
