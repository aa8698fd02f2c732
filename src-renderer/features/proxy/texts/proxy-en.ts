import type { ProxyFinding } from '../../../../src-main/contract/model.ts'
import { plural } from '../../../../src-main/shared/plural.ts'

/* English: the proxy and its report. */

export const proxyEn = {
  proxy: {
    heading: 'Proxy',
    lead: 'Let an application reach this cluster through one port of this machine, and see what it does.',
    needsCluster: 'The proxy is for clusters. An application can connect to this server directly.',
    mode: 'Kind of proxy',
    modes: {
      recording: { name: 'Recording', hint: 'For clients that know clusters. Each of their hops is traced.' },
      single: { name: 'Single endpoint', hint: 'For clients that don’t. The cluster looks like one server.' },
    },
    port: 'Local port',
    memory: 'Memory for all clients (one may use half)',
    start: 'Start',
    stop: 'Stop the proxy',
    stopLead: (count: number) => `${plural(count, 'connection')} of applications will be closed. The report stays.`,
    lend: 'Lend this connection’s login',
    lendHint: 'Otherwise applications log in to the cluster themselves.',
    password: 'Password for the proxy (none: any program here may use it)',
    tls: 'TLS toward applications',
    files: {
      certFile: 'Certificate (PEM file)',
      keyFile: 'Private key (PEM file)',
      caFile: 'CA of client certificates (optional)',
    },
    connectTo: (mode: string) => `${mode}: connect your application to`,
    tryIt: 'Try it from a shell',
    nodePorts: 'Ports of the nodes',
    noReport: 'No report yet',
    noReportHint: 'It will show redirects, stale slot tables, hot slots and more, with advice for your client library.',
    report: {
      heading: 'Report',
      lastHeading: 'Last report',
      traces: 'Show traces',
      clear: 'Clear',
      figures: {
        commands: 'commands',
        redirects: 'redirect rate',
        staleMoved: 'by a stale table',
        loops: 'MOVED loops',
        crossSlot: 'CROSSSLOT',
        replicaReads: 'replica reads',
        errors: 'errors',
        connections: 'connections',
      },
      seen: (finding: ProxyFinding) => finding.seen,
      advice: (finding: ProxyFinding) => finding.advice,
      example: 'For example: ',
      setting: (library: string) => `In ${library}: `,
      waiting: 'Waiting for the first command.',
      nothing: 'Nothing stands out.',
      seeTrace: 'Some commands ended in an error. Trace shows them.',
      noTable: 'The proxy cannot read the slot table, and may miss failovers.',
      notSeen: 'The proxy does not see commands that a client refuses itself, or gives up on before it sends them.',
      failover: (from: string, to: string, length: string | undefined) =>
        `Failover from ${from} to ${to}${length === undefined ? '' : `, after ${length} without an answer`}`,
      unreachable: (node: string, length: string, isOver: boolean) =>
        `${node} could not be reached for ${length}${isOver ? '' : ', and has answered no command since'}`,
      closed: (count: string) => `Connections that the proxy closed because of it: ${count}. `,
      follows:
        'Errors, redirects and new connections around that time follow from it, and are no fault of the application.',
      hotSlots: 'Busiest slots, each with one of its keys',
    },
  },
}
