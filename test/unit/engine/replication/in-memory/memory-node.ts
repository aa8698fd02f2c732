import type { Bytes } from '../../../../../src-main/shared/bytes.ts'
import type { CommandContext } from '../../../../../src-main/engine/commands/context.ts'
import { Config } from '../../../../../src-main/engine/config/config.ts'
import { Keyspace } from '../../../../../src-main/engine/keyspace/keyspace.ts'
import { keyDelayOf } from '../../../../../src-main/engine/replication/key-delay.ts'
import type { BackgroundSaves, ReplicationDeps } from '../../../../../src-main/engine/replication/replication-deps.ts'
import { Replication } from '../../../../../src-main/engine/replication/replication.ts'
import { type SnapshotRun, Snapshots } from '../../../../../src-main/engine/replication/snapshots.ts'
import { ReplyError } from '../../../../../src-main/engine/reply-error.ts'
import { ReplyWriter } from '../../../../../src-main/resp/reply-writer.ts'
import { Seeded } from '../../../../tools/fuzz/seeded.ts'
import { MemoryDisk } from './memory-disk.ts'
import type { MemoryNetwork } from './memory-network.ts'

const DATABASES = 2

/** A node as far as replication goes: databases, data commands, and the part under test. No process, no disk, no network. */
export class MemoryNode {
  readonly port: number
  readonly config: Config
  readonly databases: readonly Keyspace[]
  readonly disk: MemoryDisk
  readonly snapshots: Snapshots
  readonly replication: Replication
  /** What it logged. */
  readonly log: string[] = []
  /** What replication told the node, in order. */
  readonly events: string[] = []
  /** Sources of its function libraries. */
  functions: readonly Bytes[] = []
  /** Set while a script keeps others from being served; what is put off gathers here. */
  putOff: (() => void)[] | undefined
  /** Whether its append-only file is on the disk as it is; undefined where none is kept. */
  syncMark: (() => boolean) | undefined
  readonly network: MemoryNetwork
  private readonly reply = new ReplyWriter()
  private readonly context: CommandContext
  private save: { readonly run: SnapshotRun; readonly done: (error: Error | undefined) => void } | undefined

  constructor(network: MemoryNetwork, port: number, settings: Readonly<Record<string, string>> = {}) {
    const { time } = network
    this.network = network
    this.port = port
    this.config = Config.of({ save: '', 'repl-diskless-sync-delay': '0', 'enable-debug-command': 'yes', ...settings })
    this.disk = new MemoryDisk(time)
    this.snapshots = new Snapshots(time.soon, {
      delay: () => keyDelayOf(this.config.integer('rdb-key-save-delay')),
      later: (run, delayMs) => void time.setTimeout(run, delayMs),
      format: () => ({
        compresses: this.config.boolean('rdbcompression'),
        hasChecksum: this.config.boolean('rdbchecksum'),
      }),
    })
    this.databases = Array.from(
      { length: DATABASES },
      (_, index) =>
        new Keyspace(time, {
          expired: (key) => this.replication.propagate(index, ['DEL', key]),
          beforeWrite: (slot) => this.snapshots.beforeWrite(index, slot),
        }),
    )
    this.replication = new Replication(this.deps())
    const { config, databases, replication } = this
    const node = {
      clock: time,
      config,
      databases,
      replication,
      stats: { lazilyFreedValues: 0, expiredFields: 0, countLookups: () => undefined },
      outputLimits: { hardBytes: () => Infinity },
      blockedClients: { touched: () => undefined },
      tracking: { flushing: (flush: () => void) => flush() },
      persistence: { flushed: () => undefined },
    }
    this.context = {
      client: { lastCommand: '' },
      node,
      reply: this.reply,
      db: databases[0],
      nowMs: 0,
      propagateAs: undefined,
    } as unknown as CommandContext
  }

  /** Serves a client's command in the first database, tells replicas, and gives the reply as it goes over the wire. */
  run(...args: readonly Bytes[]): Bytes {
    return this.runIn(0, args)
  }

