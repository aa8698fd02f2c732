export interface Numbers {
  get(name: string): number
  set(name: string, value: number): void
}

type Operation = (left: number, right: number) => number

/** From the weakest to the strongest. */
const LEVELS: readonly Readonly<Record<string, Operation>>[] = [
  { '||': (a, b) => Number(a !== 0 || b !== 0) },
  { '&&': (a, b) => Number(a !== 0 && b !== 0) },
  { '==': (a, b) => Number(a === b), '!=': (a, b) => Number(a !== b) },
  {
    '<': (a, b) => Number(a < b),
    '<=': (a, b) => Number(a <= b),
    '>': (a, b) => Number(a > b),
    '>=': (a, b) => Number(a >= b),
  },
  { '+': (a, b) => a + b, '-': (a, b) => a - b },
  { '*': (a, b) => a * b, '/': (a, b) => Math.trunc(a / b), '%': (a, b) => a % b },
]
const MAX_TOKENS = 200

/** The value of `$(( text ))`; NaN if it is unknown or uses more than the usual operators. */
export function calculate(text: string, numbers: Numbers): number {
  const tokens = text.match(/\w+|\+\+|--|&&|\|\||[-+*/%<>=!]=?|[^ \t\n]/g) ?? []
  if (tokens.length > MAX_TOKENS) return NaN
  const store = (name: string, value: number): number => (numbers.set(name, value), value)
  const operand = (): number => {
    const token = tokens.shift() ?? ''
    if (token === '(') return [binary(0), tokens.shift()][0] as number
    if (token === '-') return -operand()
    if (token === '++' || token === '--')
      return store(tokens[0] ?? '', numbers.get(tokens.shift() ?? '') + Number(`${token[0]}1`))
    if (!/^[A-Za-z_]/.test(token)) return /^\d+$/.test(token) ? Number(token) : NaN
    const value = numbers.get(token)
    if (tokens[0] === '++' || tokens[0] === '--') store(token, value + Number(`${tokens.shift()![0]}1`))
    const sign = /^([-+*]?)=$/.exec(tokens[0] ?? '')?.[1]
    if (sign === undefined) return value
    tokens.shift()
    return store(token, sign === '' ? binary(0) : LEVELS.find((level) => sign in level)![sign]!(value, binary(0)))
  }
  const binary = (level: number): number => {
    if (level === LEVELS.length) return operand()
    let left = binary(level + 1)
    while (Object.hasOwn(LEVELS[level]!, tokens[0] ?? '')) {
      const [operation, right] = [LEVELS[level]![tokens.shift()!]!, binary(level + 1)]
      left = Number.isNaN(left + right) ? NaN : operation(left, right)
    }
    return left
  }
  const value = binary(0)
  return tokens.length === 0 && Number.isSafeInteger(value) ? value : NaN
}
