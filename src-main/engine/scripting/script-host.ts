import type { Bytes } from '../../shared/bytes.ts'
import { BusyScript, type ScriptKind } from './busy-script.ts'
import { LUA, type LuaThread, OUTCOME } from './lua/lua-exports.ts'
import { type LuaMachine, MachineLost } from './lua/lua-machine.ts'
import type { LuaTable } from './lua/lua-table.ts'
import type { CallState, SuspendableCall } from './lua/stack-switching.ts'
import { errorLine, writeLuaValue } from './lua-to-reply.ts'
import type { RedisApiHost } from './redis-api.ts'
import { Sandbox } from './sandbox.ts'
import type { ScriptCommands } from './script-commands.ts'
import type { ScriptRun } from './script-run.ts'
import type { ScriptingNode } from './scripting-node.ts'

/** With a busy-reply-threshold of 0, scripts never pause in Redis. Here they do after this time. */
const UNLIMITED_MS = 60_000

/** The current sandbox. */
export interface LiveSandbox {
  readonly sandbox: Sandbox
  /** Grows with every new machine. References into older machines are invalid. */
  readonly generation: number
}

/**
 * Keeps one sandbox. It is created for the first script, and replaced after a script that broke it, was ended or used too much memory. Runs
 * scripts in it and writes the result as the caller's reply (luaCallFunction).
 */
export class ScriptHost implements RedisApiHost {
  readonly node: ScriptingNode
  readonly commands: ScriptCommands
  run: ScriptRun | undefined
  private readonly kind: ScriptKind
  private readonly apiOf: (host: RedisApiHost) => LuaTable
  private live: LiveSandbox | undefined
  private generations = 0
  private errorHandler = 0

  constructor(
    kind: ScriptKind,
    node: ScriptingNode,
    commands: ScriptCommands,
    apiOf: (host: RedisApiHost) => LuaTable,
  ) {
    this.kind = kind
    this.node = node
    this.commands = commands
    this.apiOf = apiOf
  }

  get lua(): LuaMachine {
    return this.current().sandbox.lua
  }

  /** Memory that Lua's values use; 0 before the first script. */
  get memoryBytes(): number {
    return this.live?.sandbox.lua.usedBytes ?? 0
  }

  current(): LiveSandbox {
    if (this.live !== undefined) return this.live
    const { clock, config } = this.node
    const timeLimitMs = (): number => config.integer('busy-reply-threshold') || UNLIMITED_MS
    const sandbox = new Sandbox({ clock, timeLimitMs, makeWay: () => this.makeWay() }, this.apiOf(this))
    this.live = { sandbox, generation: ++this.generations }
    sandbox.lua.pushFunction(sandbox.lua.main, (thread) => placeError(sandbox.lua, thread))
    this.errorHandler = sandbox.lua.ref(sandbox.lua.main)
    this.showErrorHandler(sandbox)
    return this.live
  }

  /** Makes the handler a global that scripts can see, as in Redis. */
  private showErrorHandler({ lua, realGlobals }: Sandbox): void {
    lua.pushRef(lua.main, realGlobals)
    lua.pushRef(lua.main, this.errorHandler)
    lua.setField(lua.main, -2, '__redis__err__handler')
    lua.api.lua_settop(lua.main, 0)
  }

  discard(): void {
    this.live = undefined
  }

  /**
   * Does work in the machine that is not a script, such as compiling. `limitMs` limits its time.
   * @throws MachineLost if it fails. The next call then gets a new machine.
   */
  guarded<Result>(work: (sandbox: Sandbox) => Result, limitMs?: number): Result {
    const { sandbox } = this.current()
    sandbox.startClock({ limitMs })
    try {
      return work(sandbox)
    } catch (error) {
      this.discard()
      throw lossOf(error)
    } finally {
      sandbox.stopClock()
      if (this.live !== undefined) sandbox.lua.api.lua_settop(sandbox.lua.main, 0)
    }
  }

