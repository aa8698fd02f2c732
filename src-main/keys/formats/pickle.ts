import pickleparser from 'pickleparser'
import { outline, type Shape } from './outline.ts'

const [INT, LONG, PERSID, UNICODE, LONG1, LONG4] = [0x49, 0x4c, 0x50, 0x56, 0x8a, 0x8b]
/** Python itself refuses to print more than 4,300 digits. */
const LONGEST_NUMBER_BYTES = 4300
const WORDS = new Map<unknown, string>([
  [null, 'None'],
  [true, 'True'],
  [false, 'False'],
])

/** Stands for the result of any call that a pickle asks for. It only notes what is done to it. */
class Call {
  readonly name: string
  readonly items: unknown[]
  readonly pairs: [unknown, unknown][] = []

  constructor(name: string, args: unknown[]) {
    this.name = name
    this.items = args
  }

  push(...items: unknown[]): void {
    this.items.push(...items)
  }

  set(key: unknown, value: unknown): void {
    this.pairs.push([key, value])
  }

  __setstate__(state: unknown): void {
    if (!(state instanceof Map)) this.items.push(state)
    else for (const [key, value] of state) this.set(key, value)
  }

  __setnewargs_ex__(named: unknown): void {
    this.__setstate__(named)
  }
}

/**
 * The library rounds long integers, drops their sign, and leaves the escapes in the texts of protocol 0. This reader reads those itself,
 * and hands them over as persistent ids, which the library takes as they come.
 */
class ExactReader extends pickleparser.BufferReader {
  #isAtOpcode = false
  #held: { readonly value: unknown } | undefined

  /** The library asks this before each opcode. */
  override hasNext(): boolean {
    this.#isAtOpcode = true
    return super.hasNext()
  }

  override byte(): number {
    const byte = super.byte()
    if (!this.#isAtOpcode) return byte
    this.#isAtOpcode = false
    const value = this.#valueAfter(byte)
    this.#held = value === undefined ? undefined : { value }
    return value === undefined ? byte : PERSID
  }

  override line(): string {
    return this.#held === undefined ? super.line() : ''
  }

  override skip(count: number): void {
    if (count < 0) throw new Error('a length is negative')
    super.skip(count)
  }

  resolve(id: unknown): unknown {
    return this.#held === undefined ? new Call('persistent_id', [id]) : this.#held.value
  }

  #valueAfter(opcode: number): unknown {
    if (opcode === LONG1 || opcode === LONG4)
      return signedNumber(Buffer.from(this.bytes(opcode === LONG1 ? super.byte() : this.uint32())))
    if (opcode !== INT && opcode !== LONG && opcode !== UNICODE) return undefined
    let line = ''
    for (let byte = super.byte(); byte !== 0x0a; byte = super.byte()) line += String.fromCharCode(byte)
    if (opcode === UNICODE)
      return line.replace(/\\(u[\da-fA-F]{4}|U[\da-fA-F]{8})/g, (_, code: string) =>
        String.fromCodePoint(parseInt(code.slice(1), 16)),
      )
    return opcode === INT && /^0[01]$/.test(line) ? line === '01' : BigInt(line.replace(/L$/, ''))
  }
}

function signedNumber(bytes: Buffer): bigint {
  if (bytes.length > LONGEST_NUMBER_BYTES) throw new Error('a number is too long')
  return BigInt.asIntN(8 * bytes.length, BigInt(`0x0${bytes.reverse().toString('hex')}`))
}

/** Nothing is imported or called: a name becomes a function that only makes a {@link Call}. */
export function pickleOutline(bytes: Buffer): string {
  const reader = new ExactReader(bytes)
  const names = new Map<unknown, string>()
  const resolve = (module: string, name: string): ((...args: unknown[]) => Call) => {
    const fullName = `${module}.${name}`
    // Not an arrow function, for the library also calls it with `new`.
    function call(...args: unknown[]): Call {
      return new Call(fullName, args)
    }
    names.set(call, fullName)
    return call
  }
  const parser = new pickleparser.Parser({
    nameResolver: { resolve },
    persistentResolver: reader,
    unpicklingTypeOfDictionary: 'Map',
    unpicklingTypeOfSet: 'Set',
  })
  return outline(parser.read(reader), (value): Shape | undefined => {
    if (value instanceof Call)
      return { name: value.name, items: value.items, pairs: value.pairs.length === 0 ? undefined : value.pairs }
    return WORDS.get(value) ?? names.get(value)
  })
}
