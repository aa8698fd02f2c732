import type { NodeAddress } from '../../shared/address.ts'
import { untilInSync } from './in-sync.ts'
import type { ConfigFile, ModePlan, SandboxMode } from './mode.ts'

/** One primary and its replicas, each with all the keys. Nobody replaces the primary but the user. */
export const replication: SandboxMode = {
  masters: { least: 1, most: 1, usual: 1 },
  replicas: { least: 1, most: 5, usual: 2 },
  sentinels: 0,
  takes: ['chain'],
  settings: () => [],
  files: replicationFiles,
  untilReady: untilInSync,
}

/** Every version has `slaveof`; `replicaof` came with Redis 5. */
export function replicationFiles(nodes: readonly NodeAddress[], { chain }: ModePlan): ConfigFile[] {
  return nodes.map((_, index) => {
    const primary = index === 0 ? undefined : nodes[chain ? index - 1 : 0]
    return { kind: 'server', settings: primary === undefined ? [] : [['slaveof', `${primary.host} ${primary.port}`]] }
  })
}
