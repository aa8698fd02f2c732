import { appendFileSync } from 'node:fs'
import type { Bytes } from '../shared/bytes.ts'
import { ConfigError } from '../engine/config/config-error.ts'
import type { Config } from '../engine/config/config.ts'
import { mainPortOf } from '../engine/config/own-ports.ts'
import { logLine, type LogLevel } from '../engine/log.ts'
import { type EmbeddedNode, StoppedWhileLoading } from '../engine/embedded-node.ts'
import { readNodeConfig, startNode } from '../engine/node.ts'
import { systemConfigFiles } from '../engine/ports/system-config-files.ts'
import { systemPath } from '../engine/ports/system-path.ts'
import { bytesFromText } from '../shared/text.ts'
import { VERSION_LINE } from '../engine/version.ts'
import type { CliIo } from './io.ts'
import { reportToStarter, startDaemon, takeDaemonOrder } from './daemon.ts'
import { writePidFile } from './node-pid-file.ts'
import { Supervisor } from './node-supervisor.ts'
import { keepYoungGenerationSmall } from './heap-growth.ts'

const USAGE = `Usage: slotscope node [/path/to/redis.conf] [options] [-]
       slotscope node --port 7777 --cluster-enabled yes
       slotscope node /path/to/sentinel.conf --sentinel
       slotscope node -v | --version | -h | --help

Runs one embedded node, with the arguments and configuration files of redis-server.
Every directive of redis.conf can be given as --name value; "-" reads more of them from standard input.

Options that are often needed:
  --port PORT               port for plain connections; 0 for none (default: 6379)
  --bind ADDRESS            addresses to listen on (default: this machine only)
  --dir FOLDER              where its files are
  --requirepass PASSWORD    password of the default user
  --aclfile FILE            users and their rules
  --appendonly yes|no       write down every change
  --cluster-enabled yes|no  be a node of a cluster
  --replicaof ADDRESS       copy from this primary, given as host and port
  --sentinel                be a sentinel
  --tls-port PORT           port for connections with TLS
  --tls-cert-file FILE      its certificate
  --tls-key-file FILE       the key of its certificate
  --tls-ca-cert-file FILE   who signs the certificates of clients and other nodes
  --tls-auth-clients WHEN   whether clients need a certificate: yes, no or optional (default: yes)
  --tls-cluster yes|no      TLS on the cluster bus and for MIGRATE
  --tls-replication yes|no  TLS to its primary
  --daemonize yes|no        run in the background
  --pidfile FILE            where to write the id of its process
  --logfile FILE            where to write the log (default: standard output)
  --supervised MANAGER      whom to tell when it is ready: systemd, upstart, auto or no
`

/**
 * `slotscope node`: runs one node in this process until SIGINT, SIGTERM or SHUTDOWN, or starts it in the background.
 * Exit codes are redis-server's: 0 after a clean stop, 1 if the node cannot start (the reason goes to stderr).
 */
export async function nodeCommand(argv: string[], io: CliIo): Promise<number> {
  if (argv[0] === '-v' || argv[0] === '--version') {
    io.stdout.write(`${VERSION_LINE}\n`)
    return 0
  }
  if (argv[0] === '-h' || argv[0] === '--help') {
    io.stdout.write(USAGE)
    return 0
  }
  const order = await takeDaemonOrder<DaemonOrder>()
  const isDaemon = order !== undefined
  const given = order?.argv ?? argv
  try {
    const files = systemConfigFiles()
    let stdin = order?.stdin
    const config = readNodeConfig(given, { ...files, stdin: () => (stdin ??= files.stdin()) })
    const supervisor = new Supervisor(config.get('supervised'), io.env)
    // A service manager watches the process that it has started, so that one must stay.
    if (config.boolean('daemonize') && supervisor.name === undefined && !isDaemon)
      return await startDaemon(
        ['node', `:${mainPortOf(config)}`],
        { argv, stdin: stdin ?? '' } satisfies DaemonOrder,
        io,
      )
    return await runNode({ argv: given, config, supervisor, isDaemon }, io).finally(() => supervisor.told)
  } catch (error) {
    io.stderr.write(`${startFailure(error)}\n`)
    if (isDaemon) await reportToStarter({ failure: startFailure(error) })
    return 1
  }
}

