import { checkUserLine, loadUsers } from './acl/startup.ts'
import { contextOf } from './commands/context.ts'
import { infoText } from './commands/server/helpers/info/info-text.ts'
import { Config } from './config/config.ts'
import { crashReport } from './diagnostics/crash-report.ts'
import { type EmbeddedNode, type NodeOptions, StoppedWhileLoading } from './embedded-node.ts'
import { lockClusterConfig, openClusterSide } from './node-cluster.ts'
import { commandsOf } from './node-commands.ts'
import { runNodeCron } from './node-cron.ts'
import { listenAsConfigured } from './node-listening.ts'
import { type NodeLife, NodeParts } from './node-parts.ts'
import { followConfiguredPrimary, startsAsReplica } from './node-replication.ts'
import { openSentinelSide } from './node-sentinel.ts'
import type { NodeServices } from './node-services.ts'
import type { Cancel } from './ports/clock.ts'
import type { ConfigFiles } from './ports/config-files.ts'
import type { Unlock } from './ports/socket-lock.ts'
import { systemConfigFiles } from './ports/system-config-files.ts'
import type { DispatchTap } from './tap.ts'
import { bytesFromText } from '../shared/text.ts'
import { REDIS_VERSION, SERVER_VERSION } from './version.ts'

const CRON_PERIOD_MS = 100

/** Reads the configuration that redis-server's arguments ask for. @throws ConfigError */
export function readNodeConfig(argv: readonly string[], files: ConfigFiles = systemConfigFiles()): Config {
  return Config.parse(
    argv.map(bytesFromText),
    files,
    checkUserLine((config) => commandsOf(config).catalogue),
  )
}

/**
 * Starts one node: reads its configuration and nodes.conf, listens, loads its dataset, and serves clients.
 * @param config what `options.argv` asks for, if the caller has read it already
 * @throws ConfigError for an invalid configuration; the system's error (EADDRINUSE) if a port can't be opened; RdbLoadError, AofLoadError or
 * AofManifestError for damaged files; StoppedWhileLoading.
 */
export async function startNode(options: NodeOptions, config?: Config): Promise<EmbeddedNode> {
  const node = new Node(options, config ?? readNodeConfig(options.argv))
  try {
    await node.start()
  } catch (error) {
    await node.kill()
    throw error
  }
  return node
}

/** One node, from its start to its end. */
class Node implements EmbeddedNode, NodeLife {
  isDown = false
  private readonly options: NodeOptions
  private readonly parts: NodeParts
  private unlockClusterConfig: Unlock | undefined
  private cancelCron: Cancel | undefined

  constructor(options: NodeOptions, config: Config) {
    this.options = options
    this.parts = new NodeParts(options, config, this)
  }

  get port(): number {
    return this.parts.port
  }

  get busPort(): number | undefined {
    return this.parts.cluster?.core.config.busPort
  }

  get nodeId(): string | undefined {
    return this.parts.cluster?.core.myself.id
  }

  get services(): NodeServices {
    return this.parts
  }

  observe(tap: DispatchTap | undefined): void {
    this.parts.observe(tap)
  }

  async start(): Promise<void> {
    const { parts } = this
    const { appendOnlyFile, clientPause, config } = parts
    parts.log('notice', `Slotscope ${SERVER_VERSION} node, speaking as Redis ${REDIS_VERSION}, is starting`)
    if (config.withoutEffect.size > 0)
      parts.log(
        'warning',
        `These settings have no effect on this server: ${[...config.withoutEffect].sort().join(', ')}`,
      )
    loadUsers(parts)
    parts.tls.load()
    // Holds all commands until it is clear whether the dataset needs time to load. Small ones are there at once, and nobody then hears LOADING.
    clientPause.start('all', Infinity, 'start')
    await listenAsConfigured(parts.clientPort, config)
    const begin = config.isSentinel
      ? this.openSentinel()
      : config.boolean('cluster-enabled')
        ? await this.openCluster()
        : undefined
    if (this.isDown) throw new StoppedWhileLoading()
    // Logged only once connections are possible, because whoever waits for this line connects next (redisAsciiArt, after initServer).
    parts.log('notice', `Listening on port ${this.port}, PID: ${process.pid}`)
    if (config.integer('tls-port') !== 0) parts.log('notice', `Port ${config.get('tls-port')} speaks TLS`)
    parts.log('notice', 'Server initialized')
    this.options.onListening?.(this)
    if (!config.isSentinel) await this.loadDataset()
    await begin?.()
    followConfiguredPrimary(parts)
    config.onChange('aof-disable-auto-gc', () => appendOnlyFile.folder.removeHistory())
    config.onChange('appendonly', (value) => (value === 'yes' ? appendOnlyFile.start() : appendOnlyFile.stop()))
    this.cancelCron = parts.clock.setInterval(() => this.cron(), CRON_PERIOD_MS)
    clientPause.end('start')
    parts.log('notice', 'Ready to accept connections')
  }

  stop(): Promise<void> {
    return this.isDown
      ? Promise.resolve()
      : this.parts.orderlyShutdown.finish(this.parts.isLoading ? 'nosave' : 'default')
  }

  async end(): Promise<void> {
    await this.close(() => this.parts.cluster?.stop())
    this.options.onShutdown?.()
  }

  kill(): Promise<void> {
    return this.close(() => this.parts.cluster?.crash())
  }

  crash(reason: string, stack = new Error(reason).stack ?? ''): void {
    if (this.isDown) return
    const { parts } = this
    parts.log(
      'warning',
      crashReport({ reason, stack, info: infoText(contextOf(parts.clientWithoutPeer()), ['everything']) }),
    )
    void this.kill()
    this.options.onCrash?.(reason)
  }

  /** Opens the cluster side. Returns the function that lets the node act on its own; call it once the dataset is loaded. */
  private async openCluster(): Promise<() => void> {
    const { parts } = this
    this.unlockClusterConfig = await lockClusterConfig(parts.config)
    const { cluster, begin } = await openClusterSide({
      node: parts,
      onFatal: (reason) => this.crash(reason),
      onEvent: (event) => this.options.onClusterEvent?.(event),
    })
    parts.enterCluster(cluster)
    return begin
  }

  /** Returns the function that lets the sentinel watch. */
  private openSentinel(): () => Promise<void> {
    const { sentinel, begin } = openSentinelSide(this.parts)
    this.parts.sentinel = sentinel
    return begin
  }

  private async loadDataset(): Promise<void> {
    const { clientPause, startupLoad } = this.parts
    const role = { isReplica: startsAsReplica(this.parts) }
    this.parts.replication.recallFlaw(role)
    const load = startupLoad.run(role)
    if (startupLoad.isRunning) clientPause.end('start')
    if (!(await load)) throw new StoppedWhileLoading()
  }

  private cron(): void {
    if (this.parts.debugSwitches.isCronPaused) return
    runNodeCron(this.parts)
    this.parts.orderlyShutdown.tick()
  }

  private async close(closeCluster: () => void): Promise<void> {
    if (this.isDown) return
    this.isDown = true
    const { parts } = this
    this.cancelCron?.()
    parts.scripting.close()
    parts.clientPause.close()
    parts.blockedClients.close()
    closeCluster()
    parts.sentinel?.stop()
    parts.persistence.close()
    parts.appendOnlyFile.close()
    parts.migrationTargets.close()
    parts.slotMigrations.close()
    parts.replication.close()
    this.unlockClusterConfig?.()
    await parts.clientPort.close()
  }
}
