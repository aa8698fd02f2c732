import type { Bytes } from '../../shared/bytes.ts'
import type { Client, ClientContext } from '../client/client.ts'
import type { NodeServices } from '../node-services.ts'
import type { ReplyWriter } from '../../resp/reply-writer.ts'

/** Everything a command may use: its client, the client's database, and the node. Each client has one for its whole lifetime. */
export interface CommandContext extends ClientContext {
  readonly client: Client
  readonly reply: ReplyWriter
  readonly node: NodeServices
  /**
   * The commands to send to replicas and the append-only file instead of this one; `[]` sends nothing. If undefined, the command itself is sent,
   * provided that it has changed the dataset (alsoPropagate, preventCommandPropagation).
   */
  propagateAs: (readonly Bytes[])[] | undefined
}

/** The whole context of a client. Client itself can't name its type: that has the whole node in it, and the node has clients. */
export function contextOf(client: Client): CommandContext {
  return client.context as CommandContext
}
