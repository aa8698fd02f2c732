import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { CommandFacts } from '../command-facts.ts'

/**
 * What a command does to its keys. `replace`: it sets or removes the value, whatever that was, as any script may. `element`: it does so with some fields or members.
 * `add`: it adds to the value or depends on it, so that among such commands any order keeps what each has done. `pop`: it only
 * takes from it. A pop holds back no earlier write, because a queue's consumers would fail its producers.
 */
export type ChangeKind = 'replace' | 'expire' | 'element' | 'add' | 'pop'

export interface Change {
  readonly kind: ChangeKind
  readonly keys: readonly Bytes[]
  /** Fields or members. */
  readonly elements: readonly Bytes[]
}

const ADDING =
  /^((h|z)?(incr|decr)(by|byfloat)?|[lr]pushx?|xadd|pfadd|append|h?setnx|b?(rpoplpush|lmove)|x(ack|readgroup|claim|autoclaim)|s?publish)$/
const POPPING = /^b?[lrsz]m?pop(min|max)?$/
const EXPIRING = /^p?expire(at)?$/
const ZADD_OPTION = /^([nx]x|[gl]t|ch|incr)$/i
/** The function libraries count as the fields of one key. */
const FUNCTIONS: readonly Bytes[] = ['\0functions']
const LIBRARY_NAME = /^#!\w+ name=(\w+)\r?\n/
const NONE: readonly Bytes[] = []

export function changeOf({ name, args, keys, hasKeys }: CommandFacts): Change {
  if (name === 'function' && /^(load|delete|flush)$/i.test(args[1] ?? '')) return changeOfLibraries(args)
  const elements = elementsOf(name, args)
  if (elements !== undefined) return { kind: 'element', keys, elements }
  const kind = kindOf(name, args)
  // Where only the server can tell the keys, as of ZUNIONSTORE before Redis 7, any argument may be one.
  return {
    kind,
    keys: name === 'sort' ? keys.slice(1) : hasKeys && keys.length === 0 ? args.slice(1) : keys,
    elements: NONE,
  }
}

/** The one library that a FUNCTION command changes. A first line in any other form than the usual one may name any library. */
export function libraryOf(args: readonly Bytes[]): Bytes | undefined {
  const verb = asciiLower(args[1]!)
  const library = verb === 'delete' ? args[2] : verb === 'load' ? LIBRARY_NAME.exec(args.at(-1)!)?.[1] : undefined
  return library === undefined ? undefined : asciiLower(library)
}

function changeOfLibraries(args: readonly Bytes[]): Change {
  const library = libraryOf(args)
  return library === undefined
    ? { kind: 'replace', keys: FUNCTIONS, elements: NONE }
    : { kind: 'element', keys: FUNCTIONS, elements: [library] }
}

/** Such an expiry deletes the key. */
function hasPassed(name: string, time: number): boolean {
  return time <= (name === 'expireat' ? Date.now() / 1000 : name === 'pexpireat' ? Date.now() : 0)
}

function elementsOf(name: string, args: readonly Bytes[]): Bytes[] | undefined {
  const everyOther = (first: number): Bytes[] => args.filter((_, at) => at >= first && (at - first) % 2 === 0)
  switch (name) {
    case 'hset':
    case 'hmset':
      return everyOther(2)
    case 'zadd':
      return everyOther(1 + args.findIndex((word, at) => at >= 2 && !ZADD_OPTION.test(word)))
    case 'hdel':
    case 'sadd':
    case 'srem':
    case 'zrem':
      return args.slice(2)
    default:
      return undefined
  }
}

function kindOf(name: string, args: readonly Bytes[]): ChangeKind {
  if (POPPING.test(name)) return 'pop'
  if (ADDING.test(name)) return 'add'
  return EXPIRING.test(name) && !hasPassed(name, Number(args[2])) ? 'expire' : 'replace'
}
