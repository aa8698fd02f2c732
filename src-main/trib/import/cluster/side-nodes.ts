import { unlessLost } from '../../../client/connect-failure.ts'
import { ConnectionPool } from '../../../client/connection-pool.ts'
import { formatAddress } from '../../../shared/address.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { TribNode } from '../../trib-node.ts'
import type { ImportSide } from './open-side.ts'

/** Trib's own connections to the primaries of one side. */
export class SideNodes {
  readonly #side: ImportSide
  readonly #nodes = new ConnectionPool<TribNode>()

  constructor(side: ImportSide) {
    this.#side = side
  }

  /** @returns the answers of those owners that can be reached, each with its keys */
  async atOwners<T>(
    keys: readonly Bytes[],
    act: (owner: TribNode, own: readonly Bytes[]) => Promise<T>,
  ): Promise<[readonly Bytes[], T][]> {
    const { cluster, access } = this.#side
    const answers: [readonly Bytes[], T][] = []
    for (const [owner, own] of Map.groupBy(keys, (key) => cluster.ownerOf(key))) {
      if (owner === undefined) continue
      const { host, port } = owner
      const node = this.#nodes.get(formatAddress(owner), () =>
        TribNode.connect({ host, port }, access, cluster.keyspace.db),
      )
      const answer = await unlessLost(node.then((each) => act(each, own)))
      if (answer !== undefined) answers.push([own, answer])
    }
    return answers
  }

  close(): void {
    this.#nodes.close()
  }
}
