import { plural } from '../../../../src-main/shared/plural.ts'

/* English: views side by side, the timeline, large clusters. */

export const topologyInsightEn = {
  insight: {
    modes: { graph: 'Graph', table: 'Table', views: 'Views', history: 'History' },
    disputed: (count: number) => `views differ on ${plural(count, 'node')}`,
    filter: 'Find nodes by address, ID or shard',
    troubledOnly: 'Problems only',
    noNodeFits: 'No matching nodes.',
    nodesShown: (shown: number, all: number) => `${shown} of ${all} nodes`,
    dense: {
      label: (nodes: number, shards: number) =>
        `${nodes} nodes in ${shards} shards. Arrow keys move between shards, Enter selects, plus and minus zoom.`,
      zoomIn: 'Zoom in',
      zoomOut: 'Zoom out',
      fit: 'Show all',
      hint: 'Scroll to zoom, drag to move',
      replicas: (count: number) => plural(count, 'replica'),
      troubled: (count: number) => `${plural(count, 'node')} with problems`,
    },
  },
  views: {
    label: 'Each node’s view of the cluster',
    lead: 'Each column is the view of one node, taken from its own CLUSTER NODES. Each row is a node that this view describes.',
    allAgree: (count: number) =>
      count === 1 ? 'Only one node answered, so there is nothing to compare.' : `All ${count} nodes agree.`,
    differ: (count: number) => `The nodes disagree about ${plural(count, 'node')}.`,
    differHint:
      'After a change, views differ for a moment until gossip has spread it. If they keep differing, look for a network partition, a node that missed a configuration update, or a slot with two owners.',
    onlyDisputed: 'Only differences',
    about: 'Node',
    saidBy: 'as seen by',
    silent: (count: number) =>
      count === 1
        ? '1 node did not answer, so its view is unknown.'
        : `${count} nodes did not answer, so their views are unknown.`,
    hidden: (count: number) => `${plural(count, 'more differing view is', 'more differing views are')} not shown.`,
    agreedHidden: (count: number) => `${plural(count, 'node')} without differences not shown.`,
    self: 'itself',
    unknownNode: 'does not know it',
    noAnswer: 'no answer',
    age: (time: string) => `read ${time} ago`,
    aspects: {
      known: 'membership',
      health: 'health',
      role: 'role',
      primary: 'primary',
      slots: 'slots',
      epoch: 'config epoch',
      link: 'bus link',
      address: 'address',
    },
    says: {
      known: 'knows it',
      unknown: 'does not know it',
      role: { primary: 'primary', replica: 'replica', unknown: 'role unknown' },
      primary: (name: string) => `replica of ${name}`,
      slots: (count: string, ranges: string) => (count === '0' ? 'no slots' : `${count} slots (${ranges})`),
      epoch: (epoch: string) => `epoch ${epoch}`,
      link: { connected: 'link up', disconnected: 'no link' },
    },
    statement: (viewers: string, saying: string) => `${viewers}: ${saying}`,
    viewers: (names: string, more: number) => (more === 0 ? names : `${names} and ${more} more`),
    words: 'What differs',
    empty: 'No views yet',
    emptyHint: 'Slotscope asks each node for its own CLUSTER NODES, a few nodes at a time.',
  },
  timeLine: {
    label: 'Timeline',
    toggle: 'Timeline',
    slider: 'Time shown',
    live: 'Live',
    backToLive: 'Back to live',
    past: (time: string) => `As it was at ${time}`,
    pastHint: 'This shows the past. The cluster itself keeps running.',
    earlier: 'Previous change',
    later: 'Next change',
    play: 'Play the changes',
    pause: 'Pause',
    opened: 'Connection opened',
    nothing: 'No changes yet. Failovers, moved slots and nodes that join or leave will appear here.',
    changes: (count: number) => plural(count, 'change'),
    marks: {
      trouble: 'problem',
      promotion: 'new primary',
      recovery: 'recovery',
      slots: 'slots',
      members: 'node joined',
      gone: 'node left',
      other: 'other',
    },
    more: (count: number) => `and ${count} more`,
    showGraph: 'Show on the graph',
    historyLead: 'What has changed since the connection was opened. Choose a time to see the cluster as it was then.',
    after: (time: string) => `${time} later`,
    change: {
      joined: (node: string, role: string) => `${node} joined as ${role}`,
      left: (node: string) => `${node} is no longer in the cluster`,
      promoted: (node: string, epoch: string) =>
        `${node} became primary${epoch === '0' ? '' : `, config epoch ${epoch}`}`,
      demoted: (node: string, primary: string) => `${node} became a replica${primary === '' ? '' : ` of ${primary}`}`,
      follows: (node: string, primary: string) =>
        primary === '' ? `${node} no longer has a primary` : `${node} now replicates from ${primary}`,
      unlinked: (node: string, primary: string) => `${node} lost its link to ${primary}`,
      linked: (node: string, primary: string) => `${node} follows ${primary} again`,
      resynced: {
        full: (replica: string, primary: string, why: string) =>
          `${replica === '' ? 'a replica' : replica} copied all data of ${primary} (full resynchronisation${why === '' ? '' : `: ${why}`})`,
        partial: (replica: string, primary: string, why: string) =>
          `${replica === '' ? 'a replica' : replica} got only what it missed from ${primary} (partial resynchronisation${why === '' ? '' : `: ${why}`})`,
      },
      health: (node: string, health: string, reason: string) =>
        `${node}: ${health}${reason === '' ? '' : ` (${reason})`}`,
      epoch: (node: string, before: string, after: string) =>
        `${node} raised its config epoch from ${before} to ${after}`,
      address: (node: string, before: string) => `${node} has a new address (was ${before})`,
      version: (node: string, before: string, after: string) => `${node} now runs ${after} (was ${before})`,
      slotNames: (slots: string, count: number) => `${count === 1 ? 'slot' : 'slots'} ${slots}`,
      slots: (slots: string, from: string, to: string) => `${slots}: ${from} → ${to}`,
      nobody: 'no owner',
      opened: (slots: string, from: string, to: string) => `${slots} migrating from ${from} to ${to}`,
      closed: (slots: string, from: string, to: string) => `${slots} no longer migrating from ${from} to ${to}`,
      state: (state: string) => `state: ${state}`,
      viewer: (before: string, after: string) => `now seen from ${after}, because ${before} did not answer`,
    },
  },
}
