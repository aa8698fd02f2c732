import { plural } from '../../../../src-main/shared/plural.ts'

/* English: the nodes of a sandbox, and adding further ones. */

export const sandboxNodesEn = {
  growth: {
    addShard: 'Add a shard',
    addShardHint:
      'Starts a primary with as many replicas as the others have, and plans how it gets its share of the slots',
    starting: 'Starting nodes…',
    waiting: (count: number) => plural(count, 'node has not joined', 'nodes have not joined'),
    idle: (count: number) => plural(count, 'node is no member', 'nodes are no members'),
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
