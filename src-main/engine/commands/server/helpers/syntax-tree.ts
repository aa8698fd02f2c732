import { asciiLower } from '../../../../shared/ascii.ts'
import { anyOf } from '../../../../shared/text-patterns.ts'

/** One argument of a command, as COMMAND DOCS describes it. */
export interface ArgumentNode {
  readonly name: string
  /** The word that stands for a value in the syntax line. It is the name, unless a note gives another. */
  readonly word?: string
  readonly type: ArgumentType
  readonly token?: string
  /** The index of its key spec, if not the next one in order. */
  readonly keySpecIndex?: number
  readonly since?: string
  readonly deprecatedSince?: string
  readonly isOptional?: boolean
  readonly isMultiple?: boolean
  /** Whether the token must be repeated before each value. */
  readonly isTokenRepeated?: boolean
  readonly children?: readonly ArgumentNode[]
}

const TYPES = ['string', 'integer', 'double', 'key', 'pattern', 'unix-time', 'pure-token', 'oneof', 'block'] as const
type ArgumentType = (typeof TYPES)[number]

/** Argument names that imply the type integer, and below, double. For exceptions, the syntax line names the type. */
const INTEGERS = anyOf(
  /^(bits?|client-id|cluster-bus-port|config-epoch|count|cursor|db|decrement|destination-db|end)$/,
  /^(entries-(added|read)|frequency|increment|index[12]?|len|limit|milliseconds|ms|num.*|offset|port|protover)$/,
  /^(rank|seconds|(start-|end-)?slot|start|stop|ttl|version|weight)$/,
)
const DOUBLES = /^(score|min|max|timeout|longitude|latitude|radius|width|height)$/

/**
 * Parses a command's syntax line, such as `key value [NX | XX] [EX seconds | PX milliseconds]`, into a tree. Words in capitals are tokens.
 * `[ ]` makes an argument optional, `< >` groups, `|` separates alternatives, and `[name ...]` after a name means that it can be repeated.
 *
 * Everything else is in braces after an argument, a group or a repetition, in any order: `{condition}` is its name, `{integer}` its type
 * (`{block}` turns a single argument into a group), `{6.2.0}` the version that introduced it, `{-7.0.0}` the version that deprecated it, and
 * `{#1}` its key spec. If a group starts with a token, `{whole}` assigns the token to the group, and `{first}` to the group's first argument.
 */
export function parseSyntax(syntax: string): readonly ArgumentNode[] {
  const words = syntax.match(/\.\.\.|\{[^}]*\}|[[\]<>|]|"[^"]*"|[^ [\]<>|{}]+/g) ?? []
  return new SyntaxReader(words).readAll()
}

/** The syntax line for readers, without the notes in braces. */
export function shownSyntax(syntax: string): string {
  return syntax.replace(/\{[^}]*\}/g, '')
}

/** Says that the preceding `repeats` arguments can be repeated. */
interface Repetition {
  readonly repeats: number
  readonly isTokenRepeated: boolean
}

class SyntaxReader {
  private at = 0
  private readonly words: readonly string[]

  constructor(words: readonly string[]) {
    this.words = words
  }

  readAll(): readonly ArgumentNode[] {
    return this.readSequence(undefined)
  }

  private readSequence(close: string | undefined): ArgumentNode[] {
    const nodes: ArgumentNode[] = []
    while (this.at < this.words.length && this.words[this.at] !== close && this.words[this.at] !== '|') {
      const node = this.readOne()
      if (!('repeats' in node)) nodes.push(node)
      else if (nodes.length > 0)
        nodes.push({ ...this.noted(asOne(nodes.splice(-node.repeats))), ...repetitionFlags(node) })
    }
    return nodes
  }

  /** Reads an argument, or a mark that the preceding ones can be repeated. */
  private readOne(): ArgumentNode | Repetition {
    const word = this.words[this.at++]!
    if (word === '...') return { repeats: 1, isTokenRepeated: false }
    if (word === '<') return this.noted(this.readGroup('>'))
    if (word === '[') return this.readOptional()
    if (isToken(word)) return this.readToken(word.replaceAll('"', ''))
    return this.noted({ name: word, word, type: typeOf(word) })
  }

  private readOptional(): ArgumentNode | Repetition {
    const start = this.at
    const end = closingOf(this.words, start)
    const inner = this.words.slice(start, end)
    if (inner.at(-1) === '...') {
      this.at = end + 1
      const again = new SyntaxReader(inner.slice(0, -1)).readAll()
      return {
        repeats: Math.max(1, again.length),
        isTokenRepeated: again[0]?.token !== undefined && again[0].type !== 'pure-token',
      }
    }
    return { ...this.noted(this.readGroup(']')), isOptional: true }
  }

