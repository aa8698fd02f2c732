import { defineMessages } from '../../shared/message.ts'
import { plural } from '../../shared/plural.ts'

export const backupMessages = defineMessages('backup', {
  notWritable: (folder: string) => `[ERR] ${folder} is not a folder that you may write to.`,
  folderTaken: (folder: string) => `[ERR] There is a backup in ${folder} already. Choose another folder.`,
  unreachableKey: (key: string, node: string) => `${key} at ${node}`,
  unfinished: (folder: string) =>
    `[ERR] The backup in ${folder} was not finished: keys are missing. --partial restores those it holds.`,
  noBackup: (folder: string) => `[ERR] There is no backup in ${folder}`,
  fileForFolder: (file: string) => `[ERR] ${file} is a file. Name the folder that holds the backup or the RDB files.`,
  unfinishedLeftOut: (folder: string, count: number, suffix: string) =>
    `A backup into ${folder} was not finished: what it holds in ${count} file(s) named *${suffix} is left out. --partial restores it, too.`,
  fileMissing: (file: string) => `${file} is missing`,
  noBackupWithHint: (folder: string, hint: string) => [`[ERR] There is no backup in ${folder}`, `      ${hint}`],
  locked: (pid: number, folder: string) =>
    `[ERR] Process ${pid} is writing a backup into ${folder}. Wait for it to end, or choose another folder.`,
  countsUnreadable: (file: string, reason: string) => `${file} cannot be read (${reason})`,
  notWhole: (folder: string, lack: string) =>
    `[ERR] The backup in ${folder} is not whole: ${lack}. --partial restores what it holds.`,
  foreignFile: (fileName: string) => `${fileName} is no part of the last backup in this folder, and is left out.`,
  badKeyLine: (line: number, file: string) => `[ERR] Line ${line} of ${file} is not a key of a backup.`,
  expiredFields: (keyCount: number) =>
    `Left out: ${plural(keyCount, 'key')} whose fields have all expired since the backup. --renew-ttl does not renew the fields of a hash.`,
  expiredKeys: (keyCount: number) =>
    `Left out: ${plural(keyCount, 'key')} that expired since the backup. --renew-ttl restores such keys, too.`,
  slotNotServed: (slot: number) => `[ERR] Slot ${slot} is not served by any node.`,
  expiryKeepsChanging: (node: string, key: string) =>
    `[ERR] Clients of node ${node} keep changing the expiry of ${key}, so it cannot be read.`,
  keyNotReturned: (node: string, key: string, reason: string) =>
    `[ERR] Node ${node} did not return key ${key}: ${reason}`,
  restored: (keyCount: number, keptCount: number) =>
    `${plural(keyCount, 'key')} restored, ${keptCount} already there and left alone.`,
  notRestored: (node: string, key: string, reason: string, keyCount: number) => [
    `[ERR] Node ${node} did not take key ${key}: ${reason}`,
    `      ${plural(keyCount, 'key')} had been restored by then. Remove the cause first.`,
  ],
  restoredByCommands: (keyCount: number) =>
    `The cluster can't load the dumps of ${plural(keyCount, 'key')}, so values are written by commands, and read back.`,
  streamsByCommands:
    'Streams that are written by commands lose the idle times of their consumers, and the settings of XCFGSET.',
  noCommandsFor: (key: string) => `      Commands can't write key ${key} from its dump either. Nothing was restored.`,
  fieldsCannotExpire: (node: string, key: string) =>
    `[ERR] Key ${key} has fields that expire, and node ${node} has no HPEXPIRE. Nothing was restored.`,
  differAfterRestore: 'Keys were not as in the backup when they were read back, unless a client had just written them.',
  pendingLost: (streamCount: number) =>
    `${plural(streamCount, 'stream loses', 'streams lose')} the pending entries of deleted messages, which no command can write.`,
  notAllRestored: 'Not all values are as in the backup: see the warnings above.',
  badLibraryLine: (line: number, fileName: string) =>
    `[ERR] Line ${line} of ${fileName} is not a function library of a backup.`,
  libraryDiffers: (name: string) =>
    `The backup has different code for function library ${name}, from different primaries. The first is restored.`,
  separateSnapshots: 'Put the RDB files and nodes.json into a folder of their own.',
  importInstead: 'Start a server on these files, and use trib import.',
  newerFile: (file: string, advice: string) => [
    `[ERR] ${file} has newer writes than the files beside it, and restore does not read it.`,
    `      ${advice} --partial restores the older files.`,
  ],
  filesNotRead: (files: string) => `These files may have other keys, and are not read: ${files}`,
  folderUnreadable: (reason: string) => `This folder may have other keys, and cannot be read: ${reason}`,
  overwrittenSaved: (folder: string) => `The values that are overwritten are saved in ${folder}`,
  rewrittenSaved: (folder: string) =>
    `Clients have written to keys again that are overwritten. These values are saved in ${folder}`,
  overwrittenStay: 'This rollback does not bring back the values that --replace has overwritten.',
  keysLacking: (file: string, readCount: number, keyCount: number | undefined) =>
    `${file} has ${readCount} of its ${keyCount} keys`,
  badChecksum: (key: string, fileName: string) => [
    `[ERR] The value of key ${key} in ${fileName} is damaged: its checksum is wrong. Nothing was restored.`,
    '      To restore the other keys, remove its line from a copy of the backup, and add --partial.',
  ],
  noSuchDatabase: (database: number, node: string) => [
    `[ERR] The backup holds keys of database ${database}, which node ${node} does not have, or not for this user. Nothing was restored.`,
    '      Valkey 9 has as many databases in a cluster as cluster-databases says.',
  ],
  goesOn: (file: string, offset: number) =>
    `${file} goes on after its snapshot, at offset ${offset}, as an append-only file does, and restore reads no further`,
  layoutMissing: (file: string) => `${file} is missing or damaged`,
  primariesLacking: (presentCount: number, primaryCount: number) =>
    `it has files of ${presentCount} of its ${primaryCount} primaries`,
  namelessLibrary: 'it has a function library without a name',
  fileUnreadable: (file: string, reason: string) => `[ERR] ${file} cannot be read: ${reason}`,
  snapshotsDiffer: (fileName: string, otherName: string, hasSameValue: boolean, key: string) => [
    `[ERR] ${fileName} and ${otherName} have different ${hasSameValue ? 'expiries' : 'values'} of ${key}. Nothing was restored.`,
    '      Keep one snapshot of each server in the folder, or restore them from two folders, the newer one first.',
    '      If they were taken while a slot was open, the file of the node that was giving it away goes first.',
  ],
  keyTooLarge: (key: string, megabytes: number, maxMegabytes: number) => [
    `[ERR] Key ${key} takes ${megabytes} MB, and trib saves keys of up to ${maxMegabytes} MB.`,
    "      The node's RDB file (BGSAVE) has it.",
  ],
  librariesReplaced: (names: string) =>
    `The cluster has other code for these function libraries. It is saved, and then replaced: ${names}`,
  libraryRefused: (node: string, refusal: string) => `${node} replied to FUNCTION LOAD: ${refusal}`,
  librariesNotListed: (node: string, refusal: string) => `${node} replied to FUNCTION LIST: ${refusal}`,
  libraryNameTaken: (node: string) => `${node} has other code under this name. --replace overwrites it.`,
  replacedLibrariesSaved: (folder: string) => `The function libraries that are replaced are saved in ${folder}`,
  libraryLeftOut: (name: string, why: string) => `Function library ${name} is left out: ${why}`,
  librariesUnknown: (node: string, refusal: string) =>
    `If ${node} has function libraries, they are left out. It replied to FUNCTION LIST: ${refusal}`,
  onlyLibrariesSaved: (node: string, names: string, command: string) =>
    `${node} loses its function libraries ${names}, so they are saved. To load them in the cluster: ${command}`,
  plannedWithoutReplace:
    'This restore was planned without --replace, so keys that are there stay. Start a new one to overwrite them.',
  primaryChangedInRestore: [
    '[ERR] A master was restarted or replaced, or slots have moved, during the restore, so keys may be gone or have their former values again.',
    '      A resume writes all keys once more.',
  ],
  restoredKeysStay: 'Clients may have changed the restored keys, so they stay.',
  changedSincePlan: (folder: string) =>
    `[ERR] The backup in ${folder} has changed since this restore was planned. Roll this restore back, which deletes nothing, and start a new one.`,
  routeFailed:
    'The route to some nodes failed, so nothing is known of them: the backup holds what the reachable primaries hold.',
  needsRepair: 'The cluster needs repair: the backup holds what its reachable primaries hold.',
  earlierKept: (folder: string) =>
    `A node has far less data than at the earlier backup, so that one is kept in ${folder}`,
  created: (folder: string) => `Backup created into: ${folder}`,
  noServingNode: (node: string) => `[ERR] ${node} knows no node that serves slots. Was it removed from its cluster?`,
  readBack: (keyCount: number, slotCount: number) =>
    `${plural(keyCount, 'key')} in ${plural(slotCount, 'slot')} read back from the files`,
  replicaKeysMissing: (readBack: string) =>
    `Not fully verified: ${readBack}. Keys that only a replica has are missing.`,
  slotsMissing: (readBack: string, uncoveredCount: number) =>
    `Not fully verified: ${readBack}. No known node serves ${plural(uncoveredCount, 'slot')}, so any keys of those are missing.`,
  evictedMeanwhile: (readBack: string, evictedCount: number) =>
    `Not fully verified: ${readBack}. The servers evicted ${plural(evictedCount, 'key')} meanwhile, which may be missing.`,
  fewerThanCounted: (readBack: string, doubtfulCount: number) =>
    `Not fully verified: ${readBack}, ${doubtfulCount} fewer than the servers count. Clients may have replaced keys meanwhile.`,
  notReadBack: (file: string) => `[ERR] ${file} does not read back as it was written.`,
  unreachableKeys: (unreachableCount: number) =>
    `No client can reach ${unreachableCount} of them. They may be copies of keys that were deleted: resume or fix, and back up again.`,
  strayKeys: (count: number) =>
    `[ERR] ${count} key(s) are at nodes that do not serve their slot, where nobody can read them:`,
  fixFirst: '    Bring them to their owners first: slotscope trib fix',
  primariesUnreachable: (count: number, nodes: string) =>
    `[ERR] ${count} master(s) with slots could not be reached; their keys are not in the backup: ${nodes}`,
  primaryUnknown: (node: string, address: string) =>
    `[ERR] ${node} does not know master ${address}, whose keys are not in the backup. Name a node that knows it.`,
  slotsMoved: (node: string) =>
    `[ERR] Slots of node ${node} moved while keys were read, so some keys may be missing. Back up again when no slots are moving.`,
  hiddenKeys: (sentence: string) => [
    `[ERR] ${sentence}`,
    '      They cannot be read. Bring them to their owners first: slotscope trib fix',
  ],
  slotContested: (rival: string, node: string, slot: number) =>
    `[ERR] Nodes ${rival} and ${node} both serve slot ${slot}, and have keys of it. One of them may have old values. Back up again when the nodes agree.`,
  incomplete: (path: string, suffix: string) =>
    `*** The backup is incomplete. What was read so far is in ${path}, in files named *${suffix}, which restore reads only with --partial.`,
  overwrites: (count: number) =>
    `The cluster has ${plural(count, 'key')} of this backup already. Their values are saved, and then overwritten.`,
  fieldsKeepExpiry:
    'Only whole keys get their time to live anew. Fields of hashes keep their expiry times, and may have expired.',
})
