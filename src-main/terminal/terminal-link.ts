import type { Bytes } from '../shared/bytes.ts'
import type { RespValue } from '../resp/reply-value.ts'
import type { ClientAccess } from '../client/router/cluster-client.ts'
import type { NodeAddress } from '../shared/address.ts'
import type { Request } from '../client/router/slot-pipeline.ts'

/** A redirect that was followed. `to` is now the current node. */
export interface FollowedRedirect {
  readonly slot: number
  readonly to: NodeAddress
}

/** A new connection: its database, and any errors of AUTH, SELECT and HELLO, worded as in redis-cli. */
export interface OpenedLink {
  readonly db: number
  readonly problems: readonly string[]
  /** The login that the user typed earlier was refused now. */
  readonly isLoginLost?: boolean
}

/**
 * The link between a conversation and its server: a single node, or a cluster through its current node. Error replies are returned,
 * not thrown. A node that cannot be used throws a ConnectFailure.
 */
export interface TerminalLink {
  /** The current node, or the one to connect to next. */
  readonly address: NodeAddress
  readonly isOpen: boolean
  /** Changes whenever the connection is replaced, also if the link does that by itself. MULTI and WATCH end then. */
  readonly connectionNumber: number
  /** How tools such as --scan make connections of their own. */
  readonly access: ClientAccess
  /**
   * Opens a new connection, to `address` if given, and selects database `db`. It is usable even if there are `problems`.
   * @param isSuccessor the server at `address` has taken the place of the current one, so a typed login holds there too
   * @throws ConnectFailure
   */
  open(db: number, address?: NodeAddress, isSuccessor?: boolean): Promise<OpenedLink>
  /** Sends a command. If the link follows redirects, calls `onRedirect` for each before the reply. @throws ConnectFailure */
  send(args: readonly Bytes[], onRedirect: (redirect: FollowedRedirect) => void): Promise<RespValue>
  /**
   * Sends single commands without waiting for each reply, and gives each its outcome. The node that answered last becomes the current one.
   * @returns false when the link can't do that now; then nothing was sent
   * @throws ConnectFailure only before anything was sent
   */
  sendMany?(requests: readonly Request[]): Promise<boolean>
  /** Sets the database for connections that redirects open. */
  useDb(db: number): void
  /** Sends a command of our own, not the user's. Records no trace and follows no redirect. @throws ConnectFailure */
  ask(args: readonly Bytes[]): Promise<RespValue>
  /** Sends a user's command to one of several nodes. Follows no redirect. @throws ConnectFailure, also after `timeoutMs` */
  sendBeside(address: NodeAddress, args: readonly Bytes[], timeoutMs: number): Promise<RespValue>
  /**
   * Sends a command with endless replies. Each goes to `onReply`, which returns false to end the stream and go back to normal commands.
   * Calls `onLost` when the connection is lost. @throws ConnectFailure
   */
  stream(
    args: readonly Bytes[],
    onReply: (reply: RespValue) => boolean,
    onLost: (detail: string) => void,
  ): Promise<void>
  /** Sends a command during a stream. Its reply arrives in the stream. */
  sendToStream(args: readonly Bytes[]): void
  /** Sets who gets RESP3 pushes that arrive outside a stream, on this connection and later ones. */
  onPush(listener: (push: RespValue) => void): void
  /** Sets who is called when the connection is lost, but not when it is closed on purpose. */
  onLost(listener: () => void): void
  /** Sets who is called when the link will lead to another server from the next command on. Only links that follow a failover have it. */
  onMoved?(listener: (to: NodeAddress) => void): void
  /** Explains an error, as lines: the slots of the keys for CROSSSLOT, or why a redirect was not followed. Often there is nothing to explain. */
  explainError(args: readonly Bytes[], error: Bytes): Promise<readonly string[]>
  /** Closes the connection. A running command fails. `open` connects again. */
  drop(): void
  /** Closes the link for good. */
  close(): void
}
