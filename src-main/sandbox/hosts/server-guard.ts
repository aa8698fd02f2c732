import { spawn } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { randomUUID } from 'node:crypto'

/**
 * A shell script that reads which servers have started and ended, until its input closes. That happens when the process that started it
 * ends, for whatever reason. The script then tells the servers that are still running to stop, again every second, because a server that still
 * writes its first append-only file refuses. After $1 seconds it kills them. The other arguments are a command to run then.
 */
const SCRIPT = `
limit=$1; shift
living=
mark=
while read -r event pid; do
  if [ "$event" = closed ]; then set --; mark=; continue; fi
  if [ "$event" = starting ]; then mark=$pid; continue; fi
  if [ "$event" = started ]; then living="$living $pid"; mark=; continue; fi
  others=
  for one in $living; do [ "$one" = "$pid" ] || others="$others $one"; done
  living=$others
done
[ -z "$mark" ] || { sleep 1; living="$living $(grep -lzxF "$mark" /proc/[0-9]*/environ | cut -d/ -f3)"; }
[ -z "$living" ] || { kill -TERM $living; kill -CONT $living; }
second=0
while [ -n "$living" ] && [ $second -lt $limit ]; do
  sleep 1
  second=$((second + 1))
  others=
  for one in $living; do kill -TERM "$one" && others="$others $one"; done
  living=$others
done
[ -z "$living" ] || kill -KILL $living
exec "$@"
`
/** Time enough to save kept data. */
const SAVING_LIMIT_S = 60

/**
 * Makes sure that servers don't outlive this process: after a crash, process.exit() or a signal, no code of ours runs that could end them.
 * Windows does this by itself for processes that are not detached.
 */
export class ServerGuard {
  readonly #arguments: readonly string[]
  #shell: ChildProcess | undefined

  /** @param afterwards a command that runs if this process ends without `close` */
  constructor(limitS = SAVING_LIMIT_S, afterwards: readonly string[] = []) {
    this.#arguments = [String(limitS), ...afterwards]
    if (afterwards.length > 0) this.#shell = startShell(this.#arguments)
  }

  /**
   * Call it before a process is started, since this one may be killed before it can tell the pid.
   * @returns a variable for the environment of that process, by which it is then found on Linux
   */
  starting(): Record<string, string> {
    const id = randomUUID()
    this.#shell ??= startShell(this.#arguments)
    this.#shell?.stdin?.write(`starting SLOTSCOPE_RUN_ID=${id}\n`)
    return { SLOTSCOPE_RUN_ID: id }
  }

  /** @param pid negative for a process group */
  started(pid: number): void {
    this.#shell ??= startShell(this.#arguments)
    this.#shell?.stdin?.write(`started ${pid}\n`)
  }

  ended(pid: number): void {
    this.#shell?.stdin?.write(`ended ${pid}\n`)
  }

  /** Lets the guard go. It then ends the servers it still knows of. */
  close(): void {
    this.#shell?.stdin?.end('closed\n')
    this.#shell = undefined
  }
}

function startShell(words: readonly string[]): ChildProcess | undefined {
  if (process.platform === 'win32') return undefined
  // In its own process group, so that Ctrl-C in the terminal doesn't end it together with us.
  const shell = spawn('/bin/sh', ['-c', SCRIPT, 'slotscope-guard', ...words], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  })
  // Without a shell, the next start ends the servers that were left running (endLeftServers).
  shell.on('error', () => undefined)
  shell.stdin.on('error', () => undefined)
  shell.unref()
  ;(shell.stdin as unknown as { unref(): void }).unref()
  return shell
}
