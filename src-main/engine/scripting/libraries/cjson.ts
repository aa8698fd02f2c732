import { LUA, type LuaThread } from '../lua/lua-exports.ts'
import type { LuaMachine } from '../lua/lua-machine.ts'
import { changeJsonConfig, type JsonConfig, pushJsonConfig, readJsonConfig } from './json-config.ts'
import { decodeJson } from './json-decoder.ts'
import { encodeJson } from './json-encoder.ts'
import type { LibrarySandbox } from './library-sandbox.ts'

const INT_MAX = 2 ** 31 - 1

type HostFunction = (thread: LuaThread) => number

/** Pushes the `cjson` library. */
export function pushCjson(sandbox: LibrarySandbox): void {
  const { lua } = sandbox
  const functions = new Map<string, number>()
  const create: HostFunction = (thread) => pushLibrary(lua, thread, functions)
  // Each library has the same functions, so that copies take no room in the machine's table of functions, which never shrinks.
  for (const [name, run] of Object.entries({ ...codec(sandbox), ...configuration(sandbox), new: create }))
    functions.set(name, lua.functionIndex(run))
  create(lua.main)
}

/** Pushes a library with a configuration of its own, as cjson.new gives it. */
function pushLibrary(lua: LuaMachine, thread: LuaThread, functions: ReadonlyMap<string, number>): number {
  const { api } = lua
  api.lua_createtable(thread, 0, functions.size + 3)
  pushJsonConfig(lua, thread)
  for (const [name, index] of functions) {
    api.lua_pushvalue(thread, -1)
    api.lua_pushcclosure(thread, index, 1)
    lua.setField(thread, -3, name)
  }
  api.lua_settop(thread, -2)
  lua.pushBytes(thread, 'cjson')
  lua.setField(thread, -2, '_NAME')
  lua.pushBytes(thread, '2.1.0')
  lua.setField(thread, -2, '_VERSION')
  api.lua_pushlightuserdata(thread, 0)
  lua.setField(thread, -2, 'null')
  return 1
}

function codec(sandbox: LibrarySandbox): Readonly<Record<string, HostFunction>> {
  const { lua } = sandbox
  const oneArgument = (thread: LuaThread): void => {
    if (lua.api.lua_gettop(thread) !== 1) lua.failArgument(thread, 1, 'expected 1 argument')
  }
  return {
    encode: (thread) => {
      oneArgument(thread)
      lua.pushBytes(thread, encodeJson(sandbox, thread, readJsonConfig(lua, thread)))
      return 1
    },
    decode: (thread) => {
      oneArgument(thread)
      decodeJson(sandbox, thread, readJsonConfig(lua, thread))
      return 1
    },
  }
}

function configuration(sandbox: LibrarySandbox): Readonly<Record<string, HostFunction>> {
  const { lua } = sandbox
  const options = new Options(sandbox)
  /** A function with one argument: the new value of a setting. */
  const setting =
    (read: (thread: LuaThread, config: JsonConfig) => Partial<JsonConfig>): HostFunction =>
    (thread) => {
      options.atMost(thread, 1)
      changeJsonConfig(lua, thread, read(thread, readJsonConfig(lua, thread)))
      return 1
    }
  return {
    encode_sparse_array: (thread) => {
      options.atMost(thread, 3)
      const { convertsSparse, sparseRatio, sparseSafe } = readJsonConfig(lua, thread)
      // One by one: if a later argument is refused, what the earlier ones set stays set.
      changeJsonConfig(lua, thread, { convertsSparse: options.flag(thread, 1, convertsSparse) })
      changeJsonConfig(lua, thread, { sparseRatio: options.integer(thread, 2, sparseRatio, 0, INT_MAX) })
      changeJsonConfig(lua, thread, { sparseSafe: options.integer(thread, 3, sparseSafe, 0, INT_MAX) })
      return 3
    },
    encode_max_depth: setting((thread, { encodeDepth }) => ({
      encodeDepth: options.integer(thread, 1, encodeDepth, 1, INT_MAX),
    })),
    decode_max_depth: setting((thread, { decodeDepth }) => ({
      decodeDepth: options.integer(thread, 1, decodeDepth, 1, INT_MAX),
    })),
    encode_number_precision: setting((thread, { numberPrecision }) => ({
      numberPrecision: options.integer(thread, 1, numberPrecision, 1, 14),
    })),
    encode_keep_buffer: setting((thread, { keepsBuffer }) => ({ keepsBuffer: options.flag(thread, 1, keepsBuffer) })),
    encode_invalid_numbers: setting((thread, { encodesInvalidNumbers }) => ({
      encodesInvalidNumbers: options.choice<JsonConfig['encodesInvalidNumbers']>(thread, 1, encodesInvalidNumbers, [
        'off',
        'on',
        'null',
      ]),
    })),
    decode_invalid_numbers: setting((thread, { decodesInvalidNumbers }) => ({
      decodesInvalidNumbers: options.flag(thread, 1, decodesInvalidNumbers),
    })),
  }
}

/** Reads configuration arguments, where a missing one keeps the current setting. Pushes the resulting setting. */
class Options {
  private readonly sandbox: LibrarySandbox

  constructor(sandbox: LibrarySandbox) {
    this.sandbox = sandbox
  }

  atMost(thread: LuaThread, count: number): void {
    const { lua } = this.sandbox
    const given = lua.api.lua_gettop(thread)
    if (given > count) lua.failArgument(thread, count + 1, 'found too many arguments')
    for (let i = given; i < count; i++) lua.api.lua_pushnil(thread)
  }

  integer(thread: LuaThread, index: number, current: number, least: number, most: number): number {
    const { lua } = this.sandbox
    let value = current
    if (lua.api.lua_type(thread, index) !== LUA.nil) {
      value = lua.api.luaL_checkinteger(thread, index)
      if (value < least || value > most) lua.failArgument(thread, 1, `expected integer between ${least} and ${most}`)
    }
    lua.api.lua_pushnumber(thread, value)
    return value
  }

  flag(thread: LuaThread, index: number, current: boolean): boolean {
    return this.choice(thread, index, current ? 'on' : 'off', ['off', 'on']) === 'on'
  }

  choice<Choice extends string>(thread: LuaThread, index: number, current: Choice, choices: readonly Choice[]): Choice {
    const { lua } = this.sandbox
    const type = lua.api.lua_type(thread, index)
    let value = current
    if (type === LUA.boolean) value = choices[lua.api.lua_toboolean(thread, index)]!
    else if (type !== LUA.nil) {
      const word = lua.checkBytes(thread, index)
      const known = choices.find((choice) => choice === word)
      if (known === undefined) lua.failArgument(thread, index, `invalid option '${word.slice(0, 64)}'`)
      value = known!
    }
    if (value === 'off' || value === 'on') lua.api.lua_pushboolean(thread, value === 'on' ? 1 : 0)
    else lua.pushBytes(thread, value)
    return value
  }
}
