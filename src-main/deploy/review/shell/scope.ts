import { bounded, unknown, unsetVariable } from '../unknown.ts'
import type { Command } from './syntax.ts'

/** Variables that the shell itself sets to something that no file tells. */
const OF_THE_SYSTEM = /^(RANDOM|SECONDS|UID|EUID|PPID|LINENO|OSTYPE|BASHPID|BASH_REMATCH|HOME|PATH|USER|[$!-])$/

/** The value of a flag that scripts run as a command, as in `if $is_ready`. */
export const TRUE_OR_FALSE = unknown('true_or_false')

/** The body of a function whose definition depends on a condition that is not known. */
export const UNKNOWN_BODY: Command = { kind: 'list', commands: [] }

export interface SavedVariable {
  readonly name: string
  readonly value: readonly string[] | undefined
  readonly isExported: boolean
}

/** What one shell process knows. Every variable is a list, as in bash. */
export class Scope {
  variables = new Map<string, readonly string[]>()
  exported = new Set<string>()
  /** Copies of a scope share it: a script has many subshells, and few of them define a function. */
  functions: ReadonlyMap<string, Command> = new Map()
  /** `$1` and so on; undefined if the user gives them. */
  args: readonly string[] | undefined = []
  scriptPath = 'sh'
  /** False in a script that is run by sh. */
  isBash = true
  exportsAll = false
  /** `set -e`. */
  exitsOnError = false
  /** `set -u`. */
  exitsOnUnset = false
  hasPipefail = false
  folder: string
  /** Whether there may be variables that no file names, as in the user's own shell. */
  isOpen: boolean

  constructor(environment: ReadonlyMap<string, string>, folder: string, isOpen: boolean) {
    this.folder = folder
    this.isOpen = isOpen
    for (const [name, value] of environment) {
      this.set(name, value)
      this.exported.add(name)
    }
  }

  /** undefined if the variable is not set by anything that was read. */
  list(name: string): readonly string[] | undefined {
    if (name === '@' || name === '*') return this.args ?? [unknown('arguments')]
    if (name === '#') return [this.args === undefined ? unknown('arguments') : String(this.args.length)]
    if (name === '0' || name === 'BASH_SOURCE') return [this.scriptPath]
    if (name === 'PWD') return [this.folder]
    if (/^\d+$/.test(name))
      return this.args?.[Number(name) - 1] === undefined ? undefined : [this.args[Number(name) - 1]!]
    return this.variables.get(name) ?? (OF_THE_SYSTEM.test(name) ? [unknown(name)] : undefined)
  }

  /** What a variable that is not set stands for. */
  unset(name: string): string {
    return (/^\d+$/.test(name) ? this.args === undefined : this.isOpen) ? unsetVariable(name) : ''
  }

  get(name: string): string {
    const list = this.list(name)
    return list === undefined ? this.unset(name) : (list[0] ?? '')
  }

  set(name: string, value: string | readonly string[]): void {
    this.variables.set(name, typeof value === 'string' ? [bounded(value)] : value)
    if (this.exportsAll) this.exported.add(name)
  }

  define(name: string, body: Command): void {
    this.functions = new Map(this.functions).set(name, body)
  }

  undefine(name: string): void {
    this.functions = new Map([...this.functions].filter(([other]) => other !== name))
  }

  saved(name: string): SavedVariable {
    return { name, value: this.variables.get(name), isExported: this.exported.has(name) }
  }

  restore(saved: readonly SavedVariable[]): void {
    for (const { name, value, isExported } of saved) {
      if (value === undefined) this.variables.delete(name)
      else this.variables.set(name, value)
      if (!isExported) this.exported.delete(name)
    }
  }

  /** The variables whose values are known, apart from `$?` and that of a loop. */
  knownVariables(loopVariable: string): [string, readonly string[]][] {
    return [...this.variables].filter(
      ([name, list]) => name !== loopVariable && name !== '?' && !(list.length === 1 && /^⟦[^⟧]*⟧$/.test(list[0]!)),
    )
  }

  get environment(): Map<string, string> {
    return new Map([...this.exported].filter((name) => this.variables.has(name)).map((name) => [name, this.get(name)]))
  }

  /** For a subshell, or for one of several ways that a script may take. */
  copy(): Scope {
    return Object.assign(new Scope(new Map(), this.folder, this.isOpen), this, {
      variables: new Map(this.variables),
      exported: new Set(this.exported),
    })
  }

  /** Becomes what holds after any of these ways: a variable or function on which they differ is unknown. */
  join([first, ...others]: readonly Scope[]): void {
    Object.assign(this, first)
    for (const other of others) {
      for (const name of new Set([...this.variables.keys(), ...other.variables.keys()])) {
        const [mine, theirs] = [this.variables.get(name), other.variables.get(name)]
        if (mine !== theirs && mine?.join('\0') !== theirs?.join('\0'))
          this.variables.set(name, [
            [mine, theirs].every((list) => ['true', 'false', TRUE_OR_FALSE].includes(list?.[0] ?? ''))
              ? TRUE_OR_FALSE
              : unknown(name),
          ])
      }
      for (const name of other.exported) this.exported.add(name)
      if (other.functions !== this.functions) this.functions = joined(this.functions, other.functions)
    }
  }
}

function joined(mine: Scope['functions'], theirs: Scope['functions']): Scope['functions'] {
  return new Map(
    [...mine, ...theirs].map(([name, body]) => [name, mine.get(name) === theirs.get(name) ? body : UNKNOWN_BODY]),
  )
}
