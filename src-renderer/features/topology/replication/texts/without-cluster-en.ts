/* English: what views of slots and nodes show for servers without cluster mode. */

export const withoutClusterEn = {
  withoutCluster: {
    slotsTitle: 'No slots here',
    slots: {
      standalone: 'This server does not run in cluster mode. It has all keys itself, and there are no slots.',
      replication:
        'This primary and its replicas do not run in cluster mode. Each of them has all keys, and there are no slots.',
      sentinel:
        'The servers that this Sentinel watches do not run in cluster mode. Each primary has all its keys itself, and there are no slots.',
    },
    slotsNext:
      'Start a sandbox to see how a cluster divides its slots, or use the lab to find out which slots these keys would be in.',
    toLab: 'Open the key-slot lab',
    viewsTitle: 'Nothing to compare',
    views: {
      standalone: 'In a cluster, each node has its own view of all the others. This server does not know of any other.',
      replication:
        'In a cluster, each node has its own view of all the others. Here only the primary knows its replicas. You find them under Graph and Table.',
      sentinel:
        'In a cluster, each node has its own view of all the others. Here Sentinel knows the primaries and their replicas. You find them under Graph and Table.',
    },
    lab: (name: string) =>
      `${name} does not run in cluster mode. Below you see how a cluster would treat these keys. This server has no such limits.`,
    redirectsTitle: 'Redirects need a cluster',
    redirects:
      'A server without cluster mode never answers MOVED or ASK. Choose a cluster on the left, or start a sandbox.',
    nothingToAsk: 'Only a cluster has several nodes to ask.',
    nothingChanged: 'No changes yet. Failovers and servers that come or go will appear here.',
  },
}
