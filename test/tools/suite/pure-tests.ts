import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'

const ROOT = join(import.meta.dirname, '../../..')
/** Suites of their own, and the simulator: it computes for half a minute, which it can do while tests with servers wait. */
const APART = ['test/e2e/', 'test/interop/', 'test/tools/bench/', 'test/sim/']
/** Whoever imports one of these starts servers, processes or threads, or talks to them. */
const IMPURE = /^(node:(net|http|child_process|worker_threads)|ioredis|redis|playwright-core|ws)$/
/** The same for our own: a whole node, a sandbox, the program, the thread for formats. */
const IMPURE_SOURCES = [
  'src-main/engine/node.ts',
  'src-main/sandbox/sandbox.ts',
  'src-main/library.ts',
  'src-main/services/session.ts',
  'src-main/keys/formats/formatter.ts',
]
const IMPORT = /^\s*(?:import|export)\s[^'"]*?from\s+['"]([^'"]+)['"]/gm

/**
 * Test files that need nothing but this process: neither they nor the helpers they import, at any distance, start a server or talk to one. What
 * the source itself imports doesn't count, for a test gives it ports of its own.
 */
export function pureTests(): string[] {
  const files = readdirSync(join(ROOT, 'test'), { recursive: true, encoding: 'utf8' }).map((name) => `test/${name}`)
  const imports = importsFinder((name) => IMPURE.test(name) || IMPURE_SOURCES.includes(name))
  return files
    .filter((file) => file.endsWith('.test.ts') && !APART.some((folder) => file.startsWith(folder)) && !imports(file))
    .sort()
}

/**
 * Tells of test files whether they or their helpers import something that fits.
 * @param fits is given the names of packages, and the paths of source files from the project's folder
 */
export function importsFinder(fits: (name: string) => boolean): (file: string) => boolean {
  const known = new Map<string, boolean>()
  const isImportedBy = (file: string): boolean => {
    const before = known.get(file)
    if (before !== undefined) return before
    // Of files that import each other, the first one decides.
    known.set(file, false)
    const found = importsOf(file).some((name) => {
      if (!name.startsWith('.')) return fits(name)
      const target = relative(ROOT, join(ROOT, dirname(file), name)).replaceAll('\\', '/')
      if (!target.startsWith('test/')) return fits(target)
      return target.endsWith('.ts') && isImportedBy(target)
    })
    known.set(file, found)
    return found
  }
  return isImportedBy
}

function importsOf(file: string): string[] {
  const path = join(ROOT, file)
  return existsSync(path) ? [...readFileSync(path, 'utf8').matchAll(IMPORT)].map(([, name]) => name!) : []
}
