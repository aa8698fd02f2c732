import { type Cluster, Redis } from 'ioredis'
import { Seeded } from '../fuzz/seeded.ts'
import { clusterClient } from '../support/cluster-client.ts'
import { keyId } from '../support/people-data/compare-keys.ts'
import { keyState, type KeyState, type Reply } from '../support/people-data/key-state.ts'
import { tagOfSlot } from '../support/people-data/slot-tags.ts'

const KEYS = 120
/** Without pauses the writers of a few runs take all the processor that there is. */
const TURNS_IN_BURST = 4
const PAUSE_MS = 20
const RETRY_MS = 50
/** For how long a command may fail, once nobody disturbs the cluster any more. */
const RETRY_TIMEOUT_MS = 30_000
/** Around its end a key may be there or not. */
const EXPIRY_TOLERANCE_MS = 1000

interface Written {
  readonly type: 'string' | 'hash'
  readonly value: string
  readonly expiresAtMs: number | undefined
}

/**
 * A client that creates, changes, expires and deletes keys of its own, one command after the other, and knows what each must be.
 * All it sends may be sent twice: what failed on the way is done again until it has succeeded, so that never anything is in doubt.
 */
export class Writer {
  readonly complaints: string[] = []
  private readonly client: Cluster | Redis
  private readonly random: Seeded
  private readonly index: number
  private readonly slots: readonly number[]
  private readonly written = new Map<string, Written>()
  private running: Promise<void> | undefined
  private stopsAtMs = Infinity
  private turns = 0

  /** @param ports of a cluster's nodes, or the one of a standalone server */
  constructor(ports: readonly number[] | number, index: number, seed: number, slots: readonly number[]) {
    this.client =
      typeof ports === 'number'
        ? new Redis(ports, '127.0.0.1')
        : clusterClient(
            ports.map((port) => ({ host: '127.0.0.1', port })),
            {
              redisOptions: { maxRetriesPerRequest: 3 },
              slotsRefreshTimeout: 5000,
              clusterRetryStrategy: () => RETRY_MS,
            },
          )
    this.client.on('error', () => undefined) // A node that is away is tried again; what a command says counts.
    this.random = new Seeded(seed + index)
    this.index = index
    this.slots = slots
  }

  start(): void {
    this.running = this.run()
  }

  /** Ends after what is under way. @returns how many things it did */
  async stop(): Promise<number> {
    this.stopsAtMs = Date.now()
    await this.running
    this.client.disconnect()
    return this.turns
  }

  /** What must be there of its keys. */
  expected(): Map<string, KeyState> {
    return new Map(
      [...this.written].map(([name, { type, value, expiresAtMs }]) => [
        keyId(Buffer.from(name)),
        keyState(type, type === 'string' ? Buffer.from(value) : hashReply(value), expiresAtMs),
      ]),
    )
  }

  /** Whether a text begins with the quoted name of one of its keys. */
  isNamedIn(text: string): boolean {
    return text.startsWith(`"writer:${this.index}:`)
  }

  private async run(): Promise<void> {
    while (Date.now() < this.stopsAtMs) {
      this.turns++
      await this.turn(this.random.below(KEYS))
      if (this.turns % TURNS_IN_BURST === 0) await new Promise((resolve) => setTimeout(resolve, PAUSE_MS))
    }
  }

  private async turn(i: number): Promise<void> {
    const name = `writer:${this.index}:{${tagOfSlot(this.slots[(i * 7) % this.slots.length]!)}}:${i}`
    const value = `value-${this.turns}`
    const type = i % 3 === 0 ? 'hash' : 'string'
    const choice = this.random.below(10)
    const expiresAtMs = Date.now() + 2000 + this.random.below(this.random.below(2) === 0 ? 5000 : 200_000)
    if (choice < 2) await this.delete(name)
    else if (choice < 4) await this.expire(name, expiresAtMs)
    else if (type === 'hash')
      await this.change(name, ['HSET', name, 'value', value], (before) => ({
        type,
        value,
        expiresAtMs: before?.expiresAtMs,
      }))
    else if (choice < 7)
      await this.change(name, ['SET', name, value, 'PXAT', expiresAtMs], () => ({ type, value, expiresAtMs }))
    else await this.change(name, ['SET', name, value], () => ({ type, value, expiresAtMs: undefined }))
    await this.lookAt(name, type)
  }

  private async delete(name: string): Promise<void> {
    if ((await this.send('DEL', name)) !== undefined) this.written.delete(name)
  }

  /** Only while it surely lives: whether a key that is just ending got a longer life could not be told. */
  private async expire(name: string, expiresAtMs: number): Promise<void> {
    const before = this.living(name)
    if (before !== undefined && before !== 'ending')
      await this.change(name, ['PEXPIREAT', name, expiresAtMs], () => ({ ...before, expiresAtMs }))
  }

  private async change(
    name: string,
    command: readonly (string | number)[],
    after: (before: Written | undefined) => Written,
  ): Promise<void> {
    const before = this.living(name)
    if (before === 'ending') return
    if ((await this.send(...command)) === undefined) return
    if (
      before?.expiresAtMs !== undefined &&
      command[0] !== 'SET' &&
      before.expiresAtMs < Date.now() + EXPIRY_TOLERANCE_MS
    ) {
      // It took so long that the key may have ended before: a clean end is made.
      await this.delete(name)
      return
    }
    this.written.set(name, after(before))
  }

  private async lookAt(name: string, type: Written['type']): Promise<void> {
    const before = this.living(name)
    if (before === 'ending') return
    const reply = await this.send(type === 'hash' ? 'HGET' : 'GET', name, ...(type === 'hash' ? ['value'] : []))
    if (reply === undefined || this.living(name) === 'ending' || this.living(name) !== before) return
    if (reply !== (before?.value ?? null))
      this.complaints.push(
        `writer ${this.index} read ${String(reply)} in place of ${before?.value ?? 'nothing'} in ${name} at ${new Date().toISOString()}`,
      )
  }

  /** Undefined once it is surely over, or was never there. */
  private living(name: string): Written | 'ending' | undefined {
    const written = this.written.get(name)
    if (written?.expiresAtMs === undefined) return written
    const leftMs = written.expiresAtMs - Date.now()
    if (leftMs > EXPIRY_TOLERANCE_MS) return written
    if (leftMs > -EXPIRY_TOLERANCE_MS) return 'ending'
    return undefined
  }

  /** Until it succeeds. Undefined when it never did, which is a complaint unless the server takes no more writes. */
  private async send(...[verb, ...words]: readonly (string | number)[]): Promise<unknown> {
    for (;;) {
      try {
        return await this.client.call(String(verb), ...words.map(String))
      } catch (error) {
        // A live import has switched over. The command was not run.
        if (this.client instanceof Redis && String(error).includes('NOREPLICAS')) return undefined
        if (Date.now() > this.stopsAtMs + RETRY_TIMEOUT_MS) {
          this.complaints.push(`writer ${this.index} could not do ${[verb, ...words].join(' ')}: ${String(error)}`)
          return undefined
        }
        await new Promise((resolve) => setTimeout(resolve, RETRY_MS))
      }
    }
  }
}

function hashReply(value: string): Reply {
  return [Buffer.from('value'), Buffer.from(value)]
}
