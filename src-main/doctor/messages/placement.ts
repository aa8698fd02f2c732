import { defineMessages } from '../../shared/message.ts'
import { plural } from '../../shared/plural.ts'

export const placementMessages = defineMessages('placement', {
  noPrimaryLost: 'No primary is lost.',
  failsOver: (count: number) =>
    `Service continues after ${plural(count, 'automatic failover')}. The last writes may be lost.`,
  mayGoWorse: (rules: string) =>
    `The outcome can be worse, since nodes that the failover needs have findings: ${rules}.`,
  importerLost: (nodes: string) =>
    `The keys that have moved to ${nodes} are not served: no replica replaces a primary without slots.`,
  majorityLost: (left: number, total: number, needed: number) =>
    `The whole cluster goes down: it keeps ${left} of ${plural(total, 'primary', 'primaries')} and needs ${needed} for a majority.`,
  coverageLost: (slotCount: number) =>
    `The whole cluster goes down: no primary is left for ${plural(slotCount, 'slot')}, and cluster-require-full-coverage is yes.`,
  coverageDisputed: 'The nodes claim slots twice, so the outcome cannot be told.',
  unsyncedTakesOver: (replicas: string) =>
    `Data is lost: ${replicas} takes over without having synced. The other servers of its shard then copy it, which also replaces their files.`,
  slotsDown: (slotCount: number) => `${plural(slotCount, 'slot goes', 'slots go')} down. The others are still served.`,
  writesStop: (primaries: string) => `Writes stop: no replica takes over automatically from ${primaries}.`,
  sentinelsLost: (left: number, total: number, needed: number) =>
    `A failover needs ${plural(needed, 'sentinel')}, and ${left} of ${total} would be left.`,
  noOtherCopy: (count: number, keyCount: number | undefined) =>
    `The data of ${plural(count, 'primary', 'primaries')}${keyCount === undefined ? '' : ` (${plural(keyCount, 'key')})`} has no copy elsewhere.`,
  notOnDisk: (count: number) =>
    `Persistence is off for ${plural(count, 'primary', 'primaries')}, so that data is lost.`,
  onDisk: 'What was saved comes back if the disks survive. A primary that starts without it empties its replicas.',
  onlyAtReplica: (primaries: string) =>
    `${primaries} saves nothing, and if it starts before a replica has taken over, it empties the replicas and their files.`,
  downAlready: 'The cluster is down already.',
  assumedDown: (count: number) => `${plural(count, 'node is', 'nodes are')} down already, and assumed to stay down.`,
  assumedSynced: (count: number) =>
    `There is no INFO from ${plural(count, 'node')}. Such nodes are assumed to be running and in sync.`,
  assumedApart:
    'Some hosts are known by name and some by IP, and are assumed to be different machines. If they are not, use --machine.',
  assumedConnected:
    'Some running nodes do not reach each other. Until they do, a failover can fail although it is predicted here.',
  assumedConfig:
    'A server has refused CONFIG. The sentinels are assumed to be able to send it: if it is renamed or disabled for them too, no failover succeeds.',
  assumedRights: 'The sentinels are assumed to have the rights to ask each other for votes and to promote a replica.',
  assumedLogin: 'The sentinels are assumed to have the servers’ present password. Only their sentinel.conf shows it.',
  severalClusters: (nodes: string) => `${nodes} are in separate clusters, so hosts and zones were not checked.`,
  severalClustersImpact: 'None, unless clients take them for one cluster.',
  noCommonNode: 'Their views have slots in common, but no node.',
  oneClusterOnly: 'Run the doctor on each cluster alone.',
  hostUnknown: (count: number) =>
    `The host of ${plural(count, 'node')} is unknown. Such nodes are assumed to run elsewhere.`,
  zoneUnknown: (count: number) =>
    `The zone of ${plural(count, 'node')} is unknown. Such nodes are assumed to be in none of these zones.`,
  partialView: (slotCount: number) =>
    `The text names no owner for ${plural(slotCount, 'slot')}. If nodes were left out of it, these results do not hold.`,
  assumedFullCoverage: 'cluster-require-full-coverage is assumed to be yes, the default.',
  singlePoint: (domain: string, otherCount: number) =>
    `A failure of ${domain}${otherCount === 0 ? '' : `, or of ${plural(otherCount, 'other')},`} would cause an outage.`,
  ifItFails: (domain: string, effect: string) => `Nothing until ${domain} fails. ${effect}`,
  shardTogether: 'A primary runs in the same place as every replica that could take over.',
  votersTogether: 'Too many of the nodes that vote on a failover run in the same place.',
  oneAddress: 'If several machines share this address, name them with --machine.',
  holdsShard: (domain: string, primary: string, replicas: string) =>
    `${domain}: primary ${primary}, replicated by ${replicas}`,
  holdsPrimaries: (domain: string, count: number, total: number) =>
    `${domain}: ${count} of ${total} primaries with slots`,
  holdsSentinels: (domain: string, primary: string, count: number, total: number, needed: number) =>
    `${domain}: primary ${primary} and ${count} of ${plural(total, 'sentinel')}; a failover needs ${needed}`,
  longerTimeout: (nodes: string, setting: string) => `${setting} is much longer at ${nodes} than elsewhere.`,
  failoverWaits: (time: string) => `A failover that needs the votes of these nodes begins only after ${time}.`,
  ownTimeouts: 'Each voter judges a failure by its own timeout. Probably a change reached only some of them.',
  alignTimeouts: (setting: string) =>
    `While all primaries run and all replicas have their link, give ${setting} the same value everywhere.`,
  moreShards: (count: number) => `and ${count} more`,
  domainDown: (domain: string, count: number) => `All ${count} nodes of ${domain} are down.`,
  untilFailover: 'Commands for its primaries fail until they return or replicas take over.',
  lessRedundancy: 'Every shard has a primary, but a further failure may cause an outage.',
  probablyFailed: 'It has probably failed or lost its network, since no node elsewhere is down.',
  downNodes: (nodes: string) => `down: ${nodes}`,
  excludePartition: (domain: string) =>
    `Check on the machines of ${domain} whether the nodes run. If they do, or if you cannot tell, repair the network and promote nothing: they may still accept writes, which a promotion would discard.`,
  bringBack: (domain: string) =>
    `If the nodes have stopped, bring ${domain} back, and start them with their data and configuration files.`,
  addReplica:
    'Start an empty server on another host, in another zone if you use zones, and make it a replica of the primary.',
  addSentinels:
    'Add sentinels elsewhere, one at a time, until those outside any one host or zone are a majority and reach the quorum.',
  barredFirst: (replicas: string) =>
    `${replicas} cannot take over at present, and so do not count. See to that first. If a trib operation was interrupted, trib resume lists it.`,
  addNodes: (isZone: boolean) =>
    `The present nodes are not enough. Add replicas ${isZone ? 'in other zones' : 'on other hosts'} with trib add-node --replica. It takes at least three ${isZone ? 'zones' : 'hosts'}, three shards and a replica for each.`,
  spread:
    'While all nodes run, spread the primaries and replicas. A replica that moves drops its copy and syncs from its new primary. The plan names any shard that has no synced replica meanwhile. It refuses to exchange nodes that differ, such as in version, and says why.',
})
