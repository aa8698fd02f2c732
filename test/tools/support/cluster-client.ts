import { Cluster, type ClusterNode, type ClusterOptions, type Redis } from 'ioredis'

/**
 * ioredis sends ASKING without waiting for the answer; if the node's connection is closed meanwhile, as that of a node that leaves, nobody hears
 * the failure, and it ends the process. The command that follows fails as well, and that is tried again.
 */
export function clusterClient(nodes: readonly ClusterNode[], options: ClusterOptions): Cluster {
  const client = new Cluster([...nodes], options)
  client.on('+node', (node: Redis) => {
    const asking = node.asking.bind(node) as () => Promise<'OK'>
    node.asking = () => asking().catch(() => 'OK' as const)
  })
  return client
}
