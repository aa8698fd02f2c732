import { describe, expect, it } from 'vitest'
import { LuaMachine, MachineLost } from '../../../../src-main/engine/scripting/lua/lua-machine.ts'
import { Sandbox } from '../../../../src-main/engine/scripting/sandbox.ts'

const MEGABYTE = 1024 * 1024
/** lua_gc's LUA_GCCOLLECT. */
const COLLECT = 2

function run({ lua }: Sandbox, code: string): void {
  const { api, main } = lua
  const outcome = lua.load(main, code, '@test') || api.lua_pcall(main, 0, 0, 0)
  expect(outcome, outcome === 0 ? '' : lua.toBytes(main, -1)).toBe(0)
}

function sandbox(): Sandbox {
  const clock = {
    nowMs: () => 0,
    monotonicMs: () => 0,
    setTimeout: () => () => undefined,
    setInterval: () => () => undefined,
  }
  const made = new Sandbox({ clock, timeLimitMs: () => Infinity, makeWay: () => Promise.resolve() }, {})
  made.useGlobals(made.globals)
  return made
}

describe('the memory of a Lua machine', () => {
  it('does not fill up with the texts of refused arguments', () => {
    const lua = new LuaMachine()
    const { api, main } = lua
    let count = 0
    const refuse = lua.functionIndex((thread) => lua.failArgument(thread, 1, `${count} ${'x'.repeat(50_000)}`))
    for (; count < 1000; count++) {
      api.lua_pushcclosure(main, refuse, 0)
      expect(api.lua_pcall(main, 0, 0, 0)).toBe(2)
      if (count === 0) expect(lua.toBytes(main, -1)).toMatch(/^bad argument #1 to '\?' \(0 x{50000}\)$/)
      api.lua_settop(main, 0)
    }
    expect(lua.memoryBytes).toBeLessThan(32 * MEGABYTE)
  })

  it('does not fill up when a script asks for the metatable of strings again and again', () => {
    const made = sandbox()
    run(made, "assert(getmetatable('') == getmetatable(''))")
    made.lua.api.lua_gc(made.lua.main, COLLECT, 0)
    const before = made.lua.usedBytes
    run(made, "for i = 1, 20000 do getmetatable('') end")
    made.lua.api.lua_gc(made.lua.main, COLLECT, 0)
    expect(made.lua.usedBytes - before).toBeLessThan(10_000)
  })

  it('is not written over when there is none left for a name', () => {
    const lua = new LuaMachine()
    for (let sizeBytes = 16 * MEGABYTE; sizeBytes >= 8; sizeBytes /= 2) while (lua.api.malloc(sizeBytes) !== 0);
    expect(() => lua.cstring('a name not used before')).toThrow(MachineLost)
  })
})
