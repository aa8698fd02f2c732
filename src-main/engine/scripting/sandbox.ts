import type { Clock } from '../ports/clock.ts'
import { guardBaseLibrary, guardTableLibrary } from './guarded-base.ts'
import { openBit } from './libraries/bit.ts'
import { pushCjson } from './libraries/cjson.ts'
import { openCmsgpack } from './libraries/cmsgpack.ts'
import { openMath } from './libraries/math.ts'
import { openStruct } from './libraries/struct.ts'
import { LockedTables } from './locked-tables.ts'
import { widenIntegers } from './long-integers.ts'
import { GLOBALS, type LuaThread } from './lua/lua-exports.ts'
import { LuaMachine, MachineLost } from './lua/lua-machine.ts'
import type { LuaTable } from './lua/lua-table.ts'

/** Redis checks every 100,000 steps. But one step can take milliseconds, and a script that is checked too seldom is ended for not making way. */
const STEPS_BETWEEN_CHECKS = 1000
/** How often a script past its time limit pauses. */
const SLICE_MS = 5
/** How far past its time limit a script may run if it can't pause: inside a function of the host, or inside EXEC. */
const UNBROKEN_LIMIT_MS = 5000
/** The same once it has written. Ending it then leaves its work half done, which is only better than a node that never answers again. */
const WRITER_LIMIT_MS = 600_000
/** A machine that has reserved more than this is replaced after the script, because its memory never shrinks. */
const KEPT_MEMORY_BYTES = 64 * 1024 * 1024
/**
 * Removed from the globals: functions that reach files or the console (script_lua.c, deny_list), and those that later Redis releases removed
 * because they lead out of the sandbox (CVE-2025-46817 and similar).
 */
const REMOVED = ['dofile', 'loadfile', 'print', 'newproxy', 'getfenv', 'setfenv']

/** A script that couldn't pause ran too far past its time limit. Lua code can't catch this. */
export class ScriptOverdue extends MachineLost {}

export interface SandboxDeps {
  readonly clock: Clock
  /** How many milliseconds a script may run before it must pause for others. */
  readonly timeLimitMs: () => number
  /** Lets others be served. Resolves when the script should continue. */
  readonly makeWay: () => Promise<void>
}

/**
 * A Lua machine with the globals of Redis's scripts. Its libraries reach nothing outside, and its global tables can't be changed, so no script
 * leaves anything behind for the next one (script_lua.c, luaRegisterRedisAPI).
 */
export class Sandbox {
  readonly lua = new LuaMachine()
  readonly locked = new LockedTables(this.lua)
  /** Registry references of the global table that scripts see, and of the real one behind it. */
  readonly globals: number
  readonly realGlobals: number
  private readonly deps: SandboxDeps
  private deadlineMs = Infinity
  /** When others were last served; the deadline until then. */
  private pausedMs = 0
  private mayPause = false
  private unbrokenLimitMs = UNBROKEN_LIMIT_MS
  private mustFinish = (): boolean => false
  private endedBy: string | undefined
  private unchecked = 0

  constructor(deps: SandboxDeps, redis: LuaTable) {
    this.deps = deps
    this.realGlobals = this.openLibraries(redis)
    this.globals = this.lock()
    this.lua.pauseBy({ isDue: () => this.isPauseDue(), wait: () => this.pause() }, STEPS_BETWEEN_CHECKS)
  }

  /** True if the machine has grown so much that it should be replaced. */
  get isBloated(): boolean {
    return this.lua.memoryBytes > KEPT_MEMORY_BYTES
  }

  /**
   * Starts the time limit of a script.
   * @param mayPause whether the script may be suspended past its time limit, while others are served.
   * @param mustFinish whether it has come so far that ending it would do harm.
   * @param limitMs ends the script after this time, instead of the configured limit.
   */
  startClock({
    mayPause = false,
    limitMs,
    mustFinish = () => false,
  }: {
    readonly mayPause?: boolean
    readonly mustFinish?: () => boolean
    readonly limitMs?: number | undefined
  } = {}): void {
    this.deadlineMs = this.deps.clock.monotonicMs() + (limitMs ?? this.deps.timeLimitMs())
    this.pausedMs = this.deadlineMs
    this.unbrokenLimitMs = limitMs === undefined ? UNBROKEN_LIMIT_MS : 0
    this.mustFinish = mustFinish
    this.mayPause = mayPause
  }

  /** Ends the running script at its next step, with `why` as its error. Lua code can't catch this. */
  end(why: string): void {
    this.endedBy = why
  }

  stopClock(): void {
    this.deadlineMs = Infinity
  }

  /**
   * Counts units of work done for a script outside Lua, such as a converted value or an escaped byte.
   * @throws MachineLost if the script was ended or takes far too long.
   */
  spend(units = 1): void {
    this.unchecked += units
    if (this.unchecked < 10_000) return
    this.unchecked = 0
    this.requireTime(this.deps.clock.monotonicMs())
  }

  /** Makes this table the globals of all chunks compiled from now on. */
  useGlobals(ref: number): void {
    this.lua.pushRef(this.lua.main, ref)
    this.lua.api.lua_replace(this.lua.main, GLOBALS)
  }

  /** Pushes a table with these fields. */
  pushTable(fields: LuaTable): void {
    const { lua } = this
    lua.api.lua_createtable(lua.main, 0, Object.keys(fields).length)
    this.addFields(fields)
  }

