import type { Bytes } from '../../shared/bytes.ts'
import type { Client } from '../client/client.ts'
import type { Config } from '../config/config.ts'
import { quoted } from '../../shared/quoting/quoted.ts'
import { redacted } from './redaction.ts'

/** The clients that sent MONITOR. They are shown each command that runs. */
export class Monitors {
  private readonly clients = new Set<Client>()
  private readonly config: Config

  constructor(config: Config) {
    this.config = config
  }

  /** Check this before calling `feed`. Most of the time there are no monitors. */
  get isWatched(): boolean {
    return this.clients.size > 0
  }

  add(client: Client): void {
    client.isMonitor = true
    this.clients.add(client)
  }

  /** The client has left or sent RESET. */
  remove(client: Client): void {
    client.isMonitor = false
    this.clients.delete(client)
  }

  /**
   * Shows a command to every monitor, as `seconds.micros [db address] "arg" …`. The caller must leave out administrative commands and those
   * with the flag skip_monitor (call, replicationFeedMonitors).
   */
  feed(client: Client, args: readonly Bytes[]): void {
    const { nowMs } = client.context
    const time = `${Math.floor(nowMs / 1000)}.${String(Math.floor((nowMs % 1000) * 1000)).padStart(6, '0')}`
    const line = `${time} [${client.dbIndex} ${client.isScript ? 'lua' : client.address}] ${redacted(args, this.config).map(quoted).join(' ')}`
    for (const monitor of this.clients) {
      monitor.reply.simple(line)
      monitor.scheduleFlush()
    }
  }
}
