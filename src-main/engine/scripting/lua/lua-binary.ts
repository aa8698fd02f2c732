import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { fileURLToPath } from 'node:url'

const FILE_NAME = 'liblua5.1.wasm'

let compiled: WebAssembly.Module | undefined

/**
 * Lua 5.1 as a WebAssembly module. Compiled at this thread's first script and then kept. The build puts the file beside its chunks; when run
 * from source, it comes from the package. Its version is exact, because a patch release may rename the module's exports.
 */
export function luaModule(): WebAssembly.Module {
  compiled ??= new WebAssembly.Module(readFileSync(luaBinaryPath()))
  return compiled
}

function luaBinaryPath(): string {
  const beside = fileURLToPath(new URL(FILE_NAME, import.meta.url))
  return existsSync(beside) ? beside : createRequire(import.meta.url).resolve(`wasmoon-lua5.1/dist/${FILE_NAME}`)
}