  /** Makes it an error to read missing fields of the table on top of the stack (luaSetErrorMetatable). */
  protectTop(): void {
    const { lua } = this
    const { api, main } = lua
    api.lua_createtable(main, 0, 1)
    lua.pushFunction(main, (thread) => this.missingGlobal(thread))
    lua.setField(main, -2, '__index')
    api.lua_setmetatable(main, -2)
  }

  private isPauseDue(): boolean {
    const nowMs = this.deps.clock.monotonicMs()
    this.requireTime(nowMs)
    return this.mayPause && nowMs > this.deadlineMs && nowMs - this.pausedMs >= SLICE_MS && !this.lua.isInHost
  }

  private async pause(): Promise<void> {
    await this.deps.makeWay()
    this.pausedMs = this.deps.clock.monotonicMs()
  }

  private requireTime(nowMs: number): void {
    if (this.endedBy !== undefined) throw new MachineLost(this.endedBy)
    if (nowMs - this.pausedMs <= this.unbrokenLimitMs || nowMs <= this.deadlineMs) return
    if (this.mustFinish() && nowMs - this.pausedMs <= WRITER_LIMIT_MS) return
    throw new ScriptOverdue(
      `Script ran for ${this.mustFinish() ? WRITER_LIMIT_MS : UNBROKEN_LIMIT_MS} milliseconds past the ${this.deps.timeLimitMs()} of busy-reply-threshold without making way, and was ended.`,
    )
  }

  private openLibraries(redis: LuaTable): number {
    const { lua } = this
    const { api, main } = lua
    for (const [name, open] of [
      ['', api.luaopen_base],
      ['table', api.luaopen_table],
      ['string', api.luaopen_string],
      ['math', api.luaopen_math],
    ] as const) {
      lua.pushNative(main, open)
      lua.pushBytes(main, name)
      api.lua_call(main, 1, 0)
    }
    guardBaseLibrary(lua, this.locked)
    guardTableLibrary(lua, this.locked)
    widenIntegers(lua)
    this.extend('math', openMath(lua))
    this.define('bit', openBit(lua))
    this.define('struct', openStruct(lua))
    pushCjson(this)
    lua.setField(main, GLOBALS, 'cjson')
    this.define('cmsgpack', openCmsgpack(this))
    this.define('os', { clock: (thread) => this.pushSeconds(thread) })
    this.define('redis', redis)
    for (const name of REMOVED) {
      api.lua_pushnil(main)
      lua.setField(main, GLOBALS, name)
    }
    api.lua_pushvalue(main, GLOBALS)
    return lua.ref(main)
  }

  /** `os.clock`, which is good for differences only. */
  private pushSeconds(thread: LuaThread): number {
    this.lua.api.lua_pushnumber(thread, this.deps.clock.monotonicMs() / 1000)
    return 1
  }

  private define(name: string, fields: LuaTable): void {
    this.pushTable(fields)
    this.lua.setField(this.lua.main, GLOBALS, name)
  }

  private extend(name: string, fields: LuaTable): void {
    const { api, main } = this.lua
    api.lua_getfield(main, GLOBALS, this.lua.cstring(name))
    this.addFields(fields)
    api.lua_settop(main, -2)
  }

  private addFields(fields: LuaTable): void {
    const { lua } = this
    for (const [name, value] of Object.entries(fields)) {
      if (typeof value === 'function') lua.pushFunction(lua.main, value)
      else if (typeof value === 'number') lua.api.lua_pushnumber(lua.main, value)
      else lua.pushBytes(lua.main, value)
      lua.setField(lua.main, -2, name)
    }
  }

  /** Puts locked stand-ins in front of every global table and of the globals themselves, and lets strings use the locked `string` table. */
  private lock(): number {
    const { lua, locked } = this
    const { api, main } = lua
    api.lua_pushnil(main)
    while (api.lua_next(main, GLOBALS) !== 0) {
      if (api.lua_type(main, -1) === 5 && api.lua_topointer(main, -1) !== api.lua_topointer(main, GLOBALS))
        this.lockField()
      else api.lua_settop(main, -2)
    }
    this.lockStrings()
    // Valkey's scripts use this name for the same table.
    api.lua_getfield(main, GLOBALS, lua.cstring('redis'))
    lua.setField(main, GLOBALS, 'server')
    api.lua_pushvalue(main, GLOBALS)
    this.protectTop()
    locked.pushStandIn(main)
    api.lua_pushvalue(main, -1)
    lua.setField(main, GLOBALS, '_G')
    return lua.ref(main)
  }

  /** Stack: key, table. Leaves the key, and makes the stand-in its value. */
  private lockField(): void {
    const { api, main } = this.lua
    this.locked.pushStandIn(main)
    api.lua_pushvalue(main, -2)
    api.lua_insert(main, -2)
    api.lua_rawset(main, GLOBALS)
  }

  private lockStrings(): void {
    const { lua } = this
    const { api, main } = lua
    lua.pushBytes(main, '')
    api.lua_getmetatable(main, -1)
    api.lua_getfield(main, GLOBALS, lua.cstring('string'))
    lua.setField(main, -2, '__index')
    api.lua_settop(main, -3)
  }

  private missingGlobal(thread: LuaThread): number {
    const { lua } = this
    if (lua.api.lua_isstring(thread, -1) === 0)
      return lua.fail(thread, 'Second argument to luaProtectedTableError must be a string or number')
    return lua.fail(thread, `Script attempted to access nonexistent global variable '${lua.toBytes(thread, -1)!}'`)
  }
}
