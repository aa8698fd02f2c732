import { execFileSync } from 'node:child_process'
import { isBuildStale } from '../support/stale-build.ts'

/** Vitest calls this before tests that may start the built program, so that a single file runs without a manual build. */
export function setup(): void {
  if (isBuildStale())
    execFileSync('npm', ['run', 'build', '--silent'], { stdio: 'inherit', shell: process.platform === 'win32' })
}
