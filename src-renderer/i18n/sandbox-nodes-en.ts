/* English: the nodes of a sandbox, and adding further ones. */

export const sandboxNodesEn = {
  growth: {
    addShard: 'Add a shard',
    addShardHint:
      'Starts a primary with as many replicas as the others have, and plans how it gets its share of the slots',
    starting: 'Starting nodes…',
    waiting: (count: number) => (count === 1 ? '1 node has not joined' : `${count} nodes have not joined`),
    idle: (count: number) => (count === 1 ? '1 node is no member' : `${count} nodes are no members`),
    remove: (count: number) => (count === 1 ? 'Remove it' : 'Remove them'),
  },
  /** What can be done to a sandbox's node; `start` is `restart` for one that has ended. */
  nodeActions: {
    start: 'Start again',
    restart: 'Restart',
    shutdown: 'Shut down',
    kill: 'Kill',
    pause: 'Pause',
    resume: 'Resume',
    remove: 'Remove',
  },
}