  runIn(dbIndex: number, args: readonly Bytes[]): Bytes {
    const { sent, reply } = this.execute(dbIndex, args)
    for (const command of sent) this.replication.propagate(dbIndex, command)
    return reply
  }

  private execute(
    dbIndex: number,
    args: readonly Bytes[],
  ): { sent: readonly (readonly Bytes[])[]; reply: Bytes; error?: string } {
    const { context, databases, reply } = this
    const dirty = (): number => databases.reduce((sum, database) => sum + database.dirty, 0)
    const before = dirty()
    Object.assign(context, { db: databases[dbIndex], nowMs: this.network.time.nowMs(), propagateAs: undefined })
    try {
      this.network.commands.lookup(args).run!(context, args)
    } catch (error) {
      if (!(error instanceof ReplyError)) throw error
      reply.take()
      return { sent: [], reply: `-${error.message}\r\n`, error: error.message }
    }
    return { sent: context.propagateAs ?? (dirty() === before ? [] : [args]), reply: reply.take() }
  }

  private deps(): ReplicationDeps {
    const { config, databases, disk, events, network, port, snapshots } = this
    const { time } = network
    return {
      clock: time,
      random: new Seeded(port),
      config,
      databases,
      disk,
      snapshots,
      soon: time.soon,
      saves: this.saves(),
      functions: { sources: () => this.functions, replace: (sources) => this.replaceFunctions(sources) },
      log: (_, message) => void this.log.push(message),
      ownPort: () => port,
      snapshotFacts: () => [['redis-ver', '7.2.0']],
      applyFromPrimary: (dbIndex, args) => this.execute(dbIndex, args).error,
      syncMark: () => this.syncMark,
      putOff: (run) => this.putOff !== undefined && this.putOff.push(run) > 0,
      onRoleChange: (role) => void events.push(`is a ${role}`),
      onLinkChange: (isUp) => void events.push(isUp ? 'link up' : 'link down'),
      holdWrites: (isHeld) => void events.push(isHeld ? 'writes held' : 'writes go on'),
      onDatasetReplaced: () => void events.push('dataset replaced'),
      emptyDatabases: () =>
        databases.map(({ encodingLimits }) => new Keyspace(time, { expired: () => undefined }, encodingLimits)),
      describeCommand: ([name]) => ({
        name: String(name).toLowerCase(),
        touchesKeys: network.commands.get(String(name).toLowerCase()) !== undefined,
      }),
      nextClientId: () => network.nextClientId(),
      connect: (_, to) => network.dial(port, to).asSocket,
    }
  }

  private replaceFunctions(sources: readonly Bytes[]): void {
    if (sources.includes('broken')) throw new Error('ERR it is broken')
    this.functions = [...sources]
  }

  /** BGSAVE into dump.rdb. */
  private saves(): BackgroundSaves {
    const { config, databases, disk, snapshots } = this
    const end = (error: Error | undefined): void => {
      const { save } = this
      this.save = undefined
      save?.done(error)
    }
    const isSaving = (): boolean => this.save !== undefined
    return {
      get isSaving() {
        return isSaving()
      },
      get hasSavePoints() {
        return config.get('save') !== ''
      },
      get keepsNothing() {
        return config.get('save') === '' && !config.boolean('appendonly')
      },
      begin: (done) => {
        if (isSaving() || disk.failure.opening !== undefined) return false
        const chunks: Buffer[] = []
        const onEnd = (): void => {
          if (disk.failure.writing === undefined) disk.files.set('dump.rdb', Buffer.concat(chunks))
          end(disk.failure.writing === undefined ? undefined : new Error(disk.failure.writing))
        }
        this.save = {
          done,
          run: snapshots.start({ databases, auxiliary: [], onChunk: (chunk) => void chunks.push(chunk), onEnd }),
        }
        return true
      },
      cancel: () => {
        this.save?.run.cancel()
        end(new Error('it was given up'))
      },
    }
  }
}
