import { setImmediate as nextTurn } from 'node:timers/promises'
import { slotOfKeys } from '../../client/redirect.ts'
import { asciiLower, asciiTrim } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import { unquotedParts } from '../../shared/quoting/inline.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { commandsMessages } from '../messages/commands.ts'
import { cutBytes } from '../sizes/cut-bytes.ts'
import type { Command } from '../values/key-line.ts'
import type { LineProblem } from './command-data.ts'
import { type CommandRouter, type ReadCommand, readWords } from './command-router.ts'
import { readableCommand } from './readable.ts'

const MAX_PROBLEMS = 100
const SHOWN_SCRIPT_BYTES = 24
const LINES_A_TURN = 2000
/** They have no key, and do the same at any node. */
const OF_ANY_NODE = /^(ping|echo|time|publish)$/
const MAX_SHOWN_WRITES = 8
/** More than any server has that write. */
const MAX_SHOWN_NAMES = 500
/** The code of a stored script or function is not known here. */
const OF_SEVERAL_DATABASES =
  /^(flushall|swapdb|move|migrate|sflush|trimslots|evalsha|fcall|cluster flushslot|(config|function|script|acl) \w+)( |$)/
const IN_SCRIPTS = /\b(select|flushall|swapdb|move|copy|migrate|sflush|trimslots|flushslot)\b/i

/** One command, or those between MULTI and EXEC. */
export interface PlanStep {
  readonly line: number
  readonly commands: Command[]
  readonly isTransaction: boolean
  key: Bytes | undefined
}

/** All lines, read and checked before any is sent. */
export class CommandPlan {
  readonly router: CommandRouter
  readonly steps: PlanStep[] = []
  readonly problems: LineProblem[] = []
  /** The first few, and then the first use of each further command: a FLUSHDB must not hide behind many SETs. */
  readonly firstWrites: string[] = []
  problemCount = 0
  commandCount = 0
  writeCount = 0
  changesOtherDatabases = false
  readonly #written = new Set<NodeLabel | undefined>()
  readonly #shownNames = new Set<Bytes>()
  #transaction: PlanStep | undefined
  /** In the open transaction. */
  #keylessLines: number[] = []

  private constructor(router: CommandRouter) {
    this.router = router
  }

  /** @throws ValueRefusal, ConnectFailure */
  static async ofLines(router: CommandRouter, text: Bytes): Promise<CommandPlan> {
    const plan = new CommandPlan(router)
    for (const [at, line] of text.split('\n').entries()) {
      if (at % LINES_A_TURN === 0) await nextTurn()
      const command = await router.readLine(line)
      if (command !== undefined) plan.#add(at + 1, command)
    }
    if (plan.#transaction !== undefined) plan.#refuse(plan.#transaction.line, commandsMessages.noExec)
    return plan
  }

  /** @throws ValueRefusal, ConnectFailure */
  static async ofScript(router: CommandRouter, script: Bytes, words: ScriptWords): Promise<CommandPlan> {
    const plan = new CommandPlan(router)
    if (asciiTrim(script) !== '') plan.#add(1, await readScript(router, script, words))
    return plan
  }

  get writtenNodes(): NodeLabel[] | undefined {
    if (this.#written.has(undefined)) return undefined
    return [...new Map([...this.#written].map((node) => [node!.nodeId, node!])).values()]
  }

  #add(line: number, command: ReadCommand): void {
    const { args, key, mayWrite, problem } = command
    if (problem !== undefined) return this.#refuse(line, problem)
    const name = asciiLower(args[0])
    if (name === 'multi' || name === 'exec') return this.#mark(line, name)
    this.commandCount++
    this.changesOtherDatabases ||= mayWrite === true && mayReachOtherDatabases(name, args)
    if (mayWrite === true) {
      this.#noteWrite(args)
      this.#written.add(this.router.routeOf(command).node)
    }
    const transaction = this.#transaction
    if (transaction === undefined) return void this.steps.push({ line, commands: [args], isTransaction: false, key })
    transaction.commands.push(args)
    transaction.key ??= key
    if (key === undefined && !OF_ANY_NODE.test(name)) this.#keylessLines.push(line)
    if (key !== undefined && this.router.isCluster && slotOfKeys([transaction.key!, key]) === 'mixed')
      this.#refuse(line, commandsMessages.transactionCrossSlot)
  }

  #noteWrite(args: Command): void {
    const name = this.router.nameOf(args)
    const isNew = !this.#shownNames.has(name) && this.#shownNames.size < MAX_SHOWN_NAMES
    if (this.writeCount++ >= MAX_SHOWN_WRITES && !isNew) return
    this.firstWrites.push(readableCommand(name === 'eval' ? withShortScript(args) : args))
    this.#shownNames.add(name)
  }

  #mark(line: number, name: 'multi' | 'exec'): void {
    if ((name === 'multi') !== (this.#transaction === undefined))
      return this.#refuse(line, name === 'multi' ? commandsMessages.nestedMulti : commandsMessages.noMulti)
    if (this.#transaction?.key !== undefined && this.router.isCluster)
      for (const keyless of this.#keylessLines) this.#refuse(keyless, commandsMessages.keylessInTransaction)
    this.#keylessLines = []
    if (this.#transaction?.commands.length) this.steps.push(this.#transaction)
    this.#transaction = name === 'multi' ? { line, commands: [], isTransaction: true, key: undefined } : undefined
  }

  #refuse(line: number, problem: Message): void {
    if (this.problemCount++ < MAX_PROBLEMS) this.problems.push({ line, problem })
  }
}

/** Its keys and arguments have to fit in the line. */
function withShortScript([name, script = '', ...rest]: Command): Command {
  return [name!, script.length > SHOWN_SCRIPT_BYTES ? `${cutBytes(script, SHOWN_SCRIPT_BYTES)}...` : script, ...rest]
}

function mayReachOtherDatabases(name: Bytes, args: Command): boolean {
  if (name === 'copy') return args.slice(3).some((word) => /^db$/i.test(word))
  if (name === 'eval') return IN_SCRIPTS.test(args[1] ?? '')
  return OF_SEVERAL_DATABASES.test(`${name} ${asciiLower((args[1] ?? '').slice(0, 64))}`)
}

/** KEYS and ARGV, each typed like the words of a command. */
export interface ScriptWords {
  readonly keys: Bytes
  readonly args: Bytes
}

/** @throws ValueRefusal, ConnectFailure */
export async function readScript(router: CommandRouter, script: Bytes, words: ScriptWords): Promise<ReadCommand> {
  const [keys, args] = [readWords(words.keys), readWords(words.args)]
  const problem = keys.problem ?? args.problem
  if (problem !== undefined) return { args: [], problem }
  if (unquotedParts(words.keys)!.some((word) => word.endsWith(',')))
    return { args: [], problem: commandsMessages.commaInKeys }
  const name = router.cluster.isReadOnly ? 'EVAL_RO' : 'EVAL'
  return router.read([name, script, String(keys.args.length), ...keys.args, ...args.args])
}
