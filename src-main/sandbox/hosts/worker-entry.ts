import { join } from 'node:path'

/**
 * The script of a node worker. In the built app it is next to the bundle that contains this module. Run from source (in tests), it is the
 * engine's own file, whose types Node strips.
 */
export function workerEntry(): string {
  if (!import.meta.filename.endsWith('.ts')) return join(import.meta.dirname, 'worker.js')
  return join(import.meta.dirname, '..', '..', 'engine', 'worker.ts')
}
