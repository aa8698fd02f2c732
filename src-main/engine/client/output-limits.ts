import type { Config } from '../config/config.ts'
import type { Clock } from '../ports/clock.ts'
import { type OutputLimit, outputLimitOf } from '../replication/output-limit.ts'
import type { Client } from './client.ts'

/** The hard limit where the configuration sets none, because all nodes of a sandbox share the memory of one process. */
const MAX_OUTPUT_BYTES = 2 * 1024 ** 3
/** Until a client has authenticated, hardly any output may wait for it (CVE-2025-21605). */
const UNAUTHENTICATED: ClassLimit = { hardBytes: 1024 * 1024, softBytes: 0, softSeconds: 0, leastBytes: 1024 * 1024 }

interface ClassLimit extends OutputLimit {
  /** Up to this size, no limit can be exceeded. */
  readonly leastBytes: number
}

/** How much output may wait for a client that doesn't read it, by class (`client-output-buffer-limit`, checkClientOutputBufferLimits). */
export class OutputLimits {
  private readonly clock: Clock
  private normal!: ClassLimit
  private subscribers!: ClassLimit

  constructor(config: Config, clock: Clock) {
    this.clock = clock
    this.read(config)
    config.onChange('client-output-buffer-limit', () => this.read(config))
  }

  /** The most output that may ever wait for a client. */
  hardBytes(client: Client): number {
    return this.limitOf(client).hardBytes
  }

  /** True if the client must be closed: it is over the hard limit, or over the soft one for too long. */
  isExceeded(client: Client, waitingBytes: number): boolean {
    const limit = this.limitOf(client)
    if (waitingBytes <= limit.leastBytes) {
      client.outputGuard.relax()
      return false
    }
    return client.outputGuard.isExceeded(waitingBytes, limit, this.clock.nowMs())
  }

  private limitOf(client: Client): ClassLimit {
    if (!client.isAuthenticated) return UNAUTHENTICATED
    return client.subscriptionCount > 0 ? this.subscribers : this.normal
  }

  private read(config: Config): void {
    const directive = config.get('client-output-buffer-limit')
    this.normal = limited(outputLimitOf(directive, 'normal'))
    this.subscribers = limited(outputLimitOf(directive, 'pubsub'))
  }
}

function limited(limit: OutputLimit): ClassLimit {
  const hardBytes = limit.hardBytes === 0 ? MAX_OUTPUT_BYTES : limit.hardBytes
  return { ...limit, hardBytes, leastBytes: limit.softBytes === 0 ? hardBytes : Math.min(hardBytes, limit.softBytes) }
}
