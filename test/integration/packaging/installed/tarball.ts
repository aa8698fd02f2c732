import { execFileSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { builtSlotscope } from '../../../tools/support/program.ts'

export const ROOT = join(import.meta.dirname, '../../../..')

/** Packs the last build as it is published. @returns the tarball's path */
export function packInto(folder: string): string {
  builtSlotscope()
  execFileSync('npm', ['pack', '--ignore-scripts', '--pack-destination', folder], { cwd: ROOT, stdio: 'ignore' })
  return join(
    folder,
    readdirSync(folder).find((name) => name.endsWith('.tgz'))!,
  )
}
