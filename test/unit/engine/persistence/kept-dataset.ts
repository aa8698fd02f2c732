import { Config } from '../../../../src-main/engine/config/config.ts'
import { Keyspace } from '../../../../src-main/engine/keyspace/keyspace.ts'
import { AppendOnlyFile } from '../../../../src-main/engine/persistence/aof.ts'
import { loadAtOnce } from '../../../../src-main/engine/persistence/load-turns.ts'
import { RdbPersistence } from '../../../../src-main/engine/persistence/rdb-persistence.ts'
import type { Clock } from '../../../../src-main/engine/ports/clock.ts'
import type { StreamPosition } from '../../../../src-main/engine/replication/history.ts'
import { Snapshots } from '../../../../src-main/engine/replication/snapshots.ts'
import { ReplyError } from '../../../../src-main/engine/reply-error.ts'
import { MemoryDisk } from './memory-disk.ts'
import { Turns } from './turns.ts'

export const START_MS = 1_700_000_000_000

/** A node reduced to its dataset and the files that keep it. Time and turns go by as a test says. */
export class KeptDataset {
  nowMs = START_MS
  isInTransaction = false
  position: StreamPosition | undefined
  /** Sources of the function libraries. */
  libraries: readonly string[] = []
  readonly turns: Turns
  readonly disk: MemoryDisk
  readonly config: Config
  readonly databases: readonly Keyspace[]
  readonly snapshots: Snapshots
  readonly rdb: RdbPersistence
  readonly aof: AppendOnlyFile
  /** What was logged, with its level. */
  readonly lines: string[] = []
  /** Why the node had to end. */
  readonly fatal: string[] = []
  /** How often replies held back for the file were let go. */
  releases = 0

  /** @param former a node whose files it finds */
  constructor(settings: Readonly<Record<string, string>> = {}, former?: KeptDataset) {
    this.turns = former?.turns ?? new Turns()
    this.disk = former?.disk ?? new MemoryDisk(this.turns)
    this.nowMs = former?.nowMs ?? START_MS
    this.config = Config.of({ save: '', ...settings })
    this.snapshots = new Snapshots(this.turns.soon)
    this.databases = [0, 1].map(
      (index) =>
        new Keyspace(this.clock, {
          expired: () => undefined,
          beforeWrite: (slot) => this.snapshots.beforeWrite(index, slot),
        }),
    )
    const deps = {
      clock: this.clock,
      config: this.config,
      databases: this.databases,
      disk: this.disk,
      snapshots: this.snapshots,
      functions: {
        sources: () => this.libraries,
        replace: (sources: readonly string[]) => void (this.libraries = sources),
        restore: (sources: readonly string[], policy: string) =>
          void (this.libraries = [...this.libraries, policy, ...sources]),
      },
      log: (level: string, message: string) => void this.lines.push(`${level}: ${message}`),
      snapshotFacts: (): [string, string][] => [
        ['redis-ver', '7.2.0'],
        ['aof-base', '0'],
      ],
    }
    this.rdb = new RdbPersistence({
      ...deps,
      replicationPosition: () => this.position,
      isOtherwiseBusy: () => this.aof.rewrites.isUnderWay,
    })
    this.aof = new AppendOnlyFile({
      ...deps,
      apply: (dbIndex, args) => this.apply(dbIndex, args),
      isSaving: () => this.rdb.isSaving,
      isInTransaction: () => this.isInTransaction,
      onWritten: () => void this.releases++,
      onFatal: (reason) => void this.fatal.push(reason),
      soon: this.turns.soon,
    })
  }

  get clock(): Clock {
    const never = (): never => {
      throw new Error('nobody needs a timer here')
    }
    return { nowMs: () => this.nowMs, monotonicMs: () => this.nowMs - START_MS, setTimeout: never, setInterval: never }
  }

  /** What the databases hold: "0/key" → value. */
  get content(): Record<string, unknown> {
    return Object.fromEntries(
      this.databases.flatMap((db, index) =>
        [...db.slots.entries()].map(({ key, value }) => [`${index}/${key}`, value]),
      ),
    )
  }

  /** A client sets a key: the dataset changes, and the file hears of it. */
  set(key: string, value: string, dbIndex = 0): void {
    this.apply(dbIndex, ['SET', key, value])
    this.aof.writer.feed(dbIndex, ['SET', key, value])
  }

  /** Loads what the files hold, and goes on keeping it (startup-load.ts). */
  start(): this {
    loadAtOnce(this.aof.loading())
    this.aof.open()
    return this
  }

  /** What a node finds that starts after this one was killed. */
  restarted(settings: Readonly<Record<string, string>> = {}): KeptDataset {
    return new KeptDataset(settings, this).start()
  }

  /** The power fails, and a node starts again. */
  afterPowerFailure(): KeptDataset {
    this.disk.losePower()
    return this.restarted()
  }

  /** Time goes by, with a tick ten times a second. */
  wait(forMs: number): void {
    for (const untilMs = this.nowMs + forMs; this.nowMs < untilMs;) {
      this.nowMs += 100
      this.aof.tick()
      this.rdb.tick()
    }
  }

  /** What the file holds comes to be; SET and DEL are all that is needed here. */
  private apply(dbIndex: number, [name, key, value]: readonly string[]): void {
    const db = this.databases[dbIndex]!
    if (name === 'SET') db.set(key!, value!)
    else if (name === 'DEL') db.delete(key!)
    else throw new ReplyError(`ERR unknown command '${name}'`)
  }
}
