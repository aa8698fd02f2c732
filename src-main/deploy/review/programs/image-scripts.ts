import type { Machine } from '../machine.ts'
import type { Call, Status } from '../shell/call.ts'
import { counted } from '../shell/expansion.ts'

/* What the start scripts of well-known images do with their variables. */

export function wordsOf(text: string | undefined): string[] {
  return (text ?? '').split(/[ \t\n]+/).filter((word) => word !== '')
}

/** The official images put the server before options and before a configuration file. */
export function officialEntrypoint(machine: Machine, call: Call): Status {
  const server = `${machine.setup.image?.version?.server ?? 'redis'}-server`
  const words = /^-|\.conf$/.test(call.args[0] ?? '') ? [server, ...call.args] : call.args
  return (
    words.length === 0 ||
    machine.follow(
      [...words, ...(server === 'valkey-server' ? wordsOf(call.scope.get('VALKEY_EXTRA_FLAGS')) : [])],
      call,
    )
  )
}

export function stackEntrypoint(machine: Machine, call: Call): Status {
  const file = call.files.has('/redis-stack.conf') === false ? [] : ['/redis-stack.conf']
  return stackServer(machine, { ...call, args: [...file, '--dir', '/data', ...wordsOf(call.scope.get('REDIS_ARGS'))] })
}

export function stackServer(machine: Machine, call: Call): Status {
  const fileCount = Number(call.args[0]?.startsWith('-') === false)
  // RedisInsight may listen beside it.
  machine.setup.place.published.splice(
    0,
    Infinity,
    ...machine.setup.place.published.filter(({ port }) => port !== 8001),
  )
  return machine.follow(
    [
      'redis-server',
      ...call.args.slice(0, fileCount),
      '--dir',
      '/var/lib/redis-stack',
      '--protected-mode',
      'no',
      '--daemonize',
      'no',
      ...call.args.slice(fileCount),
    ],
    call,
  )
}

/** grokzen/redis-cluster: a whole cluster in one container. */
export function allInOneEntrypoint(machine: Machine, call: Call): Status {
  if (call.args[0] !== 'redis-cluster') return machine.follow(call.args, call)
  const value = (name: string, otherwise: string): string => call.scope.list(name)?.[0] || otherwise
  const numbers = [
    value('INITIAL_PORT', '7000'),
    value('MASTERS', '3'),
    value('SLAVES_PER_MASTER', '1'),
    value('STANDALONE', '0').replace('true', '2').replace('false', '0'),
  ]
  const [first, primaries, replicasEach, standalones] = numbers.map(Number) as [number, number, number, number]
  if (Number.isNaN(first + primaries + replicasEach + standalones))
    return void machine.findings.addUnknown(machine.setup.name, 'INITIAL_PORT', numbers.join())
  if (value('SENTINEL', '') === 'true') machine.findings.add('unread-part', [machine.setup.name], 'SENTINEL')
  const count = primaries * (replicasEach + 1)
  const ports = counted(first, first + count + standalones - 1, 1)
  for (const [at, port] of ports.entries()) {
    machine.follow(
      [
        'redis-server',
        '--port',
        port,
        '--bind',
        value('BIND_ADDRESS', '0.0.0.0'),
        '--protected-mode',
        'no',
        '--dir',
        `/redis-data/${port}`,
        '--cluster-enabled',
        at < count ? 'yes' : 'no',
      ],
      { ...call, isBackground: true },
    )
  }
  machine.keepsRunning()
  const ip = call.args[1] ?? value('IP', machine.setup.place.ip)
  return machine.follow(
    [
      'redis-cli',
      '--cluster',
      'create',
      ...ports.slice(0, count).map((port) => `${ip}:${port}`),
      '--cluster-replicas',
      String(replicasEach),
      '--cluster-yes',
    ],
    { ...call, isBackground: true },
  )
}
