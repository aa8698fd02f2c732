import { plural } from '../../src-main/shared/plural.ts'
import { adviceEn } from '../features/topology/inspector/texts/advice-en.ts'
import { actionsEn } from '../features/actions/texts/actions-en.ts'
import { changesEn } from '../features/change/texts/changes-en.ts'
import { renderEn } from './messages/en.ts'
import { topologyInsightEn } from '../features/topology/texts/topology-insight-en.ts'
import { terminalEn } from '../features/terminal/texts/terminal-en.ts'
import { connectEn } from '../features/connect/texts/connect-en.ts'
import { traceLabEn } from '../features/trace/texts/trace-lab-en.ts'
import { replicationEn } from '../features/topology/replication/texts/replication-en.ts'
import { lessonsEn } from '../features/learn/texts/lessons-en.ts'
import { termsEn } from '../features/learn/texts/terms-en.ts'
import { trialsEn } from '../features/learn/texts/trials-en.ts'
import { sentinelEventsEn } from '../features/topology/replication/texts/sentinel-events-en.ts'
import { sandboxNodesEn } from '../features/sandbox/texts/sandbox-nodes-en.ts'
import { schemesEn } from '../features/lab/schemes/texts/schemes-en.ts'
import { proxyEn } from '../features/proxy/texts/proxy-en.ts'
import { deployEn } from '../features/deploy/texts/deploy-en.ts'
import { reviewEn } from '../features/deploy/texts/review-en.ts'
import { drillsEn } from '../features/drills/texts/drills-en.ts'
import { faultsEn } from '../features/sandbox/faults/texts/faults-en.ts'
import { keysEn } from '../features/keys/texts/keys-en.ts'
import { valuesEn } from '../features/keys/values/texts/values-en.ts'
import { bulkEn } from '../features/keys/bulk/texts/bulk-en.ts'
import { sizesEn } from '../features/keys/sizes/texts/sizes-en.ts'
import { metricsEn } from '../features/metrics/texts/metrics-en.ts'
import { listeningEn } from '../features/metrics/listening/texts/listening-en.ts'
import { homeEn } from '../features/home/texts/home-en.ts'
import { gossipEn } from '../features/gossip/texts/gossip-en.ts'
import { withoutClusterEn } from '../features/topology/replication/texts/without-cluster-en.ts'

/* English, and the shape every other language has to have. */

