import type { Bytes } from '../../../engine/bytes.ts'
import { commandFailed, PATIENT_MS } from '../slot-commands.ts'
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
    const reply = await ends.source.send(['CLUSTER', 'MIGRATESLOTS', 'SLOTSRANGE', ...rangeArguments(ranges), 'NODE', ends.targetId], PATIENT_MS)
    if (reply.type === 'error') return { refusal: reply.message }
    const wanted = rangeArguments(ranges).join()
    const mine = (await exportsOf(ends)).find((report) => rangeArguments(report.ranges).join() === wanted)
    return mine === undefined ? { refusal: 'ERR CLUSTER GETSLOTMIGRATIONS does not list the migration' } : { name: mine.name }
  },

  reports: (ends) => exportsOf(ends),

  hasResumedWrites: async (_, { message }) => message.includes('lost writes'),

  /** CANCELSLOTMIGRATIONS cancels every migration away from the source, whatever its target. */
  async cancel({ source }, name) {
    const running = (await allExports({ source })).filter((report) => report.outcome === 'running')
    if (running.some((report) => report.name !== name)) return false
    await source.send(['CLUSTER', 'CANCELSLOTMIGRATIONS'], PATIENT_MS)
    return true
  },
}

async function exportsOf(ends: MigrationEnds): Promise<MigrationReport[]> {
  return (await allExports(ends)).filter(({ targetId }) => targetId === ends.targetId)
}

async function allExports({ source }: Pick<MigrationEnds, 'source'>): Promise<(MigrationReport & { readonly targetId: Bytes | undefined })[]> {
  const reply = await source.send(['CLUSTER', 'GETSLOTMIGRATIONS'], PATIENT_MS)
  const all = migrationFields(reply)
  if (all === undefined) throw commandFailed(source, 'CLUSTER GETSLOTMIGRATIONS', reply)
  return all.filter((fields) => fields.get('operation') === 'EXPORT').map((fields) => {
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
