import { posix } from 'node:path'
import { isUnknown, NotFollowed, unknown } from '../unknown.ts'
import { BUILTINS } from './builtins.ts'
import { type Call, type Context, not, type Status, type Stream, type System } from './call.ts'
import { both, either, holds } from './conditions.ts'
import { type Expanding, fieldsOfWords, MOST_WORDS, numberOf, patternOfWord, textOfWord } from './expansion.ts'
import { FILE_TOOLS, writeTo } from './file-tools.ts'
import { parseScript } from './parser.ts'
import { globPattern } from './patterns.ts'
import { type SavedVariable, Scope } from './scope.ts'
import { type Assignment, type Command, literal, type Redirect, type SimpleCommand } from './syntax.ts'
import { inputOf, print, TEXT_TOOLS } from './text-tools.ts'

type Of<Kind> = Command & { readonly kind: Kind }
type Jump = 'exit' | 'return' | 'break' | 'continue'

const MOST_DEPTH = 300
const MOST_ROUNDS = 1000
/** A loop that has only asked servers so many times in a row is waiting for them. Scripts do that for each pair of nodes. */
const MOST_IDLE_ROUNDS = 10
const SHELL = /^(ba|a|da|z)?sh$/
/** Programs that run the rest of their words, and the number of their own operands. */
const WRAPPERS: ReadonlyMap<string, number> = new Map([['sudo', 0], ['nohup', 0], ['env', 0], ['time', 0], ['tini', 0], ['dumb-init', 0], ['setsid', 0], ['command', 0], ['gosu', 1], ['su-exec', 1], ['timeout', 1]])

export function topContext(startedIn: System): Context {
  return { input: undefined, output: { text: '' }, isCertain: true, isOutputCertain: true, isOutputUsed: false, isBackground: false, startedIn }
}

/**
 * Works out what a script would do, by reading it: nothing is run. Where a condition depends on the running system, it reads each way, and
 * what differs between them becomes unknown.
 */
export class ScriptReader implements Expanding {
  scope: Scope
  readonly #system: System
  #depth: number
  /** Set while commands are skipped up to the loop, function or script that the jump leaves. */
  #jump: Jump | undefined
  #lastStatus: Status = true
  #context: Context
  /** Whether a way has left the current loop or function under a condition that is not known. */
  #mayHaveLeft = false
  /** What the variables were that the current function has declared `local`. */
  #locals: SavedVariable[] | undefined

  constructor(system: System, scope: Scope, depth = 0) {
    this.#system = system
    this.scope = scope
    this.#depth = depth
    this.#context = topContext(system)
  }

  /** Reads a command that is given as its words. What can't be followed is told to the system. */
  start(words: readonly string[], context: Context): Status {
    return this.#guarded(words[0] ?? '', () => this.#call(words, context))
  }

  outputOf(command: Command): string {
    const output = { text: '' }
    this.#lastStatus = this.#subshell(command, { ...this.#context, output, isOutputCertain: true, isOutputUsed: true, isBackground: false })
    return output.text
  }

  glob(pattern: string): string[] {
    const found = this.#system.files.glob(posix.resolve(this.scope.folder, pattern))
    return found.map((path) => (pattern.startsWith('/') ? path : posix.relative(this.scope.folder, path)) + (pattern.endsWith('/') ? '/' : ''))
  }

