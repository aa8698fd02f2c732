import { setTimeout as delay } from 'node:timers/promises'
import type { Seeded } from '../../tools/fuzz/seeded.ts'
import { RawClient } from './raw-client.ts'

/** Appends 1, 2, 3 … to one list. After a timeout it closes, connects anew and goes on with the next number. The list shows what ran when. */
export class ImpatientWriter {
  readonly key: string
  /** The time of each acknowledgement, by number. */
  readonly acknowledged = new Map<number, number>()
  abandonedCount = 0
  private isStopped = false
  private readonly running: Promise<void>

  constructor(key: string, portOf: () => Promise<number>, random: Seeded) {
    this.key = key
    this.running = this.run(portOf, random)
  }

  stop(): Promise<void> {
    this.isStopped = true
    return this.running
  }

  /** @param lossFromMs the cluster itself may lose what was acknowledged between then and `lossUntilMs` */
  faultsIn(list: readonly number[], lossFromMs: number, lossUntilMs: number): string[] {
    const faults: string[] = []
    let latest = 0
    for (const value of list) {
      if (value <= latest) faults.push(`${this.key}: ${value} ran after the acknowledged ${latest}`)
      if (this.acknowledged.has(value)) latest = Math.max(latest, value)
    }
    const found = new Set(list)
    for (const [value, atMs] of this.acknowledged)
      if (!found.has(value) && (atMs < lossFromMs || atMs > lossUntilMs))
        faults.push(`${this.key}: the acknowledged ${value} is lost`)
    return faults
  }

  private async run(portOf: () => Promise<number>, random: Seeded): Promise<void> {
    const timeoutMs = random.pick([30, 120, 400, 1000])
    for (let value = 1; !this.isStopped; await delay(10)) {
      const client = new RawClient(await portOf())
      client.write('AUTH writer secret')
      for (let owed = 1, left = 1 + random.below(20); left > 0 && !this.isStopped; left--, owed = 0, value++) {
        const push = `RPUSH ${this.key} ${value}`
        const lines = random.below(4) === 0 ? ['MULTI', push, 'EXEC'] : [push]
        client.write(...lines)
        if (left === 1 && random.below(2) === 0) client.socket.end()
        const isDone = /^(:|\*1\r\n:)/.test((await client.read(owed + lines.length, timeoutMs)).at(-1)!)
        if (isDone) await delay(10, this.acknowledged.set(value, performance.now()))
        else [left, this.abandonedCount] = [0, this.abandonedCount + 1]
      }
      if (random.below(3) === 0 && !client.socket.connecting && !client.socket.writableEnded)
        client.socket.resetAndDestroy()
      else client.close()
    }
  }
}
