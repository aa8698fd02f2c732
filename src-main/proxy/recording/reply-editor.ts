import type { Bytes } from '../../engine/bytes.ts'
import type { NodeAddress } from '../../explorer/hop-trace.ts'
import type { ClientPort, Turn } from '../client-port.ts'
import { failureReply, type Protocol } from '../replies.ts'
import type { SlotMap } from '../slot-map.ts'
import type { NodePorts } from './node-ports.ts'
import type { Rewriting } from './rewritten-addresses.ts'

export interface EditorParts {
  readonly map: SlotMap
  readonly ports: NodePorts
  readonly port: ClientPort
  /** The proxy's host as this application knows it. */
  readonly host: string
  readonly isTls: boolean
  readonly isClusterTls: boolean
}

/** Gives replies that name nodes to one application, with the proxy's addresses in them. */
export class ReplyEditor {
  readonly #parts: EditorParts

  constructor(parts: EditorParts) {
    this.#parts = parts
  }

  /** If the reply names a node that has no port yet, it waits until that is open. */
  answer(turn: Turn, rewrite: (rewriting: Rewriting) => Bytes, askedHost: string, protocol: Protocol): void {
    const { map, ports, port, host, isTls, isClusterTls } = this.#parts
    const unknown: NodeAddress[] = []
    const addressFor = (stated: NodeAddress, nodeId: string | undefined): NodeAddress => {
      // CLUSTER NODES gives an IP address where CLUSTER SLOTS may give a name. Both must lead to the same port.
      const node = (nodeId === undefined ? undefined : map.nodeWithId(nodeId)) ?? map.node(stated)
      if (ports.portOf(node) === undefined) unknown.push(node)
      return { host, port: ports.portOf(node) ?? 0 }
    }
    const reply = rewrite({ askedHost, protocol, isTls, isClusterTls, addressFor })
    if (unknown.length === 0) return port.answer(turn, reply)
    ports.open(unknown).then(() => this.answer(turn, rewrite, askedHost, protocol)).catch((error: Error) => port.answer(turn, failureReply(error)))
  }
}
