import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'

/** Identifies one process for good. A pid alone is reused, and in containers nearly always. */
export interface ProcessMark {
  readonly pid: number
  /** Unknown on Windows and in marks that earlier releases wrote. Then only the pid is compared. */
  readonly startedAt?: string | undefined
}

export function ownMark(): ProcessMark {
  return markOf(process.pid)
}

export function markOf(pid: number): ProcessMark {
  return { pid, startedAt: startOf(pid) }
}

export function isStillAlive({ pid, startedAt }: ProcessMark): boolean {
  return isAlive(pid) && (startedAt === undefined || startedAt === startOf(pid))
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return true
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM'
  }
}

/** When a process started, in the system's own format. */
function startOf(pid: number): string | undefined {
  if (process.platform === 'win32') return undefined
  if (process.platform !== 'linux')
    return (
      spawnSync('ps', ['-o', 'lstart=', '-p', String(pid)], { encoding: 'ascii', env: { ...process.env, LC_ALL: 'C' } })
        .stdout || undefined
    )
  try {
    const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'ascii').slice(0, 36)
    // The program's name is in brackets and may contain anything. The start time is the 20th word after it (proc_pid_stat(5)).
    const words = readFileSync(`/proc/${pid}/stat`, 'latin1')
      .replace(/^.*\) /s, '')
      .split(' ')
    // A process that has ended keeps its pid until its parent asks for the exit code.
    return words[0] === 'Z' ? undefined : `${boot} ${words[19]}`
  } catch {
    return undefined
  }
}
