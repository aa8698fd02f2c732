import type { Bytes } from '../../shared/bytes.ts'

/** What a client said about itself with REPLCONF before it asked for the stream (replconfCommand). */
export class ReplicaFacts {
  /** The port on which it serves clients; 0 until it has said so. */
  listeningPort = 0
  /** The address to show for it, if that is not the one it connects from (replica-announce-ip). */
  announcedIp: Bytes | undefined
  /** It understands a snapshot of unknown length that ends with a mark. */
  understandsEofMark = false
  /** It understands `+CONTINUE <new replication id>`. */
  understandsPsync2 = false
  /** It is a built-in node, and reads the expiries of fields from the snapshot (`FIELD_EXPIRIES`). */
  readsFieldExpiries = false
  /** It wants a snapshot and no stream after it (redis-cli --rdb). */
  wantsSnapshotOnly = false
  /** It wants a snapshot without keys (redis-cli --functions-rdb). */
  excludesData = false
  excludesFunctions = false
}
