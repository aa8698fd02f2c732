import type { Bytes } from '../../shared/bytes.ts'
import type { TribListener } from '../event.ts'
import { librariesOf, loadLibrary, notIn } from '../function-libraries.ts'
import { stepMessages } from '../messages/step.ts'
import type { NodePool } from '../operation/node-pool.ts'
import type { StepSpec } from '../operation/operation-context.ts'
import type { CopyFunctionsStep } from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'
import { keyText } from '../transcript/key-text.ts'
import type { TribNode } from '../trib-node.ts'

/**
 * Copies the cluster's functions to a new primary, which must know them before clients reach it (since 7.0; older servers have none). They
 * go as code, which every version reads. FUNCTION RESTORE would refuse what a newer server has dumped.
 */
export const copyFunctions: StepSpec<CopyFunctionsStep> = {
  async perform(step, { nodes, onEvent }) {
    const target = await nodes.get(step.targetId)
    onEvent({ kind: 'step', text: 'Getting functions from cluster' })
    const wanted = await clusterLibraries(step, nodes, onEvent)
    if ('unsupported' in wanted) {
      onEvent({
        kind: 'step',
        text: `Failed retrieving Functions from the cluster, skip this step as Redis version do not support function command (error = '${wanted.unsupported}')`,
      })
      return
    }
    onEvent({ kind: 'step', text: `Send FUNCTION LIST to ${target.name} to verify there is no functions in it` })
    const present = await librariesOf(target)
    if ('unsupported' in present) {
      if (wanted.size === 0) return
      throw new TribRefusal('COMMAND_FAILED', [
        stepMessages.noFunctions(target.name, present.unsupported, [...wanted.keys()].join(', ')),
      ])
    }
    // If this step is repeated after a crash, the same functions are there already.
    if (notIn(present, wanted).length > 0) throw new TribRefusal('NOT_EMPTY', [stepMessages.hasFunctions(target.name)])
    const missing = notIn(wanted, present)
    if (missing.length === 0) return
    onEvent({ kind: 'step', text: `Send FUNCTION LOAD to ${target.name}` })
    for (const name of missing) await load(target, name, wanted.get(name)!)
  },
  /** Deletes what was copied, and nothing else. A node that is in a cluster has joined it in another way, and needs its libraries. */
  async undo(step, { nodes }) {
    const target = await nodes.get(step.targetId)
    const { myself, lines } = await target.view()
    if (lines.length > 1 || myself.slotRanges.length > 0) return
    const [wanted, present] = [await clusterLibraries(step, nodes), await librariesOf(target)]
    if ('unsupported' in wanted || 'unsupported' in present) return
    const others = new Set(notIn(present, wanted))
    for (const name of present.keys()) if (!others.has(name)) await target.run(['FUNCTION', 'DELETE', name])
  },
}

/**
 * Those of all primaries, because any of them may give slots to the new one. In the midst of an upgrade some are older than functions.
 * @param onEvent is told of libraries whose code differs
 */
async function clusterLibraries(
  { sourceId, targetId }: CopyFunctionsStep,
  nodes: NodePool,
  onEvent: TribListener = () => undefined,
): ReturnType<typeof librariesOf> {
  const first = await librariesOf(await nodes.get(sourceId))
  const all = new Map('unsupported' in first ? [] : first)
  for (const nodeId of nodes.primaryIds.filter((other) => other !== sourceId && other !== targetId)) {
    const own = await librariesOf(await nodes.get(nodeId))
    for (const [name, code] of 'unsupported' in own ? [] : own) {
      if (!all.has(name)) all.set(name, code)
      else if (all.get(name) !== code)
        onEvent({
          kind: 'warning',
          text: stepMessages.libraryDiffers(nodes.nameOf(nodeId), keyText(name), nodes.nameOf(targetId)),
        })
    }
  }
  return all.size === 0 ? first : all
}

async function load(node: TribNode, name: Bytes, code: Bytes): Promise<void> {
  const refusal = await loadLibrary(node, code)
  if (refusal === undefined) return
  throw new TribRefusal('COMMAND_FAILED', [stepMessages.libraryRefused(node.name, name, refusal)])
}
