import { defineMessages } from '../../shared/message.ts'
import { plural } from '../../shared/plural.ts'

export const importMessages = defineMessages('import', {
  onlyDatabaseZero: (database: number) =>
    `[ERR] This import writes to database 0, but database ${database} is chosen. Choose database 0, or copy the keys with Keys › Bulk work.`,
  bigKeysLeft:
    '      All other keys were imported. Raise cluster-node-timeout (trib set-timeout) and continue, or try it with --move-big-keys.',
  keysAtBoth: (count: number, source: string) =>
    `*** ${count} key(s) stay in the cluster, because ${source} has them, too:`,
  renameKeys: 'Their values may differ. Rename each at one of the two, and roll back again.',
  movedKeysGone: (source: string, absentCount: number) =>
    `Neither ${source} nor the cluster has ${plural(absentCount, 'key')} that the import had moved. They have expired, or were deleted or lost.`,
  keysStay: 'The imported keys stay in the cluster.',
  overwrites: (count: number, node: string) =>
    `The cluster has about ${plural(count, 'key')} of ${node} already. Their values are saved, and then overwritten.`,
  reachesOtherServer: (sender: string, receiver: string, advice: string, key: string) => [
    `[ERR] ${sender} reaches another server at ${receiver} than this machine does. A copy of one key may have gone there, and no rollback removes it: ${key}`,
    `      ${advice}`,
  ],
  directSource: (options: string) =>
    `[ERR] This import reaches its source directly, and with ${options} it might reach another server. Leave that out.`,
  changedSourceWay: (options: string) =>
    `[ERR] The addresses or the route behind ${options} have changed since this import was planned, and may lead to another server. Save them as they were.`,
  foreignSetting: (node: string, setting: string) =>
    `${node} has a ${setting} that this import has not set, so it stays. If this is not the server that was imported from, that one still refuses writes.`,
  notLockedNow: (node: string, setting: string) =>
    `${node} has been started anew and has no lock, so nothing is changed there, nor in its configuration file: see that this has none either. If it is not the server that was imported from, that one still refuses writes: reset its ${setting}.`,
  displacedStaysLocked: (node: string, setting: string) =>
    `The server that was locked at ${node} is no longer there, and was not found among the replicas. It refuses writes if it becomes the primary: reset its ${setting}, also in its configuration file.`,
  otherSourceWay: (options: string) => `[ERR] This import reaches its source with ${options}. Give the same again.`,
  sourceNeedsPassword: (options: string) => `      It is the server that keys are imported from: give ${options}.`,
  noTracking: (source: string, version: string) => [
    `[ERR] ${source} is Redis ${version}, which cannot say which keys change: that came with Redis 6.`,
    '      Update it first, or import without --live while nobody writes.',
  ],
  trackingRefused: (source: string, reason: string) =>
    `[ERR] ${source} does not say which keys change. It replied to CLIENT TRACKING: ${reason}`,
  keyRefused: (node: string, key: string, reason: string) => `[ERR] Node ${node} does not take ${key}: ${reason}`,
  differingSaved: (source: string, savedCount: number, command: string) =>
    `The cluster has other values than ${source} for ${savedCount} of its keys. They may be newer, so they are saved. To bring them back: ${command}`,
  cannotCompare: (source: string) =>
    `[ERR] Not all copies can be compared with ${source}, because a node of the cluster is away or slots are moving. Try again later.`,
  noSentinelForName: (address: string) =>
    `[ERR] ${address} is no sentinel, so it knows no names. Give a sentinel with --from-sentinel.`,
  replicasUnlisted:
    'No sentinel lists the replicas (SENTINEL REPLICAS), so one that is down is not known, and not locked. If it becomes the primary, it takes writes.',
  foreignMachine: 'not asked, as it is another machine than the one you named',
  noSentinel: (sentinel: string, reason: string) =>
    `[ERR] ${sentinel} is no sentinel, or does not answer as one: ${reason}`,
  sentinelNeedsPassword: (options: string) =>
    `      It is a sentinel, which may have a password of its own: give ${options}.`,
  copiedCountDiffers: (sourceCount: number, copiedCount: number) =>
    `The source has ${sourceCount} keys that don't expire, and ${copiedCount} of them were copied.`,
  clusterCountDiffers: (copiedCount: number, clusterCount: number) =>
    `The cluster was given ${copiedCount} keys that don't expire, and has only ${clusterCount}. Does it evict keys? See maxmemory and maxmemory-policy.`,
  noNodeTakes: (key: string, count: number) => `[ERR] No node of the cluster takes ${key} and ${count} other keys.`,
  stopped: (source: string) => `*** Stopped. ${source} serves as before.`,
  goneCopiesSaved: (source: string, folder: string) =>
    `Copies of keys that ${source} no longer has are saved in ${folder}, and then deleted.`,
  following: (keyCount: number, source: string) => `${keyCount} keys are copied. The cluster now follows ${source}.`,
  notSwitchedOver: (source: string) => `[ERR] ${source} could not be switched over. It serves as before.`,
  deletedMayBeBack: (moreCount: number, source: string) =>
    `The cluster has ${plural(moreCount, 'key')} more than ${source}. One of its primaries was restarted or replaced meanwhile, so keys that were deleted may be back.`,
  sourceLost: (source: string) =>
    `The connection to ${source} was lost. Looking for its primary, to compare all keys again.`,
  primaryFound: (source: string) => `${source} is the primary.`,
  sourceShrank: (source: string, keyCount: number, copyCount: number) => [
    `[ERR] ${source} has only ${keyCount} keys left. The cluster has copies of ${copyCount}, which may be the last ones.`,
    '      If that is as it should be, continue: the copies are saved beside the journal before they are deleted.',
  ],
  noPrimaryAnyMore: 'it is no primary any more',
  tooManyKeys: (source: string, keyCount: number, maxKeys: number) =>
    `[ERR] ${source} has ${keyCount} keys. A live import takes at most ${maxKeys}.`,
  comparingAgain: (why: string) => `${why} Comparing all keys again before the switch-over.`,
  libraryGone: (name: string) =>
    `The source no longer has function library ${name}. It may have lost it, so the cluster's copy stays. If it was deleted, send FUNCTION DELETE to all primaries.`,
  libraryChanged: (name: string, folder: string) =>
    `The source no longer has this code of function library ${name}. The cluster's copy is saved in ${folder}, and then follows the source.`,
  fewSentinels: (count: number, sentinelCount: number, source: string) =>
    `Only ${count} of ${sentinelCount} sentinels answer. The others may have replaced ${source}.`,
  chainedReplica: 'its primary is a replica, too',
  foreignKeys: (count: number, keys: string) =>
    `The cluster has ${plural(count, 'key')} that this import did not bring, or that clients have changed there: ${keys}`,
  foreignKeysStay:
    'They stay as they are, and there is no switch-over until they are deleted in the cluster. With --replace they are overwritten.',
  earlierCopies: (operationId: string) =>
    `Operation ${operationId} has left copies of the same server's keys. Those that were deleted there since stay in the cluster.`,
  changedCopiesStay: (source: string, count: number, keys: string) =>
    `${source} no longer has ${plural(count, 'key')} that clients have changed in the cluster, as even PFCOUNT and SORT do. They stay there: ${keys}`,
  writesMayBeLost: (source: string) => `${source} may have lost writes in a restart, a flush or a failover.`,
  swapUnnoticed: (source: string) =>
    `This user may not run INFO at ${source}, so the import would not notice SWAPDB there, and could miss keys.`,
  rewritesConfig: (source: string) =>
    `At the switch-over, ${source} and its replicas rewrite their configuration files (CONFIG REWRITE), so that they refuse writes after a restart, too. That saves their users and passwords there, which then count instead of requirepass, and may make the files readable by all.`,
  otherDatabases: (databases: string) =>
    `Keys of database ${databases} are not copied. An import copies one database, into database 0.`,
  multiKeyCommands: (commands: string) =>
    `Clients of this server have used ${commands}. In a cluster, all keys of one such command must have the same hash tag.`,
  refusedCommands: (commands: string) => `Clients of this server have used ${commands}, which a cluster refuses.`,
  sourceIsCluster: (key: string, source: string) => [
    `[ERR] Key ${key} went at ${source} with its copy in the cluster, so that address may lead to the cluster itself. The key was put back.`,
    '      If a client has just deleted it, roll back again.',
  ],
  scriptsRun: (source: string) => [
    `[ERR] Clients run scripts at ${source}. Before Redis 7.0 these go on writing after a switch-over, and their writes would not be copied.`,
    '      Stop these clients, and continue.',
  ],
  scriptsRan: (source: string) =>
    `Clients have run scripts at ${source}. Before Redis 7.0 these can still write there, and that is not copied.`,
  scriptsUnknown: (source: string) =>
    `Without INFO it is unknown whether clients run scripts at ${source}. Before Redis 7.0 these can still write there, and that is not copied.`,
  watchesNone: (sentinel: string) => `[ERR] Sentinel ${sentinel} watches no primary.`,
  watchesSeveral: (sentinel: string, names: string) =>
    `[ERR] Sentinel ${sentinel} watches several primaries: ${names}. Choose one with --from-name.`,
  watchesOthers: (sentinel: string, name: string, names: string) =>
    `[ERR] Sentinel ${sentinel} watches no primary named ${name}, only: ${names}.`,
  otherSwitchOver: (node: string) => `Another live import is switching over at ${node}.`,
  settingsNotSaved: (node: string, reason: string, setting: string, value: string) =>
    `${node} has its old settings again, but has not saved them (${reason}). If its configuration file has "${setting} ${value}", remove that line, or it will refuse writes after a restart.`,
  pauseRefused: (node: string, reason: string) =>
    `[ERR] ${node} does not hold its writes. It replied to CLIENT PAUSE: ${reason}`,
  replicaUnreachable: (replica: string, reason: string) =>
    `${replica} can't be reached (${reason}). If it becomes the primary, it takes writes.`,
  willNotLock: (source: string) =>
    `${source} refuses CONFIG, so it will go on taking writes after the switch-over, and those are not copied. Stop its clients before you switch over.`,
  cannotLock: (source: string) => `${source} cannot be kept from taking writes, so the cluster may lack later ones.`,
  lockedByOther: (source: string) =>
    `Another live import keeps ${source} from taking writes. If that one is rolled back, all databases take writes again.`,
  configRefused: (replica: string) => `${replica} refuses CONFIG. If it becomes the primary, it takes writes.`,
  databasesSwapped: 'Databases were swapped.',
  databaseEmptied: 'A database was emptied.',
  keysInTheWay: 'The cluster has keys of its own in the way.',
  primaryChanged: 'The sentinels have chosen another primary.',
  clusterChanged: 'Other nodes serve the cluster now.',
  lockNotSaved: (servers: string) =>
    `After a restart, ${servers} would take writes again: no configuration file can be written there (CONFIG REWRITE).`,
  takenBackButLocked: (source: string, backCount: number) =>
    `${source} still refuses writes, since another live import has switched over. Roll that one back, too. ${backCount} copies were deleted in the cluster.`,
  takenBack: (source: string, backCount: number) =>
    `${source} takes writes again. ${backCount} copies were deleted in the cluster.`,
  changedSinceCopy: (keys: string) => ` Copied before, and changed since: ${keys}`,
  clusterKeeps: (leftCount: number, source: string, changed: string) =>
    `The cluster keeps ${plural(leftCount, 'key')}. What clients wrote there does not come back to ${source}.${changed}`,
  startedBefore: (path: string) => [
    '[ERR] This plan was started before and never finished. Resume that operation or roll it back first: slotscope trib resume',
    `      If it is not listed there, it has ended: then delete ${path}`,
  ],
  sourceIsClusterNode: '[ERR] The source node should not be a cluster node.',
  changedValuesStay: (otherCount: number) =>
    `The cluster has other values than before the import for ${plural(otherCount, 'key')}. Clients may have written them, so they stay.`,
  oldValuesBack: (count: number, keys: string) =>
    `A master was restarted or replaced, and ${plural(count, 'key')} have the same value as before the import: ${keys}. If the source had other values, the cluster has lost those.`,
  librariesNotBack: (folder: string | undefined) =>
    `Not all function libraries that --replace had overwritten are back. Their former code is in ${folder}`,
  librariesStay: (names: string) => `Function libraries that were copied stay in the cluster: ${names}`,
  sourceReplaced: (successor: string, source: string) => [
    `[ERR] ${successor} has taken the place of ${source} as the primary, so keys that go back would be lost.`,
    `      Make ${source} the only primary again, and roll back then. Or import the remaining keys from ${successor}.`,
  ],
  returnedKeysSaved: (command: string) => `      The keys that went back are saved: ${command}`,
  sourceChanged: (source: string, isOtherProcess: boolean, keyCount: number, leftCount: number) =>
    `${source} ${isOtherProcess ? 'was restarted or replaced' : 'has lost keys'} since this import began. It has ${plural(keyCount, 'key')}, and should have ${leftCount}.`,
  confirmSource: (text: string) => [
    `[ERR] ${text}`,
    '      Make sure that it is the same server. Then repeat the command with --accept-missing-keys.',
  ],
  slotUnknown: (slot: number, key: string) => [
    `[ERR] Slot ${slot} of key ${key} is not served by any node that this operation knows.`,
    '      If nodes have joined since it began, start a new one for the keys that are left.',
  ],
  secondPrimary: (node: string) => `${node} acts as a primary, too. What clients have written there is not copied.`,
  falseReplica: (node: string, sourceName: string) =>
    `${node} is named as a replica of ${sourceName}, but the server at that address has other data, and is left as it is. One of the old servers may still take writes.`,
  useLive: 'Use --live, which copies the keys through this machine.',
  keysWithoutTls: (source: string, advice: string) => [
    `[ERR] The cluster is reached with TLS, and ${source} would send it keys and password without (tls-cluster no).`,
    `      ${advice}`,
  ],
  passwordWithoutTls: (source: string, advice: string) =>
    `The cluster's password goes to ${source} without TLS. ${advice}`,
  copiesMayHaveChanged: 'Clients may have changed the copies in the cluster, so they stay',
  noRecord: 'There is no record of which keys this import has moved, so they stay in the cluster',
  sourceLeftAlone: (why: string, source: string) => `${why}; ${source} is left as it is.`,
  arrivedKeysGone: (count: number, keys: string) =>
    `A master was restarted or replaced, and the cluster lacks ${plural(count, 'key')} that had arrived: ${keys}. Unless they have expired or were deleted, the cluster has lost them.`,
  sourceStillWritten: (source: string, count: number, key: string) =>
    `${source} still has ${plural(count, 'key')}, such as ${key}: clients have written there meanwhile. Stop them and import again, or use --live.`,
  sourceLinkDown: (source: string) =>
    `${source} is a replica whose link is down, so its keys may be old. Import from its master.`,
  passwordRefused: (reason: string) => `[ERR] The cluster refuses the password: ${reason}`,
  keysNotImported: (count: number, keyCount: number, key: string, reason: string) =>
    `[ERR] ${count} of ${keyCount} keys were not imported; the first: ${key}: ${reason}`,
  presentKeysStay: '      Keys that are in the cluster already stay as they are there; --replace overwrites them.',
  mayHaveArrived:
    '      They may have arrived before the import was interrupted, and clients have changed them since: delete each of them at the server or in the cluster.',
  keysBroughtSince: (operationId: string) =>
    `Operation ${operationId} has brought keys since. If one had the name and value of a copy, only the source has it now.`,
  liveStartedBefore: '[ERR] This plan was started before. Resume that operation, roll it back, or plan anew.',
  clusterNodeNow: (node: string) => `${node} is a cluster node now, so its settings stay as they are.`,
  unlocksOtherImport: (node: string) =>
    `Another live import has switched over at ${node}, whose database takes writes again, too. Roll that one back as well, unless you have.`,
  settingsBack: (node: string) => `${node} has its old settings again.`,
  stillLocked:
    '[ERR] These servers still refuse writes, or will when they are back, because they did not get their old settings:',
  startAndRetry: '      Start them or remove the cause, and try again.',
  lockedForOtherImport: (servers: string) =>
    `Another live import has switched over, so these servers go on refusing writes: ${servers}`,
  copyFromCluster: '      Keys are not moved out of a cluster. To copy them, give --copy or --live.',
  patternNeedsCopy: '[ERR] A server without cluster mode takes --match only with --copy, and without --live.',
  readOnlySource:
    '[ERR] The source is a read-only connection. A move deletes keys there, and --live locks it. --copy only reads it.',
  databasesUnknown: (source: string) => `${source} doesn't tell which of its databases have keys. Only one is copied.`,
  noPrimaryBehind: (source: string) => `[ERR] ${source} leads to no primary whose keys could be copied.`,
  primaryIsRead: (replica: string, primary: string) =>
    `${replica} is a replica. The keys are read from its primary ${primary}.`,
  copyByCommands: '      --copy without --live writes the values by commands instead.',
  sameCluster: (source: string) => `[ERR] ${source} is a node of this cluster itself.`,
  otherCluster: (node: string) => `[ERR] ${node} belongs to another cluster than when this import was planned.`,
  toCopy: (keys: string, size: string, duration: string, usesDumps: boolean) =>
    `To copy and compare: about ${plural(keys, 'key')}, ${size}, ${usesDumps ? 'as dumps' : 'by commands'}, in about ${duration}.`,
  typesNotCarried: (types: string) =>
    `Keys of these types can't be carried over, since the cluster can't load them: ${types}`,
  typesNotAsked: (types: string) =>
    `Whether the cluster can load dumps of these types is not known, since it can't be asked with RESTORE: ${types}`,
  vectorSetsNotCompared:
    "Vector sets are copied, but their copies have other dumps and can't be compared. The import then ends only with --accept-missing-keys.",
  fieldExpiriesNotCarried: "Hashes whose fields expire can't be carried over, since the cluster has no HPEXPIRE.",
  presentKeysCompared: (count: number, source: string) =>
    `The cluster has about ${plural(count, 'key')} of ${source} already. Those with other values stay, and keep the import from ending; --replace overwrites them.`,
  patternIsNotLocked: (source: string) =>
    `With a pattern, ${source} goes on taking writes after the switch-over. Stop the clients of these keys before you switch over.`,
  copyingCluster: (source: string, isFirst: boolean) =>
    `${isFirst ? 'Copying the keys' : 'Going through all keys'} of ${source}`,
  copiedByCommands: 'Dumps are refused, so values are copied by commands.',
  comparing: (source: string, target: string) => `Comparing the keys of ${source} with those of ${target}`,
  differsAfterCopy: 'It differs although it was just copied.',
  copiesSaved: (command: string) =>
    `Some copies differ from the source, which was not followed all the time and may have lost data. They are saved before they are updated. To bring them back: ${command}`,
  laterCopiesSaved: (folder: string) => `Copies that change once more meanwhile are saved in ${folder}`,
  shardShrank: (node: string, leftCount: number, goneCount: number) => [
    `[ERR] ${node} has only ${plural(leftCount, 'key')} left. The cluster has copies of at least ${goneCount} more, which may be the last ones.`,
    '      If that is as it should be, resume with --accept-missing-keys: the copies are saved before they are deleted.',
  ],
  sourceHasShrunk: (source: string, slots: string, keyCount: number, leftCount: number) =>
    `${source} had ${plural(keyCount, 'key')} in slots ${slots} when this import was planned, and has only ${leftCount} there now.`,
  shrunkRefusal: (loss: string) => [
    `[ERR] ${loss}`,
    '      If it has lost them, bring them back and resume. If that is as it should be, resume with --accept-missing-keys.',
  ],
  slotsMoving:
    'Slots are open or moving, at the source or in the cluster. If no reshard runs, close them: slotscope trib fix',
  shardsUnknown: (source: string) =>
    `[ERR] ${source} says that it is a node of a cluster, but does not list its nodes.`,
  primariesChanging: (source: string) => `The primaries of ${source} are changing.`,
  feedBroken: (source: string) =>
    `A primary of ${source} was lost, added or emptied, or too many keys have changed. Going through all keys again.`,
  targetDisturbed: 'A primary of the cluster was replaced, added or emptied, or has evicted keys.',
  targetWithoutInfo:
    'Without INFO it is unknown whether a primary of the cluster was emptied, or has evicted keys, since the comparison.',
  sideChanged: 'One of the two clusters has changed meanwhile.',
  copyingAgain: (why: string) => `${why} Going through all keys again.`,
  notScanned: (node: string, reason: string) => `[ERR] The scan of ${node} did not finish. ${reason}`,
  keysDiffer: (count: number) => `${plural(count, 'key is', 'keys are')} not the same on both sides.`,
  fixOrAccept: '      Remove the cause and resume. To end the import as it is, resume with --accept-missing-keys.',
  notCompared: '[ERR] Not all keys could be compared.',
  stillWritten: (source: string) => `If clients still write to ${source}, stop them, or import with --live.`,
  librariesDiffer: 'Not every primary is known to have the function libraries of the source.',
  notReplicated: (nodes: string) =>
    `No replica has confirmed the last writes of ${nodes}, so a failover there could lose keys.`,
  replicasLackKeys: (nodes: string) =>
    `These replicas have fewer keys than their primaries, or have failed to run their commands, so a failover to them would lose keys: ${nodes}`,
  nodesNotLocked: (nodes: string) =>
    `These nodes can't be reached or refuse CONFIG. One that becomes a primary takes writes: ${nodes}`,
  waitingForQuiet: (source: string) =>
    `${source} is not kept from taking writes. Waiting until its clients have stopped writing.`,
  neverQuiet: (source: string) => `[ERR] Clients still write to ${source}. Stop them, and resume.`,
  targetHasOthers: (count: number, source: string) =>
    `The cluster also has ${plural(count, 'key')} that ${source} lacks, and that this import has not written as they are. They stay.`,
  notFullyVerified: (count: number, source: string) =>
    `Not fully verified: ${plural(count, 'key is', 'keys are')} the same as at ${source}, but see the warnings above.`,
  allEqual: (count: number, source: string, pattern: string, isLive: boolean) =>
    `Verified: all ${plural(count, 'key')} of ${source}${pattern === '' ? '' : ` that match ${pattern}`} are the same in the cluster${isLive ? ', and so are those that changed until the switch-over' : ''}.`,
  clusterLocked: (operationId: string) => [
    'The old cluster answers reads, and refuses writes (NOREPLICAS). Point your applications at the new one.',
    `To go back: slotscope trib rollback ${operationId}`,
  ],
  clusterNotLocked: 'The old cluster still takes writes. What is written there from now on is not copied.',
  nothingMatches: (source: string, pattern: string) => `[ERR] No key of ${source} matches ${pattern}`,
  noMigrateOptions: 'This import sends no MIGRATE, so --pipeline, --timeout and --move-big-keys change nothing.',
  sourceIsReplica: (source: string, primary: string) =>
    `${source} is a replica. Its primary ${primary} is copied, and takes no writes after the switch-over.`,
})
