import { posix } from 'node:path'
import { asciiTrim } from '../../../shared/ascii.ts'
import { bounded, isUnknown, NotFollowed, PERHAPS, unknown } from '../unknown.ts'
import { type Call, optionsOf, type Program, type Status } from './call.ts'
import { counted, numberOf } from './expansion.ts'
import { posixPattern } from './patterns.ts'
import { unescaped } from './word-parser.ts'

/* The tools with which scripts make configuration files and lists of addresses. What a tool can't tell, it prints as unknown. */

export function print(
  { output, isOutputCertain, isOutputUsed }: Pick<Call, 'output' | 'isOutputCertain' | 'isOutputUsed'>,
  text: string,
): true {
  if (isOutputUsed) output.text = bounded(output.text + (isOutputCertain ? text : text.replace(/^(?=.)/gm, PERHAPS)))
  return true
}

export function printUnknown(call: Call): undefined {
  print(call, `${unknown([posix.basename(call.program), ...call.args, call.input?.text ?? ''].join(' '))}\n`)
  return undefined
}

function linesOf(text: string): string[] {
  return text === '' ? [] : text.replace(/\n$/, '').split('\n')
}

function printLines(call: Call, lines: readonly string[]): true {
  return print(call, lines.map((line) => `${line}\n`).join(''))
}

/** The text of the named files, or else what is piped in. */
export function inputOf(
  { files, scope, input }: Pick<Call, 'files' | 'scope' | 'input'>,
  paths: readonly string[],
): string {
  if (paths.length === 0) return input?.text ?? ''
  return paths
    .map((path) => (path.startsWith('<(') ? `${path.slice(2)}\n` : files.textOf(posix.resolve(scope.folder, path))))
    .join('')
}

const echo: Program = (call) => {
  const flags = /^-[neE]+$/.test(call.args[0] ?? '') ? call.args[0]! : ''
  const text = call.args.slice(flags === '' ? 0 : 1).join(' ')
  // That of bash doesn't read \n without -e, but the script may be given to sh all the same.
  if (
    !/[eE]/.test(flags) &&
    text.includes('\\n') &&
    /^#!.*bash/.test(call.files.read(posix.resolve(call.scope.folder, call.scope.scriptPath))?.text ?? '')
  )
    return printUnknown(call)
  // The echo of Debian's sh reads \n without -e, and that is what scripts that write it rely on.
  return print(
    call,
    (flags.includes('e') || text.includes('\\n') ? unescaped(text) : text) + (flags.includes('n') ? '' : '\n'),
  )
}

const printf: Program = (call) => {
  const [format = '', ...values] = call.args[0] === '--' ? call.args.slice(1) : call.args
  if (format === '-v') {
    call.scope.set(values[0] ?? '', unknown('printf'))
    return true
  }
  const rest = values.toReversed()
  const next = (sign: string, zero: string, width: string): string =>
    sign === '%%' ? '%' : (sign === '%b' ? unescaped : String)(rest.pop() ?? '').padStart(Number(width), zero || ' ')
  do print(call, unescaped(format).replace(/%%|%-?(0?)(\d{0,2})[sdbq]/g, next))
  while (rest.length > 0 && rest.length < values.length)
  return true
}

const seq: Program = (call) => {
  const { options, operands } = optionsOf(call.args, 'sf')
  const numbers = operands.map(Number)
  if (numbers.length === 0 || numbers.some(Number.isNaN)) return printUnknown(call)
  const all = counted(numbers.length > 1 ? numbers[0]! : 1, numbers.at(-1)!, numbers.length > 2 ? numbers[1]! : 1)
  return print(
    call,
    `${all.map((number) => (options.get('f')?.[0] ?? '%g').replace(/%(g|\.0f)/, number)).join(options.get('s')?.[0] ?? '\n')}\n`,
  )
}

const envsubst: Program = (call) => {
  const { scope, args } = call
  const named = args[0]?.match(/\w+/g)
  return print(
    call,
    inputOf(call, []).replace(/\$(?:([A-Za-z_]\w*)|\{(\w+)\})/g, (whole, bare?: string, braced?: string) => {
      const name = (bare ?? braced)!
      return named?.includes(name) === false
        ? whole
        : scope.exported.has(name) || !scope.variables.has(name)
          ? scope.get(name)
          : ''
    }),
  )
}

function markersIn(text: string): string | undefined {
  return text.match(/⟦[^⟧]*⟧/g)?.join()
}

