import { execFile } from 'node:child_process'
import { asciiTrim } from '../shared/ascii.ts'
import type { LogLevel } from '../engine/log.ts'
import { bytesFromText } from '../shared/text.ts'
import type { CliIo } from './io.ts'

const NOTIFY_TIMEOUT_MS = 10_000
/** The variable by which each shows that it started this process. */
const SIGNS = { upstart: 'UPSTART_JOB', systemd: 'NOTIFY_SOCKET' } as const

type Log = (level: LogLevel, message: string) => void

/** Tells the service manager that `supervised` names how the node is doing (server.c, redisIsSupervised). */
export class Supervisor {
  /** Undefined if none is asked for, or if it did not start this process. */
  readonly name: keyof typeof SIGNS | undefined
  readonly #setting: string
  readonly #env: CliIo['env']
  #log: Log | undefined
  #sending = Promise.resolve()
  #hasFailed = false

  constructor(setting: string, env: CliIo['env']) {
    this.#setting = setting
    this.#env = env
    this.name = (['upstart', 'systemd'] as const).find(
      (name) => (setting === name || setting === 'auto') && (env[SIGNS[name]] ?? '') !== '',
    )
  }

  /** Resolves when all notifications have been sent. */
  get told(): Promise<void> {
    return this.#sending
  }

  loading(log: Log): void {
    this.#log = log
    const asked = this.#setting
    if (this.name === 'systemd')
      log(
        'notice',
        'Supervised by systemd. Notifications are sent by systemd-notify, so the service unit needs NotifyAccess=all.',
      )
    if (this.name === undefined && (asked === 'systemd' || asked === 'upstart'))
      log('warning', `${asked} supervision requested, but ${SIGNS[asked]} not found!`)
    this.#notify('STATUS=Redis is loading...')
  }

  ready(): void {
    this.#notify('STATUS=Ready to accept connections', 'READY=1')
    if (this.name !== 'upstart') return
    this.#log?.('notice', 'supervised by upstart, will stop to signal readiness.')
    process.kill(process.pid, 'SIGSTOP')
  }

  stopping(): void {
    this.#notify('STOPPING=1')
  }

  /** systemd listens on a Unix socket for datagrams, which Node.js can't open. Its own program can. */
  #notify(...assignments: string[]): void {
    if (this.name !== 'systemd') return
    this.#sending = this.#sending.then(
      () =>
        new Promise((resolve) => {
          execFile(
            'systemd-notify',
            assignments,
            { env: this.#env, timeout: NOTIFY_TIMEOUT_MS },
            (error, _, stderr) => {
              if (error !== null && !this.#hasFailed)
                this.#log?.('warning', `Can't notify systemd: ${bytesFromText(asciiTrim(stderr || error.message))}`)
              this.#hasFailed ||= error !== null
              resolve()
            },
          )
        }),
    )
  }
}
