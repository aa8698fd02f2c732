/* English: the terms that explain themselves where they appear. */

export const termsEn = {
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
