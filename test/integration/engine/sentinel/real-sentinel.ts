import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Redis, type RedisOptions } from 'ioredis'
import { type Running, start, startSlotscope } from '../../../tools/support/program.ts'
import { serverProgram, type ServerKind } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'

/** One sentinel process of a test, of any kind. */
export interface RealSentinel {
  readonly kind: ServerKind
  readonly port: number
  /** Its configuration file. */
  readonly file: string
  process: Running
  readonly redis: Redis
  /** The lines of its file, without blanks and comments. */
  lines(): string[]
  call(...args: readonly (string | number)[]): Promise<unknown>
  /** SENTINEL MASTER, REPLICAS or SENTINELS, each instance as an object. */
  instances(subcommand: string, name?: string): Promise<Record<string, string>[]>
  /** Ends the process. The file stays. */
  end(signal?: NodeJS.Signals): Promise<void>
  /** Starts a process with the same file, of the same kind or another. */
  startAgain(kind?: ServerKind): Promise<void>
  remove(): Promise<void>
}

/** Starts a sentinel with a file of these lines, and waits until it answers. */
export async function startSentinel(
  kind: ServerKind,
  port: number,
  lines: readonly string[],
  options: RedisOptions = {},
): Promise<RealSentinel> {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-sentinel-'))
  const file = join(folder, 'sentinel.conf')
  writeFileSync(file, [`port ${port}`, 'bind 127.0.0.1', `dir ${folder}`, ...lines, ''].join('\n'))
  const redis = new Redis({
    port,
    host: '127.0.0.1',
    lazyConnect: true,
    retryStrategy: () => 50,
    maxRetriesPerRequest: null,
    enableReadyCheck: false,
    ...options,
  })
  redis.on('error', () => undefined) // Refused while it starts; tried again.
  const launch = (of: ServerKind): Running =>
    of === 'slotscope'
      ? startSlotscope(['sentinel', file], { cwd: folder })
      : start(serverProgram(of), [file, '--sentinel'], { cwd: folder })
  const untilUp = (process: Running): Promise<unknown> =>
    until(
      `the sentinel on port ${port} answers; it printed: ${process.output().slice(-500)}`,
      async () => (await redis.ping()) === 'PONG',
      20_000,
    )
  const sentinel: RealSentinel = {
    kind,
    port,
    file,
    redis,
    process: launch(kind),
    lines: () =>
      readFileSync(file, 'latin1')
        .split('\n')
        .filter((line) => line !== '' && !line.startsWith('#')),
    call: (name, ...rest) => redis.call(String(name), ...rest.map(String)),
    async instances(subcommand, name = 'main') {
      const reply = (await redis.call('SENTINEL', subcommand, name)) as string[] | string[][]
      return (subcommand === 'master' ? [reply as string[]] : (reply as string[][])).map(objectOf)
    },
    async end(signal) {
      await sentinel.process.stop(signal)
    },
    async startAgain(of = kind) {
      sentinel.process = launch(of)
      await untilUp(sentinel.process)
    },
    async remove() {
      redis.disconnect()
      await sentinel.process.stop()
      rmSync(folder, { recursive: true, force: true })
    },
  }
  try {
    await untilUp(sentinel.process)
  } catch (error) {
    await sentinel.remove()
    throw error
  }
  return sentinel
}

function objectOf(flat: readonly string[]): Record<string, string> {
  return Object.fromEntries(flat.flatMap((name, at) => (at % 2 === 0 ? [[name, flat[at + 1]!]] : [])))
}
