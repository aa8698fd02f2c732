import { isDeepStrictEqual } from 'node:util'
import { formatAddress } from '../shared/address.ts'
import { english, type Message } from '../shared/message.ts'
import { sandboxMessages } from './messages.ts'
import type { NodeIdentity } from './modes/mode.ts'
import { SandboxRefusal } from './refusal.ts'
import type { Membership, SandboxNode } from './snapshot.ts'

/** What a sandbox knows about each of its nodes. Calls the listener whenever something changes. */
export class NodeBoard {
  readonly #nodes = new Map<number, SandboxNode>()
  readonly #onChange: () => void

  constructor(onChange: () => void) {
    this.#onChange = onChange
  }

  get list(): readonly SandboxNode[] {
    return [...this.#nodes.values()]
  }

  /** Starts over with nodes on these ports. */
  open(host: string, ports: readonly number[]): void {
    this.#nodes.clear()
    this.add(host, ports, 'member')
  }

  add(host: string, ports: readonly number[], membership: Membership): void {
    for (const port of ports)
      this.#nodes.set(port, {
        nodeId: '',
        host,
        port,
        role: 'primary',
        membership,
        status: 'starting',
        reason: undefined,
      })
    this.#onChange()
  }

  remove(ports: readonly number[]): void {
    for (const port of ports) this.#nodes.delete(port)
    this.#onChange()
  }

  setStatus(port: number, status: SandboxNode['status'], reason?: Message): void {
    this.#update(port, { status, reason: reason && english(reason) })
  }

  identify(identities: readonly NodeIdentity[]): void {
    for (const { port, nodeId, role } of identities) this.#update(port, { nodeId, role })
  }

  setMembership(port: number, membership: Membership): void {
    this.#update(port, { membership })
  }

  /**
   * The node with that client port.
   * @throws SandboxRefusal NOT_FOUND
   */
  at(port: number): SandboxNode {
    const node = this.#nodes.get(port)
    if (node === undefined) throw new SandboxRefusal('NOT_FOUND', sandboxMessages.noSuchPort(port))
    return node
  }

  #update(port: number, change: Partial<SandboxNode>): void {
    const node = this.#nodes.get(port)
    if (node === undefined) return
    const changed = { ...node, ...change }
    if (isDeepStrictEqual(node, changed)) return
    this.#nodes.set(port, changed)
    this.#onChange()
  }
}

/**
 * The node named by its client port, by host:port or by at least 4 characters from the beginning of its id.
 * @throws SandboxRefusal NOT_FOUND if no node or several match
 */
export function findNode(nodes: readonly SandboxNode[], words: string): SandboxNode {
  const found = nodes.filter(
    (node) =>
      words === String(node.port) ||
      words === formatAddress(node) ||
      (words.length >= 4 && node.nodeId.startsWith(words)),
  )
  const [node] = found
  if (node === undefined || found.length > 1) {
    const ports = nodes.map(({ port }) => port).join(', ')
    throw new SandboxRefusal(
      'NOT_FOUND',
      `${found.length > 1 ? 'several nodes are' : 'no node is'} called "${words}"; its ports are ${ports}`,
    )
  }
  return node
}
