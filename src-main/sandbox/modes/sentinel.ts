import { randomBytes } from 'node:crypto'
import type { NodeAddress } from '../../shared/address.ts'
import type { ConfigFile, ModePlan, SandboxMode, Setting } from './mode.ts'
import { replicationFiles } from './replication.ts'
import { untilWatched } from './watched.ts'

/** The name by which clients ask the sentinels for the primary, as in everybody's examples. */
const PRIMARY_NAME = 'mymaster'
const SENTINELS = 3
/** The fewest sentinels that must agree that the primary is down: a majority of them. */
const QUORUM = 2
/** Sentinel waits three minutes before it tries a failed failover again, which is long for somebody who watches. */
const MIN_FAILOVER_TIMEOUT_MS = 10_000

/** A primary with replicas, and sentinels that replace the primary when it fails. */
export const sentinel: SandboxMode = {
  masters: { least: 1, most: 1, usual: 1 },
  replicas: { least: 1, most: 5, usual: 2 },
  sentinels: SENTINELS,
  primaryName: PRIMARY_NAME,
  takes: ['nodeTimeoutMs'],
  settings: () => [],
  files(nodes, plan) {
    const servers = nodes.slice(0, -SENTINELS)
    return [...replicationFiles(servers, plan), ...sentinelFiles(nodes.slice(-SENTINELS), servers[0]!, plan)]
  },
  untilReady: (places, options) =>
    untilWatched(
      { servers: places.slice(0, -SENTINELS), sentinels: places.slice(-SENTINELS), name: PRIMARY_NAME },
      options,
    ),
}

/** Each sentinel is told of the others. Otherwise they would find each other only by the greetings that they send every two seconds. */
function sentinelFiles(nodes: readonly NodeAddress[], primary: NodeAddress, { nodeTimeoutMs }: ModePlan): ConfigFile[] {
  const all = nodes.map((node) => ({ ...node, id: randomBytes(20).toString('hex') }))
  return all.map((self) => {
    const others = all.filter((other) => other !== self)
    const lines = [
      `myid ${self.id}`,
      `monitor ${PRIMARY_NAME} ${primary.host} ${primary.port} ${QUORUM}`,
      `down-after-milliseconds ${PRIMARY_NAME} ${nodeTimeoutMs}`,
      `failover-timeout ${PRIMARY_NAME} ${Math.max(MIN_FAILOVER_TIMEOUT_MS, 2 * nodeTimeoutMs)}`,
      ...others.map(({ host, port, id }) => `known-sentinel ${PRIMARY_NAME} ${host} ${port} ${id}`),
    ]
    return { kind: 'sentinel', settings: lines.map((line): Setting => ['sentinel', line]) }
  })
}
