import type { Bytes } from '../../../shared/bytes.ts'
import { type ClusterNode, isReplica } from '../../cluster/node.ts'
import { ReplyError } from '../../reply-error.ts'
import { type MigrationJob, type MigrationRole, type MigrationState, spansText } from '../../slot-migration/job.ts'
import { type SlotRange, slotsOf, rangesOf } from '../../../shared/slots.ts'
import { spansOverlap, spanText } from '../../slot-migration/slot-spans.ts'
import { isKeyword } from '../arguments/keyword.ts'
import type { CommandSpec } from '../command.ts'
import type { CommandContext } from '../context.ts'
import { CHANGES, clusterDoc, clusterOf, readSlotRanges } from './helpers/in-cluster.ts'
import { openBySetslot } from './helpers/migrating-slots.ts'

/** Redis's name for each state (asmTaskStateToString). */
const WORDS: Readonly<Record<MigrationState, Bytes>> = {
  waiting: 'none',
  connecting: 'connecting',
  authenticating: 'auth-reply',
  establishing: 'syncslots-reply',
  snapshotting: 'send-bulk-and-stream',
  replicating: 'send-stream',
  'waiting-to-pause': 'handoff-prep',
  paused: 'handoff',
  granted: 'stream-eof',
  'waiting-for-ack': 'init-rdbchannel',
  'receiving-snapshot': 'accumulate-buffer',
  'waiting-for-paused': 'streaming-buffer',
  'failover-requested': 'wait-stream-eof',
  'taking-over': 'takeover',
  success: 'completed',
  failed: 'failed',
  cancelled: 'canceled',
}
const NEVER = -1

/** Redis 8.4: starts a migration of slots to this node, shows its status, or cancels it (clusterMigrationCommand). */
export const clusterMigration: CommandSpec = {
  name: 'migration',
  arity: -4,
  flags: CHANGES,
  acl: [],
  doc: clusterDoc(
    'Starts, monitors, and cancels migrations of slots to this node.',
    '8.4.0',
    '<IMPORT start-slot end-slot [start-slot end-slot ...] | CANCEL <ID task-id | ALL> | STATUS <ID task-id | ALL>>',
    'O(N) where N is the number of slots',
  ),
  run(ctx, args) {
    clusterOf(ctx)
    if (isKeyword(args[2], 'import')) return startImport(ctx, args)
    if (isKeyword(args[2], 'status')) return status(ctx, args)
    if (isKeyword(args[2], 'cancel')) return cancel(ctx, args)
    throw new ReplyError('ERR unknown argument')
  },
}

function startImport(ctx: CommandContext, args: readonly Bytes[]): void {
  const { slotMigrations } = ctx.node
  const slots = readSlotRanges(args, 'cluster|migration', 3).sort((a, b) => a - b)
  const spans = rangesOf(slots)
  const source = sourceOf(ctx, slots, spans)
  const { myself } = clusterOf(ctx).core
  if (source === myself) throw new ReplyError('ERR this node is already the owner of the slot range')
  // Only one migration may run at a time. One that has failed is cancelled to make room.
  if (slotMigrations.pending().some(({ state }) => state !== 'failed'))
    throw new ReplyError('ERR another ASM task is already in progress')
  slotMigrations.cancel(({ state }) => state === 'failed', 'new import requested')
  ctx.reply.bulk(slotMigrations.importFrom({ spans, sourceId: source.id, targetId: myself.id, isPulled: true }).name)
}

/** The owner of the slots, if they can be imported now. @throws ReplyError if they can't (validateImportSlotRanges) */
function sourceOf(ctx: CommandContext, slots: readonly number[], spans: readonly SlotRange[]): ClusterNode {
  const { core } = clusterOf(ctx)
  if (isReplica(core.myself)) throw new ReplyError('ERR slot migration not allowed on replica.')
  if (openBySetslot(ctx) !== undefined)
    throw new ReplyError('ERR all slot states must be STABLE to start a slot migration task.')
  const overlapped = spans.find((span) =>
    ctx.node.slotMigrations.pending('import').some((job) => spansOverlap(job.spans, [span])),
  )
  if (overlapped !== undefined)
    throw new ReplyError(`ERR overlapping import exists for slot range: ${spanText(overlapped)}`)
  const ownerless = slots.find((slot) => core.slotOwner(slot) === undefined)
  if (ownerless !== undefined) throw new ReplyError(`ERR slot has no owner: ${ownerless}`)
  const owners = new Set(slotsOf(spans).map((slot) => core.slotOwner(slot)!))
  if (owners.size > 1) throw new ReplyError('ERR slots belong to different source nodes')
  return [...owners][0]!
}

function cancel(ctx: CommandContext, args: readonly Bytes[]): void {
  const name = readTaskId(args)
  ctx.reply.integer(ctx.node.slotMigrations.cancel((job) => name === undefined || job.name === name, 'user request'))
}

function status(ctx: CommandContext, args: readonly Bytes[]): void {
  const name = readTaskId(args)
  const jobs = ctx.node.slotMigrations.jobs.filter((job) => name === undefined || job.name === name)
  ctx.reply.array(jobs.length)
  for (const job of jobs) writeTask(ctx, job)
}

/** Reads the task id; undefined for ALL. @throws ReplyError if it is neither */
function readTaskId(args: readonly Bytes[]): Bytes | undefined {
  const isId = isKeyword(args[3], 'id')
  if (!isId && !isKeyword(args[3], 'all') && args.length <= 5) throw new ReplyError('ERR unknown argument')
  if (args.length !== (isId ? 5 : 4))
    throw new ReplyError("ERR wrong number of arguments for 'cluster|migration' command")
  return isId ? args[4] : undefined
}

/** Why a task failed last, in Redis's form. We have one connection where it has two, so the second has no state. */
function lastError({ message, state, stoppedIn, role }: MigrationJob): Bytes {
  if (message === '') return ''
  const words = state === 'cancelled' ? `Cancelled due to ${message}` : failureWords(message, role)
  return `${words} (state: ${WORDS[stoppedIn]}, rdb_channel_state: none)`
}

function failureWords(message: string, role: MigrationRole): string {
  if (message.startsWith('Connection lost'))
    return role === 'export' ? 'Main and RDB channel clients are disconnected.' : 'Main channel - Connection is closed'
  return message.startsWith('ERR ')
    ? `Main channel - Failed to sync with source node: Error reply to CLUSTER SYNCSLOTS SYNC from the source: -${message}`
    : message
}

function writeTask({ reply }: CommandContext, job: MigrationJob): void {
  const hasPaused =
    job.role === 'export' && job.state === 'success' && job.endedAtMs !== undefined && job.pausedAtMs !== undefined
  const fields: readonly (readonly [Bytes, Bytes | number])[] = [
    ['id', job.name],
    ['slots', spansText(job)],
    ['source', job.sourceId],
    ['dest', job.targetId],
    ['operation', job.role === 'import' ? 'import' : 'migrate'],
    ['state', WORDS[job.state]],
    ['last_error', lastError(job)],
    ['retries', job.retries],
    ['create_time', job.createdAtMs],
    ['start_time', job.startedAtMs ?? NEVER],
    ['end_time', job.endedAtMs ?? NEVER],
    ['write_pause_ms', hasPaused ? job.endedAtMs! - job.pausedAtMs! : 0],
  ]
  reply.map(fields.length)
  for (const [name, value] of fields) {
    reply.bulk(name)
    if (typeof value === 'number') reply.integer(value)
    else reply.bulk(value)
  }
}
