import { LUA, type LuaThread } from './lua/lua-exports.ts'
import type { LuaMachine } from './lua/lua-machine.ts'

const REFUSAL = 'Attempt to modify a readonly table'

/**
 * Tables that scripts can read but not change. Redis patches its Lua for them (lua_enablereadonlytable). This unpatched Lua uses stand-ins
 * instead: empty tables that read from the real one and refuse assignments. The few functions that would bypass a stand-in (rawset, next,
 * table.insert…) check here first.
 */
export class LockedTables {
  private readonly lua: LuaMachine
  /** The registry reference of the real table, by the address of its stand-in. Both live as long as the machine. */
  private readonly realOf = new Map<number, number>()
  /** The registry reference of the stand-in that {@link pushKnownStandIn} gives, by the address of the real table. */
  private readonly standInOf = new Map<number, number>()
  private readonly refuse: number

  constructor(lua: LuaMachine) {
    this.lua = lua
    this.refuse = lua.functionIndex((thread) => this.refuseChange(thread, true))
  }

  /** Replaces the table on top of the stack with a stand-in for it. */
  pushStandIn(thread: LuaThread): void {
    const { lua } = this
    const { api } = lua
    api.lua_createtable(thread, 0, 0)
    api.lua_createtable(thread, 0, 2)
    api.lua_pushvalue(thread, -3)
    lua.setField(thread, -2, '__index')
    api.lua_pushcclosure(thread, this.refuse, 0)
    lua.setField(thread, -2, '__newindex')
    api.lua_setmetatable(thread, -2)
    // The registry also keeps the stand-in alive, so that its address is never reused for another table.
    api.lua_pushvalue(thread, -1)
    lua.ref(thread)
    api.lua_insert(thread, -2)
    this.realOf.set(api.lua_topointer(thread, -2), lua.ref(thread))
  }

  /** Like {@link pushStandIn}, but always gives the same one for a table. Scripts can ask for it as often as they like, and stand-ins are kept. */
  pushKnownStandIn(thread: LuaThread): void {
    const { lua } = this
    const address = lua.api.lua_topointer(thread, -1)
    const known = this.standInOf.get(address)
    if (known !== undefined) {
      lua.pushRef(thread, known)
      return lua.api.lua_replace(thread, -2)
    }
    this.pushStandIn(thread)
    lua.api.lua_pushvalue(thread, -1)
    this.standInOf.set(address, lua.ref(thread))
  }

  isLocked(thread: LuaThread, index: number): boolean {
    return (
      this.lua.api.lua_type(thread, index) === LUA.table && this.realOf.has(this.lua.api.lua_topointer(thread, index))
    )
  }

  /** Replaces a stand-in with its real table, so that one of Lua's own functions can read it. */
  readThrough(thread: LuaThread, index: number): void {
    if (this.lua.api.lua_type(thread, index) !== LUA.table) return
    const ref = this.realOf.get(this.lua.api.lua_topointer(thread, index))
    if (ref === undefined) return
    this.lua.pushRef(thread, ref)
    this.lua.api.lua_replace(thread, index)
  }

  /** Raises the error for a change. For an assignment, the text includes its place in the script; for a C function it doesn't, as in Redis. */
  refuseChange(thread: LuaThread, isAssignment = false): never {
    if (isAssignment) this.lua.fail(thread, REFUSAL)
    this.lua.pushBytes(thread, REFUSAL)
    return this.lua.raise(thread)
  }
}
