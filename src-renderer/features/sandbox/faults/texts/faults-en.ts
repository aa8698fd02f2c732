/* English: the faults of a sandbox. `nodes` and `others` are lists of ports. */

const links = (nodes: string, others: string | undefined, isOneWay: boolean) =>
  isOneWay
    ? `the way from ${nodes} to ${others ?? 'all others'}`
    : `the links between ${nodes} and ${others ?? 'all others'}`

export const faultsEn = {
  faults: {
    label: 'Faults',
    comma: ', ',
    andMore: (nodes: string, count: number) => `${nodes} and ${count} more`,
    allOthers: 'all others',
    nodeCount: (count: number) => `${count} nodes`,
    link: (one: number, other: number) => `Link between ${one} and ${other}`,
    marks: {
      cut: 'Cut',
      slow: 'Slow',
      lossy: 'Lossy',
      'disk-full': 'Disk full',
      'clock-jump': 'Clock',
      pause: 'Paused',
    },
    /** What a node has, where no line shows it. */
    has: {
      cut: 'has cut links',
      slow: 'has slow links',
      lossy: 'has lossy links',
      'disk-full': 'its disk is full',
      'clock-jump': 'its clock is wrong',
      pause: 'paused',
    },
    more: (count: number) => `and ${count} more`,
    hint: 'Right-click a node or a link, or drag a lasso around nodes. Shift-click adds a node.',
    next: 'The drill’s next step is about this node',
    /** A fault as an order. */
    do: {
      kill: (nodes: string) => `Kill ${nodes}`,
      shutdown: (nodes: string) => `Shut down ${nodes}`,
      pause: (nodes: string) => `Pause ${nodes}`,
      resume: (nodes: string) => `Resume ${nodes}`,
      restart: (nodes: string) => `Restart ${nodes}`,
      start: (nodes: string) => `Start ${nodes} again`,
      'restart-empty': (nodes: string) => `Restart ${nodes} without data`,
      'disk-full': (nodes: string) => `Fill the disk of ${nodes}`,
      clock: (nodes: string, by: string, isAhead: boolean) =>
        `Set the clock of ${nodes} ${isAhead ? 'ahead' : 'back'} by ${by}`,
      cut: (nodes: string, others: string | undefined, isOneWay: boolean) =>
        others === undefined && !isOneWay
          ? `Cut ${nodes} off from the others`
          : `Cut ${links(nodes, others, isOneWay)}`,
      slow: (nodes: string, others: string | undefined, isOneWay: boolean, delay: string) =>
        `Slow ${links(nodes, others, isOneWay)} by ${delay}`,
      lossy: (nodes: string, others: string | undefined, isOneWay: boolean, percent: number) =>
        `Lose ${percent}% of the packets on ${links(nodes, others, isOneWay)}`,
      heal: (nodes: string | undefined, others: string | undefined) =>
        nodes === undefined
          ? 'Heal all'
          : others === undefined
            ? `Heal ${nodes}`
            : `Heal ${links(nodes, others, false)}`,
    },
    emptyLead:
      'All keys there are deleted. If a primary is back before it was replaced, its replicas copy the empty dataset, and its keys are lost for good.',
    links: {
      title: 'Cut or disturb links',
      lead: 'Links carry the cluster bus, replication and what sentinels ask. Clients still reach every node.',
      kind: 'Fault',
      hints: {
        cut: 'Nothing arrives, and no connection is closed.',
        slow: 'Everything arrives, but late.',
        lossy: 'TCP sends lost packets again, so they hold up what follows.',
      },
      ports: 'Between these nodes',
      others: 'and these',
      way: 'Direction',
      ways: { both: 'Both ways', out: 'Only from the first to the second', in: 'Only from the second to the first' },
      delay: 'Delay',
      loss: 'Lost packets',
      needsSides: 'Choose at least one node on each side.',
    },
    clock: {
      title: 'Make the clock jump',
      lead: 'Keys expire by this clock. Jumps add up until the node is healed.',
      by: 'By',
      unit: 'Unit',
      units: { seconds: 'seconds', minutes: 'minutes', hours: 'hours', days: 'days' },
      ways: { ahead: 'Ahead', back: 'Back' },
    },
    apply: 'Apply',
    relay: 'Links can be cut and slowed',
    relayHint: 'The servers talk through a relay. Needs Linux or Windows, and Redis 7 or later, or Valkey.',
  },
}
