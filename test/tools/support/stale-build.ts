import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'

const ROOT = join(import.meta.dirname, '../../..')
const SOURCES = ['src-main', 'src-renderer']
const SETTINGS = ['electron.vite.config.ts', 'package-lock.json', 'tsconfig.base.json', 'tsconfig.types.json']

/** `bin/slotscope.js` runs the last build: nobody may praise or blame a source that was not tried. */
export function isBuildStale(): boolean {
  const built = join(ROOT, 'out/main/cli.js')
  if (!existsSync(built)) return true
  const builtAtMs = statSync(built).mtimeMs
  // A folder's time tells that a file in it has gone.
  const paths = SOURCES.flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
  )
  return [...SETTINGS, ...SOURCES, ...paths].some(
    (path) => !path.endsWith('.md') && statSync(join(ROOT, path)).mtimeMs > builtAtMs,
  )
}
