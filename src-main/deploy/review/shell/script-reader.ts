import { posix } from 'node:path'
import { isUnknown, NotFollowed, PERHAPS, unknown } from '../unknown.ts'
import { bashSyntaxIn } from './bash-syntax.ts'
import { BUILTINS, setOptions } from './builtins.ts'
import { type Call, type Context, isNotZero, not, type Status, type Stream, type System, topContext } from './call.ts'
import { both, either, holds } from './conditions.ts'
import { type Expanding, fieldsOfWords, MAX_WORDS, numberOf, patternOfWord, textOfWord } from './expansion.ts'
import { FILE_TOOLS, writeTo } from './file-tools.ts'
import { findScript } from './find-script.ts'
import { isQuestion, isReaction, JUMP } from './intent.ts'
import { parseScript } from './parser.ts'
import { globPattern } from './patterns.ts'
import { type SavedVariable, Scope, UNKNOWN_BODY } from './scope.ts'
import { type Interpreter, interpreterOf, invocationOf, SHELL, shellNamedBy } from './shells.ts'
import { type Assignment, type Command, literal, type Redirect, type SimpleCommand } from './syntax.ts'
import { inputOf, print, TEXT_TOOLS } from './text-tools.ts'
import { unwrapped, WRAPPERS } from './wrappers.ts'

type Of<Kind> = Command & { readonly kind: Kind }
type Jump = 'exit' | 'return' | 'break' | 'continue'

