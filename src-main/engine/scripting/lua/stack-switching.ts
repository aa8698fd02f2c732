import type { LuaExports } from './lua-exports.ts'
import { code, exported, functionType, I32, imported, KIND, SECTION, wasmModule } from './wasm-module.ts'

/*
 * Lets a long-running script pause: its whole stack is suspended, the thread serves others, and then the script continues (WebAssembly
 * JavaScript Promise Integration). TypeScript doesn't declare it yet.
 */
interface Integration {
  readonly Suspending: new (run: () => Promise<void>) => WebAssembly.ImportValue
  promising(run: (...args: number[]) => void): (...args: number[]) => Promise<unknown>
}

const OP = { if: 0x04, try: 0x06, end: 0x0b, call: 0x10, catchAll: 0x19, getLocal: 0x20, noResult: 0x40 } as const

/** A lua_Hook. Calls "check", and if that returns 1, calls "wait", which suspends the script. */
const HOOK = wasmModule(
  [SECTION.type, [functionType([I32, I32], []), functionType([], [I32]), functionType([], [])]],
  [SECTION.import, [imported('check', KIND.function, 1), imported('wait', KIND.function, 2)]],
  [SECTION.function, [[0]]],
  [SECTION.export, [exported('hook', KIND.function, 2)]],
  [SECTION.code, [code(0, OP.call, 0, OP.if, OP.noResult, OP.call, 1, OP.end)]],
)

/** lua_pcall that reports its end before it returns, because a promise would only report it later. */
const CALL = wasmModule(
  [
    SECTION.type,
    [
      functionType([I32, I32, I32, I32], [I32]),
      functionType([I32], []),
      functionType([I32, I32, I32, I32], []),
      functionType([], []),
    ],
  ],
  [
    SECTION.import,
    [imported('pcall', KIND.function, 0), imported('done', KIND.function, 1), imported('thrown', KIND.function, 3)],
  ],
  [SECTION.function, [[2]]],
  [SECTION.export, [exported('call', KIND.function, 3)]],
  [
    SECTION.code,
    [
      code(
        0,
        OP.try,
        OP.noResult,
        OP.getLocal,
        0,
        OP.getLocal,
        1,
        OP.getLocal,
        2,
        OP.getLocal,
        3,
        OP.call,
        0,
        OP.call,
        1,
        OP.catchAll,
        OP.call,
        2,
        OP.end,
      ),
    ],
  ],
)

export interface Pauses {
  /** Called by the hook at regular intervals. Returns true if the script should pause. An exception thrown here ends the machine. */
  isDue(): boolean
  /** Resolves when the paused script should continue. */
  wait(): Promise<void>
}

/**
 * How a call ended, or that it has not ended yet. `thrown`: by an exception of the host or a stack overflow. `broken`: by a WebAssembly trap.
 */
export type CallState = { readonly outcome: number } | 'thrown' | 'broken' | 'suspended'

export interface SuspendableCall {
  /** The state when the call returned. */
  readonly state: CallState
  /** How a suspended call ended. Never rejects. */
  readonly ended: Promise<CallState>
}

/** A lua_pcall that can be suspended, and the hook that does so when a pause is due. */
export interface StackSwitching {
  /** The hook function, ready to be put into a table of functions. */
  readonly hook: WebAssembly.ExportValue
  call(thread: number, argumentCount: number, resultCount: number, handlerAt: number): SuspendableCall
}

export function makeStackSwitching(api: LuaExports, pauses: Pauses): StackSwitching {
  const integration = WebAssembly as unknown as Integration
  let state: CallState = 'broken'
  const wait = (): Promise<void> => {
    state = 'suspended'
    return pauses.wait().then(() => {
      state = 'broken'
    })
  }
  const isDue = (): number => (pauses.isDue() ? 1 : 0)
  const waiting = new integration.Suspending(wait)
  const { hook } = new WebAssembly.Instance(HOOK, { h: { check: isDue, wait: waiting } }).exports
  const given = {
    pcall: api.lua_pcall,
    done: (outcome: number) => {
      state = { outcome }
    },
    thrown: () => {
      state = 'thrown'
    },
  }
  const gate = new WebAssembly.Instance(CALL, { h: given }).exports.call as (...args: number[]) => void
  const call = integration.promising(gate)
  return {
    hook,
    call(...args) {
      state = 'broken'
      const promise = call(...args).then(
        () => state,
        () => 'broken' as const,
      )
      return { state, ended: promise }
    },
  }
}
