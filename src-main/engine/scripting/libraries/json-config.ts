import { FIRST_UPVALUE, type LuaThread } from '../lua/lua-exports.ts'
import type { LuaMachine } from '../lua/lua-machine.ts'

const INVALID_NUMBERS = ['off', 'on', 'null'] as const

/** What cjson's configuration functions set (Lua CJSON manual, "Configuration"). */
export interface JsonConfig {
  readonly convertsSparse: boolean
  readonly sparseRatio: number
  readonly sparseSafe: number
  readonly encodeDepth: number
  readonly decodeDepth: number
  readonly numberPrecision: number
  readonly keepsBuffer: boolean
  readonly encodesInvalidNumbers: (typeof INVALID_NUMBERS)[number]
  readonly decodesInvalidNumbers: boolean
}

const DEFAULTS: JsonConfig = {
  convertsSparse: false,
  sparseRatio: 2,
  sparseSafe: 10,
  encodeDepth: 1000,
  decodeDepth: 1000,
  numberPrecision: 14,
  keepsBuffer: true,
  encodesInvalidNumbers: 'off',
  decodesInvalidNumbers: true,
}

/** Pushes a new configuration. It is kept in Lua's memory, so that it goes with the library that it belongs to. */
export function pushJsonConfig(lua: LuaMachine, thread: LuaThread): void {
  lua.pushWords(thread, wordsOf(DEFAULTS))
}

/** The configuration of the library whose function is running. It is the function's first upvalue. */
export function readJsonConfig(lua: LuaMachine, thread: LuaThread): JsonConfig {
  const words = lua.wordsAt(thread, FIRST_UPVALUE)
  return {
    convertsSparse: words[0] === 1,
    sparseRatio: words[1]!,
    sparseSafe: words[2]!,
    encodeDepth: words[3]!,
    decodeDepth: words[4]!,
    numberPrecision: words[5]!,
    keepsBuffer: words[6] === 1,
    encodesInvalidNumbers: INVALID_NUMBERS[words[7]!]!,
    decodesInvalidNumbers: words[8] === 1,
  }
}

export function changeJsonConfig(lua: LuaMachine, thread: LuaThread, change: Partial<JsonConfig>): void {
  const changed = wordsOf({ ...readJsonConfig(lua, thread), ...change })
  lua.wordsAt(thread, FIRST_UPVALUE).set(changed)
}

function wordsOf(config: JsonConfig): readonly number[] {
  return [
    Number(config.convertsSparse),
    config.sparseRatio,
    config.sparseSafe,
    config.encodeDepth,
    config.decodeDepth,
    config.numberPrecision,
    Number(config.keepsBuffer),
    INVALID_NUMBERS.indexOf(config.encodesInvalidNumbers),
    Number(config.decodesInvalidNumbers),
  ]
}
