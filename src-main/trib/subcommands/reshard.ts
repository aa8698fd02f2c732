import { asciiTrim } from '../../shared/ascii.ts'
import { blockOf, type ClusterView, type LoadedNode } from '../cluster-view.ts'
import {
  carryOut,
  planMoves,
  refuseUnhealthy,
  withLoadedCluster,
  type ChangeOutcome,
  type ChangeRequest,
} from '../change/change.ts'
import type { TribListener } from '../event.ts'
import { choosePrimary } from '../node-choice.ts'
import { planPrimaries } from '../operation/cluster-plan-view.ts'
import type { SlotRange } from '../../shared/slots.ts'
import { computeReshardTable, movesOfTable, tableOfSlots, type ReshardRow } from '../plan/reshard-table.ts'
import { TribRefusal } from '../refusal.ts'
import { linesOf } from '../transcript/lines.ts'
import { SLOT_COUNT } from '../../shared/key-slot.ts'
import { tribMessages } from '../messages/trib.ts'

export interface ReshardRequest extends ChangeRequest {
  readonly slotCount?: number | undefined
  /** The target's id, the beginning of it, or host:port. */
  readonly to?: string | undefined
  /** `all`, or nodes as for `to`. */
  readonly from?: readonly string[] | undefined
  /** These slots, whoever serves them, instead of `slotCount` slots of `from`. */
  readonly ranges?: readonly SlotRange[] | undefined
  /** Asks for what the request leaves open. Returns undefined if nobody answers. */
  readonly ask?: ((question: string) => Promise<string | undefined>) | undefined
}

interface ReshardChoice {
  readonly slotCount: number
  readonly target: LoadedNode
  readonly sources: readonly LoadedNode[]
  readonly table: readonly ReshardRow[]
}

const WHO_RECEIVES = 'What is the receiving node ID? '
const QUESTION = 'Do you want to proceed with the proposed reshard plan (yes/no)? '

/** Moves a number of slots from some primaries to one. @throws TribRefusal */
export function reshard(request: ReshardRequest): Promise<ChangeOutcome> {
  return withLoadedCluster(request, async (view) => {
    refuseUnhealthy(view, request, 'resharding')
    const choice =
      request.ranges === undefined ? await choose(view, request) : await chooseNamed(view, request.ranges, request)
    announce(choice, view, request.onEvent)
    const steps = await planMoves(view, movesOfTable(choice.table, choice.target.myself.nodeId), request)
    return carryOut(view, { kind: 'reshard', steps, question: QUESTION }, request)
  })
}

async function choose(view: ClusterView, request: ReshardRequest): Promise<ReshardChoice> {
  const slotCount = request.slotCount ?? (await askSlotCount(request))
  if (!Number.isInteger(slotCount) || slotCount < 1 || slotCount > SLOT_COUNT)
    throw new TribRefusal('BAD_ARGUMENT', [tribMessages.badSlotCount(SLOT_COUNT, slotCount)])
  const target = await choosePrimary(view, request.to ?? (await askFor(WHO_RECEIVES, request)))
  const sources =
    request.from === undefined ? await askSources(view, target, request) : await sourcesOf(request.from, view, target)
  if (sources.length === 0) throw new TribRefusal('NO_SOURCES', [tribMessages.noSources])
  return { slotCount, target, sources, table: tableOf(view, sources, slotCount) }
}

async function chooseNamed(
  view: ClusterView,
  ranges: readonly SlotRange[],
  request: ReshardRequest,
): Promise<ReshardChoice> {
  const target = await choosePrimary(view, request.to ?? (await askFor(WHO_RECEIVES, request)))
  const table = tableOfSlots(planPrimaries(view), ranges, target.myself.nodeId)
  const sourceIds = new Set(table.map(({ sourceId }) => sourceId))
  return {
    slotCount: table.length,
    target,
    sources: view.loaded.filter(({ myself }) => sourceIds.has(myself.nodeId)),
    table,
  }
}

async function askSlotCount(request: ReshardRequest): Promise<number> {
  for (;;) {
    const answer = Number.parseInt(
      await askFor(`How many slots do you want to move (from 1 to ${SLOT_COUNT})? `, request),
      10,
    )
    if (answer >= 1 && answer <= SLOT_COUNT) return answer
  }
}

async function askFor(question: string, { ask }: ReshardRequest): Promise<string> {
  for (;;) {
    const answer = await ask?.(question)
    if (answer === undefined) throw new TribRefusal('BAD_ARGUMENT', ['*** No answer given, operation aborted.'])
    if (asciiTrim(answer) !== '') return asciiTrim(answer)
  }
}

async function askSources(view: ClusterView, target: LoadedNode, request: ReshardRequest): Promise<LoadedNode[]> {
  request.onEvent({ kind: 'note', text: 'Please enter all the source node IDs.' })
  request.onEvent({ kind: 'note', text: "  Type 'all' to use all the nodes as source nodes for the hash slots." })
  request.onEvent({ kind: 'note', text: "  Type 'done' once you entered all the source nodes IDs." })
  const sources: LoadedNode[] = []
  for (;;) {
    const answer = await askFor(`Source node #${sources.length + 1}: `, request)
    if (answer === 'done') return sources
    if (answer === 'all') return sourcesOf(['all'], view, target)
    const source = await choosePrimary(view, answer)
    if (source !== target) sources.push(source)
    else request.onEvent({ kind: 'note', text: '*** It is not possible to use the target node as source node.' })
  }
}

async function sourcesOf(from: readonly string[], view: ClusterView, target: LoadedNode): Promise<LoadedNode[]> {
  if (from.includes('all')) return view.loaded.filter((one) => one.myself.role !== 'replica' && one !== target)
  const sources = await Promise.all(from.map((text) => choosePrimary(view, text)))
  if (sources.includes(target)) throw new TribRefusal('BAD_ARGUMENT', [tribMessages.targetIsSource])
  return [...new Set(sources)]
}

function tableOf(view: ClusterView, sources: readonly LoadedNode[], slotCount: number): ReshardRow[] {
  const primaries = planPrimaries(view)
  return computeReshardTable(
    sources.map(({ myself }) => primaries.find(({ nodeId }) => nodeId === myself.nodeId)!),
    slotCount,
  )
}

function announce(
  { slotCount, sources, target, table }: ReshardChoice,
  view: ClusterView,
  onEvent: TribListener,
): void {
  onEvent({ kind: 'note', text: '' })
  onEvent({ kind: 'note', text: `Ready to move ${slotCount} slots.` })
  onEvent({ kind: 'note', text: '  Source nodes:' })
  for (const source of sources) indented(source, view, onEvent)
  onEvent({ kind: 'note', text: '  Destination node:' })
  indented(target, view, onEvent)
  onEvent({ kind: 'note', text: '  Resharding plan:' })
  for (const { slot, sourceId } of table) onEvent({ kind: 'note', text: `    Moving slot ${slot} from ${sourceId}` })
}

function indented(one: LoadedNode, view: ClusterView, onEvent: TribListener): void {
  for (const line of linesOf({ kind: 'node', ...blockOf(one, view) })) onEvent({ kind: 'note', text: `    ${line}` })
}
