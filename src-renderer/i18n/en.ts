import { plural } from '../../src-main/shared/plural.ts'
import { adviceEn } from '../features/topology/inspector/texts/advice-en.ts'
import { findingsEn } from '../features/doctor/texts/findings-en.ts'
import { actionsEn } from '../features/actions/texts/actions-en.ts'
import { changesEn } from '../features/change/texts/changes-en.ts'
import { renderEn } from './messages/en.ts'
import { topologyInsightEn } from '../features/topology/texts/topology-insight-en.ts'
import { terminalEn } from '../features/terminal/texts/terminal-en.ts'
import { exchangeEn } from '../features/connect/texts/exchange-en.ts'
import { kubeEn } from '../features/connect/texts/kube-en.ts'
import { connectEn } from '../features/connect/texts/connect-en.ts'
import { hopsEn } from '../features/connect/texts/hops-en.ts'
import { traceEn } from '../features/trace/texts/trace-en.ts'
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
import { evidenceEn } from '../features/evidence/texts/evidence-en.ts'
import { faultsEn } from '../features/sandbox/faults/texts/faults-en.ts'
import { keysEn } from '../features/keys/texts/keys-en.ts'
import { valuesEn } from '../features/keys/values/texts/values-en.ts'
import { bulkEn } from '../features/keys/bulk/texts/bulk-en.ts'
import { commandsEn } from '../features/keys/commands/texts/commands-en.ts'
import { comparingEn } from '../features/keys/compare/texts/compare-en.ts'
import { sizesEn } from '../features/keys/sizes/texts/sizes-en.ts'
import { metricsEn } from '../features/metrics/texts/metrics-en.ts'
import { listeningEn } from '../features/metrics/listening/texts/listening-en.ts'
import { homeEn } from '../features/home/texts/home-en.ts'
import { gossipEn } from '../features/gossip/texts/gossip-en.ts'
import { labEn } from '../features/lab/texts/lab-en.ts'
import { startEn } from '../features/sandbox/texts/start-en.ts'
import { slotsEn } from '../features/slots/texts/slots-en.ts'
import { withoutClusterEn } from '../features/topology/replication/texts/without-cluster-en.ts'
import { topologyEn } from '../features/topology/texts/topology-en.ts'

/* English, and the shape every other language has to have. */

export const en = {
  /** A message of the services. */
  render: renderEn,
  ...slotsEn,
  ...labEn,
  ...topologyEn,
  ...startEn,
  ...adviceEn,
  ...findingsEn,
  ...sandboxNodesEn,
  ...changesEn,
  ...actionsEn,
  ...terminalEn,
  ...traceEn,
  ...topologyInsightEn,
  ...connectEn,
  ...kubeEn,
  ...exchangeEn,
  ...hopsEn,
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
  ...evidenceEn,
  ...faultsEn,
  ...gossipEn,
  ...keysEn,
  ...commandsEn,
  ...valuesEn,
  ...bulkEn,
  ...sizesEn,
  ...comparingEn,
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
    enterIgnored: 'Enter did nothing.',
    enterIgnoredHint: 'Some of what you typed reached no field. Check the text first.',
    stillConnecting: 'Another connection is still opening, so the terminal did not get the focus.',
    openedBehind: (name: string) => `${name} is open, but not shown: this dialog belongs to the connection before it.`,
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
    notLoaded: 'This view could not be loaded. Reload the page.',
    theme: (name: string) => `Theme: ${name}`,
    themes: { system: 'System', light: 'Light', dark: 'Dark' },
    language: 'Language: English (EN). Switch to 中文',
    languageShort: 'EN',
    palette: 'Commands',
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
    unsavedTitle: 'Discard what you typed?',
    unsavedLead: (name: string) =>
      `${name} has an unsaved value, or commands that have not run. They end with the connection.`,
    nodes: (count: number) => plural(count, 'node'),
    environments: { none: 'None', development: 'Development', staging: 'Staging', production: 'Production' },
    sandboxMark: 'Sandbox',
  },
  connectionStatus: { connecting: 'connecting', open: 'open', broken: 'connection lost', closed: 'closed' },
  sandboxStatus: { starting: 'starting', ready: 'ready', stopping: 'stopping', stopped: 'stopped', failed: 'failed' },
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
    TUNNEL_FAILED: 'The tunnel or proxy failed.',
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
  places: { cluster: 'Cluster', keys: 'Keys', metrics: 'Metrics', tools: 'Tools', learn: 'Learn' },
  health: {
    title: (name: string) => `Health of ${name}`,
    lead: 'What the doctor finds at the nodes, with the cause and the remedy.',
    showsPast: 'The time line shows the past',
    goLive: 'Back to now',
    notConnected: 'No node answers',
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
    figures: 'Metrics',
    health: 'Health',
    lessons: 'Lessons',
    home: 'Home',
    evidence: 'Text and logs',
  },
  dock: {
    label: 'Bottom panel',
    terminal: 'Terminal',
    trace: 'Trace',
    changes: 'Changes',
    hide: 'Hide panel',
    show: 'Show panel',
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
    showHealth: 'Show the health of the cluster',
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
