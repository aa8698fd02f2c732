import type { Bytes } from '../../shared/bytes.ts'
import type { NodeAddress } from '../../shared/address.ts'
import type { Turn } from '../client/client-output.ts'
import type { ClientPort } from '../client/client-port.ts'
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

export interface Edit {
  readonly reply: Bytes
  readonly rewrite: (reply: Bytes, rewriting: Rewriting) => Bytes
  readonly askedHost: string
  readonly protocol: Protocol
  /** A script can name any address. Only those of the cluster's nodes get a port. */
  readonly mayBeFromScript: boolean
}

/** Gives replies that name nodes to one application, with the proxy's addresses in them. */
export class ReplyEditor {
  readonly #parts: EditorParts

  constructor(parts: EditorParts) {
    this.#parts = parts
  }

  /** If the reply names a node that has no port yet, it waits until that is open. */
  answer(turn: Turn, edit: Edit): void {
    const { port } = this.#parts
    const unknown: NodeAddress[] = []
    const reply = this.#rewritten(edit, unknown)
    if (unknown.length === 0) return port.answer(turn, reply)
    void this.#openPorts(unknown, edit)
      .then(() => this.#rewritten(edit, []))
      .catch(failureReply)
      .then((later) => port.answer(turn, later))
  }

  /** @param unknown gets the addresses that have no port, and stay as they are */
  #rewritten({ reply, rewrite, askedHost, protocol }: Edit, unknown: NodeAddress[]): Bytes {
    const { map, ports, host, isTls, isClusterTls } = this.#parts
    const addressFor = (stated: NodeAddress, nodeId: string | undefined): NodeAddress => {
      // CLUSTER NODES gives an IP address where CLUSTER SLOTS may give a name. Both must lead to the same port.
      const node = (nodeId === undefined ? undefined : map.nodeWithId(nodeId)) ?? map.knownNode(stated)
      const port = node && ports.portOf(node)
      if (port === undefined) unknown.push(node ?? stated)
      return port === undefined ? stated : { host, port }
    }
    return rewrite(reply, { askedHost, protocol, isTls, isClusterTls, addressFor })
  }

  async #openPorts(addresses: readonly NodeAddress[], { mayBeFromScript, askedHost }: Edit): Promise<void> {
    const { map, ports } = this.#parts
    const members = mayBeFromScript ? await map.membersAmong(addresses, askedHost) : addresses
    await ports.open(members.map((address) => map.node(address)))
  }
}
