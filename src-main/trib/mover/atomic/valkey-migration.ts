import { infoFields } from '../../../client/replies/info.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import type { TribNode } from '../../trib-node.ts'
import { commandFailed, LONG_TIMEOUT_MS } from '../slot-commands.ts'
import type { AtomicServer, MigrationEnds, MigrationReport } from './atomic-server.ts'
import { migrationFields, rangeArguments, readRanges } from './migration-fields.ts'

const ENDS: ReadonlySet<Bytes> = new Set(['success', 'failed', 'cancelled'])

/**
 * Valkey 9: the source is told which node gets the slots, and reports progress. MIGRATESLOTS returns no name, so ours is the newest
 * migration of exactly these slots.
 */
export const valkeyMigration: AtomicServer = {
  command: 'CLUSTER MIGRATESLOTS',

  async begin(ends, ranges) {
    const reply = await ends.source.send(
      ['CLUSTER', 'MIGRATESLOTS', 'SLOTSRANGE', ...rangeArguments(ranges), 'NODE', ends.targetId],
      LONG_TIMEOUT_MS,
    )
    if (reply.type === 'error') return { refusal: reply.message }
    const wanted = rangeArguments(ranges).join()
    const mine = (await exportsOf(ends)).find((report) => rangeArguments(report.ranges).join() === wanted)
    return mine === undefined
      ? { refusal: 'ERR CLUSTER GETSLOTMIGRATIONS does not list the migration' }
      : { name: mine.name }
  },

  async reports(ends) {
    const reports = await exportsOf(ends)
    const pauseLeftMs = reports.some(isGranted) ? await pauseLeftMsOf(ends.source) : undefined
    return reports.map((report) => (isGranted(report) ? { ...report, pauseLeftMs } : report))
  },

  /** The source takes writes as soon as its pause is over, and notices that only in its next cron cycle. Until then it may still report success. */
  hasResumedWrites: async (_, { message, isLate = false }) => isLate || message.includes('lost writes'),

  /** CANCELSLOTMIGRATIONS cancels every migration away from the source, whatever its target. */
  async cancel({ source }, name) {
    const running = (await allExports({ source })).filter((report) => report.outcome === 'running')
    if (running.some((report) => report.name !== name)) return false
    return (await source.send(['CLUSTER', 'CANCELSLOTMIGRATIONS'], LONG_TIMEOUT_MS)).type !== 'error'
  },
}

function isGranted({ state }: MigrationReport): boolean {
  return state === 'failover-granted'
}

/** Undefined if this user may not ask, or the pause has ended. */
async function pauseLeftMsOf(source: TribNode): Promise<number | undefined> {
  const info = infoFields(await source.send(['INFO', 'clients'], LONG_TIMEOUT_MS))
  const leftMs = Number(info.get('paused_timeout_milliseconds') ?? 0)
  return leftMs > 0 ? leftMs : undefined
}

async function exportsOf(ends: MigrationEnds): Promise<MigrationReport[]> {
  return (await allExports(ends)).filter(({ targetId }) => targetId === ends.targetId)
}

async function allExports({
  source,
}: Pick<MigrationEnds, 'source'>): Promise<(MigrationReport & { readonly targetId: Bytes | undefined })[]> {
  const reply = await source.send(['CLUSTER', 'GETSLOTMIGRATIONS'], LONG_TIMEOUT_MS)
  const all = migrationFields(reply)
  if (all === undefined) throw commandFailed(source, 'CLUSTER GETSLOTMIGRATIONS', reply)
  return all
    .filter((fields) => fields.get('operation') === 'EXPORT')
    .map((fields) => {
      const state = fields.get('state') ?? ''
      return {
        name: fields.get('name') ?? '',
        ranges: readRanges(fields.get('slot_ranges') ?? ''),
        state,
        outcome: ENDS.has(state) ? (state as MigrationReport['outcome']) : 'running',
        message: fields.get('message') ?? '',
        retries: 0,
        targetId: fields.get('target_node'),
      }
    })
}