export const en = {
  /** A message of the services. */
  render: renderEn,
  ...adviceEn,
  ...sandboxNodesEn,
  ...changesEn,
  ...actionsEn,
  ...terminalEn,
  ...traceLabEn,
  ...topologyInsightEn,
  ...connectEn,
  ...withoutClusterEn,
  ...replicationEn,
  ...sentinelEventsEn,
  ...lessonsEn,
  ...termsEn,
  ...trialsEn,
  ...schemesEn,
  ...proxyEn,
  ...deployEn,
  ...reviewEn,
  ...drillsEn,
  ...faultsEn,
  ...gossipEn,
  ...keysEn,
  ...valuesEn,
  ...bulkEn,
  ...sizesEn,
  ...metricsEn,
  ...listeningEn,
  ...homeEn,
  app: {
    offline: 'Connection to Slotscope lost. Trying again…',
    offlineHint: 'This page may be out of date. Is `slotscope web` still running?',
    refused: 'This address does not open Slotscope.',
    refusedHint:
      'Open the full address that `slotscope web` printed when it started, including #token=… at the end. The address changes with every start.',
    connecting: 'Connecting to Slotscope…',
    dismiss: 'Dismiss',
    close: 'Close',
    cancel: 'Cancel',
    copy: 'Copy',
    copied: 'Copied',
    unknown: 'unknown',
    /** Between a name and what is said of it. */
    colon: ': ',
    resize: (what: string) => `Resize: ${what}`,
  },
  top: {
    theme: (name: string) => `Theme: ${name}`,
    themes: { system: 'System', light: 'Light', dark: 'Dark' },
    language: 'Language: English. Switch to 中文',
    languageShort: 'EN',
    palette: 'Search commands',
    paletteShort: 'Commands',
    inspector: 'Inspector',
    dock: 'Bottom panel',
  },
  rail: {
    label: 'Sandboxes and connections',
    sandboxes: 'Sandboxes',
    connections: 'Connections',
    noSandboxes: 'None running.',
    noConnections: 'None open.',
    start: 'Start sandbox',
    startOptions: 'Sandbox options',
    connect: 'Connect…',
    stop: (name: string) => `Stop sandbox ${name}`,
    disconnect: (name: string) => `Disconnect ${name}`,
    nodes: (count: number) => plural(count, 'node'),
    environments: { none: 'None', development: 'Development', staging: 'Staging', production: 'Production' },
    sandboxMark: 'Sandbox',
  },
  connectionStatus: { connecting: 'connecting', open: 'open', broken: 'connection lost', closed: 'closed' },
  sandboxStatus: { starting: 'starting', ready: 'ready', stopping: 'stopping', stopped: 'stopped', failed: 'failed' },
  start: {
    heading: 'A real cluster on this machine, in about a second',
    lead: 'Three primaries with one replica each, wire-compatible with Redis. There is nothing else to install, and your data is kept until you delete it.',
    button: 'Start a cluster',
    again: 'Try again',
    orConnect: 'or connect to a running cluster',
    goOn: (names: string) => `Open again: ${names}`,
    thenHeading: 'Then try this',
    progress: {
      ports: 'Finding free ports',
      nodes: 'Starting nodes',
      create: 'Creating the cluster',
      agree: 'Waiting for all nodes to agree',
      ready: 'Ready',
    },
    readyIn: (time: string) => `ready in ${time}`,
    failed: 'The sandbox did not start',
    optionsTitle: 'Start a sandbox',
    name: 'Name',
    namePlaceholder: 'chosen for you',
    nameInvalid: 'Use up to 40 letters (a–z), digits, spaces, _ or -, and start with a letter or digit.',
    mode: 'What to start',
    modes: { cluster: 'Cluster', replication: 'Replication', sentinel: 'Sentinel', empty: 'Empty nodes' },
    modeHints: {
      cluster: 'Primaries share the keys, and their replicas stand by',
      replication: 'One primary, copied by its replicas',
      sentinel: 'Three sentinels replace the primary when it fails',
      empty: 'The nodes for a cluster, which you join yourself',
    },
    masters: 'Primaries',
    replicas: 'Replicas',
    replicasEach: 'Replicas each',
    chain: 'As a chain: each replica copies from the one before it',
    port: 'First port',
    portPlaceholder: 'any free',
    engine: 'Engine',
    engines: { embedded: 'Built in', 'redis-server': 'redis-server', 'valkey-server': 'valkey-server' },
    engineHint: { embedded: 'Runs inside Slotscope', external: 'Installed on this machine' },
    total: (nodes: number) => `${plural(nodes, 'node')} in total`,
    submit: 'Start',
  },
  errors: {
    BAD_REQUEST: 'This input is not valid.',
    NOT_FOUND: 'It no longer exists.',
    UNREACHABLE: 'No server answers at that address.',
    NOT_A_CLUSTER: 'That server is not part of a cluster.',
    WRONG_PASSWORD: 'The user name or password is wrong.',
    NO_AUTH: 'The server needs a password.',
    PORT_IN_USE: 'A port is already in use.',
    NO_FREE_PORTS: 'There are not enough free ports in a row.',
    ENGINE_MISSING: 'That server program is not installed, or not on the PATH.',
    TIMEOUT: 'The server did not answer in time.',
    TLS_FAILED: 'TLS handshake failed.',
    TUNNEL_FAILED: 'The SSH tunnel failed.',
    HOST_KEY: 'The SSH server’s host key has not been accepted yet.',
    WRONG_NODE: 'Another node answers at that address.',
    READ_ONLY: 'This connection is read-only.',
    REFUSED: 'That is not possible.',
    INTERNAL: 'Something went wrong inside Slotscope.',
  },
  errorHints: {
    UNREACHABLE: 'In Docker, a cluster often announces addresses that cannot be reached from outside.',
    NOT_A_CLUSTER: 'Start it with cluster-enabled yes, or connect to another node.',
    NO_AUTH: 'Enter the user and password.',
    PORT_IN_USE: 'Choose another first port. Each node also uses its port + 10000.',
  },
  tabs: {
    label: 'Views',
    topology: 'Topology',
    slots: 'Slots',
    lookup: 'Key-slot lab',
    proxy: 'Proxy',
    deploy: 'Deploy',
    drills: 'Drills',
    keys: 'Keys',
    figures: 'Figures',
    home: 'Home',
  },
  topology: {
    label: 'Cluster topology',
    graph: 'Graph',
    table: 'Table',
    viewMode: 'Show as',
    loading: 'Asking the cluster for its nodes…',
    noConnection: 'No cluster selected',
    noConnectionHint: 'Start a sandbox or connect to a cluster to see its shards here.',
    brokenConnection: 'This cluster cannot be reached',
    stateLabel: 'Cluster state',
    states: { ok: 'ok', fail: 'fail', unknown: 'unknown' },
    slotsServed: (assigned: string, total: string) => `${assigned} of ${total} slots served`,
    slotsShort: 'slots',
    howNodesAgree:
      'A node marks one that does not answer as PFAIL, and a quorum makes that FAIL. Of two claims to a slot, the one with the higher epoch wins.',
    epoch: (epoch: string) => `epoch ${epoch}`,
    role: { primary: 'primary', replica: 'replica', unknown: 'role unknown' },
    health: {
      ok: 'ok',
      pfail: 'possibly failed',
      fail: 'failed',
      handshake: 'handshake',
      noaddr: 'no address',
      unreachable: 'unreachable',
      unknown: 'unknown',
    },
    keys: (count: string) => (count === '1' ? '1 key' : `${count} keys`),
    lag: (bytes: string) => `${bytes} behind`,
    inSync: 'in sync',
    noSlots: 'no slots',
    slotsLost: (count: string) => (count === '1' ? '1 slot not served' : `${count} slots not served`),
    replaced: 'former primary',
    replacedShort: 'replaced',
    replacedBy: (address: string) => `former primary, replaced by ${address}`,
    looseNodes: 'Not in a shard',
    missingPrimary: 'primary not listed',
    becamePrimary: 'now primary',
    becameReplica: 'now replica',
    moving: (count: number) => `${plural(count, 'slot')} migrating`,
    movingOneEnd: 'marked on one node only',
    nodeLabel: (address: string, role: string, shard: string, health: string) =>
      `${address}, ${role}${shard === '' ? '' : ` of shard ${shard}`}, ${health}`,
    ringLabel: (shards: number) => `Ring of all 16,384 slots, divided among ${plural(shards, 'shard')}`,
    columns: {
      shard: 'Shard',
      node: 'Node',
      role: 'Role',
      health: 'Health',
      slots: 'Slots',
      share: 'Share',
      keys: 'Keys',
      lag: 'Lag',
      epoch: 'Epoch',
      version: 'Version',
    },
    staleView: (address: string) => `as ${address} sees it`,
  },
  inspector: {
    label: 'Inspector',
    cluster: 'Cluster',
    shard: (letter: string) => `Shard ${letter}`,
    node: 'Node',
    trace: 'Trace',
    empty: 'Select a node, a shard or a trace to see its details.',
    address: 'Address',
    busPort: 'Bus port',
    hostname: 'Host name',
    ip: 'IP address',
    nodeId: 'Node ID',
    role: 'Role',
    replicaOf: 'Replica of',
    health: 'Health',
    link: 'Bus link',
    linkState: { connected: 'connected', disconnected: 'disconnected' },
    configEpoch: 'Config epoch',
    currentEpoch: 'Current epoch',
    server: 'Server',
    keys: 'Keys',
    lag: 'Lag',
    slots: 'Slots',
    ranges: 'Ranges',
    migrating: 'Migrating',
    importing: 'Importing',
    state: 'State',
    primaries: 'Primaries',
    replicas: 'Replicas',
    uncovered: 'Not served',
    viewOf: 'Seen by',
    openTerminal: 'Open terminal on this node',
    runCheck: 'Check this cluster',
    checking: 'Checking…',
    checkClean: 'All nodes agree, and all 16,384 slots have an owner.',
    findings: (count: number) => `${plural(count, 'problem')} found`,
    command: 'Equivalent command',
    back: 'Back to the cluster',
    more: (count: number) => `+${count} more`,
  },
  dock: {
    label: 'Bottom panel',
    terminal: 'Terminal',
    trace: 'Trace',
    changes: 'Changes',
    hide: 'Hide panel',
    show: 'Show panel',
  },
  terminal: {
    label: (name: string) => `Terminal: ${name}`,
    tabs: 'Terminals',
    add: 'New terminal',
    close: (name: string) => `Close terminal ${name}`,
    none: 'A redis-cli for your cluster',
    noneHint:
      'It follows redirects as redis-cli -c does, and shows each of them. Try :masters dbsize to ask all primaries at once, or trib check.',
    needsConnection: 'Start a sandbox or connect to a cluster first.',
    open: 'Open terminal',
    closed: (reason: string) => `This session has ended${reason === '' ? '' : `: ${reason}`}.`,
    reopen: 'Open again',
    wayOut: 'leaves the terminal',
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
  lookup: {
    label: 'Keys',
    heading: 'Where does a key live?',
    lead: 'Enter one key per line. You see which part is hashed, which slot that gives, who owns the slot, and whether the keys can be used in one command.',
    input: 'Keys, one per line',
    placeholder: 'user:1000\n{order}:17\n{order}:18',
    example: 'Try an example',
    owner: 'Owner',
    noOwner: '–',
    noOwnerHint: 'Select a connection to see the owner.',
    unassigned: 'no owner',
    tagNote: (tag: string) => `Only the hash tag “${tag}” is hashed.`,
    wholeKey: 'No hash tag, so the whole key is hashed.',
    stepHashed: 'hashed',
    stepSlot: 'slot',
    together: (keys: number, slot: number) =>
      `All ${keys} keys are in slot ${slot}, so you can use them in one command, transaction or script.`,
    crossslot: (slots: number) =>
      `CROSSSLOT: these keys are in ${slots} different slots, so no command can use them together.`,
    advice: 'These names share a hash tag, and therefore a slot:',
    useAdvice: 'Use these names',
    command: 'Equivalent command',
    tooMany: (limit: number) => `Only the first ${limit} keys are looked up.`,
    emptyName: '(empty)',
  },
  palette: {
    label: 'Commands',
    placeholder: 'What would you like to do?',
    none: 'No matching commands.',
    startSandbox: 'Start a sandbox',
    startOptions: 'Start a sandbox with options…',
    connect: 'Connect to a cluster…',
    focusTerminal: 'Go to the terminal',
    newTerminal: 'Open a new terminal',
    showTraces: 'Show traces',
    showTopology: 'Show topology',
    lookUpKey: 'Look up a key',
    showSchemes: 'Compare ways to spread keys',
    showProxy: 'Start a proxy for an application',
    showExport: 'Export as Compose, redis.conf, systemd or Kubernetes',
    showReview: 'Review a compose file or redis.conf files',
    showSlots: 'Show the slot map',
    showViews: 'Show each node’s view of the cluster',
    showHistory: 'Show the history of the cluster',
    switchTheme: (name: string) => `Theme: ${name}`,
    switchLanguage: '切换到中文',
    selectConnection: (name: string) => `Go to ${name}`,
    toggleInspector: 'Show or hide the inspector',
    toggleDock: 'Show or hide the bottom panel',
    hint: '↑ ↓ to choose · Enter to run · Esc to close',
  },
}

/** The shape of another language's words for the same things. */
export type Wording<T> = T extends string
  ? string
  : T extends (...args: infer A) => string
    ? (...args: A) => string
    : { readonly [K in keyof T]: Wording<T[K]> }

/** What a language must provide: every sentence, with the same parameters. A missing one does not compile. */
export type Messages = Wording<typeof en>