  /**
   * Runs a function and writes its reply. `push` pushes the function and its arguments, and returns their number. If the script takes long, this
   * returns before its end. Then `commands.busy` is set, the caller is suspended, and `conclude` is called at the end.
   */
  invoke(run: ScriptRun, push: (sandbox: Sandbox) => number): void {
    const { sandbox } = this.current()
    const writtenBefore = run.caller.reply.length
    this.run = run
    const settle = (state: CallState | Error): void => this.settle(sandbox, run, state, writtenBefore)
    const call = this.begin(sandbox, run, push)
    if (call instanceof Error) return settle(call)
    if (call.state !== 'suspended') return settle(call.state)
    const resume = run.caller.suspend({ isAtomic: true })
    void call.ended.then((state) => {
      const { busy } = this.commands
      const errorsBefore = this.node.stats.errorReplies
      this.commands.busy = undefined
      settle(state)
      busy?.conclude(this.node.stats.errorReplies > errorsBefore)
      resume()
    })
  }

  /** Called when the script is past its time limit. Lets the thread serve other clients, which are told BUSY. */
  private makeWay(): Promise<void> {
    const { run, commands, node } = this
    if (commands.busy === undefined && run !== undefined) {
      const elapsedMs = Math.round(node.clock.monotonicMs() - run.startedMs)
      node.log(
        'warning',
        `Slow script detected: still in execution after ${elapsedMs} milliseconds. You can try killing the script using the ${this.kind === 'eval' ? 'SCRIPT' : 'FUNCTION'} KILL command. Script name is: ${run.name}.`,
      )
      commands.busy = new BusyScript(run, this.kind, this.current().sandbox)
    }
    return new Promise((resolve) => setImmediate(resolve))
  }

  /** Starts the call. Returns an error if there is no room for the arguments. */
  private begin(sandbox: Sandbox, run: ScriptRun, push: (sandbox: Sandbox) => number): SuspendableCall | Error {
    const { lua } = sandbox
    sandbox.startClock({
      mayPause: !this.node.isInTransaction && !run.caller.isPrimaryStream,
      mustFinish: () => run.hasWritten || run.caller.isPrimaryStream,
    })
    this.commands.begin(run)
    this.node.datasetClock.hold(run.caller.context.nowMs)
    lua.pushRef(lua.main, this.errorHandler)
    try {
      return lua.call(push(sandbox), 1)
    } catch (error) {
      if (error instanceof MachineLost)
        return new MachineLost('The arguments of the script take more memory than it may use.')
      return error instanceof Error ? error : new Error(String(error))
    }
  }

  /** Writes the reply of a finished call. Cleans up the machine, or discards it if it is broken or too large. */
  private settle(sandbox: Sandbox, run: ScriptRun, state: CallState | Error, writtenBefore: number): void {
    try {
      if (state instanceof Error) throw state
      if (state === 'thrown' || state === 'broken') throw sandbox.lua.lossOf(state)
      if (typeof state === 'object') this.replyOutcome(sandbox, run, state.outcome)
    } catch (error) {
      this.discard()
      const loss = lossOf(error)
      if (!(loss instanceof MachineLost)) throw loss
      run.caller.reply.truncate(writtenBefore)
      this.replyError(run, `ERR ${loss.message} script: ${run.name}`)
    } finally {
      sandbox.stopClock()
      this.node.datasetClock.release()
      this.run = undefined
      if (this.live !== undefined) sandbox.lua.api.lua_settop(sandbox.lua.main, 0)
      if (this.live?.sandbox.isBloated) this.discard()
    }
  }

  private replyOutcome(sandbox: Sandbox, run: ScriptRun, outcome: number): void {
    if (outcome === OUTCOME.ok)
      writeLuaValue(sandbox, run.caller.reply, this.commands.protocol, (line, isCounted) =>
        this.noteError(run, line, isCounted),
      )
    else this.replyScriptError(sandbox.lua, run)
  }

