import type { MoveCost } from '../../../../src-main/contract/trib.ts'
import { formatBytes, formatCount, formatDuration } from '../../../../src-main/shared/format.ts'
import { plural } from '../../../../src-main/shared/plural.ts'

/* English: creating a cluster, importing keys, backup and restore. */

const keys = (count: number) => plural(formatCount(count), 'key')

export const jobsEn = {
  keys,
  missing: {
    nodes:
      'Type or paste the addresses of the other servers, then press Tab. Six servers make three shards with a replica each.',
    source: 'Type the address of the server that has the keys, or of a node of their cluster, and press Enter.',
    folder: 'Choose a folder to see the plan.',
  },
  create: {
    others: (first: string) => `Servers besides ${first}`,
    othersHint: 'One host:port per line. They must run in cluster mode, be empty, and take the same password.',
    replicas: 'Replicas for each primary',
    primary: 'Primary',
    itsReplicas: 'Replicas',
    ifHostFails: 'If its machine fails',
    outlives: 'a replica is left',
    lost: 'no copy is left',
  },
  import: {
    source: 'Server or cluster to import from',
    connection: 'Saved connection of the source',
    sourceIs: (name: string) => `Its source is the saved connection ${name}.`,
    noConnection: 'None: connect directly',
    oneAddress: 'Type one address as host:port, such as 127.0.0.1:6379.',
    isSentinel: 'This is a sentinel: ask it for the primary',
    primaryName: 'Name of the primary',
    onlyOne: 'the only one',
    user: 'User',
    password: 'Password',
    sentinelPassword: 'Password of the sentinels',
    same: 'the same',
    ways: { live: 'Copy, follow changes, then switch over', copy: 'Copy once', move: 'Move the keys' },
    database: 'Database',
    pattern: 'Only keys that match',
    total: ({ keyCount, sizeBytes, estimatedMs }: MoveCost) =>
      `About ${keys(keyCount)}, ${formatBytes(sizeBytes)}, in about ${formatDuration(estimatedMs)}`,
    following: (count: number, rate: number, behindMs: number) =>
      `${keys(count)} copied. Following ${formatCount(rate)} changes a second, ${formatDuration(behindMs)} behind`,
    switchOver: 'Switch over',
    switchTitle: 'Switch over to the cluster?',
    switchLead:
      'The last changes are copied, and then the old servers refuse writes, unless the plan has warned that they won’t. Start your applications with a cluster client right afterwards.',
    takeBackLead:
      'The old servers have the keys and take writes again. After a live import, what clients have written to the cluster stays there.',
    loginAgain: 'If Slotscope was closed in between, it needs the password of the old servers again.',
  },
  backup: {
    folder: 'Folder',
    otherFolder: 'Or another folder',
    folderHint:
      'A name, or a full path. Backups with a plain name go into Slotscope’s data folder and are listed under Restore.',
    known: 'Backup',
    aside: (operation: string) => `Values saved by ${operation}`,
    replace: 'Overwrite keys that exist',
    renewsTtl: 'Give keys the time to live that they had at the backup, even if they have expired since',
    isPartial: 'Also read a backup that was not finished',
  },
}
