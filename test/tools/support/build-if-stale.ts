import { spawnSync } from 'node:child_process'
import { isBuildStale } from './stale-build.ts'

/* `npm run prepare`, which npm runs after an install, and before the first `npx slotscope` in a checkout. */
if (isBuildStale())
  process.exitCode =
    spawnSync('npm', ['run', 'build'], { stdio: 'inherit', shell: process.platform === 'win32' }).status ?? 1
