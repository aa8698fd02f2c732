import type { Bytes } from '../../../shared/bytes.ts'
import { hostFunction } from './host-function.ts'
import { makeLongJumps } from './long-jumps.ts'
import { luaModule } from './lua-binary.ts'
import { type LuaExports, type LuaThread, REGISTRY } from './lua-exports.ts'
import { makeStackSwitching, type Pauses, type StackSwitching, type SuspendableCall } from './stack-switching.ts'

const PAGE_BYTES = 65536
/** More than any sane script needs, but little enough that several nodes of one process survive a memory bomb in each. */
const MEMORY_LIMIT_BYTES = 256 * 1024 * 1024
const SCRATCH_BYTES = 64 * 1024
/** LUA_MASKCOUNT. */
const COUNT_HOOK = 8
/** sizeof(lua_Debug) on wasm32, rounded up. */
const DEBUG_RECORD_BYTES = 128
const DEBUG = { what: 12, source: 16, currentLine: 20 } as const

/** The machine can't be used any more and must be discarded. The message becomes the script's error. */
export class MachineLost extends Error {
  override readonly name = 'MachineLost'
}

/**
 * A Lua 5.1 in its own WebAssembly instance, driven through its C API. Bytes are passed unchanged. Stack overflow, exhausted memory or
 * corruption stay inside: discard the machine and create a new one.
 */
export class LuaMachine {
  readonly api: LuaExports
  /** The main lua_State. */
  readonly main: LuaThread
  private readonly names = new Map<string, number>()
  private readonly scratch: number
  private readonly sizeAt: number
  private readonly debugRecord: number
  private hostDepth = 0
  private thrown: Error | undefined
  private switching: StackSwitching | undefined
  private bytes!: Buffer
  private words!: Uint32Array

  constructor() {
    const longJumps = makeLongJumps()
    this.api = new WebAssembly.Instance(luaModule(), this.imports(longJumps.imports)).exports as unknown as LuaExports
    longJumps.attach(this.api)
    this.api.emscripten_stack_init()
    this.api.__wasm_call_ctors()
    this.lookAtMemory()
    this.scratch = this.allocate(SCRATCH_BYTES)
    this.sizeAt = this.allocate(8)
    this.debugRecord = this.allocate(DEBUG_RECORD_BYTES)
    this.main = this.api.luaL_newstate()
    if (this.main === 0) throw new MachineLost('Lua could not be started')
  }

  /** Memory reserved from the system. It never shrinks. */
  get memoryBytes(): number {
    return this.api.memory.buffer.byteLength
  }

  /** Memory that Lua's values currently use (lua_gc, LUA_GCCOUNT). */
  get usedBytes(): number {
    return this.api.lua_gc(this.main, 3, 0) * 1024
  }

  /** Makes a JavaScript function callable from Lua. Returns its index for lua_pushcclosure. */
  functionIndex(run: (thread: LuaThread) => number): number {
    return this.addToTable(
      hostFunction((thread) => {
        this.hostDepth++
        try {
          return run(thread)
        } catch (error) {
          this.noteThrown(error)
          throw error
        } finally {
          this.hostDepth--
        }
      }),
    )
  }

  /** True while Lua is inside a JavaScript function. Then the stack can't be suspended. */
  get isInHost(): boolean {
    return this.hostDepth > 0
  }

  /** Lets calls by {@link call} pause. They ask `pauses` every `stepsBetween` steps whether to do so. */
  pauseBy(pauses: Pauses, stepsBetween: number): void {
    const isDue = (): boolean => {
      try {
        return pauses.isDue()
      } catch (error) {
        this.noteThrown(error)
        throw error
      }
    }
    this.switching = makeStackSwitching(this.api, { isDue, wait: () => pauses.wait() })
    this.api.lua_sethook(this.main, this.addToTable(this.switching.hook), COUNT_HOOK, stepsBetween)
  }

  /** lua_pcall on the main stack, for one result. If it returns before the call has ended, `state` is 'suspended'. */
  call(argumentCount: number, handlerAt: number): SuspendableCall {
    this.thrown = undefined
    return this.switching!.call(this.main, argumentCount, 1, handlerAt)
  }

  /** The error for a call that ended in 'thrown' or 'broken'. */
  lossOf(state: 'thrown' | 'broken'): Error {
    if (this.thrown !== undefined) return this.thrown
    return new MachineLost(
      state === 'thrown' ? 'Script exhausted the stack.' : 'Script broke its machine or exhausted the stack.',
    )
  }

