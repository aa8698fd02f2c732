import { Redis } from 'ioredis'
import { Seeded } from '../../../tools/fuzz/seeded.ts'

const LANES = 4
const KEYS = 400

/** An application that never stops writing, expiring and deleting, and follows its sentinels. */
export class BusyWriter {
  ackCount = 0
  /** The longest time in which no write was acknowledged. */
  longestPauseMs = 0
  /** The last number that each lane has written under `ack:LANE`, and was told that it is there. */
  readonly acknowledged = new Map<string, number>()
  /** Why the server takes no more writes. */
  refusal: string | undefined
  private readonly client: Redis
  private readonly random: Seeded
  private readonly ended: Promise<void[]>
  private lastAckAt = performance.now()
  private isStopped = false

  constructor(sentinelPorts: readonly number[], seed: number) {
    this.random = new Seeded(seed)
    this.client = new Redis({
      sentinels: sentinelPorts.map((port) => ({ host: '127.0.0.1', port })),
      name: 'mymaster',
      maxRetriesPerRequest: 50,
      sentinelRetryStrategy: () => 50,
      retryStrategy: () => 50,
      enableReadyCheck: false,
    })
    this.client.on('error', () => undefined) // It connects again.
    this.ended = Promise.all(Array.from({ length: LANES }, (_, lane) => this.write(`ack:${lane}`)))
  }

  /** Forgets the pauses there were up to now. */
  measureAnew(): void {
    this.longestPauseMs = 0
    this.lastAckAt = performance.now()
  }

  async stop(): Promise<void> {
    this.isStopped = true
    await this.ended
    this.client.disconnect()
  }

  private async write(counter: string): Promise<void> {
    for (let count = 1; !this.isStopped; count++) {
      try {
        await this.client.set(counter, count)
        this.acknowledged.set(counter, count)
        this.acknowledge()
        await this.change()
        this.acknowledge()
        // Some thousand writes a second, and time for others on this machine.
        await new Promise((resolve) => setTimeout(resolve, 1))
      } catch (error) {
        if (!String(error).includes('NOREPLICAS')) continue
        this.refusal ??= String(error)
        await new Promise((resolve) => setTimeout(resolve, 20))
      }
    }
  }

  private acknowledge(): void {
    const now = performance.now()
    this.longestPauseMs = Math.max(this.longestPauseMs, now - this.lastAckAt)
    this.lastAckAt = now
    this.ackCount++
  }

  private async change(): Promise<unknown> {
    const { client, random } = this
    const n = random.below(KEYS)
    switch (random.below(12)) {
      case 0:
        return client.del(`text:${n}`, `list:${n}`)
      case 1:
        return client.set(`text:${n}`, random.hex(20), 'PX', 100 + random.below(60_000))
      case 2:
        return client.pexpire(`hash:${n}`, 50 + random.below(90_000))
      case 3:
        return client.persist(`text:${n}`)
      case 4:
        return client.hset(`hash:${n}`, `field-${random.below(5)}`, random.hex(10))
      case 5:
        return client.rpush(`list:${n}`, random.hex(10))
      case 6:
        return client.lpop(`list:${n}`)
      case 7:
        return client
          .multi()
          .set(`text:${n}`, 'in a transaction')
          .rename(`text:${n}`, `text:${random.below(KEYS)}`)
          .exec()
      case 8:
        return client.eval(
          "redis.call('incr', KEYS[1]) return redis.call('zadd', KEYS[2], ARGV[1], ARGV[2])",
          2,
          `count:${n}`,
          `sorted:${n}`,
          n,
          random.hex(4),
        )
      case 9:
        return client.xadd(`events:${n % 5}`, 'MAXLEN', 50, '*', 'n', n)
      case 10:
        return client.xgroup('CREATE', `events:${n % 5}`, 'workers', '0', 'MKSTREAM').catch(refuseOther(/BUSYGROUP/))
      default:
        return client
          .xreadgroup('GROUP', 'workers', `worker-${n % 3}`, 'COUNT', 1, 'STREAMS', `events:${n % 5}`, '>')
          .catch(refuseOther(/NOGROUP/))
    }
  }
}

/** What the server may answer when keys come and go. */
function refuseOther(expected: RegExp): (error: unknown) => void {
  return (error) => {
    if (!expected.test(String(error))) throw error
  }
}
