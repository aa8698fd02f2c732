import { join } from 'node:path'

/**
 * Stands in for src-main/sandbox/hosts/worker-entry.ts, by an alias in vitest.config.ts. A thread that loads the engine from its source
 * spends a second or more on stripping types, and tests start hundreds of them.
 */
export function workerEntry(): string {
  return join(import.meta.dirname, '../../../out/main/worker.js')
}
