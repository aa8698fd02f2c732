import { defineMessages } from '../../shared/message.ts'

export const bulkMessages = defineMessages('bulk', {
  stillMatching: 'A last scan found keys that still match.',
  checkedWithoutScript:
    'Scripts are not allowed here, so type and expiry were looked at a moment before each key was changed.',
  noExpiry: 'it has no expiry, or is gone',
  noLongerMatches: 'it has changed and no longer matches',
  badReply: 'the reply makes no sense',
  copiedByElements: 'DUMP and RESTORE don’t work between these servers, so values were copied element by element.',
  lacksOldPrefix: 'its name does not begin with the old prefix',
  hasNewPrefix: 'its name has the new prefix already',
  keepsOldPrefix: 'its copy would have the old prefix too',
  partLost: 'a part of its value was lost on the node while it was written',
  fieldExpiryUnsupported: 'some of its fields expire, which the target can’t do (it takes Redis 7.4 or Valkey 9)',
  evictionsUnchecked: 'It could not be checked whether the target evicted other keys, since INFO did not tell.',
  onlyCountCompared: 'INFO did not tell whether the target evicted other keys, so only their number was compared.',
  otherDatabasesUnchecked:
    'Without INFO and SELECT it can’t be checked whether the target evicted keys of its other databases.',
  targetEvicted: (evictedCount: string) =>
    `Keys that this primary evicted during the job, since its memory was full: ${evictedCount}.`,
  lostKeys: 'Keys that were evicted or deleted after they were written',
  alteredKeys: 'Keys that had another type, length or expiry when they were read back',
  uncheckedKeys: 'Keys that were written, but could not be read back',
  fewerKeys: 'Keys that are missing in the target’s count, whether evicted, expired or deleted',
  unchangedExpiries: 'Keys that a last scan found without the change of their expiry',
  unreadableKeys: 'Keys that an import would not find in the saved file',
  unfitNames: 'Keys that were not copied, since their names don’t fit the prefixes',
  repeatedKeys: 'Lines that repeat an earlier key, of which only one value is kept',
  deletedPending: 'Pending entries of streams that were left out, since their messages are deleted',
  releasedPending: 'Entries released by XNACK that now belong to the consumer "", since the target has no XNACK',
  idmpSettings: 'Streams that lost their IDMP settings, since the target has no XCFGSET',
  idmpIds: 'IDMP ids of streams that were left out, since no command reads them',
  idleTimes: 'Consumers of streams whose idle time begins anew',
  streamCounters: 'Streams without their counters of added and read entries, which the target does not have',
  expiredKeys: 'Keys that had expired, and were not written',
  expiredFields: 'Fields of hashes that had expired, and were not written',
  restartedExpiries: 'Keys whose TTL counts from the time of the import',
  blankNames: 'Names that begin or end with a blank, which is kept',
  quotedCells: 'Rows with a name or value in quotes, which are kept',
  repeatedHeaders: 'Rows that repeat the header, and are skipped',
  mayCountTwice: 'There were too many keys to remember them all, so a key that came twice may be counted twice.',
  madeReadOnly: 'The connection was made read-only.',
  scanUnfinished: 'This primary was not scanned to its end, so it may have more such keys.',
  primaryUnchecked: 'This primary could not be checked afterwards, so the changes may be undone by it or its replica.',
  slotsMoving: 'Slots were moving, so the scan may have missed keys.',
  movesUnchecked:
    'Without CLUSTER NODES it can’t be checked whether slots were moving, which can hide keys from a scan.',
  primaryReplacedInJob:
    'This primary failed or was replaced during the job, so writes that it had confirmed may be lost.',
  noSentinelAnswered: 'No sentinel answered, so it could not be checked whether this server is still the primary.',
  scanRestarted: 'The scan of this shard began anew here, after a failover or a broken connection.',
  forbiddenKeys: (forbiddenCount: number) => `Keys that this user may not read were left out: ${forbiddenCount}.`,
  slotsWithoutPrimary: 'Some slots have no primary, so nobody could be asked for their keys.',
  onWrongNode: 'it is on a node that does not serve its slot, so it can’t be read',
  dumpRefused:
    'a value of this type can only go as a dump, which the target refuses: it is older or of another kind, or the dump is damaged',
  fieldsTooLate: 'the target took so long that its fields would expire too late',
  notSaved: 'The value at the target could not be saved first.',
  exists: 'a key of that name exists already',
  draftForbidden:
    'this user may write neither slotscope:draft:* nor a name that begins with this key’s, where its value is built',
  missedByScan: 'the scan did not meet it, so it may have been written since',
  backAgain: 'it was deleted but is there again: a client wrote it, or a replica that still had it took over',
  stoppedInKey: 'the job was stopped in the middle of this key',
  expiryUnknown: 'the server answers too slowly to tell when it expires',
  tooLargeToRead: 'a value of this type can only be read at once, and this one has more than 8 MB',
  entriesTrimmed: (missingCount: number) =>
    `${missingCount} of its entries were trimmed or deleted before they could be read`,
  tooManyPending: 'its groups have more than 20,000 pending entries',
  primaryReplacedInRead:
    'This primary failed or was replaced while it was read, so keys that it lost then are missing.',
  unsafeTarget: (service: string) =>
    `keys are not copied or imported into ${service}, since its RENAME can give a key the value of another one; use its own migration tools`,
  scanMaySkip: (service: string) =>
    `${service} skips a key in a scan if the one before it is deleted meanwhile. It was scanned twice, but that no key is missing can’t be shown.`,
  sourceUnchecked:
    'This server did not answer before or after it was read, so it could not be checked whether it lost keys meanwhile.',
  readFromReplica: 'This replica was read in place of its primary, so the latest writes may be missing.',
  emptiedInRead: 'This server seems to have been emptied while it was read, so keys may be missing.',
  noHpttl: 'This server has hash fields that expire, but no HPTTL, so their expiries are missing.',
  replicaUnchecked: 'This server is a replica, and without INFO it can’t be checked whether it has its primary’s keys.',
  replicaNeverSynced: 'This replica has never finished a sync with its primary, so keys may be missing.',
  replicaCutOff:
    'This replica is empty and cut off from its primary. A sync that broke off may have emptied it, so keys may be missing.',
  replicaResyncedInRead: 'This replica took other data from a primary while it was read, so keys may be missing.',
  sourceEvicted: (evictedCount: string) =>
    `Keys that this server evicted while it was read, since its memory was full: ${evictedCount}.`,
  commandRanInRead: (command: string) =>
    `${command} ran on this server while it was read, so keys may be missing or be from another database.`,
  keysFell: (countBefore: string, countNow: string) =>
    `This server’s keys fell from ${countBefore} to ${countNow} while it was read, and INFO did not tell why.`,
  keysInDatabase: (keyCount: number, db: number) => `${keyCount} in database ${db}`,
  otherDatabases: (db: number, others: string, hasMore: boolean) =>
    `Only database ${db} was read. Keys in other databases are not included: ${others}${hasMore ? ', …' : ''}.`,
  otherDatabasesUncounted: (db: number) =>
    `Only database ${db} was read. The keys of other databases could not be counted.`,
  changedInRead: 'it changed while it was read',
  replicaResynced: 'This replica has copied other data since its keys were counted.',
  commandRanBefore: (command: string) =>
    `${command} ran on this server, so the database may hold other keys than those that the job was confirmed for.`,
  commandRanInJob: (command: string) =>
    `${command} ran on this server during the job, so what was written may be lost.`,
  emptiedInJob:
    'This server seems to have been emptied during the job, so keys that were skipped as existing are gone.',
  copyOntoItself: 'each key would be copied onto itself; choose another prefix, database or server',
  sameServerUnknown:
    'it can’t be told whether source and target are one server; copy without replacing keys, or connect to both as a user with INFO',
  onlySampleRead:
    'Of the keys that were read back early, only a sample was read again at the end, so more of them may be lost.',
  goneWhenReadBack: 'it was written, but was gone when it was read back',
  otherType: 'it had another type when it was read back',
  otherLength: (length: number, count: number) => `its length was ${length} instead of ${count} when it was read back`,
  otherExpiry: 'it had another expiry when it was read back',
  counted: (what: string, count: string) => `${what}: ${count}.`,
})