interface DaemonOrder {
  readonly argv: readonly string[]
  /** The configuration that came from standard input. */
  readonly stdin: Bytes
}

interface NodeRun {
  readonly argv: readonly string[]
  readonly config: Config
  readonly supervisor: Supervisor
  readonly isDaemon: boolean
}

/** Resolves with the exit code when the node has ended. Rejects if it cannot start. */
async function runNode({ argv, config, supervisor, isDaemon }: NodeRun, io: CliIo): Promise<number> {
  outliveTerminal(io)
  const log = logger(io, config.isSentinel)
  const ended = Promise.withResolvers<number>()
  const onListening = (node: EmbeddedNode): void => {
    log.node = node
    keepYoungGenerationSmall()
    stopOnSignals(node)
    reportCrashes(node)
    const removePidFile = writePidFile(node.services, isDaemon)
    if (removePidFile !== undefined) process.once('exit', removePidFile)
    supervisor.loading((level, message) => node.services.log(level, message))
    if (isDaemon) void reportToStarter({})
  }
  const events = {
    onListening,
    onStopping: () => supervisor.stopping(),
    onCrash: () => ended.resolve(1),
    onShutdown: () => ended.resolve(0),
  }
  startNode({ argv, log: log.write, supervisor: supervisor.name, ...events }, config).then(
    () => supervisor.ready(),
    (error: unknown) => {
      // It was asked to stop, and onShutdown tells of the end.
      if (error instanceof StoppedWhileLoading) return
      // Once a daemon has listened, only its log can tell why it ended.
      if (isDaemon) log.node?.services.log('warning', bytesFromText(startFailure(error)))
      ended.reject(error)
    },
  )
  return ended.promise
}

interface Logger {
  node: EmbeddedNode | undefined
  write(level: LogLevel, message: Bytes, logfile?: Bytes): void
}

/** Writes log lines in Redis's format to standard output, or to `logfile` once that is configured. */
function logger(io: CliIo, isSentinel: boolean): Logger {
  return {
    node: undefined,
    write(level, message, logfile = '') {
      const role = isSentinel ? 'X' : this.node?.services.replication.role === 'replica' ? 'S' : 'M'
      const line = Buffer.from(logLine({ pid: process.pid, role, atMs: Date.now(), level, message }), 'latin1')
      if (logfile === '') io.stdout.write(line)
      else appendFileSync(systemPath(logfile), line)
    },
  }
}

function startFailure(error: unknown): string {
  if (error instanceof ConfigError) return error.message
  return `slotscope node: ${error instanceof Error ? error.message : String(error)}`
}

/** Like redis-server, a node in the background keeps running when its terminal closes, even though its log output is lost then. */
function outliveTerminal({ stdout, stderr }: CliIo): void {
  process.on('SIGHUP', () => undefined)
  for (const stream of [stdout, stderr]) stream.on('error', () => undefined)
}

/** Like redis-server (sigShutdownHandler): a signal starts a clean shutdown, and a second SIGINT ends the process without waiting for it. */
function stopOnSignals(node: EmbeddedNode): void {
  let isInterrupted = false
  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    process.on(signal, () => {
      if (signal === 'SIGINT' && isInterrupted && node.services.orderlyShutdown.isAsked) insist(node)
      isInterrupted ||= signal === 'SIGINT'
      node.services.log(
        'warning',
        node.services.isLoading
          ? 'Received shutdown signal during loading, scheduling shutdown.'
          : `Received ${signal} scheduling shutdown...`,
      )
      node.services.orderlyShutdown.startBySignal(signal)
    })
  }
}

function insist(node: EmbeddedNode): never {
  node.services.log('warning', 'You insist... exiting now.')
  // kill() deletes unfinished snapshot files before its first await, so there is no need to wait for it.
  void node.kill()
  process.exit(1)
}

/** Writes uncaught errors to the log and ends the process. SIGABRT does the same, which shows where the process was. */
function reportCrashes(node: EmbeddedNode): void {
  process.on('SIGABRT', () => crash(node, 'crashed by signal: SIGABRT', new Error('SIGABRT')))
  process.on('uncaughtException', (error) => crash(node, error.message, error))
}

function crash(node: EmbeddedNode, reason: string, error: Error): void {
  node.services.crash(reason, error.stack)
  process.exit(1)
}
