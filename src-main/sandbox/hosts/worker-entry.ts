import { join } from 'node:path'
import { keepWasmCode } from '../../engine/scripting/lua/keep-code.ts'

/**
 * The script of a node worker. In the built app it is next to the bundle that contains this module. Run from source (in tests), it is the
 * engine's own file, whose types Node strips.
 */
export function workerEntry(): string {
  if (!import.meta.filename.endsWith('.ts')) return join(import.meta.dirname, 'worker.js')
  // Node strips types with WebAssembly, in every thread.
  keepWasmCode()
  return join(import.meta.dirname, '..', '..', 'engine', 'worker.ts')
}
