import type { Command } from 'commander'
import { formatAddress, type NodeAddress } from '../shared/address.ts'
import { argumentText } from '../client/commands/command-text.ts'
import { readTlsSettings } from '../client/transport/tls-files.ts'
import { storyOf } from '../trace/hop-story.ts'
import type { UnnumberedTrace } from '../client/router/trace-log.ts'
import { MIN_CLIENT_MEMORY_MB, MEMORY_MB } from '../proxy/client/memory-limits.ts'
import type { ProxyLogin } from '../proxy/gate.ts'
import { type ListenTls, ProxyRefusal } from '../proxy/listener.ts'
import { ClusterProxy } from '../proxy/proxy.ts'
import { reportLines } from '../proxy/report/report-text.ts'
import { quietProgram, runProgram } from './arguments.ts'
import { addressOperand, type ClusterOptions, clusterTarget, withClusterOptions } from './cluster-target.ts'
import { earlyCollection } from './early-collection.ts'
import type { CliIo } from './io.ts'
import { tellFailure } from './target-options.ts'
import { untilSignalled } from './until-signalled.ts'
import { wholeNumber } from './whole-number.ts'
import { keepYoungGenerationSmall } from './heap-growth.ts'

interface Options extends ClusterOptions {
  readonly port: number
  readonly single?: boolean
  readonly parallelPipelines?: boolean
  readonly bind: string
  readonly announce?: string
  readonly lendLogin?: boolean
  readonly listenUser?: string
  readonly listenPass?: string
  readonly listenCert?: string
  readonly listenKey?: string
  readonly listenCacert?: string
  readonly maxMemoryMb: number
  readonly maxClientMemoryMb?: number
  readonly trace?: boolean
  readonly traceAll?: boolean
}

/** `slotscope proxy`: runs until it is interrupted, and then prints its report. */
export async function proxyCommand(argv: string[], io: CliIo): Promise<number> {
  let exitCode = 0
  const program = quietProgram('slotscope proxy', io)
    .description(
      'Lets applications reach a cluster through one local port. Clients that know clusters are recorded; with --single, the others are routed. Ctrl-C ends it and prints a report.',
    )
    .argument('[host:port]', 'any node of the cluster', addressOperand)
    .requiredOption(
      '--port <port>',
      'the local port; while recording, the nodes get the next free ones',
      wholeNumber(0, 65535),
    )
    .option('--single', 'look like one server without cluster mode')
    .option(
      '--parallel-pipelines',
      "with --single: send a pipeline's writes to several nodes at once, in order only for each key",
    )
    .option('--trace', 'print the hops of each command that was redirected or failed')
    .option('--trace-all', 'print the hops of every command')
    .option('--json', 'print JSON lines')
    .option(
      '--max-memory-mb <mb>',
      'for all clients together; over it, those that hold the most are disconnected',
      wholeNumber(MEMORY_MB.least, MEMORY_MB.most),
      MEMORY_MB.usual,
    )
    .option(
      '--max-client-memory-mb <mb>',
      'for one client (default: half of that); a value needs three times its size',
      wholeNumber(MIN_CLIENT_MEMORY_MB, MEMORY_MB.most),
    )
    .option('--bind <host>', 'the address to listen on', '127.0.0.1')
    .option('--announce <host>', 'the host that recorded clients are told, if not the one they connected to')
    .option('--lend-login', "let applications act as the proxy's user, instead of logging in to the cluster themselves")
    .option('--listen-user <name>', 'the user name that they must give the proxy for that')
    .option('--listen-pass <password>', 'the password that they must give it; SLOTSCOPE_PROXY_PASSWORD is safer')
    .option('--listen-cert <file>', 'speak TLS to applications with this certificate, PEM')
    .option('--listen-key <file>', 'its private key, PEM')
    .option('--listen-cacert <file>', 'ask applications for a certificate that this CA has signed')
  withClusterOptions(program).action(async (seed: NodeAddress | undefined, options: Options) => {
    exitCode = await serve(program, seed, options, io).catch((error: unknown) =>
      error instanceof ProxyRefusal ? refuse(error, io) : tellFailure(error, io),
    )
  })
  return runProgram(program, argv, () => exitCode)
}