/** One command of sed, as a function of a line. It prints with `emit`, and returns undefined for a line that it deletes. */
function sedCommand(
  rest: { text: string },
  isExtended: boolean,
): (line: string, emit: (line: string) => void) => string | undefined {
  const found =
    /^(?:\/((?:\\.|[^/\\])*)\/)? *(?:s([^\w\\ ])((?:\\.|(?!\2)[^\\])*)\2((?:\\[^]|(?!\2)[^\\])*)\2([gpiI]*)|(d)|([aic])\\?[ \n]*(.*))[ ;\n]*/.exec(
      rest.text,
    )
  if (found === null) throw new NotFollowed('a command of sed')
  rest.text = rest.text.slice(found[0].length)
  const [, address, , from = '', to = '', flags = '', deletes, adds, added = ''] = found
  if (isUnknown((address ?? '') + from)) throw new NotFollowed('a pattern of sed')
  const where = posixPattern(address ?? '', isExtended)
  const pattern = posixPattern(
    from || (address ?? ''),
    isExtended,
    (flags.includes('g') ? 'g' : '') + (/i/i.test(flags) ? 'i' : ''),
  )
  const replacement = to.replace(/\\[^]|[&$]/g, replacementSign)
  return (line, emit) => {
    if (!where.test(line)) return line
    if (deletes !== undefined) return undefined
    if (adds !== undefined) return adds === 'c' ? added : adds === 'a' ? `${line}\n${added}` : `${added}\n${line}`
    const replaced = bounded(line.replace(pattern, replacement))
    const changed =
      isUnknown(line) && markersIn(replaced) !== markersIn(line) && !/^\^?[#\w]/.test(from)
        ? unknown(replaced)
        : replaced
    if (flags.includes('p') && line.search(pattern) !== -1) emit(changed)
    return changed
  }
}

function edited(text: string, script: string, options: ReadonlyMap<string, unknown>, isCertain: boolean): string {
  const commands = []
  try {
    for (const rest = { text: asciiTrim(script) }; rest.text !== '';)
      commands.push(sedCommand(rest, options.has('E') || options.has('r')))
  } catch (error) {
    if (error instanceof NotFollowed) return `${unknown('sed')}\n`
    throw error
  }
  if (options.has('n') && isUnknown(text)) return `${unknown('sed')}\n`
  const lines: string[] = []
  for (const line of linesOf(text)) {
    const result = commands.reduce<string | undefined>(
      (now, command) => (now === undefined ? now : command(now, (each) => lines.push(each))),
      line,
    )
    if (!isCertain && result !== line) lines.push(PERHAPS + (result ?? line))
    else if (result !== undefined && !options.has('n')) lines.push(result)
  }
  return lines.map((line) => `${line}\n`).join('')
}

const sed: Program = (call) => {
  const { options, operands } = optionsOf(
    call.args.map((arg) => arg.replace(/^-i\..*|^--in-place.*/, '-i')).filter((arg) => arg !== ''),
    'e',
  )
  const script = options.get('e')?.join('\n') ?? operands.shift() ?? ''
  if (!options.has('i')) return print(call, edited(inputOf(call, operands), script, options, true))
  if (operands.length === 0 && call.isCertain) call.startedIn.mistake('failing-command', 'sed -i')
  for (const path of operands
    .map((each) => posix.resolve(call.scope.folder, each))
    .filter((each) => call.files.has(each) !== false)) {
    // It writes a new file and renames that.
    call.files.change(path, true)
    call.files.write(path, edited(inputOf(call, [path]), script, options, call.isCertain))
  }
  return operands.every((each) => call.files.has(posix.resolve(call.scope.folder, each)) !== false)
}

const grep: Program = (call) => {
  const { options, operands } = optionsOf(call.args, 'emABC')
  const pattern = options.get('e')?.[0] ?? operands.shift() ?? ''
  const text = inputOf(call, operands)
  if (isUnknown(pattern) || [...options.keys()].some((option) => !'EeqivosF'.includes(option)))
    return printUnknown(call)
  const matcher = posixPattern(
    options.has('F') ? pattern.replace(/\W/g, '\\$&') : pattern,
    options.has('E') || options.has('F'),
    options.has('i') ? 'gi' : 'g',
  )
  const lines = linesOf(text).filter((line) => isUnknown(line) || (line.search(matcher) === -1) === options.has('v'))
  if (!options.has('q'))
    printLines(
      call,
      options.has('o') ? lines.flatMap((line) => (isUnknown(line) ? line : (line.match(matcher) ?? []))) : lines,
    )
  return lines.some((line) => !isUnknown(line)) || (lines.length === 0 ? false : undefined)
}

/** A tool that picks from each line. A line that is partly unknown may have any number of fields. */
function picking(call: Call, paths: readonly string[], pick: (line: string) => string): Status {
  return printLines(
    call,
    linesOf(inputOf(call, paths)).map((line) =>
      isUnknown(line) ? unknown(`${line} ${call.args.join(' ')}`) : pick(line),
    ),
  )
}

const cut: Program = (call) => {
  const { options, operands } = optionsOf(call.args, 'dfc')
  const [separator, range] = [options.get('d')?.[0] ?? '\t', /^(\d+)(-(\d*))?$/.exec(options.get('f')?.[0] ?? '')]
  if (range === null) return printUnknown(call)
  return picking(call, operands, (line) =>
    line.includes(separator)
      ? line
          .split(separator)
          .slice(Number(range[1]) - 1, range[2] === undefined ? Number(range[1]) : Number(range[3]) || undefined)
          .join(separator)
      : line,
  )
}

const awk: Program = (call) => {
  const { options, operands } = optionsOf(call.args, 'Fv')
  const field = /^(?:NR *== *1)? *\{ *print \$(\d+|NF)[ ;]*(?:exit[ ;]*)?\}$/.exec(asciiTrim(operands[0] ?? ''))?.[1]
  if (field === undefined) return printUnknown(call)
  return picking(call, operands.slice(1), (line) =>
    field === '0'
      ? line
      : (asciiTrim(line)
          .split(options.get('F')?.[0] ?? /[ \t]+/)
          .at(field === 'NF' ? -1 : Number(field) - 1) ?? ''),
  )
}

const tr: Program = (call) => {
  const { options, operands } = optionsOf(call.args)
  const [from = '', to = ''] = operands.map((set) => unescaped(set).replace('[:space:]', ' \t\r\n'))
  if (/.-.|\[:/.test(from + to) || [...options.keys()].some((option) => option !== 'd')) return printUnknown(call)
  return print(
    call,
    inputOf(call, []).replace(/⟦[^⟧]*⟧|[^]/g, (char) =>
      from.includes(char) ? (to[from.indexOf(char)] ?? to.at(-1) ?? '') : char,
    ),
  )
}

const head: Program = (call) => {
  const { options, operands } = optionsOf(
    call.args.map((arg) => arg.replace(/^-(?=\d)/, '-n')),
    'nc',
  )
  return options.has('c')
    ? printUnknown(call)
    : printLines(call, linesOf(inputOf(call, operands)).slice(0, Number(options.get('n')?.[0] ?? 10)))
}

const expr: Program = (call) => {
  const value = numberOf(call.args.join(' '), call.scope)
  return Number.isNaN(value) ? printUnknown(call) : print(call, `${value}\n`)
}

const cat: Program = (call) => {
  const paths = optionsOf(call.args).operands.filter((path) => path !== '-')
  print(call, inputOf(call, paths))
  return (
    paths.every((path) => path === '/dev/null' || call.files.has(posix.resolve(call.scope.folder, path)) === true) ||
    undefined
  )
}

const absolute: Program = (call) => print(call, `${posix.resolve(call.scope.folder, call.args.at(-1) ?? '')}\n`)

export const TEXT_TOOLS: ReadonlyMap<string, Program> = new Map(
  Object.entries<Program>({
    echo,
    printf,
    cat,
    seq,
    envsubst,
    sed,
    grep,
    cut,
    awk,
    tr,
    head,
    expr,
    yes: (call) => print(call, `${call.args[0] ?? 'y'}\n`),
    pwd: (call) => print(call, `${call.scope.folder}\n`),
    dirname: (call) => print(call, `${posix.dirname(call.args.at(-1) ?? '')}\n`),
    basename: (call) => print(call, `${posix.basename(call.args[0] ?? '', call.args[1])}\n`),
    realpath: absolute,
    readlink: absolute,
  }),
)

/** An `&`, `$` or escape in a replacement of sed, as `String.replace` spells it. */
function replacementSign(sign: string): string {
  if (sign === '&') return '$&'
  if (sign.endsWith('$')) return '$$'
  if (/\d/.test(sign)) return `$${sign[1]}`
  return sign === '\\n' ? '\n' : sign[1]!
}
