import type { Socket } from 'node:net'
import type { Bytes } from '../../shared/bytes.ts'
import type { LogLevel } from '../log.ts'
import type { Cancel, Clock } from '../ports/clock.ts'
import type { Random } from '../ports/random.ts'
import type { PubSub } from '../pubsub/pubsub.ts'
import { SentinelConnections } from './connections.ts'
import type { CommandReply, SentinelCommand } from './core/commands.ts'
import type { SentinelCore } from './core/core.ts'
import type { SentinelEffect } from './core/effects.ts'
import type { SentinelInput } from './core/inputs.ts'
import type { SavedSetting } from './core/saved-settings.ts'
import { nextTickMs } from './core/tick.ts'
import { ScriptRunner } from './script-runner.ts'

export interface SentinelRuntimeOptions {
  readonly core: SentinelCore
  readonly clock: Clock
  readonly random: Random
  /** Where clients subscribe to events. */
  readonly pubsub: PubSub
  readonly dial: (host: Bytes, port: number) => Socket
  /** The IP of a host name; rejects if there is none. */
  readonly lookup: (hostname: Bytes) => Promise<string>
  /** Writes the configuration file. Throws if it can't be written. */
  readonly save: (settings: readonly SavedSetting[]) => void
  readonly isExecutable: (path: Bytes) => boolean
  /** The working folder, in which scripts run. */
  readonly folder: () => Bytes
  readonly log: (level: LogLevel, message: Bytes) => void
  /** SENTINEL SIMULATE-FAILURE ends the node like this. */
  readonly crash: (reason: string) => void
}

const NOT_SAVED: CommandReply = { kind: 'error', message: 'Failed to save config file. Check server logs.' }

/** Runs the core of a sentinel with a real clock, real sockets, a real file and real scripts. */
export class SentinelRuntime {
  readonly core: SentinelCore
  private readonly options: SentinelRuntimeOptions
  private readonly connections: SentinelConnections
  private readonly scripts: ScriptRunner
  private cancelTick: Cancel | undefined
  private isStopped = false

  constructor(options: SentinelRuntimeOptions) {
    this.options = options
    this.core = options.core
    this.connections = new SentinelConnections({
      dial: options.dial,
      connected: (connectionId, localIp) => void this.step({ kind: 'connected', connectionId, localIp }),
      disconnected: (connectionId) => void this.step({ kind: 'disconnected', connectionId }),
      reply: (connectionId, reply) => void this.step({ kind: 'reply', connectionId, reply }),
      resolved: (hostname, ip) => void this.step({ kind: 'name-resolved', hostname, ip }),
    })
    this.scripts = new ScriptRunner(options.folder, (event) => {
      if (event.kind === 'started') this.step({ kind: 'script-started', scriptId: event.scriptId, pid: event.pid })
      else this.step({ kind: 'script-ended', scriptId: event.scriptId, exitCode: event.exitCode, signal: event.signal })
    })
  }

  /** Says what is watched, and starts to watch, once the host names of the configuration are resolved. */
  async begin(first: readonly SentinelEffect[]): Promise<void> {
    await Promise.all(first.flatMap((effect) => (effect.kind === 'resolve' ? [this.resolve(effect.hostname)] : [])))
    if (this.isStopped) return
    this.step({ kind: 'begin' })
    this.scheduleTick()
  }

  /** Closes all connections. Scripts that run go on. */
  stop(): void {
    this.isStopped = true
    this.cancelTick?.()
    this.connections.closeAll()
    this.scripts.close()
  }

  get nowMs(): number {
    return this.options.clock.nowMs()
  }

  /** Carries out a command. If its outcome could not be saved, that is the answer. */
  command(command: SentinelCommand): CommandReply {
    const { reply, isSaved } = this.step({ kind: 'command', command })
    return reply?.kind === 'ok' && !isSaved ? NOT_SAVED : reply!
  }

  step(input: SentinelInput): { readonly reply: CommandReply | undefined; readonly isSaved: boolean } {
    if (this.isStopped) return { reply: { kind: 'error', message: 'This sentinel is stopping' }, isSaved: true }
    const { effects, reply } = this.core.step(input, { nowMs: this.nowMs, random: this.options.random })
    return { reply, isSaved: this.carryOut(effects) }
  }

  isExecutable(path: Bytes): boolean {
    return this.options.isExecutable(path)
  }

  /** Finds the IP of a host name and tells the core. @returns whether there is one */
  async resolve(hostname: Bytes): Promise<boolean> {
    const ip = await this.options.lookup(hostname).catch(() => undefined)
    if (ip !== undefined) this.step({ kind: 'name-resolved', hostname, ip })
    else this.options.log('warning', `Failed to resolve hostname '${hostname}'`)
    return ip !== undefined
  }

  private scheduleTick(): void {
    this.cancelTick = this.options.clock.setTimeout(() => {
      this.step({ kind: 'tick' })
      if (!this.isStopped) this.scheduleTick()
    }, nextTickMs(this.options.random))
  }

  /** @returns false if something had to be saved and could not be */
  private carryOut(effects: readonly SentinelEffect[]): boolean {
    let isSaved = true
    for (const effect of effects) {
      if (effect.kind === 'persist') isSaved = this.save(effect.settings)
      else this.execute(effect)
    }
    return isSaved
  }

  private execute(effect: Exclude<SentinelEffect, { kind: 'persist' }>): void {
    const { options, connections, scripts } = this
    switch (effect.kind) {
      case 'dial':
        return connections.dial(effect.connectionId, effect.host, effect.port)
      case 'send':
        return connections.send(effect.connectionId, effect.args)
      case 'close':
        return connections.close(effect.connectionId)
      case 'resolve':
        return void this.resolve(effect.hostname)
      case 'run-script':
        return scripts.run(effect.scriptId, effect.path, effect.args)
      case 'kill-script':
        return scripts.kill(effect.scriptId)
      case 'log':
        return options.log(
          effect.level,
          effect.atMs === undefined ? effect.message : `${effect.message} ${localTime(effect.atMs)}`,
        )
      case 'event':
        options.log(effect.level, `${effect.type} ${effect.text}`)
        if (effect.level !== 'debug') options.pubsub.publish('channel', effect.type, effect.text)
        return
      case 'crash':
        return options.crash('SENTINEL simulate-failure')
    }
  }

  private save(settings: readonly SavedSetting[]): boolean {
    const { log, save } = this.options
    try {
      save(settings)
    } catch (error) {
      log(
        'warning',
        `WARNING: Sentinel was not able to save the new configuration on disk!!!: ${error instanceof Error ? error.message : String(error)}`,
      )
      return false
    }
    log('notice', 'Sentinel new configuration saved on disk')
    return true
  }
}

/** As C's `ctime` writes it: `Mon Dec 21 16:43:47 2026`. */
function localTime(atMs: number): string {
  const [day, month, date, year, time] = new Date(atMs).toString().split(' ')
  return `${day} ${month} ${date} ${time} ${year}`
}
