import { asciiTrim } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { ClusterView } from '../cluster-view.ts'
import { inEachDatabase } from '../databases.ts'
import type { TribListener } from '../event.ts'
import { keyLook } from '../key-look.ts'
import { compareBusyKeys } from '../mover/busy-keys.ts'
import { countKeys } from '../mover/slot-commands.ts'
import { slotsOf } from '../../shared/slots.ts'
import type { SettleKeyStep, Step } from '../plan/step.ts'
import { keyText } from '../transcript/key-text.ts'
import type { TribNode } from '../trib-node.ts'
import { keysInSlots } from '../slot-keys.ts'

export type Ask = (question: string) => Promise<string | undefined>

/** A node that should not have keys of a slot, and the node that serves the slot. */
interface Pair {
  readonly slot: number
  readonly holderId: string
  readonly ownerId: string
}

/**
 * Shows both values of every key that stopped a repair, and asks which one stays.
 * @returns the decisions; undefined as soon as the user chooses to keep both values
 */
export async function askAboutDifferentKeys(
  view: ClusterView,
  repair: readonly Step[],
  ask: Ask,
  onEvent: TribListener,
): Promise<SettleKeyStep[] | undefined> {
  const decisions: SettleKeyStep[] = []
  for (const pair of repair.flatMap(pairsOf)) {
    const [holderNode, ownerNode] = [pair.holderId, pair.ownerId].map(
      (nodeId) => view.loaded.find(({ myself }) => myself.nodeId === nodeId)!.node,
    )
    for (const holder of await inEachDatabase(holderNode!)) {
      const owner = await ownerNode!.inDatabase(holder.database)
      for (const key of await differentKeys(pair.slot, holder, owner)) {
        const keeps = await askWhich(key, holder, owner, ask, onEvent)
        if (keeps === undefined) return undefined
        decisions.push({
          do: 'settle-key',
          key: Buffer.from(key, 'latin1').toString('base64'),
          database: holder.database,
          holderId: pair.holderId,
          ownerId: pair.ownerId,
          keeps,
        })
      }
    }
  }
  return decisions
}

/** While a slot is moving, its source still serves it, and so counts as the owner. */
function pairsOf(step: Step): Pair[] {
  if (step.do === 'gather-keys') return [{ slot: step.slot, holderId: step.sourceId, ownerId: step.targetId }]
  if (step.do === 'move-slots')
    return slotsOf(step.ranges).map((slot) => ({ slot, holderId: step.targetId, ownerId: step.sourceId }))
  return []
}

async function differentKeys(slot: number, holder: TribNode, owner: TribNode): Promise<readonly Bytes[]> {
  const [count = 0] = await countKeys(holder, [slot])
  const [keys = []] = await keysInSlots(holder, [slot], [count])
  return keys.length === 0 ? [] : (await compareBusyKeys(holder, owner, keys)).different
}

async function askWhich(
  key: Bytes,
  holder: TribNode,
  owner: TribNode,
  ask: Ask,
  onEvent: TribListener,
): Promise<SettleKeyStep['keeps'] | undefined> {
  const [stray, served] = await Promise.all([keyLook(holder, key), keyLook(owner, key)])
  const where = holder.database === 0 ? '' : ` of database ${holder.database}`
  onEvent({ kind: 'note', text: `*** Key ${keyText(key)}${where} is at two nodes with different values:` })
  onEvent({ kind: 'note', text: `    owner: ${owner.name}, which clients see: ${served}` })
  onEvent({ kind: 'note', text: `    stray: ${holder.name}, which no client sees: ${stray}` })
  const answer = asciiTrim(await ask("Which one is to stay? (type 'owner' or 'stray'; anything else leaves both): "))
  return answer === 'owner' || answer === 'stray' ? answer : undefined
}
