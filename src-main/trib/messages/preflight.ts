import { defineMessages } from '../../shared/message.ts'
import { plural } from '../../shared/plural.ts'

export const preflightMessages = defineMessages('preflight', {
  bigValue: (key: string, slot: number, megabytes: number, seconds: string, timeoutMs: number) => [
    `[ERR] Key ${key} (slot ${slot}) takes about ${megabytes} MB: its node would stop for about ${seconds} s to load it, and a replica might replace that node.`,
    `      Raise cluster-node-timeout to ${timeoutMs} (trib set-timeout), or take the risk with --move-big-keys.`,
  ],
  fixAnew: 'This repair is out of date: run slotscope trib fix anew.',
  finishOrPlanAnew:
    'If that slot is open, finish its move or run slotscope trib fix first. Otherwise roll this operation back, or plan anew.',
  slotChanged: (slot: number, what: string, advice: string) => [
    `[ERR] Slot ${slot} has changed since this was planned: ${what}. Nothing was changed.`,
    `      ${advice}`,
  ],
  servesSlot: (node: string) => `${node} serves it`,
  importsSlot: (node: string) => `${node} is importing it`,
  servesOrImportsSlot: (nodeId: string) => `node ${nodeId} serves or imports it`,
  setClocks: '      Set the clocks right first.',
  replicaClockAhead: (replica: string, time: string, primary: string) =>
    `[ERR] The clock of ${replica} is ${time} ahead of that of ${primary}. As a master it would let keys expire early.`,
  clocksUnknownForFields: (source: string, target: string) =>
    `This user may not compare the clocks of ${source} and ${target} (TIME). If the second is ahead, fields of hashes expire early there.`,
  thisMachine: 'this machine',
  clockAheadForFields: (target: string, time: string, source: string) =>
    `[ERR] The clock of ${target} is ${time} ahead of that of ${source}. Fields of hashes would expire early there.`,
  encodingDiffers: (target: string, effect: string, source: string, policy: string, setting: string, value: number) => [
    `[ERR] Node ${target} would not ${effect} as ${source} does, and could evict keys for them (${policy}).`,
    `      Set its ${setting} to ${value}, or allow that with --allow-eviction.`,
  ],
  compressLists: 'compress lists',
  keepCompact: 'keep large values compact',
  migrateForbidden: (source: string) => `This user may not run MIGRATE at ${source}, or it was renamed.`,
  mayStopOpen: (lack: string) =>
    `${lack} The move and its rollback may stop with slots open, and then need a user who may run it.`,
  needsMigrateRight: (lack: string) => [`[ERR] ${lack}`, '      Give a user who may (+migrate).'],
  commandForbidden: (command: string, target: string, rule: string) => [
    `[ERR] This user may not run ${command} at ${target}, which MIGRATE needs there.`,
    `      Give a user who may (+${rule}).`,
  ],
  keyForbidden: (key: string, node: string) => [
    `[ERR] This user may not access the key ${key} at ${node}, so it cannot be moved.`,
    '      Give a user who may access all keys (~*).',
  ],
  importedSince: (operationId: string) =>
    `[ERR] Operation ${operationId} has imported from the same server since, and the keys in the cluster are its own. Nothing was changed.`,
  overwrittenSince: (operationId: string) =>
    `[ERR] Operation ${operationId} has overwritten keys since, which this import might take for its own. Nothing was changed.`,
  replicaLacksModules: (replica: string, primary: string, type: string, lacking: string, advice: string) => [
    `[ERR] Node ${replica} would become a replica of ${primary} and exit: it lacks modules for its keys of type ${type}.`,
    `      Load them there (${lacking}), or ${advice}.`,
  ],
  mayNotLoad: (target: string, source: string) => `${target} may not be able to load every key of ${source}.`,
  lacksModules: (target: string, source: string, names: string) =>
    `${target} lacks modules that ${source} has: ${names}. A key of their types will stop the move.`,
  lacksLibraries: (target: string, source: string, names: string) =>
    `${target} lacks function libraries of ${source}, or has other code for them: ${names}.`,
  forbidReplicaMigration: 'set cluster-allow-replica-migration to no at this node and its replicas',
  librariesUnknown: (source: string) =>
    `This user may not list function libraries. Any that only ${source} has are lost with its last slot.`,
  losesLibraries: (source: string, names: string) => [
    `[ERR] Node ${source} would lose function libraries with its last slot that none of the receiving nodes has: ${names}.`,
    '      Load the same code there (FUNCTION LOAD), or delete them if nobody calls them (FUNCTION DELETE). A node that is older than 7.0 cannot load them.',
  ],
  untestedServer: (node: string, untestedName: string) =>
    `${node} runs ${untestedName}, which is newer than any server that trib was tested on.`,
  movesByMigrate: (fact: string) => `${fact} Keys move one by one, by MIGRATE.`,
  mayRefuseWrites: (target: string) =>
    `${target} may refuse writes while too few replicas follow it (min-replicas-to-write).`,
  commandsUnknown: (source: string) =>
    `This user may not ask ${source} whether clients send MSETEX or other commands that an atomic migration drops.`,
  msetexDropped: (source: string) => `Clients have sent MSETEX to ${source}, which an atomic migration drops.`,
  msetexNotRedirected: (source: string) =>
    `${source} does not redirect MSETEX, which clients have sent. What they write with it to a moving slot may be lost.`,
  commandDropped: (command: string, source: string) =>
    `Clients send ${command} to ${source}, which an atomic migration may drop.`,
  pendingEntries: (key: string) =>
    `Stream ${key} has pending entries, and an atomic migration drops those whose message was deleted.`,
  streamsUnknown: (source: string) =>
    `This user may not look for streams with pending entries at ${source} (SCAN, XINFO), and an atomic migration drops those whose message was deleted.`,
  aofMayLackKeys: (node: string, preamble: string | undefined) =>
    `${node} may leave arriving keys out of its AOF (${preamble === undefined ? 'this user may not read aof-use-rdb-preamble' : 'aof-use-rdb-preamble no'}).`,
  clocksUnknown: (source: string, target: string) =>
    `This user may not compare the clocks of ${source} and ${target} (TIME).`,
  clocksDiffer: (target: string, time: string, aheadMs: number, source: string) =>
    `The clock of ${target} is ${time} ${aheadMs > 0 ? 'ahead of' : 'behind'} that of ${source}.`,
  keepsExpiries: (obstacle: string) => `${obstacle} Keys move one by one, so that they keep their time to live.`,
  severalDatabases: (source: string) =>
    `${source} has several databases, and servers mix up writes to them when slots move as a whole.`,
  replicaNotAtomic: (replica: string) =>
    `Replica ${replica} has no atomic migration, and would keep the keys that leave its master.`,
  strayKeys: (target: string, hiddenCount: number) =>
    `${target} has ${hiddenCount} key(s) of slots that it does not serve.`,
  keepsStrayKeys: (obstacle: string) => `${obstacle} Keys move one by one, so that none of them is deleted.`,
  commandTableUnknown: (node: string) =>
    `This user may not run COMMAND INFO at ${node}, which shows whether an atomic migration would drop writes.`,
  commandMissing: (node: string, command: string) =>
    `${node} has no command ${command}, which an atomic migration may send.`,
  littleRoom: (target: string) => `${target} has little room left under maxmemory.`,
  roomWatched: (target: string) => `${target} evicts keys when it is full, so its room is watched while keys move.`,
  chooseOtherPrimary: 'choose another primary',
  chooseOrRemove: 'choose another primary, or remove it',
  replicaOlder: (replica: string, primary: string) =>
    `Replica ${replica} is older than ${primary}, and will not be able to sync with it until it is updated.`,
  shrinkOrForbidMigration:
    'remove its shard with trib shrink, or set cluster-allow-replica-migration to no in that shard',
  replicaTooOld: (replica: string, primary: string, otherwise: string) => [
    `[ERR] Node ${replica} would become a replica of ${primary}, and is too old to sync with it. A failover could elect it without any keys.`,
    `      Update it first, ${otherwise}.`,
  ],
  slotOpen: (slot: number, node: string) => [
    `[ERR] Slot ${slot} is open at ${node}, so its keys may be at two nodes.`,
    '      Resume its move, or run slotscope trib fix first.',
  ],
  silentPrimary: (address: string, nodeId: string) => [
    `[ERR] Master ${address} does not answer. If it was importing a slot that moves now, it would take that slot when it returns, and Valkey would delete the keys.`,
    `      Bring it back first. If it is gone for good, delete its nodes.conf, and run: slotscope trib forget HOST:PORT ${nodeId}`,
  ],
  stillServesSlots: (nodeId: string) =>
    `[ERR] Node ${nodeId} still serves slots. First give them to other nodes: fix --fix-with-unreachable-masters.`,
  importerHasOnlyCopies: (slot: number, nodeId: string) => [
    `[ERR] Slot ${slot} is on its way to node ${nodeId}, which may have the only copies of some of its keys.`,
    '      Bring the node back, and resume the move or run fix. To give these keys up instead: fix --fix-with-unreachable-masters.',
  ],
  repairsMoveKeys: 'Repairs move keys one by one.',
  otherMigration: (target: string) => `Another migration must end before slots can move to ${target}.`,
  syncNotSaved: (node: string) =>
    `${node} has repl-diskless-load on and no append-only file, so a sync does not reach its disk. Send it BGSAVE once it has synced, or a restart as a primary can empty its shard.`,
  receiverNotPersistent: (receiver: string, file: string | undefined) =>
    `${receiver} keeps no ${file} file, unlike the nodes whose keys it gets. A restart may lose them.`,
  onlyPersistentNode: (node: string, file: string | undefined) =>
    `${node} is the only node of its shard that keeps an ${file} file.`,
  rdbTooNew: (version: number) => `it reads no version ${version} of RDB`,
  noModules: 'it has no modules',
  noRollback: (source: string, target: string) =>
    `This move cannot be rolled back: ${source} cannot load keys from ${target}, which is newer.`,
  typeUnreadable: (node: string, type: string, source: string, reply: string) => [
    `[ERR] Node ${node} cannot load keys of type ${type} from ${source}: ${reply}`,
    '      It is older than the source and cannot read its keys: update it, or choose another target.',
  ],
  replicaCannotLoad: (replica: string, source: string, lacksModules: boolean) => [
    `[ERR] Replica ${replica} cannot load keys from ${source}. It would skip them, and a failover would lose them.`,
    `      It ${lacksModules ? 'lacks modules that its primary has' : 'is older than the source'}: update it first, or choose another target.`,
  ],
  primaryUnreachable: (replica: string) =>
    `[ERR] The master of ${replica} cannot be reached. --force fails over without it, and --takeover also without the other masters.`,
  syncLoops: (replica: string, primary: string) =>
    `Replica ${replica} starts to sync with its master ${primary} again and again, and never finishes.`,
  openSlotUnknownToReplica: (slot: number, primary: string) => [
    `[ERR] Slot ${slot} is open at ${primary}, and its replica does not know that. Clients would miss the keys that have moved.`,
    '      Resume the move or run fix first.',
  ],
  replicaEmpty: (replica: string, keyCount: number, advice: string) => [
    `[ERR] Replica ${replica} has none of the ${keyCount} key(s) of its master, which would lose them all. Let it sync first.`,
    `      ${advice}`,
  ],
  replicaIncomplete: (replica: string, heldCount: number, keyCount: number, advice: string) => [
    `[ERR] Replica ${replica} has only ${heldCount} of the ${keyCount} key(s) of its master, which would lose the others. Let it sync first.`,
    `      ${advice}`,
  ],
  neverSynced: (replica: string) =>
    `Replica ${replica} has never synced and has none of its master's keys. The master will drop them when it returns.`,
  notInSync: (replica: string) =>
    `Replica ${replica} is not in sync with its master. Writes that it has missed will be lost.`,
  hasExpiringFields: (replica: string) =>
    `${replica} has hashes with expiring fields. A replica of Redis can miss that such a field was made permanent, and deletes it once it takes over. Only a full sync corrects that.`,
  fieldsMayBeLost: (primary: string) =>
    `Clients have sent HPERSIST or HGETEX to ${primary}. A replica that was restarting or behind at the former expiry of such a field has lost it.`,
  replicationUnchecked: (primary: string, commands: string) =>
    `This user may not check ${primary} for writes that a replica of Redis can miss, and that a failover then loses (${commands}).`,
  vectorsNotReplicated: (primary: string) =>
    `Clients have sent VADD to ${primary}. Those that changed an element reach a replica only in a full sync, and are lost in a failover.`,
  raiseMaxmemory: '      Raise maxmemory, or allow that with --allow-eviction.',
  evictedMeanwhile: (node: string, evictedCount: number) =>
    `[ERR] Verification failed: ${node} has evicted ${plural(evictedCount, 'key')} while it received keys.`,
  evictsNow: (node: string, policy: string) => [
    `[ERR] Node ${node} has been set to evict keys meanwhile (maxmemory with ${policy}), so it gets no more.`,
    '      A resume checks its room, and goes on in small batches if the keys fit.',
  ],
  wouldEvictNext: (node: string, size: string, policy: string) =>
    `[ERR] Node ${node} has only ${size} left under maxmemory, and would evict keys for the next ones (${policy}).`,
  roomUnknown: (node: string) =>
    `This user may not ask ${node} how much room it has. If it is full and evicts, keys will be lost.`,
  sizesUnknown: (source: string, target: string) =>
    `This user may not measure keys at ${source} (MEMORY USAGE). If one that is no string is larger than the room at ${target}, that node evicts keys.`,
  alreadyFull: (node: string) =>
    `${node} is full, and may evict keys for the buffers and statistics of trib's commands, also in a dry run.`,
  lacksRoom: (node: string, free: string, needed: string) =>
    `Node ${node} has ${free} left under maxmemory, and would get about ${needed}.`,
  willEvict: (lack: string, policy: string) => `${lack} It will evict keys (${policy}).`,
  wouldEvict: (policy: string) =>
    `It would evict keys (${policy}). Raise maxmemory, or allow that with --allow-eviction.`,
  staysInShard: (replica: string, primary: string) =>
    `      After this move ${primary} would depend on ${replica}, so repair that replica first.`,
  appliesNothing: (replica: string) =>
    `${replica} applies no writes of its primary. If it is under CLIENT PAUSE, end that with CLIENT UNPAUSE.`,
  hasOutsideReplica: (node: string) =>
    `A server outside the cluster replicates ${node} (see INFO replication there). It would drop all its data, and copy another shard. Back it up, and point it at a node that stays in its shard.`,
  needsNoLogin: (node: string, primary: string) =>
    `Unlike ${primary}, ${node} needs no login or no client certificate, so more clients could read the data. Give it the same protection first.`,
  aofWouldSkip: (node: string) =>
    `${node} would skip the writes of transactions and scripts when it loads its append-only file, because its default user lacks rights.`,
  commandDiffers: (node: string, primary: string, command: string) =>
    `Only one of ${node} and ${primary} knows ${command} by that name, and a replica skips the writes that it does not know. Compare their versions and rename-command lines.`,
  clientCommandDiffers: (node: string, other: string, command: string) =>
    `Clients can run ${command} at only one of ${node} and ${other}. Compare their versions and rename-command lines.`,
  chooseMovesYourself:
    '      Correct that first. If you accept the risk, make the changes yourself with trib replicate and trib failover.',
  migrationRunning: (target: string) =>
    `[ERR] Slots are moving to ${target} by an atomic migration, which a failover would abort. Let it finish first.`,
  notCompared: (node: string, command: string) =>
    `${node} refuses ${command}, so it is not known whether the data would be as safe after this change.`,
  settingsDiffer: (node: string, other: string, names: string) =>
    `These settings differ between ${node} and ${other}, whose place it could take: ${names}.`,
  nodesFileUntested: (node: string, error: string) =>
    `[ERR] ${node} would exit at this change if it cannot write its nodes.conf, and refuses the CLUSTER SAVECONFIG that tests it: ${error}`,
  sharesFile: (replica: string, other: string) =>
    `${replica} has the same RDB file as ${other}, and would overwrite it with another shard's keys. First give each a directory of its own, as slotscope doctor describes.`,
  backlogTooLarge: (primary: string, free: string, size: string) =>
    `With its first replica, ${primary} needs ${size} for its backlog (repl-backlog-size), but has only ${free} left below its maxmemory.`,
  failOverYourself: (replica: string) =>
    `      The plan needs ${replica} to take over. If you accept that risk, back up the primary, promote a replica with trib failover, and run spread again.`,
  shardTooLarge: (replica: string, limit: string, primary: string, size: string) =>
    `Replica ${replica} has a maxmemory of ${limit}, too little to take over from ${primary}, which uses ${size}.`,
  makeRoom: 'Raise maxmemory, free some memory, or send it fewer keys.',
  streamEntriesLacking: (replica: string, key: string, advice: string) => [
    `[ERR] Replica ${replica} lacks entries of stream ${key}, although it is connected.`,
    `      Stop the clients that send XADD with IDMP. ${advice}`,
  ],
  replicaLacksKeys: (replica: string, lackingCount: number, advice: string) => [
    `[ERR] Replica ${replica} lacks at least ${lackingCount} key(s) of its master, although it is connected.`,
    `      ${advice}`,
  ],
  needsInfo: (unknown: string) => [
    `[ERR] ${unknown}`,
    '      Give a user who may run INFO, or take that risk with --allow-eviction.',
  ],
  evictKeys: (policy: string) => `evict keys (${policy})`,
  refuseWrites: 'refuse writes',
  replicaOverLimit: (replica: string, size: string, effect: string, evicts: boolean) => [
    `[ERR] Replica ${replica} holds more than its maxmemory of ${size}. As a master it would ${effect}.`,
    `      Raise its maxmemory${evicts ? ', or allow that with --allow-eviction' : ''}.`,
  ],
  backlogOutgrowsLimit: (replica: string, effect: string, evicts: boolean) => [
    `[ERR] Replica ${replica} has a larger repl-backlog-size than its master, and no room for it under maxmemory. As a master it would ${effect} once the backlog fills.`,
    `      Lower its repl-backlog-size or raise its maxmemory${evicts ? ', or allow that with --allow-eviction' : ''}.`,
  ],
  replicaEvicted: (replica: string, count: number, advice: string) => [
    `[ERR] Replica ${replica} has evicted ${count} key(s) by itself (replica-ignore-maxmemory no), and may not hold all its master's data.`,
    `      ${advice} Or allow that with --allow-eviction.`,
  ],
  wouldExit: (node: string, error: string) => [
    `[ERR] Node ${node} cannot write its nodes.conf (${error}).`,
    '    This change would make it exit, and lose what it has not saved. Repair its disk first, without a restart.',
  ],
  replicaCannotSave: (replica: string) => [
    `[ERR] Replica ${replica} cannot save to its disk. As a master it would refuse writes (MISCONF).`,
    '      Its log has the cause. Fix that, and send it BGSAVE.',
  ],
  duringEachRestart: 'during each restart',
  shardMayRefuseWrites: (node: string, when: string) =>
    `The shard of ${node} may refuse writes ${when}: this user may not read min-replicas-to-write.`,
  shardRefusesWrites: (node: string, when: string, neededCount: number) =>
    `The shard of ${node} will refuse writes ${when}: min-replicas-to-write is ${neededCount}.`,
  vaddSent: (source: string) =>
    `Clients have sent VADD to ${source}. An atomic migration drops those that change an element, and CAS can crash it.`,
  vaddWithCas: (node: string) => [
    `[ERR] Clients send VADD to ${node}. With CAS, that loses elements of keys that move, and crashes the server when it has to pause writes.`,
    '      Stop these clients first, or let them leave out CAS.',
  ],
  differentClusters: (node: string, other: string) =>
    `[ERR] ${node} and ${other} are in different clusters by now. If they met, primaries would drop their keys.`,
  gotSlots: (node: string, slots: string) => [
    `[ERR] Node ${node} has got slots since this was planned, so it stays in the cluster: ${slots}`,
    '      slotscope trib del-node --drain moves them away, and removes it.',
  ],
  cannotReplicate: (replica: string, primary: string, user: string, rights: string) =>
    `[ERR] ${replica} could not log in at ${primary} to replicate it. Correct its masteruser and masterauth, or enable the user ${user} there with ${rights}.`,
  mayHaveOtherKeys: (replica: string) =>
    `Replica ${replica} has had a link since its master was lost. It may hold another server's keys, and the master drops its own when it returns.`,
  successorRefusesWrites: (replica: string, neededCount: number, count: number) =>
    `As a master, ${replica} would refuse all writes: its min-replicas-to-write is ${neededCount}, and it would have ${count} replica(s).`,
  replicaLacksTls: (replica: string, primary: string) =>
    `[ERR] ${replica} could not replicate ${primary}, which accepts only TLS. Set its tls-replication to yes.`,
  cannotStoreSync: (replica: string) =>
    `[ERR] ${replica} has failed to write its data files, so a full sync would fail too. Repair its disk, and save there first.`,
  maySkipWrites: (replica: string, primary: string) =>
    `${replica} may skip writes of ${primary}, which a failover then loses: it runs an older or another server, or has fewer cluster-databases.`,
  makeAlike: 'Give all nodes one version and the same number of databases first.',
  evictedAlone: (replica: string, advice: string) => [
    `[ERR] Replica ${replica} has evicted keys, unlike its master. If it was a replica then, it may not hold all the data.`,
    `      ${advice} Or allow that with --allow-eviction.`,
  ],
  evictsEarlier: (successor: string, primary: string) =>
    `[ERR] As a master, ${successor} would evict keys that ${primary} keeps. Give both the same maxmemory and maxmemory-policy, or add --allow-eviction.`,
  noMasterauth: (primary: string, successor: string) =>
    `${primary} has no masterauth, unlike ${successor}. It may be unable to follow that node afterwards, which leaves the shard without a replica.`,
  usersListedByOne: (node: string, other: string) =>
    `This user may list the ACL users of only one of ${node} and ${other}, so they are not the same.`,
  usersDiffer: (node: string, other: string, names: string) =>
    `These ACL users differ between ${node} and ${other}: ${names}. Nodes don't share users, so clients may be refused there, or get more rights.`,
  afterwards: 'afterwards',
})
