import { setFlagsFromString } from 'node:v8'

/** Node.js 24 has 13.6. */
const FAULTY_V8 = 13

/**
 * Tells V8 never to free WebAssembly code that is out of use. Call this before a thread runs WebAssembly.
 *
 * All threads of a process share the wrappers through which WebAssembly calls JavaScript. If one thread looks a wrapper up while another
 * frees it, V8 13 frees it twice and aborts the process ("Check failed: jit_page…", nodejs/node#64500). The code that stays is small, and a
 * module's code still goes with its module.
 */
export function keepWasmCode(): void {
  if (parseInt(process.versions.v8) === FAULTY_V8) setFlagsFromString('--no-wasm-code-gc')
}
