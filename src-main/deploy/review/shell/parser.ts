import { type Assignment, type Command, literal, NOTHING, type Redirect, type Word } from './syntax.ts'
import { WordParser } from './word-parser.ts'

const BLANKS = /(?:[ \t]|\\\n)*(?:#.*)?/y
const LIST_END = /$|\)|;;|(?:then|elif|else|fi|do|done|esac|\})(?=[ \t\n;&|<>)]|$)/y
const DECLARES = /^(local|export|declare|readonly|typeset)$/

/** @throws NotFollowed with the line at which the text is no script that this parser knows */
export function parseScript(text: string): Command {
  return new Parser(text.replace(/\r\n?/g, '\n')).script()
}

/** A text in which only variables and substitutions count. @throws NotFollowed */
export function parseDocument(text: string): Word {
  return new Parser(text).document()
}

class Parser extends WordParser {
  /** Here-documents whose text begins after the current line. */
  readonly #documents: {
    readonly redirect: Redirect
    readonly end: string
    readonly isLiteral: boolean
    readonly losesTabs: boolean
  }[] = []

  script(): Command {
    const list = this.list()
    return this.at < this.text.length ? this.fail() : list
  }

  list(): Command {
    const commands: Command[] = []
    for (this.#lineEnds(); !this.#sees(LIST_END); this.#lineEnds()) {
      const body = this.#andOr()
      commands.push(this.#token(/&/y) ? { kind: 'background', body } : body)
      this.#token(/;(?!;)/y)
    }
    return { kind: 'list', commands }
  }

  protected inner(text: string): Parser {
    return new Parser(text, this.depth)
  }

  #token(pattern: RegExp): RegExpExecArray | undefined {
    this.take(BLANKS)
    return this.take(pattern)
  }

  #sees(pattern: RegExp): boolean {
    this.take(BLANKS)
    pattern.lastIndex = this.at
    return pattern.test(this.text)
  }

  #keyword(word: string): boolean {
    const isThere =
      this.#sees(/[^]/y) &&
      this.text.startsWith(word, this.at) &&
      /^[ \t\n;&|<>()]?$/.test(this.text[this.at + word.length] ?? '')
    if (isThere) this.at += word.length
    return isThere
  }

  /** A shell refuses a body without a command, as one with only a comment. */
  #body(): Command {
    this.#lineEnds()
    return this.#sees(LIST_END) ? this.fail() : this.list()
  }

  #listUntil(keyword: string, list = this.#body()): Command {
    return this.#keyword(keyword) ? list : this.fail()
  }

  #lineEnds(): void {
    while (this.#token(/\n/y)) {
      for (const { redirect, end, isLiteral, losesTabs } of this.#documents.splice(0)) {
        let body = ''
        while (this.at < this.text.length) {
          const line = this.expect(/([^\n]*)\n?/y)[1]!.replace(losesTabs ? /^\t+/ : /^/, '')
          if (line === end) break
          body += `${line}\n`
        }
        redirect.target = isLiteral ? literal(body) : this.inner(body).document()
      }
    }
  }

  #andOr(): Command {
    let left = this.#pipe()
    for (let sign = this.#token(/&&|\|\|/y); sign; sign = this.#token(/&&|\|\|/y)) {
      this.#lineEnds()
      left = { kind: sign[0] === '&&' ? 'and' : 'or', left, right: this.#pipe() }
    }
    return left
  }

  #pipe(): Command {
    const isNegated = this.#keyword('!')
    const commands: Command[] = []
    do {
      if (commands.length > 0) this.#lineEnds()
      commands.push(this.nested(() => this.#command()))
    } while (this.#token(/\|(?!\|)&?/y))
    const body: Command = commands.length === 1 ? commands[0]! : { kind: 'pipe', commands }
    return isNegated ? { kind: 'not', body } : body
  }

  #command(): Command {
    const redirects: Redirect[] = []
    const body = this.#compound() ?? this.#simple(redirects)
    while (this.#redirect(redirects));
    return redirects.length === 0 ? body : { kind: 'redirected', body, redirects }
  }

  #compound(): Command | undefined {
    if (this.#keyword('if')) return this.#if()
    if (this.#keyword('for')) return this.#for()
    if (this.#keyword('case')) return this.#case()
    if (this.#keyword('while'))
      return { kind: 'while', condition: this.#listUntil('do'), body: this.#listUntil('done'), step: NOTHING }
    if (this.#keyword('until'))
      return {
        kind: 'while',
        condition: { kind: 'not', body: this.#listUntil('do') },
        body: this.#listUntil('done'),
        step: NOTHING,
      }
    if (this.#keyword('{')) return this.#listUntil('}')
    if (this.#keyword('[[')) return this.#test()
    if (this.#token(/\(\(/y)) return this.#arithmetic(this.arithmeticText())
    if (this.#token(/\(/y)) return { kind: 'subshell', body: this.#closed() }
    const header = this.#token(/function[ \t]+([\w:.-]+)(?:[ \t]*\([ \t]*\))?|([\w:.-]+)[ \t]*\([ \t]*\)/y)
    if (header === undefined) return undefined
    this.#lineEnds()
    const body = this.nested(() => this.#command())
    return { kind: 'function', name: header[1] ?? header[2]!, hasKeyword: header[1] !== undefined, body }
  }

  #closed(): Command {
    const body = this.list()
    this.expect(/\)/y)
    return body
  }

  #arithmetic(text: string): Command {
    return { kind: 'arithmetic', expression: this.inner(text).document() }
  }

  #if(): Command {
    const [condition, body] = [this.#listUntil('then'), this.#body()]
    if (this.#keyword('elif')) return { kind: 'if', condition, body, otherwise: this.nested(() => this.#if()) }
    return {
      kind: 'if',
      condition,
      body,
      otherwise: this.#listUntil('fi', this.#keyword('else') ? this.#body() : NOTHING),
    }
  }

  #for(): Command {
    if (this.#token(/\(\(/y)) {
      const [first = NOTHING, condition = NOTHING, step = NOTHING] = this.arithmeticText()
        .split(';')
        .map((text) => this.#arithmetic(text))
      return { kind: 'list', commands: [first, { kind: 'while', condition, body: this.#loopBody(), step }] }
    }
    const name = this.#token(/\w+/y)?.[0] ?? this.fail()
    const words = this.#keyword('in') ? this.#wordsUntil(/[;\n]/y) : [this.inner('$@').document()]
    return { kind: 'for', name, words, body: this.#loopBody() }
  }

  #loopBody(): Command {
    this.#token(/;/y)
    this.#listUntil('do', this.list())
    return this.#listUntil('done')
  }

  #case(): Command {
    const word = this.#someWord()
    const branches: { patterns: Word[]; body: Command }[] = []
    this.#lineEnds()
    if (!this.#keyword('in')) this.fail()
    for (this.#lineEnds(); !this.#keyword('esac'); this.#lineEnds()) {
      this.#token(/\(/y)
      const patterns = [this.#someWord()]
      while (this.#token(/\|/y)) patterns.push(this.#someWord())
      this.expect(/\)/y)
      branches.push({ patterns, body: this.list() })
      this.#token(/;;/y)
    }
    return { kind: 'case', word, branches }
  }

  #test(): Command {
    const words: Word[] = []
    for (this.#lineEnds(); !this.#keyword(']]'); this.#lineEnds()) {
      const sign = this.#token(/&&|\|\||[()<>]|=~/y)?.[0]
      words.push(sign === undefined ? this.#someWord() : literal(sign))
      if (sign === '=~') words.push(this.#someWord(/[ \t\n]/))
    }
    return { kind: 'test', words }
  }

  #someWord(end?: RegExp): Word {
    // `<(command)` stands for a file that holds the command's output.
    if (this.#token(/<\(/y)) return [...literal('<('), { kind: 'output', command: this.#closed(), isQuoted: true }]
    const start = this.at
    const word = this.word(end)
    return this.at === start ? this.fail() : word
  }

  #wordsUntil(end: RegExp, spansLines = false): Word[] {
    const words: Word[] = []
    for (;;) {
      if (spansLines) this.#lineEnds()
      if (this.#sees(end)) return words
      words.push(this.#someWord())
    }
  }

  #simple(redirects: Redirect[]): Command {
    const assignments: Assignment[] = []
    const words: Word[] = []
    const start = this.at
    while (!this.#sees(/$|[\n;|)]|&(?!>)/y)) {
      if (this.#redirect(redirects)) continue
      const first = words[0]?.[0]
      const assignment =
        first === undefined || (first.kind === 'text' && DECLARES.test(first.text)) ? this.#assignment() : undefined
      if (assignment === undefined) words.push(this.#someWord())
      else assignments.push(assignment)
    }
    return this.at === start ? this.fail() : { kind: 'simple', assignments, words }
  }

  #assignment(): Assignment | undefined {
    const [, name, index, plus, open] = this.take(/([A-Za-z_]\w*)(?:\[([^\]\n]*)\])?(\+?)=(\(?)/y) ?? []
    if (name === undefined) return undefined
    const values = open === '' ? [this.word()] : this.#wordsUntil(/\)/y, true)
    if (open !== '') this.expect(/\)/y)
    return {
      name,
      index: index === undefined ? undefined : this.inner(index).document(),
      isAppend: plus !== '',
      isArray: open !== '',
      values,
    }
  }

  #redirect(redirects: Redirect[]): boolean {
    const operator = this.#token(/\d?(?:<<<|<<-?|>>|[<>]&|>\||[<>](?!\())|&>>?/y)?.[0]
    if (operator === undefined) return false
    const start = this.at
    const redirect = { operator: operator.replace(/[-|]$/, ''), target: this.#someWord() }
    const written = this.text.slice(start, this.at)
    if (/^\d?<<$/.test(redirect.operator))
      this.#documents.push({
        redirect,
        end: written.replace(/["'\\ \t]/g, ''),
        isLiteral: /["'\\]/.test(written),
        losesTabs: operator.endsWith('-'),
      })
    redirects.push(redirect)
    return true
  }
}
