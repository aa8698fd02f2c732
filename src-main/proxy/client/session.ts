import type { Bytes } from '../../shared/bytes.ts'
import type { NodeLink } from '../node-link.ts'

/** Works on the requests of one connection. */
export interface Session {
  /**
   * @param name of the command, in lower case
   * @returns false if the request has to wait. It is offered again after the next reply.
   */
  take(name: string, args: readonly Bytes[]): boolean
  /** It goes on taking requests while its client doesn't read, as a server does. One that waited could undo a later write. */
  readonly forwardsAll: boolean
  /** Whether it waits for something that may never come. */
  readonly isBlocked: boolean
  /** The link whose reply is next, while many later replies wait for it. The others are not read meanwhile. */
  readonly awaitedLink: NodeLink | undefined
  readonly heldBytes: number
  /** The commands of an open transaction. */
  readonly queued: readonly (readonly Bytes[])[]
  /** Asks a node. @returns the error reply if the client has to log in first */
  checkLogin(): Promise<Bytes | undefined>
  /** The client's input has ended while the session is blocked. The node is told so: it answers if it can, and closes. */
  endInput(): void
  close(): void
}
