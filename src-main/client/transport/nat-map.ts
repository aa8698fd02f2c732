import { asciiLower } from '../../shared/ascii.ts'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'

/** Maps the address a node announces to the one that reaches it from here. */
export interface NatEntry {
  /** The address in CLUSTER NODES and in redirects. */
  readonly announced: NodeAddress
  /** The address that reaches it from here. */
  readonly actual: NodeAddress
  /** The id of the node that must answer there, 40 hex digits; undefined accepts any node. */
  readonly nodeId?: string | undefined
}

/** Maps announced addresses to those that work from here. Needed with Docker, Kubernetes and port forwards. */
export class NatMap {
  readonly entries: readonly NatEntry[]
  readonly #byAnnounced: ReadonlyMap<string, NatEntry>

  constructor(entries: readonly NatEntry[]) {
    this.entries = entries
    this.#byAnnounced = new Map(entries.map((entry) => [keyOf(entry.announced), entry]))
  }

  find(announced: NodeAddress): NatEntry | undefined {
    return this.#byAnnounced.get(keyOf(announced))
  }

  /** The announced address for one that we dial; the same address if the map has no entry for it. */
  announcedOf(actual: NodeAddress): NodeAddress {
    return this.entries.find((entry) => keyOf(entry.actual) === keyOf(actual))?.announced ?? actual
  }

  /** Where to dial: the mapped address, or the announced one. */
  actualOf(announced: NodeAddress): NodeAddress {
    return this.find(announced)?.actual ?? announced
  }
}

/** Host names are case-insensitive (RFC 4343). */
function keyOf(address: NodeAddress): string {
  return asciiLower(formatAddress(address))
}
