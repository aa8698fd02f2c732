/** What commandstats reports about a command. */
export interface CommandCounts {
  calls: number
  microseconds: number
  /** Refused before it ran. */
  rejected: number
  /** Ran, and answered with an error. */
  failed: number
}

/** The counters for rates, at one point in time. */
interface Sample {
  readonly atMs: number
  readonly commands: number
  readonly turns: number
  readonly commandMicroseconds: number
  readonly inputBytes: number
  readonly outputBytes: number
  readonly replicationInputBytes: number
  readonly replicationOutputBytes: number
}

export type TrafficCounter = 'inputBytes' | 'outputBytes' | 'replicationInputBytes' | 'replicationOutputBytes'

/** Counters of INFO stats and commandstats. CONFIG RESETSTAT makes them zero. */
export class NodeStats {
  connectionsReceived = 0
  connectionsRejected = 0
  commandsProcessed = 0
  /** Turns of the event loop in which requests were served. */
  turns = 0
  /** Bytes from and to clients. Replication traffic is counted separately. */
  netInputBytes = 0
  netOutputBytes = 0
  replicationInputBytes = 0
  replicationOutputBytes = 0
  expiredKeys = 0
  /** Expired fields of hashes. */
  expiredFields = 0
  evictedKeys = 0
  /** What Redis would free in the background: large values of UNLINK, and what a flush removes. Here it is left to the garbage collector. */
  lazilyFreedValues = 0
  /** Clients closed because of maxmemory-clients. */
  evictedClients = 0
  /** Scripts of EVAL that made room for newer ones. */
  evictedScripts = 0
  /** Clients closed because of client-query-buffer-limit and client-output-buffer-limit. */
  inputLimitDisconnections = 0
  outputLimitDisconnections = 0
  /** What the ACL has refused, by reason. */
  denials = { auth: 0, command: 0, key: 0, channel: 0 }
  /** Reads from and writes to client connections. */
  readsProcessed = 0
  writesProcessed = 0
  keyspaceHits = 0
  keyspaceMisses = 0
  errorReplies = 0
  /** Errors in reply to commands of the primary's stream. */
  streamErrors = 0
  /** Time spent in the active expiry. */
  expireCycleMs = 0
  /** Errors by their code ("ERR", "WRONGTYPE"). */
  readonly errorsByCode = new Map<string, number>()
  /** Counts by full command name ("cluster|nodes"). */
  readonly commands = new Map<string, CommandCounts>()
  /** The last samples, oldest first. Rates like instantaneous_ops_per_sec are averages over them. */
  private readonly samples: Sample[] = []

  /** The counts of a command, by its full name. */
  command(fullName: string): CommandCounts {
    let counts = this.commands.get(fullName)
    if (counts === undefined)
      this.commands.set(fullName, (counts = { calls: 0, microseconds: 0, rejected: 0, failed: 0 }))
    return counts
  }

  sample(nowMs: number): void {
    const { commandsProcessed: commands, replicationInputBytes, replicationOutputBytes } = this
    this.samples.push({
      atMs: nowMs,
      commands,
      turns: this.turns,
      commandMicroseconds: this.commandMicroseconds,
      inputBytes: this.totalInputBytes,
      outputBytes: this.totalOutputBytes,
      replicationInputBytes,
      replicationOutputBytes,
    })
    if (this.samples.length > 16) this.samples.shift()
  }

  /** Commands per second, averaged over the last samples. */
  get opsPerSecond(): number {
    return Math.round(this.perSecond('commands'))
  }

  get commandMicroseconds(): number {
    let sum = 0
    for (const { microseconds } of this.commands.values()) sum += microseconds
    return sum
  }

  get totalInputBytes(): number {
    return this.netInputBytes + this.replicationInputBytes
  }

  get totalOutputBytes(): number {
    return this.netOutputBytes + this.replicationOutputBytes
  }

  /** Traffic averaged over the last samples. */
  kilobytesPerSecond(counter: TrafficCounter): number {
    return this.perSecond(counter) / 1024
  }

  replicationReceived(sizeBytes: number): void {
    this.replicationInputBytes += sizeBytes
  }

  replicationSent(sizeBytes: number): void {
    this.replicationOutputBytes += sizeBytes
  }

  /** How fast a counter rises, averaged over the last samples. */
  perSecond(counter: Exclude<keyof Sample, 'atMs'>): number {
    const first = this.samples[0]
    const last = this.samples.at(-1)
    if (!first || !last || last.atMs === first.atMs) return 0
    return Math.max(0, ((last[counter] - first[counter]) * 1000) / (last.atMs - first.atMs))
  }

  /** Adds the lookups of a reading command. Redis doesn't count those of writes (lookupKey). */
  countLookups(db: { readonly hits: number; readonly misses: number }): void {
    this.keyspaceHits += db.hits
    this.keyspaceMisses += db.misses
  }

  countError(message: string): void {
    this.errorReplies++
    const code = message.split(' ', 1)[0]!
    if (this.errorsByCode.size < 128 || this.errorsByCode.has(code))
      this.errorsByCode.set(code, (this.errorsByCode.get(code) ?? 0) + 1)
  }

  reset(): void {
    Object.assign(this, {
      connectionsReceived: 0,
      connectionsRejected: 0,
      commandsProcessed: 0,
      netInputBytes: 0,
      netOutputBytes: 0,
      replicationInputBytes: 0,
      replicationOutputBytes: 0,
      readsProcessed: 0,
      writesProcessed: 0,
      expiredKeys: 0,
      expiredFields: 0,
      evictedKeys: 0,
      lazilyFreedValues: 0,
      evictedClients: 0,
      evictedScripts: 0,
      turns: 0,
      inputLimitDisconnections: 0,
      outputLimitDisconnections: 0,
      denials: { auth: 0, command: 0, key: 0, channel: 0 },
      keyspaceHits: 0,
      keyspaceMisses: 0,
      errorReplies: 0,
      streamErrors: 0,
      expireCycleMs: 0,
    })
    this.errorsByCode.clear()
    this.commands.clear()
    this.samples.length = 0
  }
}