/** These parts of an export start no server and change no setting, and reading them for each node would take most of the steps. */
const RUN_TIME_GUARDS = new Set(['before-start.sh', 'allow-syncs.sh', 'replace_lost_primary', 'stay_connected'])
const MAX_DEPTH = 300
const MAX_ROUNDS = 1000
const MAX_TRIES = 20
/** A loop that has only asked servers so many times in a row is waiting for them. Exports do that for each pair of nodes. */
const MAX_IDLE_ROUNDS = 10
/** The output of `cat file || echo default` is one value, and not two lines. */
const UNKNOWN_OR_DEFAULT = new RegExp(`^(⟦[^⟧]*⟧\n)${PERHAPS}.*\n$`)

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
  /** The ways that have left a loop or function under a condition that is not known. They go on where it ends. */
  readonly #left: { readonly jump: Jump; readonly scope: Scope }[] = []
  /** How many ways have ended the script under such a condition. */
  #exitCount = 0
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
    this.#lastStatus = this.#subshell(command, {
      ...this.#context,
      output,
      isOutputCertain: true,
      isOutputUsed: true,
      isBackground: false,
      isTested: true,
    })
    return output.text.replace(UNKNOWN_OR_DEFAULT, '$1')
  }

  glob(pattern: string): string[] {
    const found = this.#system.files.glob(posix.resolve(this.scope.folder, pattern))
    return found.map(
      (path) =>
        (pattern.startsWith('/') ? path : posix.relative(this.scope.folder, path)) + (pattern.endsWith('/') ? '/' : ''),
    )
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
    if (this.#depth >= MAX_DEPTH) throw new NotFollowed('commands that are nested too deeply')
    const outer = this.#context
    this.#context = this.#left.length > 0 ? { ...context, isCertain: false } : context
    this.#depth++
    try {
      this.#lastStatus = this.#dispatch(command, this.#context)
      this.scope.variables.set('?', [this.#lastStatus === undefined ? unknown('status') : this.#lastStatus ? '0' : '1'])
      const isFatal =
        this.#lastStatus === false &&
        this.scope.exitsOnError &&
        !context.isTested &&
        /^(simple|pipe|subshell|test|arithmetic)$/.test(command.kind)
      if (isFatal && this.#system.hasSureFailure) this.#jump ??= 'exit'
      else if (isFatal && !context.isBackground) this.mayStop()
      return this.#lastStatus
    } finally {
      this.#depth--
      this.#context = outer
    }
  }

  #tested(command: Command, context: Context): Status {
    return this.#run(command, { ...context, isTested: true })
  }

  #dispatch(command: Command, context: Context): Status {
    switch (command.kind) {
      case 'simple':
        return this.#simple(command, context)
      case 'list':
        return this.#list(command.commands, context)
      case 'pipe':
        return this.#pipe(command.commands, context)
      case 'and':
      case 'or':
        return this.#andOr(command, context)
      case 'not':
        return not(this.#tested(command.body, context))
      case 'subshell':
        return this.#subshell(command.body, context)
      case 'background':
        return this.#subshell(command.body, { ...context, isBackground: true }) ?? true
      case 'redirected':
        return this.#redirected(command.body, command.redirects, context)
      case 'if':
        return this.#branch(this.#tested(command.condition, context), command.body, command.otherwise, context)
      case 'while':
        return this.#until('break', () => this.#while(command, context))
      case 'for':
        return this.#until('break', () => this.#for(command, context))
      case 'case':
        return this.#case(command, context)
      case 'function':
        this.scope.define(command.name, command.body)
        return true
      case 'test':
        return this.#test(command)
      case 'arithmetic':
        return isNotZero(numberOf(textOfWord(command.expression, this), this.scope))
    }
  }

  #list(commands: readonly Command[], context: Context): Status {
    let status: Status = true
    for (const [at, command] of commands.entries()) {
      if (this.#jump !== undefined) break
      if (
        status === false &&
        this.scope.exitsOnError &&
        !this.#system.hasSureFailure &&
        /^(simple|redirected|pipe)$/.test(commands[at - 1]!.kind)
      )
        this.mayStop()
      status = this.#run(command, context)
    }
    return status
  }

  mayStop(): void {
    this.#system.mayStop(posix.basename(this.scope.scriptPath))
  }

  #test({ words }: Of<'test'>): Status {
    const texts: string[] = []
    for (const word of words) texts.push((/^[=!]?=$/.test(texts.at(-1) ?? '') ? patternOfWord : textOfWord)(word, this))
    return holds(texts, { files: this.#system.files, scope: this.scope }, true)
  }

  #subshell(command: Command, context: Context): Status {
    return new ScriptReader(this.#system, this.scope.copy(), this.#depth).#runToEnd(command, context)
  }

  #runToEnd(command: Command, context: Context): Status {
    const status = this.#run(command, context)
    return this.#exitCount + this.#left.length > 0 ? undefined : status
  }

  #pipe(commands: readonly Command[], context: Context): Status {
    let input = context.input
    let earlier: Status = true
    for (const command of commands.slice(0, -1)) {
      const output = { text: '' }
      earlier = both(
        earlier,
        this.#subshell(command, {
          ...context,
          input,
          output,
          isOutputCertain: true,
          isOutputUsed: true,
          isTested: true,
        }),
      )
      input = output
    }
    return both(!this.scope.hasPipefail || earlier, this.#subshell(commands.at(-1)!, { ...context, input }))
  }

  #andOr({ kind, left, right }: Of<'and' | 'or'>, context: Context): Status {
    const first = this.#tested(left, context)
    const goesOn = kind === 'and' ? first : not(first)
    if (this.#jump !== undefined || goesOn === false) return first
    // `a && b` is mostly a sequence of steps, of which each is meant to succeed.
    if (goesOn === true || (kind === 'and' && !isQuestion(left, this.scope) && !isReaction(right)))
      return (kind === 'and' ? both : either)(first, this.#run(right, context))
    return (kind === 'and' ? both : either)(first, this.#oneOf([right, undefined], context)[0])
  }

  #branch(condition: Status, body: Command, otherwise: Command, context: Context): Status {
    if (this.#jump !== undefined) return condition
    if (condition !== undefined) return this.#run(condition ? body : otherwise, context)
    const [one, other] = this.#oneOf([body, otherwise], context)
    return one === other ? one : undefined
  }

  /** Reads each way from the same start. A way that leaves, as a guard with `exit` does, has no say in what holds next. */
  #oneOf(ways: readonly (Command | undefined)[], context: Context): Status[] {
    const start = this.scope
    const uncertain = { ...context, isCertain: false, isOutputCertain: false }
    const results = ways.map((way) => {
      const reader = new ScriptReader(this.#system, start.copy(), this.#depth)
      const status = way === undefined ? undefined : reader.#run(way, uncertain)
      for (const each of reader.#left) this.#left.push(each)
      this.#exitCount += reader.#exitCount
      return { status, scope: reader.scope, jump: reader.#jump }
    })
    // One that ends the script is the last choice, because nothing more would be read.
    const { jump } =
      results.find((each) => each.jump === undefined) ?? results.find((each) => each.jump !== 'exit') ?? results[0]!
    for (const each of results) if (each.jump !== jump) this.#setAside(each.jump!, each.scope)
    start.join(results.filter((each) => each.jump === jump).map(({ scope }) => scope))
    this.#jump = jump
    return results.map(({ status }) => status)
  }

  #setAside(jump: Jump, scope: Scope): void {
    if (jump === 'exit') this.#exitCount++
    else this.#left.push({ jump, scope })
  }

  /** Reads up to where a jump leads. The ways that may have taken it go on from there, even if the last way has ended the script. */
  #until(target: Jump, read: () => Status): Status {
    const from = this.#left.length
    const status = read()
    if (this.#jump === target) this.#jump = undefined
    const ways = this.#left.splice(from)
    for (const way of ways) if (way.jump !== target) this.#left.push(way)
    const arrived = ways.filter(({ jump }) => jump === target).map(({ scope }) => scope)
    if (arrived.length === 0) return status
    if (this.#jump === undefined) arrived.unshift(this.scope)
    else this.#setAside(this.#jump, this.scope.copy())
    this.#jump = undefined
    this.scope.join(arrived)
    return undefined
  }

  #round(body: Command, context: Context): Status {
    return this.#until('continue', () => this.#run(body, context))
  }

  /** Any number of rounds. What the first one changes, such as a count of tries, is unknown in the second. */
  #someRounds(body: Command, step: Command, context: Context): void {
    const round: Command = {
      kind: 'for',
      name: '_',
      words: [literal('')],
      body: { kind: 'list', commands: [body, step] },
    }
    const known = (): string => JSON.stringify(this.scope.knownVariables('_'))
    const before = known()
    this.#oneOf([round, undefined], context)
    if (known() !== before) this.#oneOf([round, undefined], context)
  }

  /** What a round of a loop may have changed, apart from its own variable and what is unknown anyway. */
  #state(loopVariable: string, stream: Stream | undefined): string {
    const state = JSON.stringify([
      this.#system.progress.found,
      stream?.text.length,
      this.scope.args,
      this.scope.knownVariables(loopVariable),
    ])
    this.#system.spend(state.length / 2000)
    return state
  }

  #while({ condition, body, step }: Of<'while'>, context: Context): Status {
    const leftBefore = this.#left.length + this.#exitCount
    let status: Status = true
    for (let round = 0; round < MAX_ROUNDS; round++) {
      const before = this.#state('', context.input)
      const { asked } = this.#system.progress
      const goesOn = this.#tested(condition, context)
      if (goesOn === false || this.#jump !== undefined) return status
      if (goesOn === undefined) {
        // Waiting for a server is judged with the question that is put to it.
        if (this.#system.progress.asked === asked) this.mayStop()
        this.#someRounds(body, step, context)
        this.#system.keepsRunning()
        return true
      }
      status = this.#round(body, context)
      if (this.#jump !== undefined) return status
      this.#run(step, context)
      const mayHaveLeft = this.#left.length + this.#exitCount > leftBefore
      const isEndless = before === this.#state('', context.input)
      if (isEndless) this.#system.keepsRunning()
      if (isEndless && !context.isBackground && (!mayHaveLeft || this.#system.progress.asked === asked)) this.mayStop()
      // A loop that tries until something answers needn't be read again.
      if (isEndless) return true
      if (mayHaveLeft && round >= MAX_TRIES) return void this.#someRounds(body, step, context)
    }
    throw new NotFollowed(`a loop of more than ${MAX_ROUNDS} rounds`)
  }

  #for({ name, words, body }: Of<'for'>, context: Context): Status {
    const values = fieldsOfWords(words, this)
    // A list that is not known may be empty.
    const start = values.every(isUnknown) ? this.scope.copy() : undefined
    let status: Status = true
    for (
      let [at, idleRounds, before] = [0, 0, ''];
      at < values.length && idleRounds < MAX_IDLE_ROUNDS && this.#jump === undefined;
      at++
    ) {
      const { asked } = this.#system.progress
      this.scope.set(name, values[at]!)
      status = this.#round(body, context)
      const after =
        this.#system.isExport && this.#system.progress.asked > asked ? this.#state(name, context.output) : ''
      ;[idleRounds, before] = [after !== '' && after === before ? idleRounds + 1 : 0, after]
    }
    if (start !== undefined && (this.#jump === 'exit' || this.#jump === 'return')) {
      this.#setAside('break', start)
      this.mayStop()
    }
    return status
  }

  #case({ word, branches }: Of<'case'>, context: Context): Status {
    const text = textOfWord(word, this)
    if (isUnknown(text)) return void this.#oneOf([...branches.map(({ body }) => body), undefined], context)
    const branch = branches.find(({ patterns }) =>
      patterns.some((pattern) => globPattern(patternOfWord(pattern, this)).test(text)),
    )
    return branch === undefined || this.#run(branch.body, context)
  }

  #redirected(body: Command, redirects: readonly Redirect[], context: Context): Status {
    const place = this.#callOf('', [], context)
    let input = context.input
    let written: { readonly path: string; readonly isAppend: boolean; readonly output: Stream } | undefined
    for (const { operator, target } of redirects) {
      const text = withHome(textOfWord(target, this))
      if (/^0?<+$/.test(operator))
        input = { text: operator === '<<' ? text : operator === '<<<' ? `${text}\n` : inputOf(place, [text]) }
      else if (/^\d<<$/.test(operator)) place.files.own.put(`/dev/fd/${operator[0]}`, { text })
      else if (/^[1&]?>/.test(operator))
        written = {
          path: operator.endsWith('&') ? '/dev/stderr' : posix.resolve(this.scope.folder, text),
          isAppend: operator.endsWith('>>'),
          output: { text: '' },
        }
    }
    if (written === undefined) return this.#run(body, { ...context, input })
    const status = this.#run(body, {
      ...context,
      input,
      output: written.output,
      isOutputCertain: true,
      isOutputUsed: true,
    })
    writeTo(place, written.path, written.output.text, written.isAppend)
    return status
  }

  #assign({ name, index, isAppend, isArray, values }: Assignment): void {
    const old = this.scope.variables.get(name) ?? []
    if (isArray)
      return this.scope.set(name, [...(isAppend ? old : []), ...fieldsOfWords(values, this)].slice(0, MAX_WORDS))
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
    const status = fields.length === 0 ? this.#lastStatus : this.#functionOrCall(fields, context)
    if (!isLasting) this.scope.restore(before)
    return status
  }

  /** Only the shell itself finds a function: `exec`, `command` and wrappers don't. */
  #functionOrCall(words: readonly string[], context: Context): Status {
    const [name = '', ...args] = words
    const body = this.scope.functions.get(name)
    if (body === undefined) return this.#call(words, context)
    if (body === UNKNOWN_BODY) throw new NotFollowed(`the function ${name}, which is defined under a condition`)
    return (this.#system.isExport && RUN_TIME_GUARDS.has(name)) || this.#function(body, args, context)
  }

  #call(words: readonly string[], context: Context): Status {
    if (this.#depth >= MAX_DEPTH || words.length > 2 * MAX_WORDS)
      throw new NotFollowed('commands that are nested too deeply')
    const [program = '', ...args] = words
    const name = posix.basename(program)
    if (JUMP.test(program)) return this.#leave(program as Jump, args[0])
    if (program === 'eval') return this.#run(this.#parse(args.join(' ')), context)
    if (program === 'exec') return args.length === 0 || this.#leave('exit', undefined, this.#call(args, context))
    if (program === 'source' || program === '.') return this.#source(args[0] ?? '', context)
    if (program === 'which' || program === 'type' || (program === 'command' && args[0] === '-v'))
      return this.#which(args.at(-1) ?? '', context)
    if (name === 'xargs') return this.#xargs(args, context)
    if (name === 'timeout' && args.some((arg) => /-(server|sentinel)$/.test(arg))) this.mayStop()
    if (name === 'bash') this.#system.usesBash()
    if (WRAPPERS.has(name)) return this.#wrapped(name, args, context)
    if (SHELL.test(name)) return this.#shell(name, args, context)
    const call = this.#callOf(program, args, context)
    const path = this.scriptAt(program)
    const known =
      BUILTINS.get(program) ??
      TEXT_TOOLS.get(name) ??
      FILE_TOOLS.get(name) ??
      (path !== undefined && !name.endsWith('.rb') ? undefined : this.#system.program(name))
    if (known !== undefined) return known(call)
    const text = path === undefined ? '' : this.#system.files.textOf(path)
    const shell = shellNamedBy(text)
    if (path === undefined || (shell === undefined && text.startsWith('#!'))) return this.#system.otherProgram(call)
    if (shell === 'bash') this.#system.usesBash()
    return this.#script(interpreterOf(text, this.scope.isBash), path, args, context)
  }

  /** A program that the review knows is taken to be there. An image's entrypoint is there only in that image. */
  #which(name: string, context: Context): Status {
    const isKnown =
      [WRAPPERS, TEXT_TOOLS, FILE_TOOLS].some((tools) => tools.has(name)) ||
      this.#system.program(name) !== undefined ||
      this.scriptAt(name) !== undefined
    if (!isKnown && name === 'docker-entrypoint.sh') return false
    return print(context, `${name}\n`) && (isKnown || undefined)
  }

  #callOf(program: string, args: readonly string[], context: Context): Call {
    return { ...context, program, args, scope: this.scope, files: this.#system.files, depth: this.#depth + 1 }
  }

  #leave(jump: Jump, code: string | undefined, status: Status = this.#lastStatus): Status {
    this.#jump = jump
    if (jump === 'exit' && !this.#context.isCertain && !this.#context.isBackground) this.mayStop()
    if (jump === 'break' || jump === 'continue') {
      if (Number(code ?? 1) !== 1) throw new NotFollowed(`${jump} ${code}`)
      return true
    }
    return code === undefined ? status : isUnknown(code) ? undefined : code === '0'
  }

  #function(body: Command, args: readonly string[], context: Context): Status {
    const outer = { args: this.scope.args, locals: this.#locals, exitCount: this.#exitCount }
    this.scope.args = args
    this.#locals = []
    const status = this.#until('return', () => this.#run(body, context))
    this.scope.restore(this.#locals.toReversed())
    this.scope.args = outer.args
    this.#locals = outer.locals
    return this.#exitCount === outer.exitCount ? status : undefined
  }

  #source(name: string, context: Context): Status {
    const file = this.#system.files.read(posix.resolve(this.scope.folder, name))
    // Such a file mostly sets variables, and each that is used will show as unknown.
    if (file === undefined) {
      this.scope.isOpen = true
      return void this.mayStop()
    }
    return this.#until('return', () => this.#run(this.#parse(file.text), context))
  }

  #wrapped(name: string, args: readonly string[], context: Context): Status {
    const { assignments, words } = unwrapped(name, args)
    const scope = this.scope.copy()
    BUILTINS.get('export')!({ ...this.#callOf('export', assignments, context), scope })
    return words.length === 0 || new ScriptReader(this.#system, scope, this.#depth + 1).#call(words, context)
  }

  #xargs(args: readonly string[], context: Context): Status {
    const words = (context.input?.text ?? '').split(/[ \t\n]+/).filter((word) => word !== '')
    if (args[0]?.startsWith('-') === true) return this.#system.otherProgram(this.#callOf('xargs', args, context))
    return this.#call([...(args.length === 0 ? ['echo'] : args), ...words], { ...context, input: undefined })
  }

  #shell(name: string, args: readonly string[], context: Context): Status {
    const { operands, isText, ...shell } = invocationOf(name, args)
    const [first, ...rest] = operands
    if (first === undefined && context.input === undefined) return void this.#system.keepsRunning()
    if (first === undefined)
      return this.#process(shell, context.input!.text, 'sh', [], { ...context, input: undefined })
    if (isText) return this.#process(shell, first, rest[0] ?? 'sh', rest.slice(1), context)
    const path = this.scriptAt(`./${first}`.replace(/^\.\/\//, '/')) ?? this.scriptAt(first) ?? first
    return this.#script(shell, path, rest, context)
  }

  scriptAt(program: string): string | undefined {
    return findScript(program, this.scope, this.#system.files)
  }

  #script(shell: Interpreter, path: string, args: readonly string[], context: Context): Status {
    const file = this.#system.files.read(posix.resolve(this.scope.folder, path))
    if (file === undefined)
      return this.#system.otherProgram(this.#callOf(path.includes('/') ? path : `./${path}`, args, context))
    if (/\r/.test(file.text.slice(0, file.text.indexOf('\n') + 1 || undefined)))
      this.#system.mistake('crlf-script', file.origin ?? path)
    if (this.#system.isExport && RUN_TIME_GUARDS.has(posix.basename(path))) return true
    return this.#guarded(file.origin ?? path, () => this.#process(shell, file.text, path, args, context))
  }

  #process(shell: Interpreter, text: string, scriptPath: string, args: readonly string[], context: Context): Status {
    const scope = new Scope(this.scope.environment, this.scope.folder, this.scope.isOpen)
    scope.scriptPath = scriptPath
    scope.isBash = shell.isBash
    setOptions(scope, shell.options)
    scope.args = args.length === 1 && args[0] === unknown('arguments') ? undefined : args
    const reader = new ScriptReader(this.#system, scope, this.#depth)
    return reader.#runToEnd(reader.#parse(text), { ...context, isTested: false })
  }

  #parse(text: string): Command {
    const script = parseScript(text)
    if (!this.scope.isBash) this.#system.usesBashSyntax(this.scope.scriptPath, bashSyntaxIn(script))
    return script
  }
}

/** The home folder lies outside the opened one. */
function withHome(word: string): string {
  return word.replace(/^~(?=\/|$)/, '/~')
}
