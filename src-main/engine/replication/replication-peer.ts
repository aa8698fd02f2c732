import type { Bytes } from '../../shared/bytes.ts'

/** A connection that carries a replication stream, as CLIENT LIST and CLIENT KILL show it among the clients. */
export interface ReplicationPeer {
  readonly type: 'master' | 'slave'
  readonly id: number
  readonly ip: string
  readonly port: number
  readonly localIp: string
  readonly localPort: number
  readonly name: Bytes
  /** The user that a replica logged in as; undefined for a primary, which has none. */
  readonly userName: Bytes | undefined
  readonly connectedAtMs: number
  readonly lastActiveAtMs: number
  /** Bytes that wait to be sent to it. */
  readonly outputBufferBytes: number
  readonly lastCommand: string
  /** Drops the connection. A lost primary is dialled again. */
  close(): void
}
