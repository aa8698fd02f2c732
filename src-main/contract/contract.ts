import type * as v from 'valibot'
import { appSchemas, type AppAnswers, type AppEvents } from './app.ts'
import { bulkSchemas, type BulkAnswers, type BulkEvents, type BulkMemoryAnswers } from './bulk.ts'
import { clientRedirectSchemas, type ClientRedirectAnswers, type ClientRedirectEvents } from './client-redirects.ts'
import { connectionSchemas, type ConnectionAnswers, type ConnectionEvents } from './connections.ts'
import { deploySchemas, type DeployAnswers } from './deploy.ts'
import { reviewSchemas, type ReviewAnswers } from './review.ts'
import { doctorSchemas, type DoctorAnswers, type DoctorEvents } from './doctor.ts'
import { drillSchemas, type DrillAnswers, type DrillEvents } from './drills.ts'
import { metricSchemas, type MetricAnswers, type MetricEvents } from './metrics.ts'
import { evidenceSchemas, type EvidenceAnswers } from './evidence.ts'
import { gossipSchemas, type GossipAnswers, type GossipEvents } from './gossip.ts'
import { keySchemas, type KeyAnswers } from './keys.ts'
import { kubeSchemas, type KubeAnswers } from './kube.ts'
import { labSchemas, type LabAnswers } from './lab.ts'
import { listeningSchemas, type ListeningAnswers, type ListeningEvents } from './listening.ts'
import { partitionSchemas, type PartitionAnswers } from './partition.ts'
import { proxySchemas, type ProxyAnswers } from './proxy.ts'
import { sandboxSchemas, type SandboxAnswers, type SandboxEvents } from './sandboxes.ts'
import { type CommandAnswers, commandSchemas } from './commands.ts'
import { type CompareAnswers, compareSchemas } from './compare.ts'
import { sizeSchemas, type SizeAnswers, type SizeEvents } from './sizes.ts'
import { slotSchemas, type SlotAnswers } from './slots.ts'
import { terminalSchemas, type TerminalAnswers, type TerminalEvents } from './terminal.ts'
import { topologySchemas, type TopologyAnswers, type TopologyEvents } from './topology.ts'
import { tourSchemas, type TourAnswers } from './tour.ts'
import { traceSchemas, type TraceAnswers, type TraceEvents } from './traces.ts'
import { tribSchemas, type TribAnswers, type TribEvents } from './trib.ts'
import { valueSchemas, type ValueAnswers, type ValueEvents } from './values.ts'

/*
 * The contract between the renderer and everything else: calls, with the schema of each argument and the type of each answer, and events.
 * Each area has a file of its own. Electron IPC or a WebSocket carries them.
 */

/** Argument schemas by call name. */
export const callSchemas = {
  ...appSchemas,
  ...clientRedirectSchemas,
  ...connectionSchemas,
  ...deploySchemas,
  ...reviewSchemas,
  ...drillSchemas,
  ...evidenceSchemas,
  ...gossipSchemas,
  ...doctorSchemas,
  ...kubeSchemas,
  ...labSchemas,
  ...partitionSchemas,
  ...proxySchemas,
  ...sandboxSchemas,
  ...slotSchemas,
  ...terminalSchemas,
  ...topologySchemas,
  ...traceSchemas,
  ...tribSchemas,
  ...keySchemas,
  ...valueSchemas,
  ...bulkSchemas,
  ...sizeSchemas,
  ...compareSchemas,
  ...commandSchemas,
  ...metricSchemas,
  ...listeningSchemas,
  ...tourSchemas,
} as const

/** Answer types by call name. */
export interface CallAnswers
  extends
    AppAnswers,
    ClientRedirectAnswers,
    ConnectionAnswers,
    DeployAnswers,
    DoctorAnswers,
    DrillAnswers,
    EvidenceAnswers,
    GossipAnswers,
    KubeAnswers,
    LabAnswers,
    PartitionAnswers,
    ProxyAnswers,
    ReviewAnswers,
    SandboxAnswers,
    SlotAnswers,
    TerminalAnswers,
    TopologyAnswers,
    TraceAnswers,
    TribAnswers,
    KeyAnswers,
    ValueAnswers,
    BulkAnswers,
    BulkMemoryAnswers,
    SizeAnswers,
    CompareAnswers,
    CommandAnswers,
    MetricAnswers,
    ListeningAnswers,
    TourAnswers {}

/** Payload types by event name. Frequent events come in batches that say how many were dropped. */
export interface Events
  extends
    AppEvents,
    ClientRedirectEvents,
    ConnectionEvents,
    DoctorEvents,
    DrillEvents,
    GossipEvents,
    SandboxEvents,
    TerminalEvents,
    TopologyEvents,
    TraceEvents,
    TribEvents,
    ValueEvents,
    BulkEvents,
    SizeEvents,
    MetricEvents,
    ListeningEvents {}

export type CallName = keyof typeof callSchemas
export type CallArgument<N extends CallName> = v.InferInput<(typeof callSchemas)[N]>
export type ValidArgument<N extends CallName> = v.InferOutput<(typeof callSchemas)[N]>
export type EventName = keyof Events
