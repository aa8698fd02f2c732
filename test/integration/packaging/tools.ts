import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { tellSkipped } from '../../tools/support/program.ts'

export const ROOT = join(import.meta.dirname, '../../..')
const MANIFEST = join(ROOT, 'packaging/package.json')

/** True when a test must be skipped because the tools for packages, which `npm ci` leaves out, are not installed; says so aloud. */
export function areToolsMissing(what: string): boolean {
  if (existsSync(join(ROOT, 'packaging/node_modules'))) return false
  tellSkipped('the packaging tools (`npm ci --prefix packaging` installs them)', what)
  return true
}

/** One of those tools. */
export function tool<T>(name: string): T {
  return createRequire(MANIFEST)(name) as T
}
