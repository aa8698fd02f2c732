/* The plain data in call answers and events. */

export type { CommandTrace, Hop, HopReply, NodeAddress } from '../explorer/hop-trace.ts'
export type {
  ClientRedirect,
  ClientRedirectTotals,
  RedirectedApplication,
  RedirectedClient,
} from '../explorer/client-redirect-data.ts'
export type {
  BelievedTable,
  CommandKeys,
  CommandWord,
  CrcWalk,
  MigrationPicture,
  MigrationStep,
  NamesForSlot,
  TableMaking,
  TagSkew,
} from '../explorer/lab-data.ts'
export type { NodeTally, SlotTally, TraceTallies } from '../explorer/trace-counts.ts'

export type { Belief, NodeViewsPicture, ViewGroup } from '../explorer/node-views-data.ts'
export type { SlotKey, SlotKeys, SlotKeysAt, SlotLoads, SlotMetric } from '../explorer/slot-load-data.ts'
export type { NodeTrouble } from '../explorer/node-trouble.ts'
export type {
  HistoryEntry,
  HistoryPicture,
  NodeName,
  SentinelNote,
  TopologyChange,
} from '../explorer/topology-change.ts'
export type { AnswerRow, Answers } from '../terminal/broadcast/answers.ts'
export type { Target } from '../terminal/broadcast/node-roll.ts'
export type { OutputMode } from '../terminal/reply-format.ts'
export type { TerminalState } from '../terminal/terminal-state.ts'
export type { Environment } from '../explorer/connect/profile.ts'
export type { MovedNode } from '../explorer/moved-node-data.ts'
export type { ServerKind } from '../explorer/topology.ts'
export type { PrimaryLink, ReplicationFacts, Resync } from '../explorer/replication/replication-data.ts'
export type { Sentinel, SentinelEvent, SentinelGroup } from '../explorer/sentinel/sentinel-data.ts'
export type { FindingCode } from '../trib/event.ts'
export type { ConnectionReport, NatProposal, NodeReport, SeedReport } from '../explorer/connect/connection-data.ts'
export type { Shard, Topology, TopologyNode } from '../explorer/topology.ts'
export type { DeployFile, DeployFormat } from '../deploy/deploy-data.ts'
export type { Review, ReviewCode, ReviewFinding } from '../deploy/review/review-data.ts'
export type {
  Comparison,
  SchemeName,
  SchemeResult,
  Spread,
  Stretch,
  WeightedNode,
} from '../partition/partition-data.ts'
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
export type * from '../explorer/reach/reach-data.ts'
export type * from '../keys/walk/walk-data.ts'
export type { ProxyState } from './proxy.ts'
export type { AppInfo } from './app.ts'
export type { ConnectionInfo } from './connections.ts'
export type { SandboxInfo, SandboxNodeInfo, SandboxProgress } from './sandboxes.ts'
export type { KeySlotAnswer } from './slots.ts'
export type { TraceCounters } from './traces.ts'
export type { TribReport } from './trib.ts'
