import type { Message } from '../../shared/message.ts'
import { repairMessages } from '../messages/repair.ts'
import { settingOf } from '../node-settings.ts'
import type { StepContext } from '../operation/operation-context.ts'
import type { Sync } from '../preflight/rejoin-copies.ts'
import { lossRefusal, type Risk } from '../preflight/rejoin.ts'
import { TribRefusal } from '../refusal.ts'
import { replicaDifference } from '../replica-difference.ts'
import { allOrFirstFailure, type TribNode } from '../trib-node.ts'

/** Nodes that have lost each other answer every read with CLUSTERDOWN, unless this is on. They refuse writes either way. */
const READS_WHEN_DOWN = 'cluster-allow-reads-when-down'

/** The nodes at which the comparison has to allow reads. */
export async function idsRefusingReads(risks: readonly Risk[], saved: readonly Sync[]): Promise<string[]> {
  const members = [...new Set([...risks.flatMap(({ comparable = [] }) => comparable), ...saved.flat()])]
  const settings = await Promise.all(members.map(({ node }) => settingOf(node, READS_WHEN_DOWN)))
  return members.filter((_, i) => settings[i] === 'no').map(({ myself }) => myself.nodeId)
}

export async function withReadsAllowed(nodes: readonly TribNode[], read: () => Promise<void>): Promise<void> {
  try {
    // If a node refuses this, so it does the reads, and that is reported.
    await Promise.all(nodes.map((node) => node.send(['CONFIG', 'SET', READS_WHEN_DOWN, 'yes'])))
    await read()
  } finally {
    await refuseReadsAgain(nodes)
  }
}

/** Where offsets prove nothing, equal data does. @throws TribRefusal NOT_SYNCED, ConnectFailure */
export async function refuseUnequalCopies(risks: readonly Risk[], context: StepContext): Promise<void> {
  const losses: Risk[] = []
  for (const risk of risks) {
    const reason = risk.comparable && (await lackOfProof(risk.comparable, context))
    if (reason !== undefined) losses.push({ ...risk, advice: [reason, ...risk.advice] })
  }
  if (losses.length > 0) throw lossRefusal(losses)
}

export async function refuseReadsAgain(nodes: readonly TribNode[]): Promise<void> {
  await allOrFirstFailure(
    nodes.map(async (node) => {
      if ((await settingOf(node, READS_WHEN_DOWN)) === 'yes') await node.run(['CONFIG', 'SET', READS_WHEN_DOWN, 'no'])
    }),
  )
}

async function lackOfProof(
  [{ node: replica }, { node: primary }]: Sync,
  { onEvent, signal }: StepContext,
): Promise<Message | undefined> {
  onEvent({ kind: 'step', text: repairMessages.comparing(replica.name, primary.name) })
  try {
    const difference = await replicaDifference([replica, primary], signal)
    if (difference === undefined) onEvent({ kind: 'ok', text: repairMessages.copiesEqual(replica.name, primary.name) })
    return difference
  } catch (error) {
    if (!(error instanceof TribRefusal) || error.code === 'CANCELLED') throw error
    return repairMessages.cannotCompare(error.text)
  }
}
