import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, type RespValue } from '../../resp/reply-value.ts'
import { type ClusterNodeLine, parseClusterNodes } from '../../client/replies/nodes.ts'
import { parseInfoFields } from '../../client/replies/info.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { connectTo } from '../../sandbox/connect.ts'
import { HOST } from '../../sandbox/host.ts'

export type Command = readonly Bytes[]

/** A connection to each node that is asked, opened anew when it was lost. In a drill, a node that doesn't answer is no error. */
export class NodeLinks {
  readonly #connections = new Map<number, Promise<NodeConnection>>()
  readonly #timeoutMs: number
  #isClosed = false

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs
  }

  /** The replies; undefined if they have not all come in time. The commands may have been carried out all the same. */
  async pipeline(port: number, commands: readonly Command[]): Promise<RespValue[] | undefined> {
    if (this.#isClosed) return undefined
    const opening = this.#connections.get(port) ?? connectTo({ host: HOST, port }, this.#timeoutMs)
    this.#connections.set(port, opening)
    try {
      return await (await opening).pipeline(commands)
    } catch (failure) {
      if (!(failure instanceof ConnectFailure)) throw failure
      if (this.#connections.get(port) === opening) this.#connections.delete(port)
      closeOnceOpen(opening)
      return undefined
    }
  }

  async send(port: number, ...command: Command): Promise<RespValue | undefined> {
    return (await this.pipeline(port, [command]))?.[0]
  }

  /** The fields of INFO or CLUSTER INFO; none if the node doesn't answer. */
  async fields(port: number, ...command: Command): Promise<ReadonlyMap<string, string>> {
    return parseInfoFields(replyBytes(await this.send(port, ...command)) ?? '')
  }

  /** What the node knows of the cluster; nothing if it doesn't answer. */
  async beliefs(port: number): Promise<readonly ClusterNodeLine[]> {
    return parseClusterNodes(replyBytes(await this.send(port, 'CLUSTER', 'NODES')) ?? '')
  }

  /** What the node says of itself. */
  async myself(port: number): Promise<ClusterNodeLine | undefined> {
    return (await this.beliefs(port)).find(({ flags }) => flags.has('myself'))
  }

  close(): void {
    this.#isClosed = true
    for (const opening of this.#connections.values()) closeOnceOpen(opening)
    this.#connections.clear()
  }
}

function closeOnceOpen(opening: Promise<NodeConnection>): void {
  // One that never opened has nothing to close.
  opening.then(
    (connection) => connection.close(),
    () => undefined,
  )
}

export function isAccepted(reply: RespValue | undefined): boolean {
  return reply !== undefined && reply.type !== 'error'
}

/** The first word of an error; undefined for other replies. */
export function errorWordOf(reply: RespValue | undefined): string | undefined {
  return reply?.type === 'error' ? reply.message.split(' ', 1)[0] : undefined
}
