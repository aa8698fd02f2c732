import { asciiTrimEnd } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { Client } from '../client/client.ts'
import { Keyspace } from '../keyspace/keyspace.ts'
import { portableRestore } from '../replication/portable-restore.ts'
import { ReplyError } from '../reply-error.ts'
import type { MigratingNode } from './migrating-node.ts'
import { restoreArguments } from './slot-sender.ts'
import { slotsOf, type SlotRange } from '../../shared/slots.ts'

const UNOBSERVED = { expired: () => undefined, changed: () => undefined }

/**
 * The keys of slots that are being migrated to this node, kept apart from those it serves. No client sees them, they go
 * into no file and to no replica, and none are left once the migration or the node ends. Valkey marks such slots in its
 * only dictionary and hides them.
 */
export class StagedSlots {
  private readonly node: MigratingNode
  private readonly spans: readonly SlotRange[]
  private readonly staged: Keyspace
  private readonly client: Client

  constructor(node: MigratingNode, spans: readonly SlotRange[]) {
    this.node = node
    this.spans = spans
    this.staged = new Keyspace(node.datasetClock, UNOBSERVED, this.served.encodingLimits)
    // Only the source decides what has expired. It sends a DEL for it.
    this.staged.isReplica = true
    this.staged.seesExpired = true
    this.client = node.clientWithoutPeer()
    this.client.context.db = this.staged
  }

  get keyCount(): number {
    return this.staged.size
  }

  /** Applies a command from the source. @returns the error, or undefined if it worked */
  apply(args: readonly Bytes[]): Bytes | undefined {
    const { client, node } = this
    try {
      const { spec, facts } = node.commands.lookup(args)
      if (!facts.isWrite) return `ERR unexpected command '${args[0]!.slice(0, 128)}'`
      client.context.nowMs = node.clock.nowMs()
      node.runAlone(client, spec, args)
    } catch (error) {
      if (!(error instanceof ReplyError)) throw error
      return error.message
    }
    const answer = client.reply.take()
    return answer.startsWith('-') ? asciiTrimEnd(answer.slice(1)) : undefined
  }

  /** Moves the keys into the served keyspace in one step. Any keys of these slots that are already there are strays and get deleted. */
  adopt(): void {
    const { node, served, staged } = this
    const isTold = node.replication.backlogState.isActive || node.config.boolean('appendonly')
    this.dropServed()
    for (const slot of slotsOf(this.spans)) {
      for (const entry of staged.slots.entriesIn(slot)) {
        const { key, value, expiresAtMs } = entry
        served.setFormed(key, value, staged.formOf(key))
        if (expiresAtMs !== undefined) served.setExpiry(key, expiresAtMs)
        if (isTold) for (const args of portableRestore(restoreArguments(entry), value)) node.propagate(0, args)
      }
    }
  }

  /** Deletes all keys of these slots from the served keyspace: strays, or keys that were adopted before the take-over failed. */
  dropServed(): void {
    const { node, served } = this
    for (const slot of slotsOf(this.spans)) {
      const keys = [...served.slots.keysIn(slot)]
      served.clearSlot(slot)
      for (const key of keys) node.propagate(0, ['DEL', key])
    }
  }

  private get served(): Keyspace {
    return this.node.databases[0]!
  }
}
