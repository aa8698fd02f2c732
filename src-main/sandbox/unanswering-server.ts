import { readdirSync, readFileSync, readlinkSync, realpathSync } from 'node:fs'
import { dirname } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { LeftNodeFolder } from './data-folder.ts'
import { holderOf } from './folder-lock.ts'

const SAVING_TIMEOUT_MS = 30_000
const POLL_MS = 50

/** Ends by signals a left server that SHUTDOWN has not reached: it is paused or busy, or has another password. Only Linux shows its folder. */
export async function endUnansweringServer(folder: LeftNodeFolder): Promise<void> {
  if (process.platform !== 'linux') return
  const pid = readdirSync('/proc').find((entry) => /^\d+$/.test(entry) && isServerIn(entry, folder))
  if (pid === undefined || holderOf(dirname(folder.path)) !== undefined) return
  // Kept data is saved on SIGTERM, and is never given up.
  for (const signal of folder.isKept ? ['SIGTERM', 'SIGCONT'] : ['SIGKILL'])
    if (isServerIn(pid, folder)) process.kill(Number(pid), signal)
  const deadlineMs = performance.now() + SAVING_TIMEOUT_MS
  while (isServerIn(pid, folder) && performance.now() < deadlineMs) await sleep(POLL_MS)
}

/** A server's title has its port. The folder alone may be that of the user's shell. */
function isServerIn(pid: string, { path, port }: LeftNodeFolder): boolean {
  try {
    const title = readFileSync(`/proc/${pid}/cmdline`, 'latin1')
    return (
      new RegExp(`^\\S*(server|sentinel) \\S+:${port}\\b`).test(title) &&
      readlinkSync(`/proc/${pid}/cwd`) === realpathSync(path)
    )
  } catch {
    // It has ended, or is another user's.
    return false
  }
}
