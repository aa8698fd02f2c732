import { asciiLower, asciiUpper } from '../../../shared/ascii.ts'
import { bounded, filled, isUnknown, NotFollowed, unknown, unsetVariable } from '../unknown.ts'
import { calculate } from './arithmetic.ts'
import { globPattern, quotedForGlob } from './patterns.ts'
import type { Scope } from './scope.ts'
import { BRACES, type Command, type Part, type VariablePart, type Word } from './syntax.ts'

/** More than the slots of a cluster. */
export const MAX_WORDS = 20_000

export interface Expanding {
  readonly scope: Scope
  outputOf(command: Command): string
  /** The shell may end here. */
  mayStop(): void
  /** The paths that match a pattern. */
  glob(pattern: string): string[]
}

/** A word as one text, as on the right of `=`. */
export function textOfWord(word: Word, shell: Expanding): string {
  return bounded(word.map((part) => valuesOf(part, shell).join(' ')).join(''))
}

/** A word as a pattern: what was quoted in it matches only itself. */
export function patternOfWord(word: Word, shell: Expanding): string {
  return word.map((part) => (part.isQuoted ? quotedForGlob : String)(valuesOf(part, shell).join(' '))).join('')
}

/** The arguments that words become, after braces, variables, splitting and wildcards. */
export function fieldsOfWords(words: readonly Word[], shell: Expanding): string[] {
  const fields = words.flatMap(withoutBraces).flatMap((word) => split(word, shell))
  if (fields.length > MAX_WORDS) throw new NotFollowed(`more than ${MAX_WORDS} words`)
  return fields
}

export function numberOf(expression: string, scope: Scope): number {
  return calculate(expression, {
    get: (name) => Number(scope.get(name)),
    set: (name, value) => scope.set(name, Number.isNaN(value) ? unknown(name) : String(value)),
  })
}

/** `first` to `last`, as `seq` and `{1..6}` count. */
export function counted(first: number, last: number, step: number): string[] {
  const length = Math.max(0, Math.floor((last - first) / step) + 1)
  if (!(length <= MAX_WORDS)) throw new NotFollowed(`more than ${MAX_WORDS} words`)
  return Array.from({ length }, (_, at) => String(first + at * step))
}

function withoutBraces(word: Word): Word[] {
  if (!word.some((part) => part.kind === 'text' && part.text.includes('{'))) return [word]
  let words: Word[] = [[]]
  for (const part of word) {
    const pieces = part.kind === 'text' && !part.isQuoted ? part.text.split(BRACES) : []
    const choices =
      pieces.length < 2
        ? [[part]]
        : pieces.map((piece, at) =>
            (at % 2 === 0 ? [piece] : braceChoices(piece)).map((text): Part => ({
              kind: 'text',
              text,
              isQuoted: false,
            })),
          )
    for (const choice of choices) {
      if (words.length * choice.length > MAX_WORDS) throw new NotFollowed(`more than ${MAX_WORDS} words`)
      words = words.flatMap((before) => choice.map((each) => [...before, each]))
    }
  }
  return words
}

function braceChoices(inside: string): string[] {
  if (inside.includes(',')) return inside.split(',')
  const [first = '', last = ''] = inside.split('..')
  return counted(Number(first), Number(last), Number(first) <= Number(last) ? 1 : -1).map((number) =>
    number.padStart(first.startsWith('0') ? first.length : 0, '0'),
  )
}

/** Cuts a text at the characters of IFS. */
export function splitAtSeparators(text: string, scope: Scope): string[] {
  const separators = scope.variables.get('IFS')?.[0] ?? ' \t\n'
  return text.split(new RegExp(`[${separators.replace(/\W/g, '\\$&')}]+`))
}

function split(word: Word, shell: Expanding, isOperand = false): string[] {
  const fields: (string | undefined)[] = [undefined]
  let hasWildcard = false
  const add = (pieces: readonly string[], isQuoted: boolean): void => {
    for (const [at, piece] of pieces.entries()) {
      if (at > 0) fields.push(undefined)
      if (isQuoted || piece !== '') fields.push(bounded((fields.pop() ?? '') + piece))
    }
  }
  for (const part of word) {
    // In `${A:+--name "$A"}` the operand's own quotes say what stays together.
    if (part.kind === 'variable' && !part.isQuoted && /\+$/.test(part.operator))
      add(isSet(part, shell) ? split(part.operand, shell, true) : [], true)
    else if (part.isQuoted || (part.kind === 'text' && !isOperand)) add(valuesOf(part, shell), part.isQuoted)
    else
      add(
        valuesOf(part, shell).flatMap((value) => splitAtSeparators(value, shell.scope)),
        false,
      )
    hasWildcard ||= part.kind === 'text' && !part.isQuoted && /[*?]|\[.+\]/.test(part.text)
  }
  return fields
    .filter((field) => field !== undefined)
    .flatMap((field) => {
      const paths = hasWildcard ? shell.glob(field) : []
      return paths.length > 0 ? paths : [field]
    })
}

