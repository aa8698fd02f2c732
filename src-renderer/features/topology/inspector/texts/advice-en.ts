/* English: what the picture is missing, what a check advises, and what can be done with a sandbox. */

export const adviceEn = {
  advice: {
    /** What each command would have told. */
    tells: {
      INFO: 'replication lag and versions',
      DBSIZE: 'key counts',
      'CLUSTER INFO': 'the cluster state',
      'CLUSTER NODES': 'moving slots and each node’s own view',
    } as Readonly<Record<string, string>>,
    and: ' and ',
    barred: (user: string, commands: string, missing: string) =>
      `User ${user} may not send ${commands}, so you cannot see ${missing} here.`,
    barredFix: 'An administrator can allow it:',
    silentSince: (time: string) => `No answer since ${time}. You see what was known then.`,
    silentShort: (time: string) => `last seen at ${time}`,
    moved: (count: number) =>
      count === 1
        ? 'A node has a new address that the cluster does not know'
        : `${count} nodes have new addresses that the cluster does not know`,
    movedWhy:
      'They restarted at new addresses while no other node was running to notice it. The commands below introduce them to the cluster again, and do not touch any data.',
    movedFrom: (actual: string, listed: string) => `${actual}, but the cluster expects it at ${listed}`,
    sendTo: (address: string) => `Send to ${address}:`,
    astray: (addresses: string) => `No answer from ${addresses}.`,
    astrayHint:
      'If such a node now runs at another address, connect to it there and check again. You will then see the command that brings it back.',
    checkedAt: (time: string) => `Checked at ${time}`,
    outdated: 'The cluster has changed since.',
    checkAgain: 'Check again',
  },
  /** What is wrong with a cluster, and what that means. */
  matters: {
    'primary-failed': (letter: string, count: string) =>
      `The primary of shard ${letter} has failed, and no replica has taken over. Its ${count} slots are not served.`,
    blank: () => 'This server is empty and belongs to no cluster yet.',
    'slots-uncovered': (_about: string, count: string) =>
      `${count === '1' ? 'A slot has' : `${count} slots have`} no owner. By default, a cluster refuses all keys until every slot has one.`,
    'slots-open': (_slot: string, count: string) =>
      `${count === '1' ? 'A slot is' : `${count} slots are`} marked as migrating, but not moving. Some commands for their keys may be refused.`,
    'replica-behind': (address: string) => `${address} has lost the link to its primary. It misses all new writes.`,
    'no-replica': (letter: string, count: string) =>
      count === '1'
        ? `Shard ${letter} has no replica, so nobody can take over if its primary fails.`
        : `${count} shards have no replica, so nobody can take over if their primaries fail.`,
    'slots-uneven': (letter: string, _count: string, share: string) =>
      `Shard ${letter} has ${share} of all slots, so the work is shared unevenly.`,
    'no-slots': (address: string) => `${address} has no slots, so it stores nothing.`,
    'one-host': (host: string, count: string) =>
      `${count} primaries run on ${host}. If that machine fails, they all fail together.`,
  },
  moreMatters: (count: number) => `${count} more`,
  sandboxActions: {
    stopTitle: (name: string) => `Stop ${name}?`,
    stopLead:
      'Its nodes shut down, and applications lose their connections. Its data is kept, so you can start it again.',
    stopLosing:
      'Its nodes shut down, and applications lose their connections. Its data is lost, because it was started without --keep.',
    stop: 'Stop',
    start: (name: string) => `Start ${name} again`,
    starting: 'starting…',
    stoppedNote: 'stopped · click to start',
    elsewhere: (name: string) => `${name} was started in a shell`,
    elsewhereNote: (port: string) => `from a shell · port ${port}`,
    remove: (name: string) => `Delete ${name}`,
    removeTitle: (name: string) => `Delete ${name}?`,
    removeLead: 'All its keys are deleted for good.',
    removeSubmit: 'Delete',
  },
}