  pushFunction(thread: LuaThread, run: (thread: LuaThread) => number): void {
    this.api.lua_pushcclosure(thread, this.functionIndex(run), 0)
  }

  /** Pushes one of the module's own functions, such as luaopen_string. */
  pushNative(thread: LuaThread, native: (thread: LuaThread) => number): void {
    this.api.lua_pushcclosure(thread, this.addToTable(native), 0)
  }

  /** Calls a C function in place of the running one. Its errors then name the caller, as if it had been called directly. */
  runNative(functionIndex: number, thread: LuaThread): number {
    return (this.api.__indirect_function_table.get(functionIndex) as (thread: LuaThread) => number)(thread)
  }

  /** The address of a zero-terminated text. It is kept as long as the machine, so use this only for a fixed set of names. */
  cstring(text: string): number {
    let pointer = this.names.get(text)
    if (pointer === undefined) {
      pointer = this.allocate(text.length + 1)
      this.bytes.latin1Write(text, pointer)
      this.bytes[pointer + text.length] = 0
      this.names.set(text, pointer)
    }
    return pointer
  }

  pushBytes(thread: LuaThread, text: Bytes): void {
    if (text.length <= SCRATCH_BYTES) {
      this.bytes.latin1Write(text, this.scratch)
      this.api.lua_pushlstring(thread, this.scratch, text.length)
    } else this.lend(text, thread, (pointer) => this.api.lua_pushlstring(thread, pointer, text.length))
  }

  /** Pushes 32-bit words as a userdata. */
  pushWords(thread: LuaThread, words: readonly number[]): void {
    const pointer = this.api.lua_newuserdata(thread, words.length * Uint32Array.BYTES_PER_ELEMENT)
    this.words.set(words, pointer >> 2)
  }

  /** The words of the userdata at an index. Valid only until Lua runs again, because its memory may then move. */
  wordsAt(thread: LuaThread, index: number): Uint32Array {
    const at = this.api.lua_touserdata(thread, index) >> 2
    return this.words.subarray(at, at + this.api.lua_objlen(thread, index) / Uint32Array.BYTES_PER_ELEMENT)
  }

  /** The string at an index. Turns a number there into a string, like lua_tolstring. undefined for other types. */
  toBytes(thread: LuaThread, index: number): Bytes | undefined {
    const pointer = this.api.lua_tolstring(thread, index, this.sizeAt)
    return pointer === 0 ? undefined : this.bytes.latin1Slice(pointer, pointer + this.words[this.sizeAt >> 2]!)
  }

  /** A string argument. Raises luaL_checklstring's error if it isn't one. */
  checkBytes(thread: LuaThread, argument: number): Bytes {
    const pointer = this.api.luaL_checklstring(thread, argument, this.sizeAt)
    return this.bytes.latin1Slice(pointer, pointer + this.words[this.sizeAt >> 2]!)
  }

  typeName(thread: LuaThread, index: number): string {
    return this.textAt(this.api.lua_typename(thread, this.api.lua_type(thread, index)))
  }

  /** Compiles a chunk and pushes its function or the error text. Returns luaL_loadbuffer's result. */
  load(thread: LuaThread, code: Bytes, chunkName: Bytes): number {
    // Bytecode could break the machine. With a leading space, Lua reads a precompiled chunk as plain text and refuses it.
    const text = code.startsWith('\x1b') ? ` ${code}` : code
    return this.lend(text, thread, (pointer) =>
      this.lend(`${chunkName}\0`, thread, (name) => this.api.luaL_loadbuffer(thread, pointer, text.length, name)),
    )
  }

  setField(thread: LuaThread, table: number, name: string): void {
    this.api.lua_setfield(thread, table, this.cstring(name))
  }

  /** Pops the value on top of the stack into the registry. Returns its reference. */
  ref(thread: LuaThread): number {
    return this.api.luaL_ref(thread, REGISTRY)
  }

  pushRef(thread: LuaThread, ref: number): void {
    this.api.lua_rawgeti(thread, REGISTRY, ref)
  }

  /** Raises a text like luaL_error, with the caller's position before it. */
  fail(thread: LuaThread, text: Bytes): never {
    this.api.luaL_where(thread, 1)
    this.pushBytes(thread, text)
    this.api.lua_concat(thread, 2)
    return this.raise(thread)
  }

