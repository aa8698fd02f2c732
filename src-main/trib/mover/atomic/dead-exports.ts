import { slotsOf } from '../../../shared/slots.ts'
import type { TribNode } from '../../trib-node.ts'
import { offeredDialects } from './offered-dialect.ts'
import { cancelTask, tasksIfTold } from './redis-migration.ts'

/**
 * Cancels at a source what is left of migrations of these slots. When an import ends in vain, Redis keeps the source's task as `failed`, and
 * refuses SETSLOT for its slots until it is cancelled there, too. A task whose import may still succeed is left alone: cancelling it would
 * end the source's pause of writes while the target takes over.
 * @throws TribRefusal, ConnectFailure
 */
export async function cancelDeadExports(source: TribNode, target: TribNode, slots: readonly number[]): Promise<void> {
  if (!(await offeredDialects(source)).has('redis')) return
  const wanted = new Set(slots)
  const exports = (await tasksIfTold(source, 'migrate')).filter(
    ({ outcome, ranges }) => outcome === 'running' && slotsOf(ranges).some((slot) => wanted.has(slot)),
  )
  if (exports.length === 0) return
  const imports = await tasksIfTold(target, 'import')
  for (const { name, state } of exports) {
    const atTarget = imports.find((task) => task.name === name)
    if (atTarget === undefined ? state === 'failed' : atTarget.outcome === 'cancelled') await cancelTask(source, name)
  }
}
