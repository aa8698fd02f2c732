/** A page of Redis's documentation, or a section of it. The titles are its own, so they are English in every language. */
export interface TermSource {
  readonly title: string
  readonly url: string
}

/** The site makes a heading's anchor from its words. */
function page(title: string, path: string): (section?: string) => TermSource {
  const url = `https://redis.io/docs/latest/${path}/`
  return (section) =>
    section === undefined
      ? { title, url }
      : {
          title: `${title}, “${section}”`,
          url: `${url}#${section
            .toLowerCase()
            .replace(/[^\w -]/g, '')
            .replaceAll(' ', '-')}`,
        }
}

const specification = page('Redis cluster specification', 'operate/oss_and_stack/reference/cluster-spec')
const scaling = page('Scale with Redis Cluster', 'operate/oss_and_stack/management/scaling')
const replication = page('Redis replication', 'operate/oss_and_stack/management/replication')
const sentinel = page('High availability with Redis Sentinel', 'operate/oss_and_stack/management/sentinel')
const eviction = page('Key eviction', 'develop/reference/eviction')
const streams = page('Redis Streams', 'develop/data-types/streams')

/** Where each term is defined, in the order in which a newcomer meets them. */
export const TERM_SOURCES = {
  slot: specification('Key distribution model'),
  'hash-tag': specification('Hash tags'),
  shard: scaling('Redis Cluster master-replica model'),
  replica: replication('Important facts about Redis replication'),
  moved: specification('MOVED Redirection'),
  ask: specification('ASK redirection'),
  crossslot: specification('Multi-keys operations'),
  'open-slot': specification('Live reconfiguration'),
  gossip: specification('Heartbeat and gossip messages'),
  pfail: specification('Failure detection'),
  fail: specification('Failure detection'),
  quorum: specification('Replica election and promotion'),
  failover: specification('Replica election and promotion'),
  epoch: specification('Configuration epoch'),
  limits: specification('Implemented subset'),
  lag: replication('How Redis replication works'),
  backlog: replication('How Redis replication works'),
  sdown: sentinel('SDOWN and ODOWN failure state'),
  scan: page('SCAN', 'commands/scan')('Scan guarantees'),
  expiry: page('EXPIRE', 'commands/expire')(),
  eviction: eviction('Eviction policies'),
  'hit-rate': eviction('Using the INFO command'),
  'slow-log': page('SLOWLOG GET', 'commands/slowlog-get')(),
  'shard-channel': page('Redis Pub/sub', 'develop/pubsub')('Sharded Pub/Sub'),
  'consumer-group': streams('Consumer groups'),
  'pending-entry': streams('Recovering from permanent failures'),
} as const satisfies Record<string, TermSource>

export type TermId = keyof typeof TERM_SOURCES
export const TERM_IDS = Object.keys(TERM_SOURCES) as readonly TermId[]