/** One value, or several for `$@` and `${list[@]}`. */
function valuesOf(part: Part, shell: Expanding): readonly string[] {
  if (part.kind === 'text') return [part.text]
  if (part.kind === 'output') return [shell.outputOf(part.command).replace(/(?<!\n)\n+$/, '')]
  if (part.kind === 'variable') return variableValues(part, shell)
  const value = numberOf(textOfWord(part.expression, shell), shell.scope)
  return [Number.isNaN(value) ? unknown('number') : String(value)]
}

function indexOf({ name, index }: VariablePart, shell: Expanding): string {
  return index === undefined ? (/^[@*]$/.test(name) ? name : '0') : textOfWord(index, shell)
}

function storedValues(part: VariablePart, shell: Expanding): readonly string[] | undefined {
  const [list, index] = [shell.scope.list(part.name), indexOf(part, shell)]
  if (part.prefix === '!')
    return index === '@' ? list?.map((_, at) => String(at)) : shell.scope.list(shell.scope.get(part.name))
  if (list === undefined || index === '@') return list
  if (index === '*') return [list.join(' ')]
  const at = numberOf(index, shell.scope)
  const value = list.at(at)
  if (Number.isNaN(at) || (value === undefined && list.some(isUnknown))) return [unknown(part.name)]
  return value === undefined ? (part.index === undefined ? undefined : ['']) : [value]
}

/** A variable that the user may set counts as not set where the script has a default for it. */
function isSet(part: VariablePart, shell: Expanding): boolean {
  const values = storedValues(part, shell)
  return values !== undefined && !(part.operator.startsWith(':') && values.join('') === '')
}

function variableValues(part: VariablePart, shell: Expanding): readonly string[] {
  const { name, operator, operand } = part
  const sign = /^:?([-=+?])$/.exec(operator)?.[1]
  if (sign === '+') return [isSet(part, shell) ? textOfWord(operand, shell) : '']
  if (sign !== undefined && !isSet(part, shell)) {
    if (sign === '?') shell.mayStop()
    const value = sign === '?' ? filled(unsetVariable(name)) : textOfWord(operand, shell)
    if (sign !== '-') shell.scope.set(name, value)
    return [value]
  }
  if (operator === ':?' && isUnknown(shell.scope.get(name))) shell.scope.set(name, filled(shell.scope.get(name)))
  const isList = indexOf(part, shell) === '@'
  const stored = storedValues(part, shell)
  if (stored === undefined && !isList && shell.scope.exitsOnUnset) shell.mayStop()
  const values = stored ?? (isList ? [] : [shell.scope.unset(name)])
  if (part.prefix === '#')
    return [
      values.some(isUnknown) && (!isList || values.length === 1)
        ? unknown('length')
        : String(isList || indexOf(part, shell) === '*' ? (shell.scope.list(name)?.length ?? 0) : values[0]!.length),
    ]
  if (sign !== undefined || operator === '') return values
  if (operator !== ':') return values.map((value) => edited(value, part, shell))
  const [from = NaN, length = Infinity] = textOfWord(operand, shell)
    .split(':')
    .map((text) => numberOf(text, shell.scope))
  if (Number.isNaN(from + length) || (!isList && values.some(isUnknown))) return [unknown(name)]
  return isList
    ? values.slice(name === '@' ? from - 1 : from).slice(0, length)
    : [values[0]!.slice(from).slice(0, length)]
}

function edited(value: string, { operator, operand }: VariablePart, shell: Expanding): string {
  if (operator === '^^' || operator === ',,')
    return isUnknown(value) ? value : operator === '^^' ? asciiUpper(value) : asciiLower(value)
  const pattern = patternOfWord(operand, shell)
  if (isUnknown(pattern)) return unknown('text')
  if (operator === '#' || operator === '##')
    return value.replace(globPattern(pattern, { after: '', any: operator === '#' ? '[^]*?' : '[^]*' }), '')
  if (operator === '%' || operator === '%%')
    return value.replace(globPattern(pattern, { before: operator === '%' ? '^([^]*)' : '^([^]*?)' }), '$1')
  if (!operator.startsWith('/') || /^[#%]/.test(pattern)) return unknown('text')
  const [, from = '', to = ''] = /^((?:\\.|[^/])*)\/?([^]*)$/.exec(pattern) ?? []
  return from === ''
    ? value
    : bounded(
        value.replace(globPattern(from, { before: '', after: '', flags: operator === '//' ? 'g' : '' }), () =>
          to.replace(/\\(.)/g, '$1'),
        ),
      )
}