async function serve(program: Command, seed: NodeAddress | undefined, options: Options, io: CliIo): Promise<number> {
  const place = { host: options.bind, port: options.port, tls: listenTls(program, options) }
  const login = loginOf(program, options, io)
  if (options.parallelPipelines === true && options.single !== true)
    return program.error('error: --parallel-pipelines needs --single')
  const { maxMemoryMb, maxClientMemoryMb } = options
  if ((maxClientMemoryMb ?? 0) > maxMemoryMb)
    return program.error(`error: --max-client-memory-mb is more than the ${maxMemoryMb} of --max-memory-mb`)
  const onDisconnected = (client: string, reason: string): void =>
    void io.stderr.write(`Disconnected ${client}: ${reason}.\n`)
  const target = await clusterTarget(program, seed, options, io)
  keepYoungGenerationSmall()
  const onMemoryPressure = earlyCollection((maxMemoryMb * 1024 ** 2) / 10)
  const { signalled, cancel } = untilSignalled()
  try {
    if ((target.db ?? 0) !== 0)
      throw new ProxyRefusal(
        `This connection is saved with database ${target.db}, but applications would begin in database 0. Save one without a database, and let them select theirs.`,
      )
    const proxy = await ClusterProxy.start({
      ...target,
      place,
      login,
      maxMemoryMb,
      maxClientMemoryMb,
      onMemoryPressure,
      onDisconnected,
      hasParallelPipelines: options.parallelPipelines,
      mode: options.single === true ? 'single' : 'recording',
      announcedHost: options.announce,
      onTrace: tracePrinter(options, io),
    })
    io.stdout.write(
      options.json === true
        ? `${JSON.stringify({ host: place.host, port: proxy.port, nodePorts: proxy.nodePorts })}\n`
        : readyText(proxy, options),
    )
    await signalled
    await proxy.stop()
    const { report } = proxy.recorder
    io.stdout.write(options.json === true ? `${JSON.stringify({ report })}\n` : `\n${reportLines(report).join('\n')}\n`)
    return 0
  } finally {
    cancel()
    target.path.close()
  }
}

function listenTls(program: Command, { listenCert, listenKey, listenCacert }: Options): ListenTls | undefined {
  if (listenCert === undefined && listenKey === undefined && listenCacert === undefined) return undefined
  if (listenCert === undefined || listenKey === undefined)
    return program.error('error: TLS toward applications needs both --listen-cert and --listen-key')
  const { cert, key, ca } = readTlsSettings({ certFile: listenCert, keyFile: listenKey, caFile: listenCacert })
  return { cert: cert!, key: key!, ca }
}

function loginOf(program: Command, { lendLogin, listenUser, listenPass }: Options, io: CliIo): ProxyLogin {
  const password = listenPass ?? (io.env['SLOTSCOPE_PROXY_PASSWORD'] || undefined)
  if (listenUser !== undefined && password === undefined)
    return program.error('error: --listen-user needs a password: give --listen-pass or SLOTSCOPE_PROXY_PASSWORD')
  return lendLogin === true || password !== undefined
    ? { kind: 'lent', username: listenUser, password }
    : { kind: 'own' }
}

function tracePrinter({ trace, traceAll, json }: Options, io: CliIo): ((trace: UnnumberedTrace) => void) | undefined {
  if (trace !== true && traceAll !== true) return undefined
  let lastId = 0
  return (unnumbered) => {
    const numbered = { id: ++lastId, ...unnumbered }
    if (traceAll === true || numbered.hops.length > 1 || numbered.outcome !== 'reply')
      io.stdout.write(`${json === true ? JSON.stringify(numbered) : storyOf(numbered).join('\n')}\n`)
  }
}

function readyText({ port, nodePorts }: ClusterProxy, { single, bind }: Options): string {
  const what = single === true ? 'Point a client that knows no clusters at it' : 'Point a cluster client at it'
  return [
    `Proxy ready at ${bind}:${port}. ${what}; Ctrl-C ends it and prints the report.`,
    ...nodePorts.map(({ node, port: own }) => `  ${bind}:${own} -> ${argumentText(formatAddress(node))}`),
    '',
  ].join('\n')
}

function refuse({ message }: ProxyRefusal, io: CliIo): number {
  io.stderr.write(`${message}\n`)
  return 1
}
