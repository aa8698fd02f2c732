import { NotFollowed } from '../unknown.ts'
import type { Command, Part, VariablePart, Word } from './syntax.ts'

const MAX_DEPTH = 100
const WORD_END = /[ \t\n;&|<>()]/

/** Reads the words of a script: quotes, variables and substitutions. */
export abstract class WordParser {
  protected at = 0
  protected readonly text: string
  protected depth: number

  constructor(text: string, depth = 0) {
    this.text = text
    this.depth = depth
  }

  /** Commands up to the end of the text or of the construct around them. */
  abstract list(): Command
  /** A parser for text that was cut out of this one. */
  protected abstract inner(text: string): WordParser

  /** The rest of the text as in a here-document. */
  document(): Word {
    return this.parts(/(?!)/, true)
  }

  protected word(end = WORD_END): Word {
    return this.parts(end, false)
  }

  /** Passes over what a sticky pattern matches here. */
  protected take(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.at
    const found = pattern.exec(this.text) ?? undefined
    if (found !== undefined) this.at = pattern.lastIndex
    return found
  }

  protected expect(pattern: RegExp): RegExpExecArray {
    return this.take(pattern) ?? this.fail()
  }

  protected fail(): never {
    throw new NotFollowed(`line ${this.text.slice(0, this.at).split('\n').length}`)
  }

  protected nested<T>(read: () => T): T {
    if (++this.depth > MAX_DEPTH) this.fail()
    const result = read()
    this.depth--
    return result
  }

  /** The text up to the `))` that closes an arithmetic expression. */
  protected arithmeticText(): string {
    const start = this.at
    for (let open = 0; open > 0 || !this.text.startsWith('))', this.at); this.at++) {
      if (this.at >= this.text.length) this.fail()
      open += Number(this.text[this.at] === '(') - Number(this.text[this.at] === ')')
    }
    this.at += 2
    return this.text.slice(start, this.at - 2)
  }

  private parts(end: RegExp, isQuoted: boolean): Part[] {
    const parts: Part[] = []
    while (this.at < this.text.length && !end.test(this.text[this.at]!)) {
      for (const part of this.nested(() => this.part(end, isQuoted))) {
        const last = parts.at(-1)
        if (part.kind === 'text' && last?.kind === 'text' && last.isQuoted === part.isQuoted)
          parts[parts.length - 1] = { ...last, ...part, text: last.text + part.text }
        else parts.push(part)
      }
    }
    return parts
  }

  private part(end: RegExp, isQuoted: boolean): Part[] {
    const quoted = (text: string, more = {}): Part[] => [{ kind: 'text', text, isQuoted: true, ...more }]
    if (this.take(/\\\n/y)) return []
    const escaped = this.take(!isQuoted ? /\\([^])/y : end.test('"') ? /\\([$`"\\])/y : /\\([$`\\])/y)
    if (escaped) return quoted(escaped[1]!)
    if (!isQuoted && this.take(/'/y)) return quoted(this.expect(/([^']*)'/y)[1]!)
    if (!isQuoted && this.take(/\$'/y))
      return quoted(unescaped(this.expect(/((?:[^'\\]|\\[^])*)'/y)[1]!), { hasDollarQuotes: true })
    if (!isQuoted && this.take(/"/y)) {
      const inside = this.parts(/"/, true)
      this.expect(/"/y)
      return inside.length === 0 ? quoted('') : inside
    }
    return [this.substitution(isQuoted) ?? { kind: 'text', text: this.expect(/\w+|[^]/y)[0], isQuoted }]
  }

  private substitution(isQuoted: boolean): Part | undefined {
    if (this.take(/`/y))
      return {
        kind: 'output',
        command: this.inner(this.expect(/((?:[^`\\]|\\[^])*)`/y)[1]!.replace(/\\([$`\\])/g, '$1')).list(),
        isQuoted,
      }
    if (this.take(/\$\(\(/y))
      return { kind: 'arithmetic', expression: this.inner(this.arithmeticText()).document(), isQuoted }
    if (this.take(/\$\[/y))
      return { kind: 'arithmetic', expression: this.inner(this.expect(/([^\]]*)\]/y)[1]!).document(), isQuoted }
    if (this.take(/\$\(/y)) {
      const command = this.list()
      this.expect(/\)/y)
      return { kind: 'output', command, isQuoted }
    }
    if (this.take(/\$\{/y)) return this.braced(isQuoted)
    const name = this.take(/\$([A-Za-z_]\w*|[\d@*#?$!-])/y)?.[1]
    return name === undefined
      ? undefined
      : { kind: 'variable', name, prefix: '', index: undefined, operator: '', operand: [], isQuoted }
  }

  private braced(isQuoted: boolean): VariablePart {
    const [, prefix = '', name = ''] = this.expect(/([#!](?=[\w@*]))?(\w+|[@*#?$!-])/y)
    const index = this.take(/\[/y) && this.word(/\]/)
    if (index) this.expect(/\]/y)
    const operator = this.take(/:?[-=+?]|##?|%%?|\/\/?|:|\^\^?|,,?/y)?.[0] ?? ''
    const operand = this.word(/\}/)
    this.expect(/\}/y)
    return { kind: 'variable', name, prefix, index, operator, operand, isQuoted }
  }
}

/** The text with `\n` and the like as `printf` and `echo -e` read them. */
export function unescaped(text: string): string {
  return text.replace(/\\([ntr\\'"])/g, (_, char: string) => ({ n: '\n', t: '\t', r: '\r' })[char] ?? char)
}
