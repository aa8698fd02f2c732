import { unlessLost } from '../../client/connect-failure.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, type RespValue } from '../../resp/reply-value.ts'
import { type ClusterNodeLine, parseClusterNodes } from '../../client/replies/nodes.ts'
import { infoFields } from '../../client/replies/info.ts'
import { NodePool } from '../../client/node-pool.ts'
import { HOST } from '../../sandbox/host.ts'

export type Command = readonly Bytes[]

/** A connection to each node that is asked, opened anew when it was lost. In a drill, a node that doesn't answer is no error. */
export class NodeLinks {
  readonly #pool: NodePool

  constructor(timeoutMs: number) {
    this.#pool = new NodePool({ connectTimeoutMs: timeoutMs, commandTimeoutMs: timeoutMs })
  }

  /** The replies; undefined if they have not all come in time. The commands may have been carried out all the same. */
  pipeline(port: number, commands: readonly Command[]): Promise<RespValue[] | undefined> {
    return unlessLost(this.#pool.shared({ host: HOST, port }).then((connection) => connection.pipeline(commands)))
  }

  async send(port: number, ...command: Command): Promise<RespValue | undefined> {
    return (await this.pipeline(port, [command]))?.[0]
  }

  /** The fields of INFO or CLUSTER INFO; none if the node doesn't answer. */
  async fields(port: number, ...command: Command): Promise<ReadonlyMap<string, string>> {
    return infoFields(await this.send(port, ...command))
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
    this.#pool.close()
  }
}

export function isAccepted(reply: RespValue | undefined): boolean {
  return reply !== undefined && reply.type !== 'error'
}

/** The first word of an error; undefined for other replies. */
export function errorWordOf(reply: RespValue | undefined): string | undefined {
  return reply?.type === 'error' ? reply.message.split(' ', 1)[0] : undefined
}
