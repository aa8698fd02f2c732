/* English: the terms that explain themselves where they appear. */

export const termsEn = {
  termSource: 'Source: ',
  terms: {
    slot: {
      name: 'Slot',
      meaning: [
        'A cluster splits its keys into 16,384 slots, and each slot belongs to one primary. A key’s slot is the CRC16 of its name, or of its {hash tag}, modulo 16,384.',
        'A key never changes its slot. When the cluster grows, some slots get a new owner and all other keys stay where they are.',
      ],
    },
    epoch: {
      name: 'Epoch',
      meaning: [
        'A counter that tells newer decisions from older ones without a clock. It rises with every election, and the current epoch is the highest that a node has heard of.',
        'A config epoch is the version of a primary’s claim. If two claim the same slot, the higher one wins. Sentinels settle who the primary is in the same way.',
      ],
    },
    pfail: {
      name: 'PFAIL: possibly failed',
      meaning: [
        'One node has had no answer from another for longer than cluster-node-timeout.',
        'That is only its own suspicion, and starts no failover. It becomes FAIL when most primaries share it.',
      ],
    },
    fail: {
      name: 'FAIL: failed',
      meaning: [
        'More than half of the primaries that have slots agree that a node does not answer, and all nodes are told.',
        'If it is a primary, its replicas may now stand for election. Without a replica, nobody serves its slots until it is back.',
      ],
    },
    quorum: {
      name: 'Quorum',
      meaning: [
        'How many must agree before a primary counts as down.',
        'In a cluster it is more than half of the primaries that have slots, and a replica needs as many votes. So only one side of a split network can elect.',
        'With Sentinel you choose the number. The failover itself also needs the votes of more than half of all sentinels.',
      ],
    },
    'hash-tag': {
      name: 'Hash tag',
      meaning: [
        'The part of a key between the first { and the next }. If it is not empty, it alone decides the slot.',
        'So {user:1}:cart and {user:1}:orders are always on the same node, and one command can use both.',
      ],
    },
    moved: {
      name: 'MOVED: it is elsewhere',
      meaning: [
        'A node does not pass commands on. If the key’s slot belongs to another node, it answers MOVED with that node’s address.',
        'The client sends the command again there, and corrects its table of slots, so that the next one goes straight.',
      ],
    },
    ask: {
      name: 'ASK: try there, this once',
      meaning: [
        'The slot is being migrated, and the key is not at the old node, or no longer.',
        'The client sends ASKING and the command to the new node. It leaves its table of slots alone, because other keys are still at the old one.',
      ],
    },
    crossslot: {
      name: 'CROSSSLOT',
      meaning: [
        'A command named keys of several slots, and was refused. It makes no difference that one node has them all.',
        'Give keys that belong together the same hash tag, or send a command for each slot.',
      ],
    },
    'open-slot': {
      name: 'Open slot',
      meaning: [
        'A slot on its way to another primary: the old owner marks it as migrating, the new one as importing.',
        'Its keys move in batches while both nodes serve. If that is interrupted, the slot stays open until somebody finishes the move.',
      ],
    },
    shard: {
      name: 'Shard',
      meaning: [
        'A primary with its replicas. The primary takes all writes for its slots.',
        'Each shard has one letter and one colour everywhere in this window.',
      ],
    },
    replica: {
      name: 'Replica',
      meaning: [
        'A node that keeps a copy of a primary’s keys, and can take over when the primary fails.',
        'The primary answers a write before its replicas have it, so a copy is always a little behind.',
      ],
    },
    failover: {
      name: 'Failover',
      meaning: [
        'A replica takes the place of its primary. After a failure it needs the votes of most primaries, and writes that had not reached it are lost.',
        'A failover that you ask for waits until the replica has everything, unless you force it.',
      ],
    },
    gossip: {
      name: 'Gossip',
      meaning: [
        'Nodes ping each other on a port of their own, the cluster bus. Each packet also tells what the sender knows of a few other nodes.',
        'That is how news of members, slots and failures spreads without a coordinator, and why nodes can disagree for a moment.',
      ],
    },
    lag: {
      name: 'Lag',
      meaning: [
        'How far a replica is behind: the bytes of changes that its primary has sent and it has not confirmed yet.',
        'Each server counts these bytes in its offset. If the primary failed now, writes within the lag could be lost.',
      ],
    },
    backlog: {
      name: 'Backlog',
      meaning: [
        'The newest changes, which a primary keeps in a ring of fixed size.',
        'A replica that lost its link gets only what it missed, if the backlog still has it. Otherwise it copies all data anew.',
      ],
    },
    sdown: {
      name: 'SDOWN and ODOWN',
      meaning: [
        'SDOWN: one sentinel has had no proper answer from a server for too long.',
        'ODOWN: as many sentinels as the quorum say so of a primary. Only then does a failover start.',
      ],
    },
    scan: {
      name: 'Scan',
      meaning: [
        'SCAN goes through a node’s keys in small steps, so that the node keeps serving. In a cluster, each primary needs a scan of its own.',
        'It finds every key that is on the node from start to end. It may find a key twice, and may miss one that comes or goes meanwhile.',
      ],
    },
    expiry: {
      name: 'Expiry',
      meaning: [
        'A key can have a time to live (TTL). When it is over, the server deletes the key.',
        'Changing a part of a value keeps the expiry. Replacing the whole value with SET removes it, unless you add KEEPTTL.',
      ],
    },
    eviction: {
      name: 'Eviction',
      meaning: [
        'A node that reaches maxmemory deletes keys to make room. Its maxmemory-policy says which.',
        'With noeviction it deletes none, and refuses writes that need more memory. Each node has its own limit.',
      ],
    },
    'hit-rate': {
      name: 'Hit rate',
      meaning: [
        'The share of reads that found their key: hits divided by hits and misses.',
        'In a cache, a falling rate often means that keys expire or are evicted too early.',
      ],
    },
    'slow-log': {
      name: 'Slow log',
      meaning: [
        'Each node keeps its latest commands that ran longer than slowlog-log-slower-than.',
        'Only the time of running counts, not that of waiting or of the network. All other clients of the node wait meanwhile.',
      ],
    },
    'shard-channel': {
      name: 'Shard channel',
      meaning: [
        'A channel that belongs to a slot, as a key does. SPUBLISH sends a message only to the nodes of that shard, whereas PUBLISH sends it to all nodes.',
        'When the slot moves, subscribers have to subscribe again at its new owner.',
      ],
    },
    'consumer-group': {
      name: 'Consumer group',
      meaning: [
        'Readers who share the work of a stream: each entry goes to one of them.',
        'The group remembers how far it has read, and which entries have not been acknowledged yet.',
      ],
    },
    'pending-entry': {
      name: 'Pending entry',
      meaning: [
        'An entry of a stream that a consumer has got, but not yet acknowledged with XACK.',
        'If that consumer is gone, the entry stays pending until another one claims it.',
      ],
    },
    limits: {
      name: 'Limits of a cluster',
      meaning: [
        'A command, transaction or script can only use keys of one slot.',
        'There is only database 0. Valkey 9 can be set up for more.',
        'KEYS, SCAN and DBSIZE see only the node that you ask.',
        'A key is never split, so a big or busy one loads a single node.',
        'A replica copies from a primary, never from another replica.',
        'A failover can lose the last writes, even those answered with OK.',
        'Clients must follow redirects and be able to reach every node.',
      ],
    },
  },
}
