import { setTimeout as delay } from 'node:timers/promises'
import { start } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'
import type { TribCluster } from '../trib/trib-cluster.ts'

const LISTS = 200
// Debian's own, the one python3-redis is installed for.
const PYTHON = '/usr/bin/python3'

/** An application that appends 0, 1, 2 … to its lists, and tries each number until it is acknowledged. */
export interface Appender {
  readonly name: string
  readonly acknowledged: () => number
  readonly errors: () => string[]
  stop(): Promise<void>
}

export function appendWith(name: string, append: (list: string, value: string) => Promise<unknown>): Appender {
  const errors: string[] = []
  let count = 0
  let isStopped = false
  const running = (async () => {
    while (!isStopped) {
      await append(`${name}:${count % LISTS}`, String(count)).then(
        () => count++,
        (error: unknown) => delay(50, errors.push(String(error))),
      )
      await delay(2)
    }
  })()
  return { name, acknowledged: () => count, errors: () => errors, stop: () => ((isStopped = true), running) }
}

function appenderOf(name: string, program: string, args: readonly string[]): Appender {
  const running = start(program, args)
  return {
    name,
    acknowledged: () => running.output().match(/^ok$/gm)?.length ?? 0,
    errors: () =>
      running
        .output()
        .split('\n')
        .filter((line) => line !== 'ok' && line !== ''),
    stop: async () => void (await running.stop()),
  }
}

/** redis-py 4.3 can't find its way back after it has lost a node, so the application makes a new client, as its users do. */
export function appendWithPython(name: string, client: 'Redis' | 'RedisCluster', port: number): Appender {
  return appenderOf(name, PYTHON, [
    '-u',
    '-c',
    `
import logging, time, redis
logging.disable()
n, r = 0, None
while True:
    try:
        r = r or redis.${client}(host='127.0.0.1', port=${port})
        r.rpush(f'${name}:{n % ${LISTS}}', n)
        print('ok')
        n += 1
    except Exception as error:
        print(repr(error))
        r = None
        time.sleep(0.05)
    time.sleep(0.002)
`,
  ])
}

export function appendWithRedisCli(name: string, port: number): Appender {
  return appenderOf(name, 'sh', [
    '-c',
    `n=0; while :; do reply=$(redis-cli -p ${port} rpush ${name}:$((n % ${LISTS})) $n 2>&1); case $reply in [0-9]*) echo ok; n=$((n + 1));; *) echo "$reply";; esac; sleep 0.02; done`,
  ])
}

/** Waits until each has had more appends acknowledged. */
export async function untilAllGoOn(appenders: readonly Appender[], more = 40): Promise<void> {
  const before = appenders.map(({ acknowledged }) => acknowledged())
  for (const [at, { name, acknowledged, errors }] of appenders.entries()) {
    await until(`${name} goes on`, () => acknowledged() >= before[at]! + more, 60_000).catch((cause: unknown) =>
      Promise.reject(new Error(`${name}: ${errors().slice(-3).join(' | ')}`, { cause })),
    )
  }
}

/** Reads the lists from the cluster itself. */
export async function outcomeOf(
  { name, acknowledged }: Appender,
  cluster: TribCluster,
): Promise<{ readonly lost: number; readonly doubled: number }> {
  const client = cluster.client()
  const values = (
    await Promise.all(Array.from({ length: LISTS }, (_, at) => client.lrange(`${name}:${at}`, 0, -1)))
  ).flat()
  client.disconnect()
  const found = new Set(values)
  return {
    lost: Array.from({ length: acknowledged() }, (_, at) => String(at)).filter((value) => !found.has(value)).length,
    doubled: values.length - found.size,
  }
}
