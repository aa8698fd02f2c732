import { accessSync, constants } from 'node:fs'
import { lookup } from 'node:dns/promises'
import { resolve } from 'node:path'
import type { Bytes } from '../shared/bytes.ts'
import type { Config } from './config/config.ts'
import { ConfigError, fatalConfigError } from './config/config-error.ts'
import { replicationPortOf } from './config/own-ports.ts'
import type { NodeServices } from './node-services.ts'
import { systemPath } from './ports/system-path.ts'
import { textFromBytes } from '../shared/text.ts'
import { LineError, openCore } from './sentinel/core/open-core.ts'
import type { NodeSettings } from './sentinel/core/state.ts'
import { SentinelRuntime } from './sentinel/runtime.ts'

/** The sentinel side of a node that already serves clients. */
export interface OpenedSentinel {
  readonly sentinel: SentinelRuntime
  /** Starts to watch. */
  begin(): Promise<void>
}

/**
 * Opens the sentinel side of a node from the `sentinel` lines of its configuration.
 * @throws ConfigError if a line can't be read, or if there is no configuration file to keep its state in
 */
export function openSentinelSide(node: NodeServices): OpenedSentinel {
  const { config, clock, random } = node
  checkConfigFile(config)
  const { core, effects } = openFromLines(node)
  const sentinel = new SentinelRuntime({
    core,
    clock,
    random,
    isExecutable: (path) => isExecutable(config, path),
    folder: () => config.get('dir'),
    pubsub: node.pubsub,
    dial: node.surroundings.dialler(node.tls.dialler('tls-replication')),
    lookup: async (hostname) => (await lookup(textFromBytes(hostname))).address,
    save: (settings) =>
      config.rewrite(node.disk, config.get('aclfile') === '' ? node.acl.lines() : [], { sentinel: settings }),
    log: (level, message) => node.log(level, message),
    crash: (reason) => node.crash(reason),
  })
  return { sentinel, begin: () => sentinel.begin(effects) }
}

function openFromLines({ config, clock, random }: NodeServices): ReturnType<typeof openCore> {
  try {
    return openCore(
      config.sentinelLines,
      settingsOf(config),
      { isExecutable: (path) => isExecutable(config, path) },
      { nowMs: clock.nowMs(), random },
    )
  } catch (error) {
    if (!(error instanceof LineError)) throw error
    throw fatalConfigError(error.message, (error as LineError<Config['sentinelLines'][number]>).line.place)
  }
}

function settingsOf(config: Config): NodeSettings {
  return { port: replicationPortOf(config), requirepass: config.get('requirepass') }
}

/** A sentinel that forgot its votes or the primary's address would do harm (sentinelCheckConfigFile). */
function checkConfigFile({ configFile }: Config): void {
  if (configFile === undefined) throw new ConfigError('Sentinel needs config file on disk to save state. Exiting...')
  if (!isAllowed(configFile, constants.W_OK))
    throw new ConfigError(`Sentinel config file ${configFile} is not writable. Exiting...`)
}

/** A relative path starts at `dir`. */
function isExecutable(config: Config, path: Bytes): boolean {
  return isAllowed(resolve(config.get('dir'), path), constants.X_OK)
}

function isAllowed(path: Bytes, mode: number): boolean {
  try {
    accessSync(systemPath(path), mode)
    return true
  } catch {
    return false
  }
}
