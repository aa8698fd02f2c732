import { failureOfDoubt } from '../../client/connect-failure.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { infoFields } from '../../client/replies/info.ts'
import { sameAddress } from '../../shared/address.ts'
import type { Topology, TopologyNode } from '../topology.ts'

/** A snapshot may wait for a sentinel's hello. */
const SNAPSHOT_LIMIT_MS = 4000
const RUN_IDS = new WeakMap<NodeConnection, string | undefined>()

export interface Snapshots {
  readonly topology: Topology
  refreshTopology(limitMs?: number): Promise<boolean>
}

/**
 * Without cluster mode: refuses a socket unless it leads to the very server that the snapshot has checked.
 * @throws ConnectFailure
 */
export async function refuseDoubtful(connection: NodeConnection, snapshots: Snapshots): Promise<void> {
  const nodeNow = (): TopologyNode | undefined =>
    snapshots.topology.nodes.find((node) => sameAddress(node, connection.address))
  // One that was silent until now has not been compared with what its replica or sentinel says.
  if (nodeNow()?.answers === false && nodeNow()?.doubt === undefined) await snapshots.refreshTopology(SNAPSHOT_LIMIT_MS)
  const runId = nodeNow()?.runId && (await runIdAt(connection))
  const isUnchecked = (): boolean => !!runId && runId !== nodeNow()?.runId
  // The first may join a snapshot that has asked the server already.
  for (let count = 0; count < 2 && isUnchecked(); count++) await snapshots.refreshTopology(SNAPSHOT_LIMIT_MS)
  const doubt = nodeNow()?.doubt ?? (isUnchecked() ? 'unproven' : undefined)
  if (doubt === undefined) return
  // The next socket may lead to the right one again.
  if (isUnchecked()) connection.close()
  throw failureOfDoubt(doubt, connection.address)
}

async function runIdAt(connection: NodeConnection): Promise<string | undefined> {
  if (RUN_IDS.has(connection)) return RUN_IDS.get(connection)
  const reply = await connection.send(['INFO', 'server'])
  const runId = infoFields(reply).get('run_id')
  if (reply.type !== 'error' || reply.message.startsWith('NOPERM')) RUN_IDS.set(connection, runId)
  return runId
}
