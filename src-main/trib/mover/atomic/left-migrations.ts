import type { StepContext } from '../../operation/operation-context.ts'
import { slotsOf } from '../../../shared/slots.ts'
import type { TribNode } from '../../trib-node.ts'
import type { AtomicServer, MigrationEnds } from './atomic-server.ts'
import { followMigration, lateHandOffText } from './atomic-mover.ts'
import { cancelDeadExports } from './dead-exports.ts'
import { ATOMIC_SERVERS, offeredDialects } from './offered-dialect.ts'
import { lostWritesText, UnsafeWrites } from './unsafe-writes.ts'

/**
 * Servers carry on with a migration even if the process that started it is gone. Cancels the migrations between two nodes that an
 * earlier process may have started: those with slots that the journal names. Nobody has watched them for unsafe writes or eviction, so a
 * resume begins them anew. One that can't be cancelled any more is waited for.
 * @throws TribRefusal, ConnectFailure
 */
export async function cancelLeftMigrations(
  { sourceId, targetId }: { readonly sourceId: string; readonly targetId: string },
  context: StepContext,
): Promise<void> {
  if (context.touched.length === 0) return
  const [source, target] = await Promise.all([context.nodes.get(sourceId), context.nodes.get(targetId)])
  const ends: MigrationEnds = { source, target, sourceId, targetId }
  const [atSource, atTarget] = await Promise.all([offeredDialects(source), offeredDialects(target)])
  for (const dialect of atSource) if (atTarget.has(dialect)) await cancel(ATOMIC_SERVERS[dialect], ends, context)
  await cancelDeadExports(source, target, slotsOf(context.touched))
}

async function cancel(server: AtomicServer, ends: MigrationEnds, context: StepContext): Promise<void> {
  const touched = new Set(slotsOf(context.touched))
  const left = (await server.reports(ends)).filter(({ ranges }) => slotsOf(ranges).some((slot) => touched.has(slot)))
  for (const found of left) {
    if (found.outcome === 'running') await server.cancel(ends, found.name)
    const report = found.outcome === 'running' ? await followMigration(server, ends, found.name, context) : found
    const late = await lateHandOffText(server, ends, report)
    if (late !== undefined) context.verification?.doubtForGood(late)
    if (report.outcome === 'success') await doubtDroppedWrites(ends.source, context)
  }
}

/** No migration begins at a source that has ever got such a write, so it came while one ran, or afterwards. */
async function doubtDroppedWrites(source: TribNode, { verification }: StepContext): Promise<void> {
  const write = await UnsafeWrites.ever(source)
  if (write?.isDropped === true) verification?.doubtForGood(lostWritesText(source, write))
}
