import type { Bytes } from '../../shared/bytes.ts'
import type { Keyspace } from '../keyspace/keyspace.ts'
import type { Clock } from '../ports/clock.ts'
import type { FullSync, FullSyncPoint } from './full-sync.ts'
import type { ReplicaLink } from './replica-link.ts'
import type { SnapshotRun, Snapshots } from './snapshots.ts'

const MAX_UNSENT_BYTES = 1024 * 1024
const RETRY_MS = 5

/** One snapshot and the replicas that get it. */
export interface StreamedSyncRequest extends FullSyncPoint {
  readonly replicas: readonly ReplicaLink[]
  /** Marks the end of the snapshot, because its length is not known when it starts. */
  readonly endMark: string
  readonly databases: readonly Keyspace[]
  readonly auxiliary: Iterable<readonly [Bytes, Bytes]>
  readonly functions: Iterable<Bytes>
  /** Called once, with the replicas that got all of it; none if they have all gone away. */
  readonly onDone: (receivers: readonly ReplicaLink[]) => void
}

/** Sends one snapshot, while it is made, to a group of replicas that arrived together. No replica can join later (rdbSaveToSlavesSockets). */
export class StreamedSync implements FullSync {
  private readonly request: StreamedSyncRequest
  private readonly run: SnapshotRun
  private readonly receivers: Set<ReplicaLink>

  constructor(request: StreamedSyncRequest, snapshots: Snapshots, clock: Clock) {
    this.request = request
    this.receivers = new Set(request.replicas)
    for (const replica of this.receivers) this.announce(replica)
    this.run = snapshots.start({
      databases: request.databases,
      auxiliary: request.auxiliary,
      functions: request.functions,
      onChunk: (chunk) => this.passOn(chunk),
      onEnd: () => this.finish(),
      mayGoOn: () => this.mayGoOn(),
      retry: (step) => void clock.setTimeout(step, RETRY_MS),
    })
  }

  get waiting(): readonly ReplicaLink[] {
    return [...this.receivers]
  }

  attach(): boolean {
    return false
  }

  drop(replica: ReplicaLink): void {
    if (!this.receivers.delete(replica) || this.receivers.size > 0) return
    this.run.cancel()
    this.request.onDone([])
  }

  private announce(replica: ReplicaLink): void {
    const { replicationId, offset, endMark } = this.request
    if (!replica.usesOldSync) replica.send(`+FULLRESYNC ${replicationId} ${offset}\r\n`)
    replica.state = 'receiving'
    replica.send(`$EOF:${endMark}\r\n`)
  }

  /** The slowest replica sets the pace. If it is too slow for too long, the limit for output buffers disconnects it. */
  private mayGoOn(): boolean {
    return [...this.receivers].every((replica) => replica.unsentBytes < MAX_UNSENT_BYTES)
  }

  private passOn(chunk: Buffer): void {
    for (const replica of this.receivers) replica.send(chunk)
  }

  private finish(): void {
    const receivers = [...this.receivers]
    // Some are closed now because they have all they wanted. They don't count as dropped.
    this.receivers.clear()
    this.request.onDone(receivers)
    for (const replica of receivers) this.complete(replica)
  }

  private complete(replica: ReplicaLink): void {
    replica.send(this.request.endMark)
    if (replica.facts.wantsSnapshotOnly) return replica.close({ afterSending: true })
    replica.putOnline()
    // A replica that came with SYNC never acknowledges.
    if (replica.usesOldSync) replica.startStream()
    else replica.startsOnAck = true
  }
}
