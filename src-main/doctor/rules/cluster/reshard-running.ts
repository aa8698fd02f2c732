import type { ClusterNodeLine } from '../../../client/replies/nodes.ts'
import type { Message } from '../../../shared/message.ts'
import { countSlots, rangesText } from '../../../shared/slots.ts'
import { MARK_PREFIX } from '../../../trib/operation/connection-marks.ts'
import { ownLine } from '../../cluster-members.ts'
import { numberAt, quoteFields } from '../../fields.ts'
import type { Problem } from '../../finding.ts'
import { clusterRuleMessages } from '../../messages/cluster.ts'
import type { Rule } from '../../rule.ts'
import type { Fields, ServerSnapshot } from '../../snapshot.ts'
import { countIn } from '../server/helpers/counters.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { type Cluster, clustersOf, gapsOf } from './helpers/clusters.ts'
import { quoteSome } from './helpers/evidence.ts'
import { openSlotsIn } from './helpers/members.ts'

const MOVING_COUNTERS = ['cmdstat_cluster|setslot', 'cmdstat_restore-asking']
/** A slow tool rests after these. The source's own connection to the target outlives the tool, so RESTORE-ASKING proves nothing. */
const MOVING_COMMANDS = new Set(['migrate', 'cluster|getkeysinslot'])
const MAX_IDLE_SECONDS = 30
const MIN_FAILED_MIGRATES = 3

export const reshardRunning: Rule = {
  name: 'reshard-running',
  reference: {
    finds: `Slots or keys moved while the doctor watched, an atomic migration or a \`trib\` operation is running, or a client that is still connected moved keys of an open slot in the last ${MAX_IDLE_SECONDS} s. It is a warning if nothing moved and MIGRATE has failed ${MIN_FAILED_MIGRATES} times or more, that client has only listed keys, or \`trib\` has been silent for ${MAX_IDLE_SECONDS} s.`,
    remedy:
      'None. Open slots, uneven slots, differing views and diverged replicas are not reported meanwhile in any shard, and most remedies for warnings wait.',
  },
  kinds: ['cluster'],
  needs: ['CLUSTER NODES', 'CLIENT LIST'],
  hides: ['slots-open', 'slots-uneven', 'no-slots', 'views-differ', 'replica-diverged'],
  defersRemedies: true,
  check: (deployment) => clustersOf(deployment).flatMap(inCluster),
}

function inCluster({ servers, members, source }: Cluster): Problem[] {
  const sampled = source === 'live' ? servers : servers.map(withoutOldSample)
  const moving = sampled.filter((server) => signsOfMoves(server).length > 0)
  const marked = servers.filter((server) => tribMarks(server).length > 0)
  if (moving.length + marked.length === 0) return []
  const isReshard = moving.length > 0 || servers.some(hasOpenSlots)
  return [
    {
      severity: 'info',
      nodes: addressesOf(moving),
      affected: addressesOf([...members.values()]),
      summary: isReshard ? clusterRuleMessages.resharding : clusterRuleMessages.tribRunning,
      impact: clusterRuleMessages.openImpact,
      cause: isReshard ? clusterRuleMessages.reshardingCause : clusterRuleMessages.tribRunningCause,
      evidence: [...quoteSome(moving, signsOfMoves), ...marked.flatMap(tribMarks).slice(0, 1)],
      remedy: [],
      ...(marked.length === 0 &&
        moving.every(mayBeInspected) && { severity: 'warning', cause: clusterRuleMessages.mayBeInspected }),
      ...(moving.length === 0 &&
        marked.every(hasOnlyIdleMarks) && { severity: 'warning', cause: clusterRuleMessages.tribIsIdle }),
      ...(moving.length > 0 && moving.every(mayBeStuck) && whenStuck(moving)),
    },
  ]
}

/** People list the keys of an open slot too. */
function mayBeInspected(server: ServerSnapshot): boolean {
  return (
    signsOfMoves({ ...server, clients: server.clients?.filter((row) => row.get('cmd') === 'migrate') }).length === 0
  )
}

function mayBeStuck(server: ServerSnapshot): boolean {
  const hasProgress = signsOfMoves({ ...server, clients: [] }).length > 0
  return !hasProgress && countIn(server.info, 'cmdstat_migrate', 'failed_calls') >= MIN_FAILED_MIGRATES
}

function whenStuck(sources: readonly ServerSnapshot[]): Partial<Problem> {
  return {
    severity: 'warning',
    cause: clusterRuleMessages.mayBeStuck,
    evidence: quoteSome(sources, (server) => [...signsOfMoves(server), quoteFields(server, 'cmdstat_migrate')]),
  }
}

function successCount(info: Fields | undefined, counter: string): number {
  return countIn(info, counter, 'calls') - countIn(info, counter, 'failed_calls')
}

/** A pasted "before" and "after" show that slots have moved, but not that they still do. */
function withoutOldSample(server: ServerSnapshot): ServerSnapshot {
  const elapsedMs = server.earlier?.elapsedMs ?? 0
  return elapsedMs > 0 && elapsedMs <= MAX_IDLE_SECONDS * 1000 ? server : { ...server, earlier: undefined }
}

function signsOfMoves(server: ServerSnapshot): Message[] {
  const { address, info, clusterInfo, earlier, clients = [] } = server
  const migrationCount = server.migrationCount || numberAt(clusterInfo, 'cluster_slot_migration_active_tasks')
  const risen = MOVING_COUNTERS.filter(
    (name) => earlier?.info && successCount(info, name) > successCount(earlier.info, name),
  )
  const movers = hasOpenSlots(server) ? clients.filter(isMover) : []
  return [
    ...(migrationCount ? [clusterRuleMessages.atomicMigrations(address, migrationCount)] : []),
    ...(haveSlotsMoved(server) ? [clusterRuleMessages.slotsChanged(address)] : []),
    ...risen.map((name) => clusterRuleMessages.counterRose(address, name)),
    ...movers
      .slice(0, 1)
      .map((row) => clusterRuleMessages.listed(address, `cmd=${row.get('cmd')} idle=${row.get('idle')}`)),
  ]
}

function isMover(row: Fields): boolean {
  return MOVING_COMMANDS.has(row.get('cmd') ?? '') && (numberAt(row, 'idle') ?? Infinity) <= MAX_IDLE_SECONDS
}

function hasOpenSlots(server: ServerSnapshot): boolean {
  return server.view!.some((line) => openSlotsIn(line).length > 0)
}

/** A failover changes the role too, and ADDSLOTS and DELSLOTS change what is covered. */
function haveSlotsMoved({ view, earlier = { elapsedMs: 0 } }: ServerSnapshot): boolean {
  const [now, before] = [ownLine({ view }), ownLine(earlier)]
  if (now?.role !== 'primary' || before?.role !== 'primary') return false
  const slotsIn = (line: ClusterNodeLine): string => `${rangesText(line.slotRanges)} ${openSlotsIn(line).join()}`
  return slotsIn(now) !== slotsIn(before) && countSlots(gapsOf(view!)) === countSlots(gapsOf(earlier.view!))
}

function hasOnlyIdleMarks({ clients = [] }: ServerSnapshot): boolean {
  return clients.filter(isMark).every((row) => (numberAt(row, 'idle') ?? 0) > MAX_IDLE_SECONDS)
}

function isMark(row: Fields): boolean {
  return row.get('name')?.startsWith(MARK_PREFIX) === true
}

function tribMarks({ address, clients = [] }: ServerSnapshot): Message[] {
  return clients.filter(isMark).map((row) => clusterRuleMessages.listed(address, `name=${row.get('name')}`))
}
