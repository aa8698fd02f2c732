import { fileURLToPath } from 'node:url'

/** Without it, each process would spend as long on stripping the types of the preload as on its work. */
const COMPILED = fileURLToPath(new URL('../../../.cache/compiled', import.meta.url))

/** The variables that make Node load a module before the program. */
export function preloading(module: URL): Record<string, string> {
  return { NODE_OPTIONS: `--import=${module.href}`, NODE_COMPILE_CACHE: COMPILED }
}
