/* A script of sh or bash as a tree. */

export type Part =
  | TextPart
  | VariablePart
  | { readonly kind: 'output'; readonly command: Command; readonly isQuoted: boolean }
  | { readonly kind: 'arithmetic'; readonly expression: Word; readonly isQuoted: boolean }

interface TextPart {
  readonly kind: 'text'
  readonly text: string
  readonly isQuoted: boolean
  /** It was written as `$'…'`. */
  readonly hasDollarQuotes?: boolean
}

/** `$name`, or `${<prefix>name[index]<operator>operand}`. */
export interface VariablePart {
  readonly kind: 'variable'
  readonly name: string
  readonly prefix: string
  readonly index: Word | undefined
  readonly operator: string
  readonly operand: Word
  readonly isQuoted: boolean
}

export type Word = readonly Part[]

export interface Assignment {
  readonly name: string
  readonly index: Word | undefined
  readonly isAppend: boolean
  readonly isArray: boolean
  readonly values: readonly Word[]
}

export interface Redirect {
  /** With its file descriptor, if one is written: `>`, `2>>`, `<<`. */
  readonly operator: string
  /** For a here-document its text, which follows only after the end of the line. */
  target: Word
}

export interface SimpleCommand {
  readonly kind: 'simple'
  readonly assignments: readonly Assignment[]
  readonly words: readonly Word[]
}

export type Command =
  | SimpleCommand
  | { readonly kind: 'list' | 'pipe'; readonly commands: readonly Command[] }
  | { readonly kind: 'and' | 'or'; readonly left: Command; readonly right: Command }
  | { readonly kind: 'not' | 'background' | 'subshell'; readonly body: Command }
  | { readonly kind: 'redirected'; readonly body: Command; readonly redirects: readonly Redirect[] }
  | { readonly kind: 'if'; readonly condition: Command; readonly body: Command; readonly otherwise: Command }
  | { readonly kind: 'while'; readonly condition: Command; readonly body: Command; readonly step: Command }
  | { readonly kind: 'for'; readonly name: string; readonly words: readonly Word[]; readonly body: Command }
  | {
      readonly kind: 'case'
      readonly word: Word
      readonly branches: readonly { readonly patterns: readonly Word[]; readonly body: Command }[]
    }
  | { readonly kind: 'function'; readonly name: string; readonly hasKeyword: boolean; readonly body: Command }
  | { readonly kind: 'test'; readonly words: readonly Word[] }
  | { readonly kind: 'arithmetic'; readonly expression: Word }

/** What bash expands in `{1..6}` and `{a,b}`. */
export const BRACES = /\{(\d+\.\.\d+|[^{},]*,[^{}]*)\}/

export const NOTHING: Command = { kind: 'list', commands: [] }

export function literal(text: string): Word {
  return [{ kind: 'text', text, isQuoted: true }]
}
