import { asciiTrim, asciiUpper } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { guard } from './guarded-base.ts'
import { GLOBALS, LUA, type LuaThread } from './lua/lua-exports.ts'
import type { LuaMachine } from './lua/lua-machine.ts'

/* C's `long` has 32 bits in WebAssembly, and 64 where Redis runs. Casts of numbers beyond it give what they give on x86-64. */

const INT_MAX = 2 ** 31 - 1
const LONG_MIN = -(2n ** 63n)
const UNSIGNED_LONG_MAX = 2n ** 64n - 1n
/** As lstrlib.c reads it: up to five flags, and two digits each for width and precision. */
const CONVERSION = /%(?:%|([-+ #0]{0,5})(\d{0,2})(?:\.(\d{0,2}))?([^]))/g
const RADIXES: Readonly<Record<string, number>> = { d: 10, i: 10, u: 10, o: 8, x: 16, X: 16 }
/** The arguments that are positions in a string. */
const POSITIONS = { sub: [2, 3], byte: [2, 3], find: [3], match: [3] } as const

/** Makes those of Lua's own functions that take or give a `long` work with 64 bits. */
export function widenIntegers(lua: LuaMachine): void {
  const { api, main } = lua
  api.lua_pushvalue(main, GLOBALS)
  guard(lua, 'tonumber', (thread, native) => toNumber(lua, thread, native))
  api.lua_getfield(main, -1, lua.cstring('string'))
  guard(lua, 'format', (thread, native) => {
    if (hasLongArgument(lua, thread)) formatLongs(lua, thread)
    return native(thread)
  })
  for (const [name, positions] of Object.entries(POSITIONS))
    guard(lua, name, (thread, native) => {
      for (const argument of positions) clampPosition(lua, thread, argument)
      return native(thread)
    })
  api.lua_settop(main, -3)
}

/** luaL_checkint, which keeps the low 32 bits. */
export function checkInt(lua: LuaMachine, thread: LuaThread, argument: number): number {
  const value = lua.api.luaL_checknumber(thread, argument)
  return Math.abs(value) < 2 ** 63 ? value | 0 : 0
}

function longOf(value: number): bigint {
  return Math.abs(value) < 2 ** 63 ? BigInt(Math.trunc(value)) : LONG_MIN
}

function unsignedLongOf(value: number): bigint {
  return BigInt.asUintN(64, value >= 2 ** 63 ? longOf(value - 2 ** 63) - LONG_MIN : longOf(value))
}

/** No string is as long as INT_MAX, so that position is as good as any beyond it. */
function clampPosition({ api }: LuaMachine, thread: LuaThread, argument: number): void {
  const value = api.lua_tonumber(thread, argument)
  if (Math.abs(value) < INT_MAX) return
  api.lua_pushnumber(thread, longOf(value) > 0n ? INT_MAX : -INT_MAX)
  api.lua_replace(thread, argument)
}

/** With a base, it reads as strtoul does. */
function toNumber(lua: LuaMachine, thread: LuaThread, native: (thread: LuaThread) => number): number {
  const { api } = lua
  const base = Math.trunc(api.lua_tonumber(thread, 2))
  native(thread)
  if (base === 0 || base === 10 || api.lua_type(thread, -1) !== LUA.number) return 1
  const [, sign, digits] = (base === 16 ? /(-?)(?:0x)?(\w*)/i : /(-?)(\w*)/).exec(
    asciiTrim(lua.checkBytes(thread, 1)).replace('+', ''),
  )!
  if (digits === '') return (api.lua_pushnil(thread), 1)
  let value = 0n
  for (let at = 0; at < digits!.length && value <= UNSIGNED_LONG_MAX; at++)
    value = value * BigInt(base) + BigInt(Number.parseInt(digits![at]!, base))
  const wrapped = BigInt.asUintN(64, sign === '-' ? -value : value)
  api.lua_pushnumber(thread, Number(value > UNSIGNED_LONG_MAX ? UNSIGNED_LONG_MAX : wrapped))
  return 1
}

function isShort(value: number): boolean {
  return value >= 0 && value <= INT_MAX
}

function hasLongArgument({ api }: LuaMachine, thread: LuaThread): boolean {
  for (let argument = api.lua_gettop(thread); argument > 1; argument--)
    if (!isShort(api.lua_tonumber(thread, argument))) return true
  return false
}

/** Prints the integers that don't fit, and leaves them to string.format as texts for `%s`. */
function formatLongs(lua: LuaMachine, thread: LuaThread): void {
  const { api } = lua
  let argument = 1
  const format = lua
    .checkBytes(thread, 1)
    .replace(CONVERSION, (whole, flags: string, width: string, precision: string | undefined, letter?: string) => {
      if (letter === undefined) return whole
      const value = api.lua_tonumber(thread, ++argument)
      if (!Object.hasOwn(RADIXES, letter) || isShort(value)) return whole
      lua.pushBytes(thread, integerText(value, letter, flags, Number(width), precision))
      api.lua_replace(thread, argument)
      return '%s'
    })
  lua.pushBytes(thread, format)
  api.lua_replace(thread, 1)
}

function integerText(number: number, letter: string, flags: string, width: number, precision?: string): Bytes {
  const isSigned = letter === 'd' || letter === 'i'
  const value = isSigned ? longOf(number) : unsignedLongOf(number)
  const plain = value === 0n ? '' : (value < 0n ? -value : value).toString(RADIXES[letter])
  let digits = plain.padStart(Number(precision ?? 1), '0')
  if (flags.includes('#') && letter === 'o' && !digits.startsWith('0')) digits = `0${digits}`
  const sign = value < 0n ? '-' : (['+', ' '].find((flag) => flags.includes(flag)) ?? '')
  const prefix = isSigned ? sign : flags.includes('#') && RADIXES[letter] === 16 && value !== 0n ? '0x' : ''
  const isLeft = flags.includes('-')
  if (flags.includes('0') && !isLeft && precision === undefined) digits = digits.padStart(width - prefix.length, '0')
  const text = letter === 'X' ? asciiUpper(prefix + digits) : prefix + digits
  return isLeft ? text.padEnd(width) : text.padStart(width)
}
