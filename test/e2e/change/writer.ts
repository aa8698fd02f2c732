import { setTimeout as delay } from 'node:timers/promises'
import type { Cluster } from 'ioredis'
import { clusterClient } from '../../tools/support/cluster-client.ts'
import { byTier } from '../../tools/support/tier.ts'

const KEYS = 3000
const PAUSE_MS = byTier(20, 5)

/** An application that writes all the time, and notes what went wrong. */
export class Writer {
  readonly failures: string[] = []
  writeCount = 0
  private readonly cluster: Cluster
  private isStopped = false
  private readonly ended: Promise<void>

  constructor(port: number) {
    this.cluster = clusterClient([{ host: '127.0.0.1', port }], {})
    this.cluster.on('error', () => undefined) // Lost connections. An operation that fails for it is noted.
    this.ended = this.write()
  }

  async fill(): Promise<void> {
    await Promise.all(Array.from({ length: KEYS }, (_, i) => this.cluster.set(`kept:${i}`, `value-${i}`)))
  }

  async missing(): Promise<number> {
    const values = await Promise.all(Array.from({ length: KEYS }, (_, i) => this.cluster.get(`kept:${i}`)))
    return values.filter((value, i) => value !== `value-${i}`).length
  }

  async stop(): Promise<void> {
    this.isStopped = true
    await this.ended
    this.cluster.disconnect()
  }

  private async write(): Promise<void> {
    while (!this.isStopped) {
      const [key, value] = [`busy:${this.writeCount % 500}`, String(this.writeCount++)]
      const wrote = await this.cluster
        .set(key, value)
        .then(() => this.cluster.get(key))
        .catch((error: unknown) => String(error))
      if (wrote !== value) this.failures.push(`${key}: ${wrote}`)
      await delay(PAUSE_MS)
    }
  }
}
