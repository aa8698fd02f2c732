import { least } from '../shared/extremes.ts'
import { type Blueprint, DeployRefusal, type Layout, numberSetting } from './blueprint.ts'
import type { DeployFormat } from './deploy-data.ts'
import type { ExportWarning } from './export-data.ts'
import { deployMessages } from './messages.ts'
import { hostsOf, isLoopbackIp, placementWarnings, placeNodes, type PlannedNode } from './placement.ts'
import { warnIf } from './warnings.ts'

/** A blueprint with the user's choices applied: what the formats write down. */
export interface Deployment extends Omit<Blueprint, 'version'> {
  readonly format: DeployFormat
  readonly layout: Layout
  readonly image: string
  readonly isPersistent: boolean
  /** The machines and their nodes. For Kubernetes, its scheduler decides instead. */
  readonly hosts: readonly string[]
  readonly nodes: readonly PlannedNode[]
}

/** On Linux, the gateway of a Docker network is the host itself. */
export const DOCKER_GATEWAY = '172.30.0.1'

/** @throws DeployRefusal */
export function deploymentOf(format: DeployFormat, blueprint: Blueprint, layout: Layout): Deployment {
  if (!/^[a-z]([a-z0-9-]{0,38}[a-z0-9])?$/.test(layout.name)) throw new DeployRefusal(deployMessages.badName)
  const isScheduled = format === 'kubernetes'
  const hosts = hostsOf(
    (isScheduled ? undefined : layout.host) ?? (format === 'compose' ? DOCKER_GATEWAY : '127.0.0.1'),
  )
  if (format === 'compose' && hosts.some(isLoopbackIp)) throw new DeployRefusal(deployMessages.loopbackInContainer)
  const nodes = placeNodes(blueprint.shards, hosts, layout.firstPort)
  const isLocalTrial = format === 'redis-conf' && hosts.every(isLoopbackIp) && !blueprint.needsPassword
  const isPersistent = layout.withoutPersistence !== true
  const settings = withPersistence(blueprint.settings, isPersistent)
  const warnings: ExportWarning[] = [
    ...warnIf(isPersistent && !blueprint.settings.includes('appendonly yes'), 'aof-added'),
    ...warnIf(!isPersistent, 'no-persistence'),
    ...warnIf(layout.withoutPassword === true, 'no-password'),
    ...blueprint.warnings,
    ...shapeWarnings(blueprint),
    ...(isScheduled ? [] : placementWarnings(nodes, hosts)),
  ]
  return {
    ...blueprint,
    ...programOf(blueprint, isScheduled || format === 'compose' ? layout.image : undefined),
    format,
    layout,
    isPersistent,
    hosts,
    nodes,
    warnings,
    settings: [...(isScheduled || hosts.length > 1 ? withFixedReplicas(settings) : settings), ...SYNC_SETTINGS],
    needsPassword: !isLocalTrial && layout.withoutPassword !== true,
    tls: blueprint.tls ?? (layout.withTls === true ? { authClients: 'no' } : undefined),
  }
}

function shapeWarnings({ shards, settings }: Blueprint): ExportWarning[] {
  const fewestReplicas = least(shards.map(({ replicaCount }) => replicaCount))
  const neededReplicas = numberSetting(settings, 'min-replicas-to-write')
  return [
    ...warnIf(fewestReplicas === 0, 'no-replica'),
    ...warnIf(neededReplicas > 0 && neededReplicas >= fewestReplicas, 'min-replicas', String(neededReplicas)),
    ...warnIf(shards.length < 3, 'few-primaries'),
  ]
}

function programOf({ server, version }: Blueprint, image: string | undefined): Pick<Deployment, 'server' | 'image'> {
  if (image === undefined)
    return { server, image: server === 'valkey' ? `valkey/valkey:${version}` : `redis:${version}` }
  if (!/^[a-z0-9][\w./:@-]{0,254}$/i.test(image)) throw new DeployRefusal(deployMessages.badImage)
  const named = /redis|valkey/.exec(image.split('/').at(-1)!)?.[0]
  return { server: named === 'redis' || named === 'valkey' ? named : server, image }
}

function withPersistence(settings: readonly string[], isPersistent: boolean): readonly string[] {
  // Without the last line, a replica would keep the snapshot of its first sync, and load those old keys at its next start.
  if (!isPersistent)
    return [
      ...settings.filter((line) => !/^(appendonly|appendfsync|save) /.test(line)),
      'appendonly no',
      'save ""',
      'rdb-del-sync-files yes',
    ]
  return settings.includes('appendonly yes')
    ? settings
    : [...settings.filter((line) => !line.startsWith('appendonly ')), 'appendonly yes']
}

const SYNC_SETTINGS = [
  '# start-node.sh holds full syncs back until the node has its place, which works only for diskless ones.',
  'repl-diskless-sync yes',
  '# Nodes restart one at a time, so there is no second replica to wait for.',
  'repl-diskless-sync-delay 0',
]

/** With `cluster-allow-replica-migration no`, a former primary of Redis could delete its keys when it returns. */
function withFixedReplicas(settings: readonly string[]): string[] {
  return [
    ...settings.filter((line) => !line.startsWith('cluster-migration-barrier ')),
    '# A replica that moved to another shard could share a machine with its new primary.',
    'cluster-migration-barrier 1000',
  ]
}
