import { defineMessages } from '../../shared/message.ts'

export const serverRuleMessages = defineMessages('serverRule', {
  andMore: (nodes: string, count: number) => `${nodes} and ${count} more`,
  keepSettings:
    'CONFIG SET lasts until the next restart. Make the same change in the configuration file, command line or chart that starts the server.',
  memoryNearlyFull: (node: string, share: string, limit: string) =>
    `${node} uses ${share} of its maxmemory of ${limit}.`,
  memoryFull: (node: string, limit: string) => `${node} refuses writes: it has reached its maxmemory of ${limit}.`,
  noEviction: 'Its maxmemory-policy is noeviction, so it does not evict keys to make room.',
  importMode: 'Its import-mode is on, so it neither evicts keys nor removes expired ones.',
  clientBuffers: 'Most of its memory holds the buffers of clients, as when one does not read its replies.',
  findSlowReaders:
    'Find the clients with a large omem or qbuf in CLIENT LIST, and repair or disconnect them. Deleting keys does not help.',
  littleToEvict: (policy: string) =>
    `Its maxmemory-policy, ${policy}, evicts only keys with an expiry, and fewer than 5% have one.`,
  nothingToEvict: (policy: string) => `It has no keys left that its maxmemory-policy, ${policy}, may evict.`,
  evictsByPolicy: (policy: string) => `At maxmemory it evicts keys (${policy}). That is normal for a cache.`,
  holdsPrimaryData: 'A replica holds all the data of its primary.',
  limitAfterPromotion: 'Nothing yet. By default a replica ignores maxmemory until it is promoted.',
  oomNow: 'Writes that need memory fail with OOM. Reads and deletions work.',
  oomSoon: 'At the limit, writes will fail with OOM.',
  evictedKeysMiss: 'Clients no longer find the keys that are evicted.',
  alignLimitsFirst:
    'Give its replicas the same maxmemory first. If the node should hold more, run the doctor again after that.',
  raiseMaxmemory:
    'Check that the machine or container has this much memory, with room for a fork. Then raise the limit.',
  storeLess:
    'Without memory to spare, delete keys that you do not need, or move data to another shard or a larger machine.',
  evicting: (node: string, rate: number) => `${node} is evicting keys, ${rate} a second.`,
  stopEvictions: 'If these keys are needed, raise maxmemory on all nodes of the shard, or add a shard.',
  raiseMaxclients: 'Raise the limit. The server refuses if its limit of open files is too low.',
  findClients: 'See which hosts hold the connections, and make their pools smaller.',
  manyClients: (node: string, count: number, limit: number) =>
    `${node} has ${count} connections, and maxclients is ${limit}.`,
  rejectedAtLimit: 'At the limit, new connections are rejected, also those of replicas and operators.',
  largePools: 'Probably the clients’ pools are too large for the limit, or a client leaks connections.',
  rejecting: (node: string, rate: number) => `${node} is rejecting connections, ${rate} a second.`,
  cannotConnect: 'New connections fail. Open ones work.',
  protectedMode: 'Probably protected mode: without a password, the server accepts only local clients.',
  atMaxclients: 'It has reached maxclients.',
  setPassword: 'If the rejected clients are yours, set a password, and give it to clients and replicas.',
  saveStalled: (node: string, time: string) =>
    `A background save of ${node} has been running for ${time}, and probably hangs.`,
  whileSaveStalls: 'Until it ends, no other snapshot or AOF rewrite starts, and no replica gets a full sync.',
  saveStalledCause: 'Probably the child process is stopped, or waits for a disk, a mount or a slow replica.',
  checkSaveChild:
    'The server’s log names the child’s pid. Look at its state with ps, and repair what it waits for. Do not restart the server: that loses all that is not saved.',
  mayExitAtChange: 'If it cannot write its nodes.conf either, it exits at the next change of the cluster.',
  clockSkew: (nodes: string) => `The clock is off at ${nodes}.`,
  clockSkewImpact:
    'Keys expire early once a node takes over whose clock is ahead of its primary’s, and late if it is behind.',
  clockSkewCause:
    'Expiry times are replicated and saved as absolute times, and each server reads them by its own clock.',
  clockAhead: (node: string, time: string) => `${node}: ${time} ahead of the others`,
  clockBehind: (node: string, time: string) => `${node}: ${time} behind the others`,
  correctClock:
    'Find out which clock is right, and correct the wrong one before any failover or restart. If you set a primary’s clock forward, its keys lose that much of their time to live, and those with less are deleted: extend their expiries first, or correct it gradually.',
  endSaveChild:
    'If it does not go on, end the child with kill -USR1, and not the server. Any other signal counts as a failed save, so first set stop-writes-on-bgsave-error to no: otherwise a primary refuses writes and a replica exits. Then run BGSAVE, and set that back once it has succeeded.',
  cannotSave: (node: string) => `${node} cannot save its data to disk.`,
  refusesUnsaved: (node: string) => `${node} refuses writes: it cannot save to disk.`,
  probablyRefusesUnsaved: (node: string) => `${node} cannot save to disk, and probably refuses writes.`,
  restartLosesWrites: 'Nothing yet, but a restart loses what has not reached the disk.',
  replicaWithoutDisk:
    'Once promoted, it would refuse writes with MISCONF. Since Redis 7.0, such a replica exits at the next write from its primary.',
  misconf: 'Writes and PING fail with MISCONF. Reads work, and a cluster does not fail over for this.',
  appendFailed: 'Writing to the append-only file failed. Probably the disk is full or faulty.',
  snapshotFailed:
    'The last background save failed. Probably the disk is full, the directory is not writable, or the fork lacked memory.',
  writeRefused: (reason: string) => `The operating system refused to write the file: ${reason}.`,
  repairDisk:
    'Fix what the server’s log names: free or add disk space, or make its directory writable. Do not restart the server or delete its RDB and AOF files: that loses data. If it has stopped already, its files may lack its last writes, so compare them with its replicas before you start or replace it.',
  saveAgain: 'Save again. The error ends when that succeeds.',
  appendsAgain: 'The server retries every second, and accepts writes as soon as that succeeds.',
  failOverFromDisk: (replica: string) =>
    `If the disk cannot be fixed soon, fail over to ${replica}. Since Redis 7.0 the old primary exits at the first write that it gets as a replica.`,
  writeUnsaved:
    'If the disk cannot be fixed soon, accept writes without saving. A restart then loses all writes since the last snapshot. Set it back to yes afterwards.',

  shareFiles: (nodes: string) => `${nodes} overwrite each other’s data files.`,
  loadsOthersData: 'Nothing yet. After a restart, a server can load another’s data, and its replicas copy that.',
  samePath:
    'Servers on one host have the same dir and file name. That is harmless only if each has its own volume there.',
  separateFiles:
    'Give each of them a directory of its own, one at a time. Restart only a replica whose primary has all its keys, so fail a primary over first, to a new replica if need be. Check that its configuration makes it a replica, take along only its nodes.conf, and wait for its full sync. Move the last one too, although the finding is gone by then: its files are still mixed.',
  wouldDropFields: (nodes: string) => `${nodes} can lose fields of hashes at the next start.`,
  droppedFieldsImpact:
    'Nothing yet. After a start, fields whose expiry was extended or removed can be missing, also at the replicas.',
  expiresWhileLoading:
    'While it loads an append-only file, Redis deletes a field whose earlier expiry has passed, before it reads the later change.',
  rewriteBeforeRestart:
    'No setting prevents this, so check those hashes after a crash. Before each planned restart, stop the writes until it is over, and rewrite the file, one server at a time.',
  wouldSkipWrites: (nodes: string) =>
    `${nodes} can lose the writes of transactions, scripts or SORT at the next start.`,
  hasSkippedWrites: (nodes: string) => `${nodes} skipped commands while loading the append-only file.`,
  skippedWritesImpact: 'After the start, keys are missing or outdated, and replicas copy that.',
  loadsAsDefault:
    'Some versions load the transactions or SORT commands in an append-only file with the rights of the default user, and skip what it may not do.',
  letAofLoad:
    'If no client, replica or sentinel uses the default user, define it as “user default off resetpass ~* &* +@all” in the ACL or configuration file. That needs no restart: as another user, send ACL SETUSER default reset, then CLIENT KILL USER default, and only then set those rules. Otherwise first give those a user of their own.',
  recoverSkipped:
    'The append-only file has the skipped writes until its next rewrite. Load the copy into a separate server without ACLs or cluster mode, and take the missing writes from there.',
  savePathChanged: (nodes: string) => `Probably an intruder has changed the path of the RDB file on ${nodes}.`,
  intruderImpact: 'Keys may have been read or deleted. While saves fail, writes may fail with MISCONF.',
  intruderCause:
    'Anyone who may send CONFIG SET can have the snapshot written as a cron job, an SSH key or a program, and so run code on the host.',
  blockIntruder:
    'Close the port to all but your own clients. Do not make that path writable, and do not save or shut down yet: that would write the intruder’s file.',
  restoreSavePath:
    'Copy your existing RDB and AOF files elsewhere: they may have keys that the intruder deleted. Then set dir and dbfilename back with CONFIG SET, and run BGSAVE. With an append-only file, run BGREWRITEAOF too.',
  replaceHost:
    'Treat the host as compromised. Check the data and move it to a new installation that requires a password. Replace the secrets that the host held.',

  forkFails: (node: string) => `The forks of ${node} fail, probably for lack of memory.`,
  littleRoomToFork: (node: string, share: string) =>
    `${node} takes ${share} of its machine’s memory, which leaves little for a fork.`,
  withoutFork:
    'When forks fail, nothing is saved, replicas cannot finish a full sync, and writes may fail with MISCONF.',
  forkRefused: 'The kernel refused the memory for the fork.',
  childKilled:
    'The child process got SIGKILL, probably from the kernel’s OOM killer. dmesg on the host tells for sure.',
  copyOnWrite: 'During a snapshot or a full sync, each memory page that is written to is copied.',
  allowOvercommit: 'Run sysctl vm.overcommit_memory=1 on the host, and add the setting to /etc/sysctl.conf.',
  addMemory:
    'Free memory or raise the limit of the machine or container: under heavy writes, a node needs twice its used_memory_rss, and its replicas’ buffers on top. Or move data to another shard. If that needs a restart, first fail over to a synced replica, or stop the writers and run SAVE, which blocks the server but needs no fork.',
  polled: (nodes: string) => `Clients ask ${nodes} for the cluster’s topology far too often.`,
  commandsWait: 'This takes CPU time from other commands. Clients that time out and reconnect make it worse.',
  refreshTooOften: 'Probably clients load the slot map for each request, connection or error.',
  findPollers: 'Find the clients whose cmd is cluster.',
  refreshLess:
    'Keep one cluster client for each process. Let it refresh at most every few seconds, with jitter, and from a random node. In ioredis, set slotsRefreshInterval to 5000 or more. Fewer slot ranges also make each reply cheaper.',
  manyConnects: (nodes: string, rate: number) => `Clients open up to ${rate} connections a second to ${nodes}.`,
  reconnecting: 'Probably clients connect for each request, or reconnect without waiting.',
  findConnectors: 'Find the hosts with many connections of age 0.',
  keepConnections:
    'Let those clients keep their connections in a pool, and reconnect with exponential backoff and jitter.',
  busBacksUp: (nodes: string) => `Messages for the cluster bus pile up on ${nodes}.`,
  busTakesMemory:
    'Pub/sub messages arrive late or not at all. The buffers count against maxmemory, so keys may be evicted or writes refused.',
  publishBroadcasts: 'PUBLISH sends each message to every node, and probably one of them reads too slowly.',
  findSlowLink: 'Find the links with a large send-buffer-used, and check the nodes at their other end.',
  limitBus:
    'Limit the buffers, to well above your largest message; redis.conf recommends 1gb. A link that exceeds the limit is reopened, and the pub/sub messages that wait in it are lost.',
  shardPubSub: 'Change the applications to SPUBLISH and SSUBSCRIBE, whose messages stay within one shard.',
  certificateExpired: (nodes: string, time: string) => `The TLS certificate of ${nodes} expired on ${time}.`,
  certificateExpires: (nodes: string, time: string) => `The TLS certificate of ${nodes} expires on ${time}.`,
  handshakesFail: 'From then on new TLS connections fail, also those between nodes. Open ones keep working.',
  endsWithIssuer: 'A certificate is valid only as long as those of the authorities in its chain.',
  notRenewed: 'The certificate was not renewed, or the server has not loaded the new files.',
  renewIssuer:
    'Renew the authority’s certificate. If it is a root, have all servers and clients trust both the old and the new one before you go on.',
  replaceCertificate: 'Put the renewed certificate and its key in place of the old files.',
  reloadCertificate: 'Load them without a restart. Sentinels have no CONFIG SET: restart those one at a time.',
  keepReplicasRunning: (nodes: string) =>
    `Do this first, also before a fallback: ${nodes} cannot save, and would exit at the next write from the primary. Set it back to no when saving works again.`,
  misconfUnderSentinel:
    'Writes and PING fail with MISCONF, so the sentinels take the server for down and try to fail over. Reads work.',
  isLoading: (node: string) => `${node} is loading its data.`,
  loadingImpact:
    'Reads and writes there fail with LOADING. Its replicas then copy what it has loaded, even if theirs is newer, so back them up now.',
  loadingCause: 'Probably it has just restarted.',
  waitForLoad: 'Wait until it has loaded, and run the doctor again.',
  noDirectory: 'Its data directory was removed while it ran, and its files with it.',
  directoryRemoved:
    'The server’s directory was removed. Create it again, and run CONFIG SET dir with its path. If that is refused as protected, the server needs a restart, which empties it: do that only once another server is the primary and has all the data. After CONFIG SET dir, an append-only file stays deleted until BGREWRITEAOF has succeeded.',
  busy: (node: string) => `${node} is blocked by a command that has not ended.`,
  busyImpact: 'Reads and writes fail with BUSY.',
  busyCause: 'A script, function or module command has run for longer than busy-reply-threshold.',
  killScript: 'Stop the script. If it has already written, the server answers UNKILLABLE: then wait for it to end.',
  awaitModule: 'A module command cannot be stopped. Wait for it to end.',
  stopBusyServer:
    'If it never ends, only SHUTDOWN NOSAVE stops it, which loses all that is not on disk or on a replica. If it is a primary, promote a synced replica first: otherwise the replicas copy the older data after the restart.',
  takesNoConnections: (node: string) => `${node} accepts no more connections.`,
  freeConnection:
    'Stop one client to free a connection, or send the next commands over one that is open. Do not restart the server.',
  paused: (node: string) => `${node} has paused writes.`,
  pausedImpact: 'Writes wait until the pause ends or the client times out.',
  failoverWaits:
    'FAILOVER is waiting, probably for a replica that does not answer, or that the server cannot connect to because of a firewall or tls-replication. It may never end by itself.',
  pausedByClient: 'Somebody has sent CLIENT PAUSE.',
  fenceSuccessor: (node: string) =>
    `${node} may already have been told to take over. Check that no client has written to it, and keep clients away until it is a replica again.`,
  abortFailover: 'Abort the failover. The server stays the primary, and runs the writes that wait.',
  unpause:
    'Check that no switch to another server is under way, which would lose the writes that this one accepts. Then end the pause.',
  cannotLoad: (node: string) => `${node} has exited: it cannot load its data.`,
  crashed: (node: string) => `The log of ${node} ends in a crash.`,
  exitedImpact: 'Clients cannot connect to it, unless it has been started since.',
  cannotLoadCause: 'Its RDB or append-only file is damaged or unreadable, or needs a module or a newer version.',
  crashedCause: 'The first lines of the crash report in its log give the reason.',
  copyUnreadableFiles:
    'Stop its automatic restarts, and copy its data directory elsewhere. If the log names a permission, a module or a version, correct that and leave the files as they are.',
  syncInsteadOfLoading:
    'If the files are damaged, make sure that another server has the data and is the primary. Only then move the RDB and append-only files away, and start this server as its replica.',
  repairFiles:
    'If no other server has the data, restore a backup, or run redis-check-aof --fix, which drops every write after the damage.',
  readCrashReport: 'Keep the log, and fix what the crash report names, such as a full disk or too little memory.',
  startAgain: 'Start the server again.',
  switchFromDisk: (replica: string) =>
    `If the disk cannot be fixed soon and no sentinel replaces the primary, run slotscope trib switchover ${replica}, and point the clients there. Since Redis 7.0 the old primary exits at the first write that it gets as a replica. Set replicaof in its configuration before it starts again.`,
})
