import { defineMessages } from '../../shared/message.ts'

export const valueMessages = defineMessages('value', {
  notUtf8: 'it is not UTF-8',
  damaged: 'it is damaged or has another format',
  needsDictionary: 'it needs a dictionary',
  tooLargeToDecode: (megabytes: number) => `only values of up to ${megabytes} MB are decoded`,
  tooLargeToEdit: (megabytes: number) => `Only values of up to ${megabytes} MB are edited here.`,
  tooLargeForExact: (megabytes: number) => `Only values of up to ${megabytes} MB are edited as exact bytes.`,
  hasHiddenCharacters: 'It has characters that an editor would change or hide. Edit it as “Exact bytes”.',
  transferLost: 'The text was lost on its way. Nothing was changed: try again.',
  tooSlow: (seconds: number) => `it takes more than ${seconds} s`,
  needsTooMuchMemory: (megabytes: number) => `it would take more than ${megabytes} MB`,
  tooDeep: (levels: number) => `it is nested deeper than ${levels} levels`,
  phpReferences: 'references and enums of PHP can’t be read',
  notJson: (problem: string) => `This is not JSON: ${problem}`,
  unknownEscape: (escape: string) =>
    `${escape} is no escape of redis-cli. Write a byte with two hex digits, as \\x00, and a backslash as \\\\.`,
  badExactBytes: 'Exact bytes stand between two double quotes. Write a quote inside them as \\".',
  writtenTooOften:
    'The key is written so often that no edit gets through. A user who may run scripts (EVAL) can edit it.',
  cannotCopy: (reason: string | undefined) =>
    `RESTORE is refused, and the key can’t be copied element by element: ${reason}`,
  notDuplicated: (reason: string | undefined) => `The key was not duplicated: ${reason}`,
  notRead: (reason: string) => `The key could not be read: ${reason}`,
  keyGone: 'The key is no longer there.',
  tooLargeForCommands: (megabytes: number) =>
    `Its commands would take more than ${megabytes} MB. Export the key instead.`,
  onlyShown: 'Arrays and vector sets are only shown here. Their own commands can change them.',
  streamEntriesFixed: 'The entries of a stream can’t be changed.',
  notReadWhole: 'Only a value that was read whole can be changed.',
  stringHasNoMembers: 'A string has no members.',
  badScore: 'A score is a number, such as 3, -0.5, 1e6 or inf.',
  otherType: 'The key has another type by now.',
  slotMoving: 'The slot of this key is moving. Try again when it has arrived.',
  failoverUnderWay: 'Sentinels are replacing the primary, so nothing was written. Try again in a moment.',
  amongEqualItems:
    'The list has several items with this value. Only a user who may run EVAL, or WATCH and MULTI, can edit this one.',
  itemTooLarge: 'An item of this size can only be removed with LSET, in a script or a transaction.',
  memberTooLarge: (megabytes: number) => `Only members of up to ${megabytes} MB can be saved.`,
  unsafeRename: (service: string) =>
    `Keys are not renamed on ${service}: its RENAME can bring deleted members back, or take the value of another key.`,
  noRenameAcrossSlots: (service: string) =>
    `On ${service} a key can be renamed only within its slot. Keep its hash tag, or copy it with a bulk job and delete it then.`,
  newNameTooLong: (maxBytes: number) =>
    `A name of more than ${maxBytes} bytes could not be opened here. Nothing was written.`,
  tooLargeToRename: (megabytes: number) =>
    `The new name is in another slot, and only keys of up to ${megabytes} MB are moved there. A name with the same hash tag works for any size.`,
  wouldEvict: (node: string, free: string, policy: string) =>
    `${node} has ${free} free, and might evict other keys for the copy (${policy}). Nothing was written. To copy it all the same, use Keys › Bulk work.`,
  saveWouldEvict: (node: string, free: string, policy: string) =>
    `${node} has ${free} free, and might evict other keys to save this value (${policy}). Nothing was written. It needs three times the value’s size and 1 MB.`,
  trimPastEnd: 'The stream has no entry from that ID on, so all would be deleted. To empty it, keep the newest 0.',
  groupPastEnd:
    'The stream has no entry from that ID on, so the group could skip future ones. To skip all that it has now, use $.',
  claimedIsDeleted:
    'This entry was deleted from the stream, so it can’t be claimed. Acknowledge it to take it off the pending list.',
  copyGone: 'The copy under the new name was gone at once, as on a node that evicts keys. The key keeps its name.',
  streamStateLacking:
    'RESTORE is refused, and other commands can’t copy all of this stream’s pending entries or IDMP state. The key keeps its name.',
})