  private readGroup(close: string): ArgumentNode {
    const choices: ArgumentNode[] = []
    for (;;) {
      choices.push(asOne(this.readSequence(close)))
      const word = this.words[this.at++]
      if (word !== '|') break
    }
    if (choices.length === 1) return choices[0]!
    return { name: choices.map(({ name }) => name).join('_'), type: 'oneof', children: choices }
  }

  /** Reads a token, together with its value if one follows. */
  private readToken(token: string): ArgumentNode {
    const next = this.words[this.at]
    const name = asciiLower(token)
    if (next === undefined || /^[|\]>[{]/.test(next) || next === '...' || isToken(next))
      return this.noted({ name, type: 'pure-token', token })
    const value = this.readOne()
    return 'repeats' in value ? { name, type: 'pure-token', token } : { ...value, token }
  }

  /** Applies the notes in braces that follow a node, if any. */
  private noted(node: ArgumentNode): ArgumentNode {
    const braces = this.words[this.at]
    if (braces?.startsWith('{') !== true) return node
    this.at++
    return braces.slice(1, -1).split(' ').reduce(withNote, node)
  }
}

function withNote(node: ArgumentNode, note: string): ArgumentNode {
  const type = TYPES.find((known) => known === note)
  if (type === 'block') return wrapped(node)
  if (type !== undefined) return { ...node, type }
  if (/^-\d+\.\d+\.\d+$/.test(note)) return { ...node, deprecatedSince: note.slice(1) }
  if (/^\d+\.\d+\.\d+$/.test(note)) return { ...node, since: note }
  if (note.startsWith('#')) return { ...node, keySpecIndex: Number(note.slice(1)) }
  if (note === 'whole') return withTokenOfWhole(node)
  return note === 'first' ? withTokenOfFirst(node) : { ...node, name: note }
}

/** Combines a sequence into one argument. A token before several values belongs to the whole group, as in LIMIT offset count. */
function asOne(nodes: readonly ArgumentNode[]): ArgumentNode {
  const [first, ...others] = nodes
  if (first !== undefined && others.length === 0) return first
  const block: ArgumentNode = { name: nodes.map(({ name }) => name).join('_'), type: 'block', children: nodes }
  const isOfFirst =
    first?.token === undefined ||
    first.type === 'pure-token' ||
    first.isOptional === true ||
    others.some(({ token }) => token !== undefined)
  return isOfFirst ? block : withTokenOfWhole(block)
}

function withTokenOfWhole(block: ArgumentNode): ArgumentNode {
  const [first, ...others] = block.children ?? []
  if (first?.token === undefined) return block
  const { token, ...bare } = first
  return { ...block, token, children: first.type === 'pure-token' ? others : [bare, ...others] }
}

function withTokenOfFirst({ token, ...block }: ArgumentNode): ArgumentNode {
  const [first, ...others] = block.children ?? []
  if (first === undefined || token === undefined) return block
  return { ...block, children: [{ ...first, token }, ...others] }
}

/** Puts a single argument into a group. The token goes to the group. */
function wrapped({ token, ...only }: ArgumentNode): ArgumentNode {
  return { name: only.name, type: 'block', ...(token === undefined ? {} : { token }), children: [only] }
}

function repetitionFlags({ isTokenRepeated }: Repetition): Pick<ArgumentNode, 'isMultiple' | 'isTokenRepeated'> {
  return isTokenRepeated ? { isMultiple: true, isTokenRepeated } : { isMultiple: true }
}

function isToken(word: string): boolean {
  return word.startsWith('"') || /^[A-Z][A-Z0-9_-]*$/.test(word) || /^[=~*$+-]$/.test(word)
}

function closingOf(words: readonly string[], start: number): number {
  let depth = 1
  for (let at = start; at < words.length; at++) {
    if (words[at] === '[') depth++
    else if (words[at] === ']' && --depth === 0) return at
  }
  return words.length
}

function typeOf(name: string): ArgumentType {
  if (/^(key[12]?|newkey|source|destination|.*key)$/.test(name)) return 'key'
  if (name === 'pattern') return 'pattern'
  if (/^unix-time/.test(name)) return 'unix-time'
  if (DOUBLES.test(name)) return 'double'
  return INTEGERS.test(name) ? 'integer' : 'string'
}
