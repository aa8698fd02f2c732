import { AppError } from '../shared/error.ts'
import { greatest } from '../shared/extremes.ts'
import { SLOT_COUNT } from '../shared/key-slot.ts'
import type { SlotRange } from '../shared/slots.ts'
import type { ExportWarning } from './export-data.ts'

export type SlotRanges = readonly SlotRange[]

/** All that an export takes from a cluster. It has no keys, users or secrets. */
export interface Blueprint {
  readonly server: 'redis' | 'valkey'
  /** `7.2.11`: the tag of the image. */
  readonly version: string
  readonly shards: readonly { readonly slotRanges: SlotRanges; readonly replicaCount: number }[]
  /** Lines for redis.conf. */
  readonly settings: readonly string[]
  /** The cluster has a password, so the deployment must not start without one. */
  readonly needsPassword: boolean
  /** undefined without TLS. `authClients` is the value of tls-auth-clients. */
  readonly tls: { readonly authClients: string } | undefined
  /** The most memory that one of its primaries uses. */
  readonly usedBytes: number
  /** The addresses of the primaries that did not say how much they use. */
  readonly unmeasured?: readonly string[]
  /** What could not be taken as it is. */
  readonly warnings: readonly ExportWarning[]
}

/** The user's choices for one export. */
export interface Layout {
  /** Of units, services and the like: lower-case letters, digits and hyphens. */
  readonly name: string
  readonly firstPort: number
  /** The IPv4 address at which clients reach the nodes, or those of several machines with commas between; undefined for the format's default. */
  readonly host: string | undefined
  readonly withoutPersistence?: boolean | undefined
  readonly withoutPassword?: boolean | undefined
  /** TLS, even if the source has none. */
  readonly withTls?: boolean | undefined
  /** Instead of the official image of the source's version. */
  readonly image?: string | undefined
  /** Of each pod, as Kubernetes writes it: `4Gi`. */
  readonly memory?: string | undefined
  readonly storage?: string | undefined
  /** A Prometheus exporter in each pod. */
  readonly withMetrics?: boolean | undefined
  /** Pods of one shard may share a host if there is no other. */
  readonly mayShareHosts?: boolean | undefined
}

/** An export can't be made, or files can't be read. The message says why. */
export class DeployRefusal extends AppError {
  override readonly name = 'DeployRefusal'
}

export const BUS_OFFSET = 10_000
export const DEFAULT_SETTINGS: readonly string[] = ['cluster-node-timeout 15000', 'appendonly yes']
export const DEFAULT_VERSION = '7.2.11'

/** A cluster that exists only as numbers. Its slots are dealt as `redis-cli --cluster create` deals them. */
export function plannedBlueprint(primaries: number, replicasEach: number): Blueprint {
  const firstOf = (index: number): number => Math.round((index * SLOT_COUNT) / primaries)
  const shards = Array.from({ length: primaries }, (_, index) => ({
    slotRanges: [[firstOf(index), firstOf(index + 1) - 1] as const],
    replicaCount: replicasEach,
  }))
  return {
    server: 'redis',
    version: DEFAULT_VERSION,
    shards,
    settings: DEFAULT_SETTINGS,
    needsPassword: false,
    tls: undefined,
    usedBytes: 0,
    warnings: [],
  }
}

/** The same server and settings, with other numbers where they are given. Another number of primaries deals the slots anew. */
export function resized(
  blueprint: Blueprint,
  primaries: number | undefined,
  replicasEach: number | undefined,
): Blueprint {
  const { shards, usedBytes } = blueprint
  const dealt =
    primaries === undefined || primaries === shards.length
      ? shards
      : plannedBlueprint(primaries, greatest(shards.map(({ replicaCount }) => replicaCount))).shards
  return {
    ...blueprint,
    shards: dealt.map((shard) => ({ ...shard, replicaCount: replicasEach ?? shard.replicaCount })),
    usedBytes: Math.ceil(usedBytes * Math.max(1, shards.length / dealt.length)),
  }
}

/** 0 if it is not set. */
export function numberSetting(settings: Blueprint['settings'], name: string): number {
  return Number(settings.find((line) => line.startsWith(`${name} `))?.split(' ')[1]) || 0
}