  private replyScriptError(lua: LuaMachine, run: ScriptRun): void {
    const { api, main } = lua
    if (api.lua_type(main, -1) !== LUA.table) {
      const text = lua.toBytes(main, -1) ?? 'execution failure'
      return this.replyError(run, `ERR Error running script ${run.name}, ${text.slice(0, 100)}`)
    }
    const text = rawField(lua, 'err') ?? 'ERR unknown error'
    const source = rawField(lua, 'source')
    const line = rawField(lua, 'line')
    const place = source !== undefined && line !== undefined ? ` script: ${run.name}, on ${source}:${line}.` : ''
    this.replyError(run, text + place, hasField(lua, 'ignore_error_stats_update'))
  }

  private replyError(run: ScriptRun, text: Bytes, isCounted = false): void {
    const line = errorLine(text)
    this.noteError(run, line, isCounted)
    run.caller.reply.raw(`-${line}\r\n`)
  }

  /** Counts an error. If it came from a command that was already counted, only the script's failure is added (ERR_REPLY_FLAG_NO_STATS_UPDATE). */
  private noteError(run: ScriptRun, line: Bytes, isCounted: boolean): void {
    const { stats, commands } = this.node
    if (!isCounted) return stats.countError(line)
    const found = commands.find(run.command)
    if (found !== undefined) stats.command(found.fullName).failed++
  }
}

/** Why the machine was lost: the error itself, or a MachineLost for a stack overflow or a WebAssembly trap. */
function lossOf(error: unknown): unknown {
  if (error instanceof RangeError) return new MachineLost('Script exhausted the stack.')
  if (error instanceof WebAssembly.RuntimeError) return new MachineLost(`Script broke its machine: ${error.message}.`)
  return error
}

/** The error handler of pcall. Turns any error into a table that says where it was raised (__redis__err__handler). */
function placeError(lua: LuaMachine, thread: LuaThread): number {
  const { api } = lua
  const raisedIn = lua.frame(thread, 1)
  const place = raisedIn?.isNative ? lua.frame(thread, 2) : raisedIn
  if (api.lua_type(thread, 1) !== LUA.table) {
    const text = `ERR ${errorText(lua, thread)}`
    api.lua_createtable(thread, 0, 3)
    lua.pushBytes(thread, text)
    lua.setField(thread, -2, 'err')
    api.lua_replace(thread, 1)
  }
  api.lua_settop(thread, 1)
  if (place !== undefined) {
    setRaw(lua, thread, 'source', () => lua.pushBytes(thread, place.source))
    setRaw(lua, thread, 'line', () => api.lua_pushnumber(thread, place.line))
  }
  return 1
}

function errorText(lua: LuaMachine, thread: LuaThread): Bytes {
  const { api } = lua
  if (api.lua_isstring(thread, 1) === 1) return lua.toBytes(thread, 1)!
  const type = lua.typeName(thread, 1)
  if (type === 'boolean') return api.lua_toboolean(thread, 1) === 1 ? 'true' : 'false'
  return type === 'nil' ? 'nil' : `${type}: 0x${api.lua_topointer(thread, 1).toString(16).padStart(8, '0')}`
}

function setRaw(lua: LuaMachine, thread: LuaThread, name: string, push: () => void): void {
  lua.pushBytes(thread, name)
  push()
  lua.api.lua_rawset(thread, 1)
}

/** A text field of the table on top of the stack. Read without metatables, whose errors nothing would catch here. */
function rawField(lua: LuaMachine, name: string): Bytes | undefined {
  lua.pushBytes(lua.main, name)
  lua.api.lua_rawget(lua.main, -2)
  const text = lua.toBytes(lua.main, -1)
  lua.api.lua_settop(lua.main, -2)
  return text
}

function hasField(lua: LuaMachine, name: string): boolean {
  lua.pushBytes(lua.main, name)
  lua.api.lua_rawget(lua.main, -2)
  const isSet = lua.api.lua_toboolean(lua.main, -1) === 1
  lua.api.lua_settop(lua.main, -2)
  return isSet
}
