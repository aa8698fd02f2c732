import type { StepContext } from '../../operation/operation-context.ts'
import { slotsOf } from '../../../shared/slots.ts'
import type { AtomicServer, MigrationEnds } from './atomic-server.ts'
import { followMigration } from './atomic-mover.ts'
import { cancelDeadExports } from './dead-exports.ts'
import { ATOMIC_SERVERS, offeredDialects } from './offered-dialect.ts'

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
  const left = (await server.reports(ends)).filter(
    ({ outcome, ranges }) => outcome === 'running' && slotsOf(ranges).some((slot) => touched.has(slot)),
  )
  for (const { name } of left) {
    await server.cancel(ends, name)
    await followMigration(server, ends, name, context)
  }
}