  #guarded(name: string, read: () => Status): Status {
    try {
      return read()
    } catch (error) {
      if (!(error instanceof NotFollowed)) throw error
      this.#system.notFollowed(name, error.message)
      return undefined
    }
  }

  #run(command: Command, context: Context): Status {
    this.#system.spend(1 + (this.scope.variables.size + this.scope.functions.size) / 100)
    if (this.#depth >= MOST_DEPTH) throw new NotFollowed('commands that are nested too deeply')
    const outer = this.#context
    this.#context = context
    this.#depth++
    try {
      this.#lastStatus = this.#dispatch(command, context)
      this.scope.variables.set('?', [this.#lastStatus === undefined ? unknown('status') : this.#lastStatus ? '0' : '1'])
      return this.#lastStatus
    } finally {
      this.#depth--
      this.#context = outer
    }
  }

  #dispatch(command: Command, context: Context): Status {
    switch (command.kind) {
      case 'simple': return this.#simple(command, context)
      case 'list': return this.#list(command.commands, context)
      case 'pipe': return this.#pipe(command.commands, context)
      case 'and': case 'or': return this.#andOr(command, context)
      case 'not': return not(this.#run(command.body, context))
      case 'subshell': return this.#subshell(command.body, context)
      case 'background': return this.#subshell(command.body, { ...context, isBackground: true }) ?? true
      case 'redirected': return this.#redirected(command.body, command.redirects, context)
      case 'if': return this.#branch(this.#run(command.condition, context), command.body, command.otherwise, context)
      case 'while': return this.#while(command, context)
      case 'for': return this.#for(command, context)
      case 'case': return this.#case(command, context)
      case 'function': return this.scope.functions.set(command.name, command.body).size > 0
      case 'test': return this.#test(command)
      case 'arithmetic': return isNotZero(numberOf(textOfWord(command.expression, this), this.scope))
    }
  }

  #list(commands: readonly Command[], context: Context): Status {
    let status: Status = true
    for (const [at, command] of commands.entries()) {
      if (this.#jump !== undefined) break
      if (status === false && this.scope.exitsOnError && /^(simple|redirected|pipe)$/.test(commands[at - 1]!.kind)) this.#mayStop()
      status = this.#run(command, context)
    }
    return status
  }

  #mayStop(): void {
    this.#system.mayStop(posix.basename(this.scope.scriptPath))
  }

  #test({ words }: Of<'test'>): Status {
    const texts: string[] = []
    for (const word of words) texts.push((/^[=!]?=$/.test(texts.at(-1) ?? '') ? patternOfWord : textOfWord)(word, this))
    return holds(texts, { files: this.#system.files, scope: this.scope }, true)
  }

  #subshell(command: Command, context: Context): Status {
    return new ScriptReader(this.#system, this.scope.copy(), this.#depth).#run(command, context)
  }

  #pipe(commands: readonly Command[], context: Context): Status {
    let input = context.input
    for (const command of commands.slice(0, -1)) {
      const output = { text: '' }
      this.#subshell(command, { ...context, input, output, isOutputCertain: true, isOutputUsed: true })
      input = output
    }
    return this.#subshell(commands.at(-1)!, { ...context, input })
  }

  #andOr({ kind, left, right }: Of<'and' | 'or'>, context: Context): Status {
    const first = this.#run(left, context)
    const goesOn = kind === 'and' ? first : not(first)
    if (this.#jump !== undefined || goesOn === false) return first
    // `a && b` is mostly a sequence of steps, of which each is meant to succeed.
    if (goesOn === true || (kind === 'and' && !isQuestion(left, this.scope))) return (kind === 'and' ? both : either)(first, this.#run(right, context))
    return (kind === 'and' ? both : either)(first, this.#oneOf([right, undefined], context)[0])
  }

  #branch(condition: Status, body: Command, otherwise: Command, context: Context): Status {
    if (this.#jump !== undefined) return condition
    if (condition !== undefined) return this.#run(condition ? body : otherwise, context)
    const [one, other] = this.#oneOf([body, otherwise], context)
    return one === other ? one : undefined
  }

  /** Reads each way from the same start. A way that leaves, as a guard with `exit` does, has no say in what holds afterwards. */
  #oneOf(ways: readonly (Command | undefined)[], context: Context): Status[] {
    const start = this.scope
    const uncertain = { ...context, isCertain: false, isOutputCertain: false }
    const results = ways.map((way) => {
      const reader = new ScriptReader(this.#system, start.copy(), this.#depth)
      return { status: way === undefined ? undefined : reader.#run(way, uncertain), scope: reader.scope, jump: reader.#jump }
    })
    const staying = results.filter(({ jump }) => jump === undefined)
    const kept = results.filter(({ jump }) => jump === undefined || jump === 'break')
    start.join((kept.length > 0 ? kept : results).map(({ scope }) => scope))
    if (staying.length === 0) this.#jump = results.find(({ jump }) => jump !== 'exit')?.jump ?? 'exit'
    this.#mayHaveLeft ||= staying.length < results.length
    return results.map(({ status }) => status)
  }

  /** @returns whether the loop goes on */
  #round(body: Command, context: Context): boolean {
    this.#run(body, context)
    const jump = this.#jump
    if (jump === 'break' || jump === 'continue') this.#jump = undefined
    return jump === undefined || jump === 'continue'
  }

  /** What a round of a loop may have changed, apart from its own variable and what is unknown anyway. */
  #state(loopVariable: string, stream: Stream | undefined): string {
    const known = [...this.scope.variables].filter(([name, list]) => name !== loopVariable && name !== '?' && !(list.length === 1 && /^⟦[^⟧]*⟧$/.test(list[0]!)))
    const state = JSON.stringify([this.#system.progress.found, stream?.text.length, this.scope.args, known])
    this.#system.spend(state.length / 2000)
    return state
  }

  #while({ condition, body, step }: Of<'while'>, context: Context): Status {
    for (let round = 0; round < MOST_ROUNDS; round++) {
      const before = this.#state('', context.input)
      const { asked } = this.#system.progress
      const goesOn = this.#run(condition, context)
      if (goesOn === false || this.#jump !== undefined) return true
      if (goesOn === undefined) {
        // Waiting for a server is judged with the question that is put to it.
        if (this.#system.progress.asked === asked) this.#mayStop()
        this.#oneOf([{ kind: 'for', name: '_', words: [literal('')], body }, undefined], context)
        this.#system.keepsRunning()
        return true
      }
      this.#mayHaveLeft = false
      if (!this.#round(body, context)) return true
      this.#run(step, context)
      const isEndless = before === this.#state('', context.input)
      if (isEndless) this.#system.keepsRunning()
      if (isEndless && !context.isBackground && (!this.#mayHaveLeft || this.#system.progress.asked === asked)) this.#mayStop()
      // A loop that tries until something answers needn't be read again.
      if (isEndless || (this.#mayHaveLeft && round >= 20)) return true
    }
    throw new NotFollowed(`a loop of more than ${MOST_ROUNDS} rounds`)
  }

  #for({ name, words, body }: Of<'for'>, context: Context): Status {
    const values = fieldsOfWords(words, this)
    for (let [at, idleRounds, before] = [0, 0, '']; at < values.length && idleRounds < MOST_IDLE_ROUNDS; at++) {
      const { asked } = this.#system.progress
      this.scope.set(name, values[at]!)
      if (!this.#round(body, context)) break
      const after = this.#system.progress.asked > asked ? this.#state(name, context.output) : ''
      ;[idleRounds, before] = [after !== '' && after === before ? idleRounds + 1 : 0, after]
    }
    return true
  }

  #case({ word, branches }: Of<'case'>, context: Context): Status {
    const text = textOfWord(word, this)
    if (isUnknown(text)) return void this.#oneOf([...branches.map(({ body }) => body), undefined], context)
    const branch = branches.find(({ patterns }) => patterns.some((pattern) => globPattern(patternOfWord(pattern, this)).test(text)))
    return branch === undefined || this.#run(branch.body, context)
  }

  #redirected(body: Command, redirects: readonly Redirect[], context: Context): Status {
    const place = this.#callOf('', [], context)
    let input = context.input
    let written: { readonly path: string; readonly isAppend: boolean; readonly output: Stream } | undefined
    for (const { operator, target } of redirects) {
      const text = withHome(textOfWord(target, this))
      if (/^0?<+$/.test(operator)) input = { text: operator === '<<' ? text : operator === '<<<' ? `${text}\n` : inputOf(place, [text]) }
      else if (/^\d<<$/.test(operator)) place.files.own.put(`/dev/fd/${operator[0]}`, { text })
      else if (/^[1&]?>/.test(operator)) written = { path: operator.endsWith('&') ? '/dev/stderr' : posix.resolve(this.scope.folder, text), isAppend: operator.endsWith('>>'), output: { text: '' } }
    }
    if (written === undefined) return this.#run(body, { ...context, input })
    const status = this.#run(body, { ...context, input, output: written.output, isOutputCertain: true, isOutputUsed: true })
    writeTo(place, written.path, written.output.text, written.isAppend)
    return status
  }

  #assign({ name, index, isAppend, isArray, values }: Assignment): void {
    const old = this.scope.variables.get(name) ?? []
    if (isArray) return this.scope.set(name, [...(isAppend ? old : []), ...fieldsOfWords(values, this)].slice(0, MOST_WORDS))
    const value = textOfWord(values[0]!, this)
    const at = index === undefined ? 0 : numberOf(textOfWord(index, this), this.scope)
    if (index === undefined) this.scope.set(name, (isAppend ? (old[0] ?? '') : '') + value)
    else this.scope.set(name, at <= old.length && at >= 0 ? old.toSpliced(at, 1, value) : [unknown(name)])
  }

  #simple({ assignments, words }: SimpleCommand, context: Context): Status {
    const fields = fieldsOfWords(words, this).map(withHome)
    this.#system.spend(fields.reduce((chars, field) => chars + field.length + 20, 0) / 200)
    const isLasting = fields.length === 0 || /^(local|export|declare|readonly|typeset)$/.test(fields[0]!)
    const before = assignments.map(({ name }) => this.scope.saved(name))
    if (fields[0] === 'local') this.#locals?.push(...before, ...fields.slice(1).map((name) => this.scope.saved(name)))
    this.#lastStatus = true
    for (const assignment of assignments) {
      this.#assign(assignment)
      if (!isLasting || fields[0] === 'export') this.scope.exported.add(assignment.name)
    }
    const status = fields.length === 0 ? this.#lastStatus : this.#call(fields, context)
    if (!isLasting) this.scope.restore(before)
    return status
  }

  #call(words: readonly string[], context: Context): Status {
    if (this.#depth >= MOST_DEPTH || words.length > 2 * MOST_WORDS) throw new NotFollowed('commands that are nested too deeply')
    const [program = '', ...args] = words
    const name = posix.basename(program)
    const body = this.scope.functions.get(program)
    if (body !== undefined) return this.#function(body, args, context)
    if (/^(exit|return|break|continue)$/.test(program)) return this.#leave(program as Jump, args[0])
    if (program === 'eval') return this.#run(parseScript(args.join(' ')), context)
    if (program === 'exec') return args.length === 0 || this.#leave('exit', undefined, this.#call(args, context))
    if (program === 'source' || program === '.') return this.#source(args[0] ?? '', context)
    if (program === 'which' || program === 'type' || (program === 'command' && args[0] === '-v')) return this.#which(args.at(-1) ?? '', context)
    if (name === 'xargs') return this.#xargs(args, context)
    if (name === 'timeout' && args.some((arg) => /-(server|sentinel)$/.test(arg))) this.#mayStop()
    if (name === 'bash') this.#system.usesBash()
    if (WRAPPERS.has(name)) return this.#wrapped(args, WRAPPERS.get(name)!, context)
    if (SHELL.test(name)) return this.#shell(args, context)
    const call = this.#callOf(program, args, context)
    const path = this.#scriptAt(program)
    const known = BUILTINS.get(program) ?? TEXT_TOOLS.get(name) ?? FILE_TOOLS.get(name) ?? (path !== undefined && !name.endsWith('.rb') ? undefined : this.#system.program(name))
    if (known !== undefined) return known(call)
    const isScript = path !== undefined && !/^#!(?!.*\b(ba|a|da|z)?sh\b)/.test(this.#system.files.textOf(path))
    if (isScript && /^#!.*bash/.test(this.#system.files.textOf(path))) this.#system.usesBash()
    return isScript ? this.#script(path, args, context) : this.#system.otherProgram(call)
  }

  /** A program that the review knows is taken to be there. An image's entrypoint is there only in that image. */
  #which(name: string, context: Context): Status {
    const isKnown = [WRAPPERS, TEXT_TOOLS, FILE_TOOLS].some((tools) => tools.has(name)) || this.#system.program(name) !== undefined || this.#scriptAt(name) !== undefined
    if (!isKnown && name === 'docker-entrypoint.sh') return false
    return print(context, `${name}\n`) && (isKnown || undefined)
  }

  #callOf(program: string, args: readonly string[], context: Context): Call {
    return { ...context, program, args, scope: this.scope, files: this.#system.files, depth: this.#depth + 1 }
  }

  #leave(jump: Jump, code: string | undefined, status: Status = this.#lastStatus): Status {
    this.#jump = jump
    if (jump === 'exit' && !this.#context.isCertain && !this.#context.isBackground) this.#mayStop()
    return code === undefined ? status : isUnknown(code) ? undefined : code === '0'
  }

  #function(body: Command, args: readonly string[], context: Context): Status {
    const outer = { args: this.scope.args, locals: this.#locals, mayHaveLeft: this.#mayHaveLeft }
    this.scope.args = args
    this.#locals = []
    this.#mayHaveLeft = false
    const status = this.#run(body, context)
    const isSure = !this.#mayHaveLeft
    if (this.#jump === 'return') this.#jump = undefined
    this.scope.restore(this.#locals.toReversed())
    this.scope.args = outer.args
    this.#locals = outer.locals
    this.#mayHaveLeft = outer.mayHaveLeft
    return isSure ? status : undefined
  }

  #source(name: string, context: Context): Status {
    const file = this.#system.files.read(posix.resolve(this.scope.folder, name))
    // Such a file mostly sets variables, and each that is used will show as unknown.
    if (file === undefined) {
      this.scope.isOpen = true
      return void this.#mayStop()
    }
    const status = this.#run(parseScript(file.text), context)
    if (this.#jump === 'return') this.#jump = undefined
    return status
  }

  #wrapped(args: readonly string[], operandCount: number, context: Context): Status {
    const rest = [...args]
    const scope = this.scope.copy()
    while (/^-|^\w+=/.test(rest[0] ?? '')) {
      const word = rest.shift()!
      if (word === '-u' || word === '-s') rest.shift()
      if (!word.startsWith('-')) BUILTINS.get('export')!({ ...this.#callOf('export', [word], context), scope })
    }
    return rest.length <= operandCount || new ScriptReader(this.#system, scope, this.#depth + 1).#call(rest.slice(operandCount), context)
  }

  #xargs(args: readonly string[], context: Context): Status {
    const words = (context.input?.text ?? '').split(/[ \t\n]+/).filter((word) => word !== '')
    if (args[0]?.startsWith('-') === true) return this.#system.otherProgram(this.#callOf('xargs', args, context))
    return this.#call([...(args.length === 0 ? ['echo'] : args), ...words], { ...context, input: undefined })
  }

  #shell(args: readonly string[], context: Context): Status {
    const at = args.findIndex((arg, index) => !arg.startsWith('-') && !/^-[a-z]*o$/.test(args[index - 1] ?? ''))
    if (at === -1 && context.input === undefined) return void this.#system.keepsRunning()
    if (at === -1) return this.#process(context.input!.text, 'sh', [], { ...context, input: undefined })
    if (args.slice(0, at).some((arg) => /^-[a-z]*c[a-z]*$/.test(arg))) return this.#process(args[at]!, args[at + 1] ?? 'sh', args.slice(at + 2), context)
    return this.#script(this.#scriptAt(`./${args[at]}`.replace(/^\.\/\//, '/')) ?? this.#scriptAt(args[at]!) ?? args[at]!, args.slice(at + 1), context)
  }

  #scriptAt(program: string): string | undefined {
    const folders = program.includes('/') ? [this.scope.folder] : ['/usr/local/bin', '/usr/local/sbin', '/usr/bin', '/bin', ...this.scope.get('PATH').split(':')]
    return folders.map((folder) => posix.resolve('/', folder, program)).find((path) => this.#system.files.has(path) === true)
  }

  #script(path: string, args: readonly string[], context: Context): Status {
    const file = this.#system.files.read(posix.resolve(this.scope.folder, path))
    if (file === undefined) return this.#system.otherProgram(this.#callOf(path.includes('/') ? path : `./${path}`, args, context))
    if (/\r/.test(file.text.slice(0, file.text.indexOf('\n') + 1 || undefined))) this.#system.mistake('crlf-script', file.origin ?? path)
    return this.#guarded(file.origin ?? path, () => this.#process(file.text, path, args, context))
  }

  #process(text: string, scriptPath: string, args: readonly string[], context: Context): Status {
    const scope = new Scope(this.scope.environment, this.scope.folder, this.scope.isOpen)
    scope.scriptPath = scriptPath
    scope.args = args.length === 1 && args[0] === unknown('arguments') ? undefined : args
    const reader = new ScriptReader(this.#system, scope, this.#depth)
    const status = reader.#run(parseScript(text), context)
    return reader.#mayHaveLeft ? undefined : status
  }
}

/** The home folder lies outside the opened one. */
function withHome(word: string): string {
  return word.replace(/^~(?=\/|$)/, '/~')
}

function isNotZero(value: number): Status {
  return Number.isNaN(value) ? undefined : value !== 0
}

/** Whether the command asks something, so that what follows `&&` is meant to depend on the answer. */
function isQuestion(command: Command, scope: Scope): boolean {
  if (command.kind === 'and' || command.kind === 'or') return isQuestion(command.left, scope) || isQuestion(command.right, scope)
  if (command.kind === 'pipe') return isQuestion(command.commands.at(-1)!, scope)
  if (command.kind === 'redirected') return isQuestion(command.body, scope)
  if (command.kind !== 'simple') return ['test', 'not', 'arithmetic'].includes(command.kind)
  const first = command.words[0]?.[0]
  return first?.kind === 'text' && (/^(\[|test|grep|command|which|type|kill|nc|ping|(redis|valkey)-cli)$/.test(first.text) || scope.functions.has(first.text))
}
