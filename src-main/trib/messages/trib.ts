import { defineMessages } from '../../shared/message.ts'
import { plural } from '../../shared/plural.ts'

export const tribMessages = defineMessages('trib', {
  needsFix: (doing: string) => `*** Please fix your cluster problems before ${doing}`,
  planForOtherCluster: (node: string) => `[ERR] This plan is for another cluster than that of ${node}.`,
  joinedSincePlan: (node: string) =>
    `[ERR] The cluster has changed since the plan was made: node ${node} has joined. Plan again.`,
  slotMovedSincePlan: (sourceId: string, slot: number) =>
    `[ERR] The cluster has changed since the plan was made: node ${sourceId} does not serve slot ${slot}. Plan again.`,
  demotedSincePlan: (targetId: string) =>
    `[ERR] The cluster has changed since the plan was made: node ${targetId} is not one of its primaries. Plan again.`,
  moreLines: (count: number) => `    and ${count} more`,
  andMore: (names: string, count: number) => `${names} and ${count} more`,
  sameNode: (twin: string, node: string, nodeId: string) =>
    `[ERR] ${twin} and ${node} are the same node, or have the same node id ${nodeId}.`,
  nodeNotEmpty: (node: string, database: number) =>
    `[ERR] Node ${node} is not empty. Either the node already knows other nodes (check with CLUSTER NODES) or contains some key in database ${database}.`,
  nodeServesSlots: (node: string) =>
    `[ERR] Node ${node} is not empty. It serves slots already (check with CLUSTER NODES).`,
  keysHiddenFromUser: (node: string, keyCount: number, namedCount: number) => [
    `[ERR] Node ${node} has ${keyCount} keys, but SCAN names only ${namedCount} to this user. Give a user who sees all keys.`,
    '      In a cluster, they may also be keys of slots that the node does not serve: slotscope trib check --search-multiple-owners shows those, and trib fix brings them to their owners.',
  ],
  replicaHasMore: (node: string, count: number) => [
    `[ERR] Replica ${node} is not in sync with a master, and has ${plural(count, 'key')} more than the masters in the same slots: they may be the only copies.`,
    '      To keep them, send it SAVE, copy its RDB file into an empty folder, and run: slotscope trib restore HOST:PORT FOLDER',
    '      That leaves keys alone that the masters have. Add --replace if its values are the newer ones.',
    '      Afterwards, or to give them up, let it sync with its master, or restart it without its data.',
  ],
  error: (text: string) => `[ERR] ${text}`,
  replyOfType: (type: string) => `a reply of type ${type}`,
  noSuchPrimary: (name: string) => `*** The specified node (${name}) is not known or not a master, please retry.`,
  noSuchId: (role: string, id: string) => `[ERR] No such ${role} ID ${id}`,
  ambiguousId: (id: string, count: number) => `[ERR] '${id}' may mean ${count} nodes. Give more of the id:`,
  forgetIfGone: (node: string, nodeId: string) => `If it is gone for good: slotscope trib forget ${node} ${nodeId}`,
  stillDeleting: (node: string) => `${node} is still deleting the keys of slots that it has given away.`,
  unlocked:
    'This user may not run CLIENT LIST and CLIENT SETNAME, so trib cannot see operations on other machines. Two that move the same slots can lose keys.',
  lockedElsewhere: (operationId: string, node: string) =>
    `[ERR] Operation ${operationId} is changing this cluster: it has a connection at node ${node}. Wait for it to end, or stop it first.`,
  stoppedBetweenSteps: '*** Stopped at a safe point, between two steps.',
  noJournal: (operationId: string, folder: string) =>
    `[ERR] There is no journal of an operation ${operationId} in ${folder}`,
  badOperationId: (operationId: string) => `[ERR] '${operationId}' is no operation id`,
  copiesLeft: (operationId: string, slot: number) => [
    `[ERR] Operation ${operationId} is unfinished, and may have left old copies of keys of slot ${slot}.`,
    '      Resume it, roll it back, or run slotscope trib fix first.',
  ],
  journalNotWritable: (folder: string, why: string) => [
    `[ERR] The journal cannot be kept in ${folder}: ${why}`,
    '      Name another folder with --journal-dir, or set SLOTSCOPE_HOME.',
  ],
  lockedHere: (operationId: string, pid: number) =>
    `[ERR] Operation ${operationId} (process ${pid} on this machine) is changing this cluster. Wait for it to end, or stop it first.`,
  noSuchNode: (nodeId: string) => `[ERR] No such node ID ${nodeId}`,
  nodeReplaced: (nodeId: string, address: string, other: string) => [
    `[ERR] Node ${nodeId} is no longer at ${address}, where ${other} answers now.`,
    '      Plan again. slotscope trib fix closes slots that were left open.',
  ],
  plainServer: 'a server without cluster mode',
  logNotWritable: (reason: string) => `The log of this operation cannot be written: ${reason}`,
  foreignSuccessor: (node: string, successor: string) => [
    `[ERR] Node ${node} has been replaced by ${successor}, which was not its replica when this move was planned. Its keys can't be verified.`,
    '      If a slot is open, run slotscope trib fix, so that clients reach all keys.',
    `      Then fail back, to go on: slotscope trib failover ${node}`,
  ],
  noSuccessorYet: (node: string) => `${node} does not answer, and no replica has taken its place yet.`,
  beingRolledBack: (operationId: string) =>
    `[ERR] Operation ${operationId} is being rolled back: slotscope trib rollback ${operationId}`,
  alreadyEnded: (operationId: string, isDone: boolean) =>
    `[ERR] Operation ${operationId} has ended: it was ${isDone ? 'carried out' : 'rolled back'}.`,
  howToGoOn: (operationId: string, canResume: boolean) => [
    ...(canResume ? [`      To continue: slotscope trib resume ${operationId}`] : []),
    `      To undo:     slotscope trib rollback ${operationId}`,
  ],
  notSettled: (seconds: number, what: string) =>
    `After ${seconds} s the nodes do not ${what} yet. See: slotscope trib check`,
  noSlotStats: (node: string) =>
    `[ERR] Node ${node} does not measure processor time by slot (CLUSTER SLOT-STATS, cluster-slot-stats-enabled).`,
  stoppedWaiting: (lack: string) => ['*** Stopped while waiting.', `      ${lack}`],
  gaveUp: (seconds: number, lack: string) => [`[ERR] Gave up after ${seconds} s.`, `      ${lack}`],
  errorWithAdvice: (error: string, advice: string) => [`[ERR] ${error}`, `      ${advice}`],
  listensLocally: (node: string, ip: string, other: string | undefined) => [
    `[ERR] Node ${node} listens on ${ip} only${other === undefined ? '' : `, where ${other} on another machine cannot reach it`}.`,
    "      Add the address of its machine to 'bind' in its configuration, and try again.",
  ],
  notClusterNode: (node: string) => `[ERR] Node ${node} is not configured as a cluster node.`,
  cannotConnect: (node: string, reason: string) => [`[ERR] Sorry, can't connect to node ${node}`, `      ${reason}`],
  stoppedBetweenKeys: '*** Stopped between two keys.',
  linkAdvice:
    "The replica's log says why. Often its masterauth is missing or wrong, or it is older than its master and cannot load its data.",
  replicaHasSurplus: (replica: string, count: number) =>
    `[ERR] Replica ${replica} has at least ${count} key(s) that its master lacks, and would drop them. If it only lags, try again. Otherwise BGSAVE it, copy the file elsewhere, and add those keys with trib restore.`,
  resyncAdvice:
    'Its log says why. If it is older than its master, update it. Then let it sync in full: remove it with trib del-node, restart it, and add it again.',
  replicaCountDiffers: (replica: string, ownCount: number, primary: string, theirCount: number) =>
    `Replica ${replica} has ${ownCount} key(s), and its master ${primary} has ${theirCount}.`,
  replicaNotSynced: (replica: string, primary: string) =>
    `Replica ${replica} does not have the data of its master ${primary} yet.`,
  linkDown: (replica: string, primary: string) => `The link of replica ${replica} to its master ${primary} is down.`,
  replicaDiverged: (replica: string, count: number) =>
    `Replica ${replica} has failed to run ${count} command(s) of its master, and may not hold all its data.`,
  existsForbidden: (node: string) => `[ERR] Node ${node} does not say which keys it has: this user may not run EXISTS`,
  keysUnknown: (node: string, reason: string) => `[ERR] Node ${node} does not say which keys it has: ${reason}`,
  copiesNotDropped: (holder: string, seenAt: string, reason: string) =>
    `[ERR] Node ${holder} could not drop copies of keys that ${seenAt} has: ${reason}`,
  mayHaveOnlyCopies: (node: string, keyCount: number) =>
    `[ERR] Node ${node} has ${keyCount} key(s), and its master does not answer: they may be the only copies.`,
  keysWouldBeLost: (node: string, keyCount: number) => [
    `[ERR] Node ${node} has ${keyCount} key(s) that would be lost.`,
    '      slotscope trib fix brings them to the nodes that serve their slots.',
  ],
  claimDeletesKeys: (fact: string, claimant: string) => [
    `[ERR] ${fact}, which it would delete if ${claimant} took the slot.`,
    '      The cluster has changed since it was checked. Roll this repair back, and run slotscope trib fix again.',
  ],
  takeOverDeletesKeys: (fact: string, replica: string) =>
    `[ERR] ${fact}, which it would delete if ${replica} took over from its master.`,
  dropClaimFirst: (slot: number, rival: string) =>
    `      Send CLUSTER DELSLOTS ${slot} to ${rival} first. The keys stay there, and slotscope trib fix brings them to the slot's owner.`,
  replicaViewOld:
    '      The replica has an old view of that slot. Try again when slotscope trib check finds that all nodes agree.',
  servesSlotWithKeys: (node: string, slot: number, count: number) =>
    `Node ${node} serves slot ${slot} with ${count} key(s)`,
  replicaHasStrayKeys: (replica: string, count: number, slot: number) => [
    `[ERR] Node ${replica} has ${count} key(s) of slot ${slot}, which its master does not serve. It would delete them when it takes over.`,
    '      slotscope trib fix brings them to the nodes that serve their slots.',
  ],
  sharedShardId: (node: string, other: string) => [
    `[ERR] Node ${node} still has the shard id of ${other}. Clients would take the two for one shard.`,
    '      Send it CLUSTER RESET HARD, and try again.',
  ],
  isReplica: (node: string) => `[ERR] Node ${node} is a replica itself.`,
  tooFewForFailover: (count: number, minCount: number) =>
    `With ${plural(count, 'master')} no replica takes over by itself when one fails. That needs at least ${minCount}.`,
  replicasWithPrimary: 'Some slaves are in the same host as their master',
  replicasTogether: 'Some slaves of the same master are in the same host',
  badReplicaCount: (replicas: number) => `[ERR] The number of replicas must be a whole number, not ${replicas}.`,
  givenTwice: (node: string) => `[ERR] Node ${node} is given twice.`,
  tooFewNodes: (count: number, replicas: number, nodesNeeded: number) => [
    '*** ERROR: Invalid configuration for cluster creation.',
    '*** Redis Cluster requires at least 1 master node.',
    `*** This is not possible with ${count} nodes and ${replicas} replicas per node.`,
    `*** At least ${nodesNeeded} nodes are required.`,
  ],
  notEmpty: (node: string) => [
    `[ERR] Node ${node} is not empty! Reshard data away and try again.`,
    '      Or let --drain move its slots to the other masters first.',
  ],
  noPrimaryForSlots: '[ERR] There is no other master that could take the slots.',
  noPrimaryForReplicas: '[ERR] There is no other master for the replicas of the removed node.',
  isPrimary: (node: string) => `[ERR] Node ${node} is a master. Name one of its replicas.`,
  stillAnswers: (nodeId: string) => `[ERR] Node ${nodeId} answers. Remove it with del-node, or it will come back.`,
  answersOnBus: (nodeId: string, witness: string) => [
    `[ERR] Node ${nodeId} cannot be asked from here, but still answers ${witness} on the cluster bus.`,
    '      Remove it with del-node. Or stop it, and try again once the others have flagged it.',
  ],
  tooFewForShard: (count: number, replicas: number) =>
    `[ERR] ${count} node(s) are not enough for one primary with ${replicas} replica(s).`,
  weightIgnored: (node: string) => `${node} has no slots, so its weight counts only with --use-empty-masters.`,
  allWeightsZero: '*** Every node has the weight 0, so none can take the slots.',
  slotsTooHeavy: 'The load is uneven, but every slot that could move is too heavy to even it out.',
  noSuchWeightedNode: (name: string) => `*** No such master node ${name}`,
  ownReplica: '[ERR] A node cannot be its own replica.',
  servesSlots: (node: string) => `[ERR] Node ${node} serves slots: reshard them away first.`,
  badSlotCount: (maxCount: number, count: number) =>
    `*** The number of slots must be from 1 to ${maxCount}, not ${count}.`,
  noSources: '*** No source nodes given, operation aborted.',
  targetIsSource: '*** It is not possible to use the target node as source node.',
  noReplicaForRestart: (node: string) =>
    `[ERR] Node ${node} has no replica that could take over while it restarts. Give it one first.`,
  rolledBack: (operationId: string) => `Operation ${operationId} is rolled back.`,
  noOwnLine: 'CLUSTER NODES without a line of its own',
  replied: (node: string, command: string, reason: string) => `[ERR] Node ${node} replied to ${command}: ${reason}`,
  nameWithoutAddress: (node: string) =>
    `[ERR] The name of node ${node} has no address here, and CLUSTER MEET takes addresses only.`,
  detail: (text: string) => `      ${text}`,
  item: (text: string) => `    ${text}`,
  sameEpoch: 'know the same epoch',
  sameSlots: 'agree on the slots',
  host: (name: string) => `host ${name}`,
  zone: (name: string) => `zone ${name}`,
  zoneMissing: (nodes: string) => `[ERR] Some nodes have a zone, but not ${nodes}. Name theirs with --zone NAME=NODE.`,
  majorityAtRisk: (domain: string) => `If ${domain} fails, no majority of the primaries is left.`,
  shardsAtRisk: (domain: string, primaries: string) =>
    `If ${domain} fails, no replica can take over from ${primaries}.`,
  notSpread: (nodes: string) => `The plan leaves out nodes that do not answer or whose shard has no slots: ${nodes}.`,
  unprotectedDuringSync: (primaries: string) =>
    `These primaries have no synced replica until their new one has synced: ${primaries}. If one fails meanwhile, its keys can be lost. Back up every node first, replicas too, or add a replica elsewhere.`,
  noWritesDuringSync: (primaries: string) =>
    `These primaries refuse writes until their new replica has synced, because of min-replicas-to-write: ${primaries}.`,
  riskRemains: (risk: string) => `This risk remains: ${risk}`,
  demotedCannotSave: (node: string) =>
    `[ERR] ${node} cannot save, and as a replica it may exit at the next write. Repair its disk first.`,
  noBusLink: (node: string, other: string) => `${node} does not reach ${other} on the cluster bus.`,
  barredReplicas: (nodes: string) =>
    `As replicas, these nodes cannot take over, because of cluster-replica-no-failover: ${nodes}. If an interrupted operation has set that, resume it or roll it back.`,
  needsMoreNodes:
    'No plan removes all risks with these nodes. That takes at least three primaries on three hosts (or zones), each with a replica elsewhere.',
  maybeNotSafest: 'The search reached its limit. Another plan may remove more risks.',
  maybeNotShortest: 'The search reached its limit, so this plan is not proven to be the shortest.',
  takesLastReplica: (primary: string) => `This leaves ${primary} without a running replica.`,
  layoutChanged: '[ERR] Roles have changed since the plan was made. Run trib spread again.',
  survivesAnyOne: (hostCount: number, zoneCount: number) =>
    `A majority of the primaries and a node of every shard are left if any one of the ${hostCount} hosts${zoneCount === 0 ? '' : ` or ${zoneCount} zones`} fails.`,
  partlySpread: 'The plan is done. The risks that it could not remove are named above.',
  nothingSpread: 'Nothing was changed. The risks named above remain.',
})
