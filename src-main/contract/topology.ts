import * as v from 'valibot'
import type { NodeViewsSnapshot } from '../topology/node-views-data.ts'
import type { HistorySnapshot } from '../topology/topology-change.ts'
import type { Topology } from '../topology/topology.ts'
import { id } from './fields.ts'

/* A cluster's nodes: as they are, as each node sees them, and as they were. */

const count = v.pipe(v.number(), v.integer(), v.minValue(0))

export const topologySchemas = {
  'topology.get': v.object({ connectionId: id }),
  /** What every node believes. Nodes that agree are grouped. */
  'topology.views': v.object({ connectionId: id }),
  /** What has happened since the connection was opened, or since the entry `sinceId`. */
  'topology.history': v.object({ connectionId: id, sinceId: v.optional(count) }),
  /** The topology as it was at an entry. */
  'topology.at': v.object({ connectionId: id, entryId: count }),
} as const

export interface TopologyAnswers {
  'topology.get': Topology
  'topology.views': NodeViewsSnapshot
  'topology.history': HistorySnapshot
  'topology.at': Topology
}

export interface TopologyEvents {
  'topology.changed': { readonly connectionId: string; readonly topology: Topology }
}
