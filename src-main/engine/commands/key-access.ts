import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { ReplyError } from '../reply-error.ts'
import type { AnyCommand, KeySpecFlag } from './any-command.ts'
import { collectKeys } from './table.ts'

/** A key of a request, and what the command does with it. */
export interface KeyAccess {
  readonly index: number
  readonly flags: readonly KeySpecFlag[]
}

/** Whether a command can have keys. Shard channels don't count, although they are routed like keys (doesCommandHaveKeys). */
export function hasKeys({ findKeys, keys }: AnyCommand): boolean {
  return findKeys !== undefined || keys?.some(({ flags }) => !flags.includes('not_key')) === true
}

/**
 * The keys of a request, with what the command does to each (getKeysFromCommandWithSpecs).
 * @throws ReplyError if the request is too malformed to find them
 */
export function keyAccesses(spec: AnyCommand, args: readonly Bytes[]): readonly KeyAccess[] {
  const { findKeys, keys = [] } = spec
  if (findKeys !== undefined) return findKeys(args).map((index) => ({ index, flags: flagsAt(spec, index) }))
  const accesses: KeyAccess[] = []
  for (const keySpec of keys) {
    if (keySpec.flags.includes('not_key')) continue
    const flags = keySpec.flags.includes('variable_flags') ? flagsOfRequest(spec, args) : keySpec.flags
    const indexes: number[] = []
    collectKeys(keySpec, args, indexes)
    for (const index of indexes) accesses.push({ index, flags })
  }
  return accesses
}

/** Like {@link keyAccesses}, but empty if the request is malformed. Running it will then give the error (ACLSelectorCheckCmd). */
export function keyAccessesIfWhole(spec: AnyCommand, args: readonly Bytes[]): readonly KeyAccess[] {
  try {
    return keyAccesses(spec, args)
  } catch (error) {
    if (error instanceof ReplyError) return []
    throw error
  }
}

const STORED: readonly KeySpecFlag[] = ['OW', 'update']
const READ_AND_CHANGED: readonly KeySpecFlag[] = ['RW', 'access', 'update']

/** The flags of a key that `findKeys` found. Key specs with a fixed position apply to that position, and the last spec to all other keys. */
function flagsAt({ name, keys = [] }: AnyCommand, index: number): readonly KeySpecFlag[] {
  const fixed = keys.find(({ begin, find }) => 'index' in begin && 'lastKey' in find && begin.index === index)
  if (fixed !== undefined) return fixed.flags
  // No key spec describes SORT's destination, because it can be anywhere among the options (sortGetKeys).
  return name === 'sort' ? STORED : (keys.at(-1)?.flags.filter((flag) => flag !== 'incomplete') ?? READ_AND_CHANGED)
}

/**
 * The flags of a key that depend on the other arguments. SET reads its key only with GET, and BITFIELD changes it unless all operations read
 * (setGetKeys, bitfieldGetKeys).
 */
function flagsOfRequest({ name, keys }: AnyCommand, args: readonly Bytes[]): readonly KeySpecFlag[] {
  if (name === 'set') return args.slice(3).some((word) => asciiLower(word) === 'get') ? READ_AND_CHANGED : STORED
  if (name === 'bitfield') return onlyReadsBits(args) ? ['RO', 'access'] : READ_AND_CHANGED
  return (keys?.[0]?.flags ?? []).filter((flag) => flag !== 'variable_flags')
}

/** Whether there are only GET and OVERFLOW operations. A malformed request counts as one that writes (bitfieldGetKeys). */
function onlyReadsBits(args: readonly Bytes[]): boolean {
  for (let at = 2; at < args.length;) {
    const operands = READING_BIT_OPERATIONS.get(asciiLower(args[at]!))
    if (operands === undefined || at + operands >= args.length) return false
    at += operands + 1
  }
  return true
}

/** How many arguments follow each operation. */
const READING_BIT_OPERATIONS: ReadonlyMap<string, number> = new Map([
  ['get', 2],
  ['overflow', 1],
])
