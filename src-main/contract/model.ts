/* The plain data in call answers and events. */

export type { CommandTrace, Hop, HopReply } from '../client/router/hop-trace.ts'
export type { NodeAddress } from '../shared/address.ts'
export type {
  ClientRedirect,
  ClientRedirectTotals,
  RedirectedApplication,
  RedirectedClient,
} from '../trace/client-redirect-data.ts'
export type {
  BelievedTable,
  CommandKeys,
  CommandWord,
  CrcWalk,
  MigrationSnapshot,
  MigrationStep,
  NamesForSlot,
  TableMaking,
  TagSkew,
} from '../lab/lab-data.ts'
export type { NodeTally, SlotTally, TraceTallies } from '../client/router/trace-counts.ts'

export type { Belief, NodeViewsSnapshot, ViewGroup } from '../topology/node-views-data.ts'
export type { SlotKey, SlotKeys, SlotKeysAt, SlotLoads, SlotMetric } from '../topology/slots/slot-load-data.ts'
export type { Service } from '../shared/service/service-data.ts'
export type { NodeTrouble } from '../client/node-trouble.ts'
export type {
  HistoryEntry,
  HistorySnapshot,
  NodeName,
  SentinelNote,
  TopologyChange,
} from '../topology/topology-change.ts'
export type { AnswerRow, Answers } from '../terminal/broadcast/answers.ts'
export type { Target } from '../terminal/broadcast/node-roll.ts'
export type { OutputMode } from '../client/replies/reply-format.ts'
export type { TerminalState } from '../terminal/terminal-state.ts'
export type { Environment } from '../profiles/profile.ts'
export type { MovedNode } from '../topology/moved-node-data.ts'
export type { ServerKind, Shard, Topology, TopologyNode } from '../topology/topology.ts'
export type { PrimaryLink, ReplicationFacts, Resync } from '../topology/replication/replication-data.ts'
export type { Sentinel, SentinelEvent, SentinelGroup } from '../topology/sentinel/sentinel-data.ts'
export type { FindingCode } from '../trib/event.ts'
export type { ConnectionReport, NatProposal, NodeReport, SeedReport } from '../profiles/connection-data.ts'
export type { DeployFile, DeployFormat } from '../deploy/deploy-data.ts'
export type { Review, ReviewCode, ReviewFinding } from '../deploy/review/review-data.ts'
export type {
  Comparison,
  SchemeName,
  SchemeResult,
  Spread,
  Stretch,
  WeightedNode,
} from '../lab/partition/partition-data.ts'
export type {
  FindingCode as ProxyFindingCode,
  ProxyFinding,
  ProxyMode,
  ProxyReport,
} from '../proxy/report/report-data.ts'
export type {
  BarredFaults,
  Fault,
  FaultBar,
  FaultKind,
  FaultyLink,
  StandingFaults,
} from '../sandbox/faults/fault-data.ts'
export type * from '../drills/drill-data.ts'
export type * from '../topology/connections/connections-data.ts'
export type * from '../keys/walk/walk-data.ts'
export type { ProxyState } from './proxy.ts'
export type { AppInfo } from './app.ts'
export type { ConnectionInfo } from './connections.ts'
export type { SandboxInfo, SandboxNodeInfo, SandboxProgress } from './sandboxes.ts'
export type { KeySlotAnswer } from './slots.ts'
export type { TraceCounters } from './traces.ts'
export type { TribReport } from './trib.ts'
