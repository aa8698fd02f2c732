import {
  type Assignment,
  BRACES,
  type Command,
  type Part,
  type Redirect,
  type SimpleCommand,
  type Word,
} from './syntax.ts'

/** What a script uses that POSIX doesn't have. The reader follows it as bash would, but sh is dash in Debian's images, and BusyBox in Alpine's. */
export interface BashSyntax {
  readonly text: string
  readonly isInBusyBox: boolean
}

const BASH_VARIABLE = /^(RANDOM|SECONDS|E?UID|OSTYPE|BASH\w+)$/
const COMMANDS: readonly (readonly [pattern: RegExp, text: string, isInBusyBox: boolean])[] = [
  [/^source /, 'source', true],
  [/^let /, 'let', true],
  [/^echo -n?e/, 'echo -e', true],
  [/^set .*pipefail/, 'pipefail', true],
  [/^(\[|test) .* == /, '==', true],
  [/^(declare|typeset) /, 'declare', false],
  [/^shopt /, 'shopt', false],
  [/^(pushd|popd)\b/, 'pushd', false],
  [/^read (-\w+ )*-\w*a/, 'read -a', false],
]

/** Also in the parts that may never run: sh rejects some of it as soon as it reads it. */
export function bashSyntaxIn(script: Command): BashSyntax[] {
  const found: BashSyntax[] = []
  const nodes: unknown[] = [script]
  for (const node of nodes) {
    if (typeof node !== 'object' || node === null) continue
    const syntax = Array.isArray(node) ? undefined : syntaxOf(node as Command | Part | Assignment | Redirect)
    if (syntax !== undefined) found.push(syntax)
    for (const child of Object.values(node)) nodes.push(child)
  }
  return found
}

function syntaxOf(node: Command | Part | Assignment | Redirect): BashSyntax | undefined {
  if ('isArray' in node) {
    if (node.isArray || node.index !== undefined) return { text: `${node.name}=(…)`, isInBusyBox: false }
    return node.isAppend ? { text: `${node.name}+=`, isInBusyBox: false } : undefined
  }
  if ('target' in node)
    return /^&|<<</.test(node.operator) ? { text: node.operator, isInBusyBox: node.operator === '&>' } : undefined
  switch (node.kind) {
    case 'simple':
      return bracesIn(node.words) ?? commandOf(node)
    case 'for':
      return bracesIn(node.words)
    case 'function':
      if (/\W/.test(node.name)) return { text: `${node.name}()`, isInBusyBox: false }
      return node.hasKeyword ? { text: 'function', isInBusyBox: true } : undefined
    case 'text':
      return node.hasDollarQuotes === true ? { text: "$'…'", isInBusyBox: true } : undefined
    case 'test':
      return { text: '[[', isInBusyBox: true }
    case 'arithmetic':
      return 'isQuoted' in node ? undefined : { text: '((', isInBusyBox: false }
    case 'variable': {
      if (BASH_VARIABLE.test(node.name) && !/[-=+]/.test(node.operator))
        return { text: `$${node.name}`, isInBusyBox: node.name === 'RANDOM' }
      const isInBusyBox = node.index === undefined && node.prefix !== '!' && !/^[,^]/.test(node.operator)
      const isPosix = isInBusyBox && !/^(\/|:$)/.test(node.operator)
      return isPosix ? undefined : { text: `\${${node.prefix}${node.name}${node.operator}…}`, isInBusyBox }
    }
    default:
      return undefined
  }
}

function bracesIn(words: readonly Word[]): BashSyntax | undefined {
  const text = words
    .flat()
    .map((part) => (part.kind === 'text' && !part.isQuoted ? BRACES.exec(part.text)?.[0] : undefined))
    .find((braces) => braces !== undefined)
  return text === undefined ? undefined : { text, isInBusyBox: false }
}

function commandOf({ words }: SimpleCommand): BashSyntax | undefined {
  const texts = words.map((word) => word.map((part) => (part.kind === 'text' ? part.text : '$')).join(''))
  if (texts.includes('<($')) return { text: '<(', isInBusyBox: true }
  const line = `${texts.join(' ')} `
  const [, text, isInBusyBox = false] = COMMANDS.find(([pattern]) => pattern.test(line)) ?? []
  return text === undefined ? undefined : { text, isInBusyBox }
}
