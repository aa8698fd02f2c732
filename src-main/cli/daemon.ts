import { fork } from 'node:child_process'
import { once } from 'node:events'
import type { CliIo } from './io.ts'

/*
 * `daemonize yes` and `sandbox up --detach`. Node.js can't fork, so the program starts itself again in a session of its own. The first process waits until the second
 * listens: then whoever started it finds the pid file and the port, or hears why not.
 */

const DAEMON_MARK = 'SLOTSCOPE_DAEMON'

interface DaemonReport {
  readonly output?: string | undefined
  readonly failure?: string | undefined
  /** With a failure; 1 if it is left out. */
  readonly exitCode?: number | undefined
}

/**
 * @param words the subcommand, and what else the list of processes is to show
 * @param order what the daemon is started with. It gets this as a message, so that no password stays in the list of processes.
 * @returns the exit code of the first process
 */
export function startDaemon(words: readonly string[], order: object, io: CliIo): Promise<number> {
  const daemon = fork(process.argv[1]!, words, {
    detached: true,
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    env: { ...io.env, [DAEMON_MARK]: '1' },
  })
  return new Promise<DaemonReport>((resolve) => {
    daemon.once('message', (report) => resolve(report as DaemonReport))
    daemon.on('error', (error) =>
      resolve({ failure: `slotscope ${words[0]}: can't start in the background: ${error.message}` }),
    )
    daemon.once('disconnect', () =>
      resolve({ failure: `slotscope ${words[0]}: the process in the background ended before it listened` }),
    )
    daemon.send(order)
  }).then(({ output, failure, exitCode }) => {
    if (daemon.connected) daemon.disconnect()
    daemon.unref()
    if (output !== undefined) io.stdout.write(output)
    if (failure !== undefined) io.stderr.write(`${failure}\n`)
    return failure === undefined ? 0 : exitCode || 1
  })
}

/** Undefined unless this process is a daemon that was just started. */
export async function takeDaemonOrder<Order>(): Promise<Order | undefined> {
  if (process.env[DAEMON_MARK] === undefined || process.send === undefined) return undefined
  // Scripts of a sentinel inherit the environment.
  Reflect.deleteProperty(process.env, DAEMON_MARK)
  const [order] = await once(process, 'message')
  return order as Order
}

/** Lets the first process end. Does nothing once it has. */
export function reportToStarter(report: DaemonReport): Promise<void> {
  return new Promise((resolve) => (process.connected ? process.send?.(report, () => resolve()) : resolve()))
}
