import type { Bytes } from '../shared/bytes.ts'
import { SLOT_COUNT } from '../shared/key-slot.ts'
import { formatAddress, type NodeAddress } from '../shared/address.ts'
import { ClusterClient, type ClusterClientOptions } from '../client/router/cluster-client.ts'
import type { CommandTrace } from '../client/router/hop-trace.ts'
import type { BelievedTable, TableMaking } from './lab-data.ts'
import type { Topology } from '../topology/topology.ts'

/** The real state of the cluster, to compare an outdated client's slot table with. */
export interface TrueTopology {
  readonly topology: Topology | undefined
  ownerOf(slot: number): { readonly node: NodeAddress } | undefined
}

/**
 * A client with its own slot table, which can be made wrong on purpose. It shows how MOVED corrects the table, one slot at a time
 * (Redis Cluster specification, "MOVED Redirection").
 */
export class OutdatedClient {
  readonly #client: ClusterClient
  readonly #truth: TrueTopology
  #making: TableMaking = 'fresh'
  #learnedCount = 0

  constructor(options: Omit<ClusterClientOptions, 'mode'>, truth: TrueTopology) {
    this.#client = new ClusterClient({ ...options, mode: 'smart' })
    this.#truth = truth
  }

  /** Reads the cluster's slot table and makes it wrong as asked. @throws ConnectFailure */
  async makeTable(making: TableMaking): Promise<BelievedTable> {
    await this.#client.connect()
    this.#making = making
    this.#learnedCount = 0
    if (making !== 'fresh') spoilTable(this.#client, making, this.#truth.topology)
    return this.table
  }

  /** The client's slot table as ranges, compared with the real owners. */
  get table(): BelievedTable {
    const ranges: { first: number; last: number; node: NodeAddress | undefined; rightCount: number }[] = []
    let wrongCount = 0
    for (let slot = 0; slot < SLOT_COUNT; slot++) {
      const node = this.#client.ownerOf(slot)
      const isRight = addressText(node) === addressText(this.#truth.ownerOf(slot)?.node)
      if (!isRight) wrongCount++
      const open = ranges.at(-1)
      if (open !== undefined && addressText(open.node) === addressText(node)) {
        open.last = slot
        open.rightCount += Number(isRight)
      } else ranges.push({ first: slot, last: slot, node, rightCount: Number(isRight) })
    }
    return { making: this.#making, ranges, wrongCount, learnedCount: this.#learnedCount }
  }

  /** Sends a command by the current table. @throws ConnectFailure when a node cannot be reached; the trace is recorded in that case too */
  async send(args: readonly Bytes[]): Promise<CommandTrace> {
    const { trace } = await this.#client.sendTraced(args)
    if (trace.slotTableChange !== undefined && trace.tableReadAfterHop === undefined) this.#learnedCount++
    return trace
  }

  /** Why a read-only connection must not send a command; undefined if it may. @throws ConnectFailure */
  refusalOf(args: readonly Bytes[]): Promise<Bytes | undefined> {
    return this.#client.refusalOf(args)
  }

  close(): void {
    this.#client.close()
  }
}

/** Makes a client's slot table wrong as {@link TableMaking} says. Does nothing if the topology is unknown or has no slots. */
export function spoilTable(
  client: ClusterClient,
  making: Exclude<TableMaking, 'fresh'>,
  topology: Topology | undefined,
): void {
  const primaries = servingPrimaries(topology)
  if (primaries.length === 0) return
  const next = new Map(
    primaries.map((node, index) => [formatAddress(node), primaries[(index + 1) % primaries.length]!]),
  )
  client.rewriteTable((_slot, owner) => (making === 'single' ? primaries[0] : owner && next.get(formatAddress(owner))))
}

function servingPrimaries(topology: Topology | undefined): NodeAddress[] {
  const serving = topology?.shards.filter(({ slotCount }) => slotCount > 0) ?? []
  return serving
    .flatMap(({ primaryId }) => topology?.nodes.find(({ nodeId }) => nodeId === primaryId) ?? [])
    .map(({ host, port }) => ({ host, port }))
}

function addressText(address: NodeAddress | undefined): string {
  return address === undefined ? '' : formatAddress(address)
}
