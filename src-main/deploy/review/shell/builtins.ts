import { posix } from 'node:path'
import { asciiTrim } from '../../../shared/ascii.ts'
import { isUnknown, unknown } from '../unknown.ts'
import { isNotZero, optionsOf, type Program } from './call.ts'
import { holds } from './conditions.ts'
import { numberOf, splitAtSeparators } from './expansion.ts'
import { type Scope, TRUE_OR_FALSE } from './scope.ts'

/* The commands that change the shell's own state. Those that run other commands are in the script reader. */

const read: Program = ({ args, input, scope }) => {
  const { options, operands } = optionsOf(args, 'apdtn')
  if (input?.text === '') return false
  const line = input === undefined ? unknown('typed') : /^.*/.exec(input.text)![0]
  if (input !== undefined) input.text = input.text.slice(line.length + 1)
  const fields = splitAtSeparators(asciiTrim(line), scope)
  for (const name of options.get('a') ?? []) scope.set(name, fields)
  for (const [at, name] of operands.entries())
    scope.set(
      name,
      operands.length === 1
        ? line
        : ((fields[at] && at === operands.length - 1 ? fields.slice(at).join(' ') : fields[at]) ??
            (isUnknown(line) ? unknown(name) : '')),
    )
  // With an empty delimiter it reads a known text to its end, which counts as a failure. The output of `find -print0` is not known.
  return isUnknown(line) ? undefined : options.get('d')?.[0] !== ''
}

const SHELL_OPTIONS = [
  ['exportsAll', 'allexport', 'a'],
  ['exitsOnError', 'errexit', 'e'],
  ['exitsOnUnset', 'nounset', 'u'],
  ['hasPipefail', 'pipefail', undefined],
] as const

/** Those of `set`, of a `#!` line or of the shell's own command line. */
export function setOptions(scope: Scope, options: readonly string[]): void {
  for (const [at, option] of options.entries()) {
    if (!/^[-+][a-zA-Z]+$/.test(option)) continue
    for (const [property, name, letter] of SHELL_OPTIONS)
      if (options[at + 1] === name || (letter !== undefined && option.includes(letter)))
        scope[property] = option.startsWith('-')
  }
}

const set: Program = ({ args, scope }) => {
  const options = args.slice(0, args.includes('--') ? args.indexOf('--') : undefined)
  if (options.length < args.length) scope.args = args.slice(options.length + 1)
  else if (/^[^-+]/.test(args[0] ?? '')) scope.args = args
  setOptions(scope, options)
  return true
}

const shift: Program = ({ args, scope }) => {
  const count = Number(args[0] ?? 1)
  if (scope.args !== undefined && count > scope.args.length && !scope.args.some(isUnknown)) return false
  scope.args = scope.args?.slice(count)
  return true
}

/** Its words that are assignments as they are written have been carried out already. */
const declare: Program = ({ program, args, scope }) => {
  for (const word of optionsOf(args).operands) {
    const [name = '', ...value] = word.split('=')
    if (isUnknown(name)) scope.isOpen = true
    if (value.length > 0) scope.set(name, value.join('='))
    else if (program !== 'export' && program !== 'readonly') scope.set(name, [])
    if (program === 'export') scope.exported.add(name)
  }
  return true
}

function succeeding(act: (...args: Parameters<Program>) => void): Program {
  return (call) => (act(call), true)
}

export const BUILTINS: ReadonlyMap<string, Program> = new Map(
  Object.entries<Program>({
    read,
    set,
    export: declare,
    local: declare,
    declare,
    readonly: declare,
    typeset: declare,
    ':': () => true,
    true: () => true,
    false: () => false,
    [TRUE_OR_FALSE]: () => undefined,
    test: (call) => holds(call.args, call, false),
    // Without its closing word, as in `[ a = b]`, it fails.
    '[': (call) =>
      call.args.at(-1) === ']'
        ? holds(call.args.slice(0, -1), call, false)
        : isUnknown(call.args.at(-1) ?? '') && undefined,
    cd: succeeding(
      ({ args, scope }) =>
        (scope.folder =
          args.at(-1) === '-'
            ? scope.get('OLDPWD')
            : (scope.set('OLDPWD', scope.folder), posix.resolve(scope.folder, args.at(-1) ?? '/'))),
    ),
    pushd: succeeding(
      ({ args, scope }) => (
        scope.set('DIRSTACK', [scope.folder, ...(scope.list('DIRSTACK') ?? [])]),
        (scope.folder = posix.resolve(scope.folder, args[0] ?? ''))
      ),
    ),
    popd: succeeding(
      ({ scope }) => (
        (scope.folder = scope.get('DIRSTACK') || scope.folder),
        scope.set('DIRSTACK', scope.list('DIRSTACK')?.slice(1) ?? [])
      ),
    ),
    shift,
    unset: succeeding(({ args, scope }) =>
      args.forEach((name) => (args[0] === '-f' ? scope.undefine(name) : scope.variables.delete(name))),
    ),
    let: ({ args, scope }) => isNotZero(args.map((expression) => numberOf(expression, scope)).at(-1) ?? 0),
  }),
)
