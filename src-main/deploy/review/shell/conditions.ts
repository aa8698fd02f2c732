import { posix } from 'node:path'
import { isFilled, isUnknown } from '../unknown.ts'
import { type Call, not, type Status } from './call.ts'
import { globPattern, posixPattern } from './patterns.ts'

type Place = Pick<Call, 'files' | 'scope'>

const COMPARISONS: ReadonlyMap<string, (a: number, b: number) => boolean> = new Map([
  ['-eq', (a, b) => a === b],
  ['-ne', (a, b) => a !== b],
  ['-lt', (a, b) => a < b],
  ['-le', (a, b) => a <= b],
  ['-gt', (a, b) => a > b],
  ['-ge', (a, b) => a >= b],
])

export function both(left: Status, right: Status): Status {
  return left === false || right === false ? false : left && right
}

export function either(left: Status, right: Status): Status {
  return not(both(not(left), not(right)))
}

/** `test` and `[[ ]]`. @param hasPatterns whether the right side of `==` is a pattern */
export function holds(words: readonly string[], place: Place, hasPatterns: boolean): Status {
  if (words.includes('(')) return undefined
  for (const [signs, join] of [
    [['||', '-o'], either],
    [['&&', '-a'], both],
  ] as const) {
    const at = words.findIndex(
      (word, index) => index > 0 && index < words.length - 1 && signs.some((sign) => sign === word),
    )
    if (at !== -1)
      return join(holds(words.slice(0, at), place, hasPatterns), holds(words.slice(at + 1), place, hasPatterns))
  }
  const [first = '', second = '', third = ''] = words
  if (first === '!' && words.length > 1) return not(holds(words.slice(1), place, hasPatterns))
  if (words.length <= 1) return isFilled(first)
  if (words.length === 2) return unary(first, second, place)
  return words.length === 3 ? binary(first, second, third, hasPatterns) : undefined
}

function unary(operator: string, operand: string, { files, scope }: Place): Status {
  if (operator === '-n') return isFilled(operand)
  if (operator === '-z') return not(isFilled(operand))
  if (isUnknown(operand)) return undefined
  const path = posix.resolve(scope.folder, operand)
  if (/^-[de]$/.test(operator) && files.hasFolder(path)) return true
  return /^-[efrs]$/.test(operator) ? operand !== '' && files.has(path) : undefined
}

function binary(left: string, operator: string, right: string, hasPatterns: boolean): Status {
  if (operator === '!=') return not(binary(left, '=', right, hasPatterns))
  const isEquality = operator === '=' || operator === '=='
  if (isEquality && (left === '' || right === '')) return not(isFilled(left + right))
  if (isUnknown(left + right)) return undefined
  if (isEquality) return hasPatterns ? globPattern(right).test(left) : left === right
  return operator === '=~'
    ? posixPattern(right, true).test(left)
    : COMPARISONS.get(operator)?.(Number(left), Number(right))
}
