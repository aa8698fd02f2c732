import { defineMessages } from '../../shared/message.ts'
import { plural } from '../../shared/plural.ts'

export const compareMessages = defineMessages('compare', {
  twoFiles:
    'One of the two sides must be a running deployment. To compare two files, restore one of them into a sandbox.',
  wrongKeyCount: (path: string, readCount: number, keyCount: number) =>
    `${path} has ${plural(readCount, 'key')}, but was written with ${keyCount}.`,
  nothingCompared: 'Nothing has been compared yet.',
  noDatabase: (side: string, db: number) => `${side} has no database ${db}.`,
  sameServers: (source: string, target: string) =>
    `${source} and ${target} lead to the same servers and the same database, so there is nothing to compare.`,

  sides: (source: string, target: string) => `${source} in the source, ${target} in the target`,
  noExpiry: 'no expiry',
  someExpiry: 'an expiry',
  secondsLeft: (seconds: string) => `${seconds} s left`,
  contentDiffers: (type: string) => `${type} of the same length with other content`,
  lengthsDiffer: (type: string, source: string, target: string) =>
    `${type} of length ${source} in the source, ${target} in the target`,
  lastIdsDiffer: 'stream with the same entries, but another last id',
  groupsDiffer: 'stream with the same entries, but other consumer groups, consumers or read positions',
  pendingDiffer: 'stream with the same entries, but other pending entries',
  fieldExpiriesDiffer: 'hash with the same fields, which expire at other times',
  opaqueType: 'only its server can read this type, and the two dumps are not the same byte for byte',
  tooManyExpiries: (most: string) =>
    `the fields are equal, but the expiries of ${most} or more fields are not compared`,
  keptChanging: 'both sides changed between the readings, and were never seen equal',
  oneSideChanging: (reason: string) => `the other side stood still meanwhile, so it may be behind; ${reason}`,
  sourceLibrariesDiffer: 'the primaries of the source have different code for it',
  noneChosen: 'No key matches the pattern or is in the sample.',
  readsReplica: (node: string) => `${node} is a replica. Its own keys are compared, not its primary's.`,
  replicaCutOff: (node: string) =>
    `${node} is a replica whose link is not known to be up, so its primary may have other keys.`,
  countsDiffer: (source: string, target: string) => `${plural(source, 'key')} in the source, ${target} in the target`,
  libraryOn: (holders: string) => `on ${holders}`,
  libraryNotOn: (holders: string) => `not on ${holders}`,
  libraryDiffersOn: (holders: string) => `other code on ${holders}`,

  stopped: 'The comparison was stopped before its end.',
  noPrimary: 'There is no primary to scan.',
  noAnswer: 'no answer',
  notScanned: (node: string, reason: string) => `The scan of ${node} did not finish. ${reason}`,
  slotsMoved:
    'Slots were open or kept moving, so the scan may have missed keys. Compare again when their move has finished.',
  unservedSlots: (count: number) => `No primary serves ${plural(count, 'slot')}.`,
  strayKeys: (count: string) =>
    `Found ${plural(count, 'key')} on nodes that don't serve their slots, where no client can read them. trib fix moves them.`,
  databasesUnknown: 'Not every primary told which databases have keys. Name a database to compare only that one.',
  librariesUnknown: (node: string, reason: string) =>
    `The function libraries were not compared, since FUNCTION LIST failed on ${node}: ${reason}`,
  primaryReplaced: (node: string) =>
    `Other nodes say that ${node} has been replaced, but it doesn't know. Its keys may be outdated.`,
  maybeSameServers:
    'Both sides have a node with the same address or id, and without INFO they may be the same servers.',
  otherDatabases: (side: string, db: number, others: string) =>
    `${side}: Only database ${db} is compared. These have keys too: ${others}.`,
  expiredInFile: (path: string, count: string) => `${path}: Keys that have expired by now count as absent: ${count}.`,

  equal: 'Equal.',
  sampleEqual: 'The sample is equal.',
  countsEqual: 'The key counts are equal. Names and values were not compared.',
  unsettled: 'No lasting difference.',
  incomplete: 'Incomplete: no difference in the part that could be compared.',
  different: (missing: string, extra: string, different: string) =>
    `Not equal: ${missing} missing, ${extra} extra, ${different} different.`,
  keysEqual: (count: string) => `${plural(count, 'key is', 'keys are')} the same on both sides.`,
  keysCounted: (count: string) => `Databases with equal counts have ${plural(count, 'key')}.`,
  librariesEqual: (count: number) => `${plural(count, 'function library is', 'function libraries are')} the same.`,
  changingCount: (count: string) => `${count} kept changing and could not be compared.`,
  uncheckedCount: (count: string) => `${count} could not be checked.`,
  onlySample: (oneIn: string) => `Only about 1 key in ${oneIn} was compared.`,
  onlyPattern: (pattern: string) => `Only keys that match ${pattern} were compared.`,
})