  /** Raises luaL_argerror's error for an argument. */
  failArgument(thread: LuaThread, argument: number, text: string): never {
    // The text may come from the script. On Lua's stack it lives only until the error is raised.
    this.pushBytes(thread, text)
    this.api.luaL_argerror(thread, argument, this.api.lua_tolstring(thread, -1, this.sizeAt))
    throw new MachineLost('luaL_argerror came back')
  }

  /** Raises the value on top of the stack. */
  raise(thread: LuaThread): never {
    this.api.lua_error(thread)
    throw new MachineLost('lua_error came back')
  }

  /** What runs at a level of the call stack, where 0 is the calling C function; undefined beyond the end. */
  frame(
    thread: LuaThread,
    level: number,
  ): { readonly isNative: boolean; readonly source: Bytes; readonly line: number } | undefined {
    if (this.api.lua_getstack(thread, level, this.debugRecord) === 0) return undefined
    this.api.lua_getinfo(thread, this.cstring('Sl'), this.debugRecord)
    const word = (offset: number): number => this.words[(this.debugRecord + offset) >> 2]!
    return {
      isNative: this.textAt(word(DEBUG.what)) === 'C',
      source: this.textAt(word(DEBUG.source)),
      line: word(DEBUG.currentLine) | 0,
    }
  }

  private textAt(pointer: number): Bytes {
    return this.bytes.latin1Slice(pointer, this.bytes.indexOf(0, pointer))
  }

  /** Keeps a copy of a text in the module's memory while `use` runs. */
  private lend<Result>(text: Bytes, thread: LuaThread, use: (pointer: number) => Result): Result {
    const pointer = this.api.malloc(text.length)
    if (pointer === 0) this.fail(thread, 'not enough memory')
    try {
      this.bytes.latin1Write(text, pointer)
      return use(pointer)
    } finally {
      this.api.free(pointer)
    }
  }

  /** Takes memory that is kept as long as the machine. */
  private allocate(sizeBytes: number): number {
    const pointer = this.api.malloc(sizeBytes)
    if (pointer === 0) throw new MachineLost('Script exhausted the memory.')
    return pointer
  }

  /** Remembers a host exception, which passes through WebAssembly without a trace. Lua's own errors are no JavaScript errors and are ignored. */
  private noteThrown(error: unknown): void {
    if (error instanceof RangeError) this.thrown = new MachineLost('Script exhausted the stack.')
    else if (error instanceof Error) this.thrown = error
  }

  private addToTable(run: unknown): number {
    const table = this.api.__indirect_function_table
    const index = table.grow(1)
    table.set(index, run)
    return index
  }

  private lookAtMemory(): void {
    const { buffer } = this.api.memory
    this.bytes = Buffer.from(buffer)
    this.words = new Uint32Array(buffer)
  }

  /** The system that the module sees: memory and errors, but no files, processes or time. */
  private imports(longJumps: Readonly<Record<string, WebAssembly.ImportValue>>): WebAssembly.Imports {
    const refused = (): number => -1
    const given = {
      ...longJumps,
      emscripten_resize_heap: (sizeBytes: number) => this.grow(sizeBytes >>> 0),
      emscripten_date_now: () => 0,
      exit: (): never => {
        throw new MachineLost('Lua gave up: an error outside any protected call')
      },
    }
    const table: Record<string, Record<string, WebAssembly.ImportValue>> = {}
    for (const { module, name } of WebAssembly.Module.imports(luaModule())) {
      const group = (table[module] ??= {})
      group[name] = Object.hasOwn(given, name) ? (given as Record<string, WebAssembly.ImportValue>)[name] : refused
    }
    return table
  }

  private grow(neededBytes: number): number {
    const { memory } = this.api
    const sizeBytes = memory.buffer.byteLength
    if (neededBytes > MEMORY_LIMIT_BYTES) return 0
    const wantedBytes = Math.min(Math.max(neededBytes, sizeBytes * 1.25), MEMORY_LIMIT_BYTES)
    try {
      memory.grow(Math.ceil((wantedBytes - sizeBytes) / PAGE_BYTES))
    } catch (error) {
      if (error instanceof RangeError) return 0
      throw error
    }
    this.lookAtMemory()
    return 1
  }
}
