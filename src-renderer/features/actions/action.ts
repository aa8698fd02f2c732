import type { CallArgument } from '../../../src-main/contract/contract.ts'
import type {
  Fault,
  FaultBar,
  NodeAddress,
  SandboxInfo,
  Shard,
  Topology,
  TopologyNode,
} from '../../../src-main/contract/model.ts'
import type { NodeAction } from '../sandbox/node-actions.ts'
import { shardsByNode } from '../topology/shard-groups.ts'
import type { CodedMessage } from '../../../src-main/shared/message.ts'

/* What can be done to a cluster, a shard or a node, as data. */

export type WantedChange = CallArgument<'trib.plan'>['wanted']

/** `start` is `restart` for a node that has ended. */
export type SandboxActionName = `sandbox-${NodeAction | 'start'}`

export type ActionName =
  | SandboxActionName
  | 'fault-restart-empty'
  /** Cuts nodes off from all others. */
  | 'fault-cut'
  | 'fault-cut-link'
  /** Asks which links, and what is to be wrong with them. */
  | 'fault-links'
  | 'fault-disk-full'
  | 'fault-clock-jump'
  | 'fault-heal'
  | 'heal-all'
  | 'terminal'
  /** A node's slots go to all others. */
  | 'spread-slots'
  /** A shard's slots go to one other shard. */
  | 'hand-slots'
  | 'move-range'
  | 'take-slots'
  | 'add-replica'
  | 'promote'
  | 'hand-over'
  | 'replicate'
  /** A shard gets a replica that another has to spare. */
  | 'lend-replica'
  | 'remove-node'
  | 'remove-shard'
  | 'forget'
  | 'grow'
  | 'shrink'
  | 'rebalance'
  | 'reshard'
  /** One node after the other, while clients go on. */
  | 'spread-nodes'
  | 'restart-all'
  | 'create'
  | 'import'
  | 'backup'
  | 'restore'
  | 'repair'
  | 'check'
  | 'sentinel-failover'

export type Act =
  /** Shows the plan of a change. */
  | { readonly do: 'plan'; readonly wanted: WantedChange }
  /** Asks for a node first. */
  | { readonly do: 'choose'; readonly among: () => readonly Choice[] }
  /** Asks for servers first, which run and are empty. */
  | Joining
  | { readonly do: 'sandbox'; readonly sandboxId: string; readonly port: number; readonly action: NodeAction }
  | { readonly do: 'faults'; readonly sandboxId: string; readonly faults: readonly Fault[] }
  | AskedFault
  /** Opens a terminal, and types a command there if there is one. */
  | { readonly do: 'terminal'; readonly node: NodeAddress; readonly command?: string }
  | { readonly do: 'check' }

/** Asks for the details of a fault first. */
export interface AskedFault {
  readonly do: 'ask-fault'
  readonly sandboxId: string
  readonly about: 'links' | 'clock'
  readonly ports: readonly number[]
  readonly others?: readonly number[]
}

export interface Joining {
  readonly do: 'join'
  readonly isOne: boolean
  readonly wanted: (newcomers: readonly NodeAddress[]) => WantedChange
  /** The sandbox that can start them: a replica for this primary, or else a whole shard. */
  readonly starter?: { readonly sandboxId: string; readonly primaryId: string | undefined }
}

export interface Choice {
  readonly nodeId: string
  readonly act: Act
}

export type WhyNot = 'no-other-primary' | 'no-replica' | 'has-slots' | FaultBar

export type Action =
  /** `subject` tells apart several of one name. */
  | { readonly name: ActionName; readonly act: Act; readonly subject?: string | undefined }
  | { readonly name: ActionName; readonly whyNot: WhyNot | CodedMessage }

/** A cluster as the actions look at it. */
export interface Scene {
  readonly topology: Topology
  /** False for a read-only connection, and for a picture of the past. */
  readonly mayChange: boolean
  /** Whether it is a cluster whose nodes and slots may be changed, which those of a managed service may not. */
  readonly mayMove: boolean
  /** Whether its sandbox may be given faults. That is also possible while no node answers. */
  readonly mayBreak: boolean
  /** The sandbox whose cluster it is. */
  readonly sandbox: SandboxInfo | undefined
  readonly shardOf: ReadonlyMap<string, Shard>
  readonly nodes: ReadonlyMap<string, TopologyNode>
  /** Shards whose primary works, with or without slots. */
  readonly working: readonly Shard[]
}

export function sceneOf(topology: Topology, mayChange: boolean, sandbox?: SandboxInfo, mayBreak = mayChange): Scene {
  const nodes = new Map(topology.nodes.map((node) => [node.nodeId, node]))
  const working = topology.shards.filter(({ primaryId }) => {
    const primary = nodes.get(primaryId)
    return primary !== undefined && isWell(primary)
  })
  const mayMove = mayChange && topology.kind === 'cluster' && topology.service === undefined
  return { topology, mayChange, mayMove, mayBreak, sandbox, shardOf: shardsByNode(topology), nodes, working }
}

export function isWell({ health }: TopologyNode): boolean {
  return health === 'ok' || health === 'unknown'
}

/** Whether the cluster has given the node up. */
export function isGone({ health, linkState }: TopologyNode): boolean {
  return health === 'fail' || health === 'noaddr' || (health === 'unreachable' && linkState === 'disconnected')
}

/** How many slots this node serves itself. */
export function slotsOf(nodeId: string, { shardOf }: Scene): number {
  const shard = shardOf.get(nodeId)
  return shard?.primaryId === nodeId ? shard.slotCount : 0
}
