import { plural } from '../../../../src-main/shared/plural.ts'

export const traceEn = {
  traceView: {
    modes: 'Show traces as',
    list: 'List',
    sequence: 'Sequence',
    counters: 'Counters',
    clients: 'Applications',
    searchHint: 'You can also search for slot:9252  node:7001  key:user  >5ms',
    node: 'Node',
    anyNode: 'any node',
    export: 'Export…',
    exportTitle: 'Export traces',
    exportLead: (count: number) => `${plural(count, 'trace')}, filtered as in the list.`,
    format: 'Format',
    formats: { json: 'JSON', mermaid: 'Mermaid', text: 'Text' },
    save: 'Save file',
    tooLong: 'Only the beginning is shown here. Copying and saving include everything.',
    client: 'client',
    play: 'Play',
    pause: 'Pause',
    back: 'Previous step',
    forward: 'Next step',
    showAll: 'Show all',
    step: (at: number, of: number) => `Step ${at} of ${of}`,
    diagram: (command: string) => `Sequence of ${command}`,
    tableSame: 'slot table: unchanged',
    tableRead: 'slot table: read again',
    tableNow: (slot: number, owner: string) => `slot table: ${slot} → ${owner}`,
    say: {
      connected: (place: string) => `The client is connected to ${place}, so it sends the command there first.`,
      'slot-table': (place: string) => `The client’s slot table says ${place}, so it sends the command there.`,
      moved: (place: string) => `MOVED named ${place}, so the client sends the same command there.`,
      ask: (place: string) => `ASK named ${place}, so the client sends this one command there.`,
      tryagain: (place: string) => `After a pause, the client sends the command to ${place} again.`,
      random: (place: string) =>
        `The first node could not be reached. The command has no key, so any other node will do: ${place}.`,
      broadcast: (place: string) => `The command goes to several nodes at once, and ${place} is one of them.`,
      asking: (place: string) =>
        `The client sends ASKING first. Without it, ${place} would answer MOVED, because it does not own the slot yet.`,
      reply: (place: string) => `${place} runs the command and replies.`,
      movedReply: (place: string, slot: number, to: string) =>
        `${place} does not own slot ${slot}. It answers MOVED with the owner: ${to}.`,
      replicaMoved: (place: string, to: string) =>
        `${place} is a replica. It redirects writes to its primary ${to}, and reads too unless READONLY was sent first.`,
      ended: (place: string) => `${place} shut down, as the command asked.`,
      askReply: (place: string, slot: number, to: string) =>
        `${place} still owns slot ${slot} but does not have the key. Either the key has already moved to ${to}, or it does not exist.`,
      tryagainReply: (place: string) =>
        `${place} does not have all keys of this command, because some have moved or do not exist. The command cannot run now.`,
      crossslotReply: (place: string) => `${place} refuses the command, because its keys are in different slots.`,
      clusterdownReply: (place: string) =>
        `${place} refuses the command, because the cluster cannot serve this slot now.`,
      unreachable: (place: string) => `${place} did not answer.`,
      error: (place: string) => `${place} answers with an error from the command itself.`,
      tableChanged: (slot: number, to: string) =>
        `The client updates its slot table: slot ${slot} belongs to ${to}. Next time it goes there directly.`,
      tableNoted: (slot: number, to: string) =>
        `A client with a slot table would now note that slot ${slot} belongs to ${to}. The terminal has no such table: like redis-cli -c, it simply stays on that node.`,
      tableRead:
        'The node could not be reached, so the client reads the whole slot table again from another node (CLUSTER SLOTS).',
      tableReadChanged: (slot: number, to: string) =>
        `The node could not be reached, so the client reads the whole slot table again from another node (CLUSTER SLOTS). Slot ${slot} now belongs to ${to}.`,
      tableSame: 'The slot table stays as it was.',
    },
    byNode: 'By node',
    bySlot: 'By slot',
    nothingCounted: 'No commands yet',
    nothingCountedHint: 'Commands sent from here are counted by node and by slot.',
    columns: {
      node: 'Node',
      slot: 'Slot',
      hops: 'Requests',
      commands: 'Commands',
      moved: 'MOVED',
      ask: 'ASK',
      errors: 'Errors',
      mean: 'Mean',
      slowest: 'Slowest',
    },
    showOnly: (what: string) => `Show only traces of ${what}`,
    moreSlots: (shown: number, all: number) => `The ${shown} busiest of ${all} slots.`,
    watch: 'Watch applications',
    watching: 'Watching',
    stopWatching: 'Stop watching',
    watchTitle: 'Who else is being redirected?',
    watchHint:
      'The nodes of this sandbox can report every MOVED, ASK and CROSSSLOT that they send to any client, including your own application. Nothing is recorded until you start watching.',
    realServer: 'These nodes cannot report redirects',
    realServerHint:
      'A real server does not say which clients it redirects. To see them, run your application against a sandbox with built-in nodes.',
    noneYet: 'No client has been redirected yet',
    noneYetHint: (port: string) =>
      `Connect your application to ${port}. If it names its connections (CLIENT SETNAME), you will find it here by that name.`,
    unnamed: 'unnamed',
    application: 'Application',
    connections: 'Connections',
    refused: 'Refused',
    repeated: 'Repeated MOVED',
    repeatedHint: 'MOVED replies that told this application something it had been told before',
    doesNotLearn: (label: string) =>
      `${label} gets the same MOVED over and over. It does not update its slot table after a redirect.`,
    newest: 'Latest redirects',
    notShown: (count: string) => `${count} more came too fast to be listed, but they are counted.`,
    lost: (count: string) => `${count} came too fast to be recorded.`,
  },
  trace: {
    label: 'Traced commands',
    filter: 'Show',
    all: 'All',
    redirected: 'Redirected',
    errors: 'Errors',
    search: 'Filter by command, key, slot or node',
    clear: 'Clear',
    copyAll: 'Copy all',
    copyOne: 'Copy as text',
    counters: { commands: 'commands', moved: 'MOVED', ask: 'ASK', errors: 'errors' },
    dropped: (count: string) => `${count} traces are missing here, because they came too fast to be kept.`,
    empty: 'No commands yet',
    emptyHint:
      'Run a command in the terminal. You will see each of its hops here: which node was asked, what it answered, and why.',
    noMatch: 'No matching traces.',
    noConnection: 'Start a sandbox or connect to a cluster first.',
    hop: (place: string, reply: string, time: string) => `${place} answered ${reply} in ${time}`,
    slot: (slot: number) => `slot ${slot}`,
    total: 'Total',
    reason: {
      connected: 'the session was connected to this node',
      'slot-table': 'named by the slot table',
      moved: 'named by MOVED',
      ask: 'named by ASK, for this command only',
      tryagain: 'tried again after a pause',
      random: 'any node will do',
      broadcast: 'one of several nodes asked at once',
    },
    asking: 'ASKING sent first',
    tableHeading: 'Slot table',
    tableUnchanged: 'unchanged',
    before: 'before',
    after: 'after',
    notKnown: 'unknown',
    why: 'Why',
    keySlots: 'Slot of each key',
  },
  why: {
    direct: (place: string, slot: number | undefined) =>
      slot === undefined
        ? `${place} answered. The command has no key, so any node can run it.`
        : `${place} owns slot ${slot}, so it answered directly.`,
    plain: (place: string) =>
      `${place} answered. It does not run in cluster mode, so there are no slots and no redirects.`,
    broadcast: (place: string) => `The command was sent to several nodes at once. This is the answer from ${place}.`,
    broadcastRedirect: 'Its redirect was not followed, because the other nodes were asked anyway.',
    moved: (slot: number, from: string, to: string) => `${from} does not own slot ${slot}; ${to} does.`,
    movedUpdated: (slot: number, to: string) =>
      `MOVED is permanent, so the client’s slot table now says ${to} for slot ${slot}, and the next command goes there directly.`,
    movedStays: (to: string) =>
      `MOVED is permanent. The terminal now stays connected to ${to} and asks it first, whatever the next key is, as redis-cli -c does.`,
    replicaMoved: (from: string, to: string) =>
      `${from} is a replica of ${to}. It redirects all writes there, and reads too unless READONLY was sent on the connection.`,
    replicaRead: (place: string, slot: number) =>
      `${place} is a replica of the node that owns slot ${slot}. After READONLY it answers reads itself, but its data may be slightly old.`,
    replicaRefused: (place: string, primary: string) =>
      `${place} is a replica${primary === '' ? '' : ` of ${primary}`} and does not accept writes. Send them to its primary.`,
    ended: (place: string) => `${place} shut down, as the command asked.`,
    movedKept: 'The slot table already said so. The session was just connected to another node.',
    movedFailed: 'That node then refused the command.',
    ask: (slot: number, from: string, to: string) =>
      `Slot ${slot} is migrating from ${from} to ${to}, and ${from} does not have this key: it has already moved, or never existed. ASKING lets ${to} run this one command although it does not own the slot yet. ` +
      `The slot table stays as it was, because ${from} owns the slot until the migration ends.`,
    tryagain: (slot: number | undefined) =>
      `${slot === undefined ? 'The slot' : `Slot ${slot}`} is migrating, and neither of its two nodes has all keys of this command: some have moved, or do not exist.`,
    tryagainDone: 'A moment later the command went through.',
    tryagainGaveUp: 'The command will work once the keys have arrived, at the latest when the migration ends.',
    crossslot:
      'A cluster runs a command only if all its keys are in one slot, because only then does one node have them all.',
    crossslotAdvice: (example: string) =>
      `Give the keys a common hash tag, so that only the part in braces is hashed: ${example}`,
    clusterdown: (slot: string, message: string) =>
      `The cluster refuses ${slot === '' ? 'the command' : `commands for ${slot}`}: ${message} This happens when a slot has no working primary, or when most primaries cannot be reached.`,
    unreachable: (place: string, message: string) => `${place} could not be reached: ${message}`,
    loop: (hops: number) =>
      `After ${hops} hops the nodes were still redirecting to each other, so the client stopped. They disagree about who owns the slot. Check the cluster.`,
    error: (place: string, code: string) =>
      `${place} refused the command itself with ${code}. This has nothing to do with redirects.`,
    unsent: 'The command was not sent, because there was no node to send it to.',
  },
}
