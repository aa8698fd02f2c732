import { SLOT_COUNT } from '../shared/key-slot.ts'
import { replyBytes } from '../resp/reply-value.ts'
import { countSlots } from '../shared/slots.ts'
import { parseClusterNodes, type ClusterNodeLine } from '../client/replies/nodes.ts'
import type { NodeConnection } from '../client/node-connection.ts'
import { connectTo } from './connect.ts'
import { HOST } from './host.ts'
import type { RoleKeeper } from './kept-roles.ts'
import { myselfIn, type NodeBeliefs } from './members.ts'
import type { NodePlace } from './modes/mode.ts'
import type { NodeBoard } from './node-board.ts'
import type { SandboxNode } from './snapshot.ts'

const LOOK_EVERY_MS = 1000
const ANSWER_TIMEOUT_MS = 2000

/** Follows who belongs to a cluster, and in which role, by what one of its primaries says. */
export class ClusterWatch implements RoleKeeper {
  readonly #board: NodeBoard
  readonly #placeOf: (port: number) => NodePlace
  readonly #timer: NodeJS.Timeout
  /** The ids of nodes that have served slots. */
  readonly #served = new Set<string>()
  /** To the primary that answered last. */
  #connection: NodeConnection | undefined
  #looking: Promise<void> | undefined
  #isClosed = false
  /** Set for as long as the nodes are no cluster yet. */
  #onBuilt: (() => void) | undefined

  /** @param onBuilt for nodes that were started empty: called once, when every slot has an owner. Until then nobody can leave. */
  constructor(board: NodeBoard, placeOf: (port: number) => NodePlace, onBuilt?: () => void) {
    this.#onBuilt = onBuilt
    this.#board = board
    this.#placeOf = placeOf
    this.#timer = setInterval(() => void this.note(), LOOK_EVERY_MS)
    this.#timer.unref()
  }

  note(): Promise<void> {
    return (this.#looking ??= this.#look().finally(() => {
      this.#looking = undefined
    }))
  }

  close(): void {
    this.#isClosed = true
    clearInterval(this.#timer)
    this.#connection?.close()
  }

  async #look(): Promise<void> {
    const lines = await this.#ask()
    if (lines === undefined || this.#isClosed) return
    this.#noteBuilt(lines)
    for (const { nodeId, slotRanges } of lines) if (slotRanges.length > 0) this.#served.add(nodeId)
    for (const node of this.#board.list) this.#take(node, lineOf(node, lines))
  }

  /** Nodes that the new cluster doesn't know have not left it. They can still join. */
  #noteBuilt(lines: NodeBeliefs): void {
    if (this.#onBuilt === undefined) return
    for (const node of this.#board.list)
      if (lineOf(node, lines) === undefined) this.#board.setMembership(node.port, 'waiting')
    this.#onBuilt()
    this.#onBuilt = undefined
  }

  #take({ port, nodeId, role, membership, status }: SandboxNode, line: ClusterNodeLine | undefined): void {
    if (line === undefined) {
      if (membership === 'member') this.#board.setMembership(port, 'left')
      if (membership !== 'waiting' && status === 'running') this.#board.identify([{ port, nodeId, role: 'primary' }])
      return
    }
    this.#board.setMembership(port, 'member')
    this.#board.identify([
      {
        port,
        nodeId: line.nodeId,
        role:
          line.role === 'unknown' ? role : line.role === 'replica' || this.#isReplaced(line) ? 'replica' : 'primary',
      },
    ])
  }

  /** A primary that ended, and whose slots another serves now, will be a replica when it comes back. */
  #isReplaced({ nodeId, flags, slotRanges }: ClusterNodeLine): boolean {
    return flags.has('fail') && slotRanges.length === 0 && this.#served.has(nodeId)
  }

  /**
   * Nodes that were removed or cut off know less. So the one that was right before is asked first, and it must still serve slots. One that
   * sees only a minority is the last choice.
   */
  async #ask(): Promise<NodeBeliefs | undefined> {
    const last = this.#connection?.address.port
    const running = this.#board.list
      .filter(({ status, membership }) => status === 'running' && membership === 'member')
      .map(({ port }) => port)
    let ofMinority: NodeBeliefs | undefined
    for (const port of running.sort((a, b) => Number(b === last) - Number(a === last))) {
      const beliefs = await this.#beliefsOf(port)
      if (beliefs === undefined || (myselfIn(beliefs)?.slotRanges.length ?? 0) === 0) continue
      if (this.#onBuilt !== undefined && countSlots(beliefs.flatMap(({ slotRanges }) => slotRanges)) !== SLOT_COUNT)
        continue
      if (seesMajority(beliefs)) return beliefs
      ofMinority ??= beliefs
    }
    return ofMinority
  }

  /** Undefined if it doesn't answer: it may be paused, or has just ended. */
  async #beliefsOf(port: number): Promise<NodeBeliefs | undefined> {
    if (this.#isClosed) return undefined
    try {
      if (this.#connection?.address.port !== port || !this.#connection.isOpen) {
        this.#connection?.close()
        this.#connection = await connectTo(this.#placeOf(port), ANSWER_TIMEOUT_MS)
        if (this.#isClosed) this.#connection.close()
      }
      return parseClusterNodes(replyBytes(await this.#connection.send(['CLUSTER', 'NODES'])) ?? '')
    } catch {
      return undefined
    }
  }
}

function seesMajority(beliefs: NodeBeliefs): boolean {
  const primaries = beliefs.filter(({ slotRanges }) => slotRanges.length > 0)
  return primaries.filter(({ flags }) => !flags.has('fail') && !flags.has('fail?')).length > primaries.length / 2
}

/** A node that was reset may have another id than before. Its old line stays for a while, as one that has failed. */
function lineOf({ port }: SandboxNode, lines: NodeBeliefs): ClusterNodeLine | undefined {
  const there = lines.filter(
    ({ address, flags }) =>
      address.port === port && (address.host === HOST || address.host === '') && !flags.has('handshake'),
  )
  return there.find(({ flags }) => !flags.has('fail')) ?? there[0]
}
