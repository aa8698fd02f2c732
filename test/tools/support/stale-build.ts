import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'

const ROOT = join(import.meta.dirname, '../../..')
const SOURCES = ['src-main', 'src-renderer']

/** `bin/slotscope.js` runs the last build: nobody may praise or blame a source that was not tried. */
export function isBuildStale(): boolean {
  const built = join(ROOT, 'out/main/cli.js')
  if (!existsSync(built)) return true
  const builtAtMs = statSync(built).mtimeMs
  return SOURCES.some((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).some(
      (name) => /\.(ts|svelte|css)$/.test(name) && statSync(join(ROOT, folder, name)).mtimeMs > builtAtMs,
    ),
  )
}
