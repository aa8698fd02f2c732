import { existsSync, readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'

const ROOT = join(import.meta.dirname, '../../..')
const IMPORT = /^\s*(?:import|export)\s[^'"]*?from\s+['"]([^'"]+)['"]/gm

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
