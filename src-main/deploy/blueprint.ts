import { SLOT_COUNT } from '../engine/key-slot.ts'

export type SlotRanges = readonly (readonly [number, number])[]

/** All that an export takes from a cluster. It has no keys, users or secrets. */
export interface Blueprint {
  readonly server: 'redis' | 'valkey'
  /** `7.2`: the tag of the image. */
  readonly version: string
  readonly shards: readonly { readonly slotRanges: SlotRanges; readonly replicaCount: number }[]
  /** Lines for redis.conf. */
  readonly settings: readonly string[]
  /** The cluster has a password, so the deployment must not start without one. */
  readonly needsPassword: boolean
}

/** The user's choices for one export. */
export interface Layout {
  /** Of units, services and the like: lower-case letters, digits and hyphens. */
  readonly name: string
  readonly firstPort: number
  /** The IPv4 address at which clients reach the nodes; undefined for the format's default. */
  readonly host: string | undefined
}

export interface PlannedNode {
  readonly index: number
  readonly port: number
  readonly busPort: number
  readonly slotRanges: SlotRanges
  /** For a replica: the index of its primary. */
  readonly primaryIndex: number | undefined
}

/** An export can't be made, or files can't be read. The message says why. */
export class DeployRefusal extends Error {
  override readonly name = 'DeployRefusal'
}

export const BUS_OFFSET = 10_000
export const DEFAULT_SETTINGS: readonly string[] = ['cluster-node-timeout 15000', 'appendonly yes']
export const DEFAULT_VERSION = '7.2'

/** A cluster that exists only as numbers. Its slots are dealt as `redis-cli --cluster create` deals them. */
export function plannedBlueprint(primaries: number, replicasEach: number): Blueprint {
  const firstOf = (index: number): number => Math.round((index * SLOT_COUNT) / primaries)
  const shards = Array.from({ length: primaries }, (_, index) => ({ slotRanges: [[firstOf(index), firstOf(index + 1) - 1] as const], replicaCount: replicasEach }))
  return { server: 'redis', version: DEFAULT_VERSION, shards, settings: DEFAULT_SETTINGS, needsPassword: false }
}

/** The primaries, then their replicas, on ports in a row. */
export function nodesOf({ shards }: Blueprint, { firstPort }: Layout): PlannedNode[] {
  const primaries = shards.map(({ slotRanges }) => ({ slotRanges, primaryIndex: undefined }))
  const replicas = shards.flatMap(({ replicaCount }, primaryIndex) => Array.from({ length: replicaCount }, () => ({ slotRanges: [], primaryIndex })))
  return [...primaries, ...replicas].map((node, index) => ({ ...node, index, port: firstPort + index, busPort: firstPort + index + BUS_OFFSET }))
}

export function imageOf({ server, version }: Blueprint): string {
  return server === 'valkey' ? `valkey/valkey:${version}` : `redis:${version}`
}
