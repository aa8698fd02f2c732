import { SLOT_COUNT } from '../../../../src-main/shared/key-slot.ts'
import { countSlots } from '../../../../src-main/shared/slots.ts'
import { parseClusterNodes } from '../../../../src-main/client/replies/nodes.ts'
import { isMixed } from '../../support/kind-data.ts'
import { until } from '../../support/until.ts'
import { Complained, Refused } from '../complaint.ts'
import type { KindCluster, Primary } from '../kind-cluster.ts'
import type { Operation } from '../operation.ts'

const MOVED_SLOTS = 600
/** So slow that it can be interrupted. */
const SLOWLY = ['--throttle', '400']
const LONGEST_WAIT_MS = 30_000
const TOLD_CHARACTERS = 3000

/** Ctrl-C, resumed, and then killed: once taken back, and once finished. What can't be taken back is finished. */
export const interruptedTwice: Operation = {
  name: 'interrupted twice',
  async run(cluster) {
    const before = await ownership(cluster)
    const first = await interruptTwice(cluster)
    // A refusal must change nothing. If the kill came during a hand-over, gossip is about to change what the source serves.
    if (isMixed(cluster.versions))
      await until(
        'no slot has two owners',
        async () => (await claimedSlotCount(cluster)) === SLOT_COUNT,
        LONGEST_WAIT_MS,
      )
    await cluster.succeed('rollback', first.operation).catch(async (error: unknown) => {
      if (error instanceof Refused) await finish(cluster, first)
      throw error
    })
    const after = await ownership(cluster)
    if (after !== before)
      throw new Complained('rollback left slots elsewhere', `Before:\n${before}\nAfter the rollback:\n${after}`)
    await finish(cluster, await interruptTwice(cluster))
  },
}

interface Interrupted {
  readonly operation: string
  /** As it was before. */
  readonly target: Primary
}

async function finish(cluster: KindCluster, { operation, target }: Interrupted): Promise<void> {
  await cluster.succeed('resume', operation)
  const moved = (await slotCountOf(cluster, target.id)) - target.slotCount
  if (moved !== MOVED_SLOTS) throw new Complained(`resume ended with ${moved} of ${MOVED_SLOTS} slots moved`)
}

async function interruptTwice(cluster: KindCluster): Promise<Interrupted> {
  const [source, target] = (await cluster.primaries()) as [Primary, Primary]
  const printed = await interrupt(cluster, 'SIGINT', target, [
    'reshard',
    '--from',
    source.id,
    '--to',
    target.id,
    '--slots',
    String(MOVED_SLOTS),
    '--yes',
    ...SLOWLY,
    cluster.seed,
  ])
  const operation = /trib resume (\S+)/.exec(printed)?.[1]
  if (operation === undefined) throw new Complained('no word of how to resume', printed.slice(-TOLD_CHARACTERS))
  await interrupt(cluster, 'SIGKILL', target, ['resume', operation, ...SLOWLY])
  return { operation, target }
}

/** As soon as some slots have moved. Gives what it printed until its end. */
async function interrupt(
  cluster: KindCluster,
  signal: 'SIGINT' | 'SIGKILL',
  target: Primary,
  args: readonly string[],
): Promise<string> {
  const before = await slotCountOf(cluster, target.id)
  const state = await cluster.state()
  const running = cluster.begin(...args)
  let code: number | null
  try {
    await until(
      `${args[0]!} has moved some slots`,
      async () => running.child.exitCode !== null || (await slotCountOf(cluster, target.id)) > before,
      LONGEST_WAIT_MS,
    )
  } finally {
    code = await running.stop(signal)
  }
  const isInterrupted =
    signal === 'SIGKILL' ? code === null : code !== 0 && running.output().includes('Stopped at a safe point')
  if (!isInterrupted && code === 1 && args[0] === 'reshard')
    throw await cluster.failure(args, { code, stdout: running.output(), stderr: '' }, state)
  if (!isInterrupted)
    throw new Complained(
      `${args[0]!} ended before ${signal}`,
      `slotscope trib ${args.join(' ')}\nended with ${String(code)}:\n${running.output().slice(-TOLD_CHARACTERS)}`,
    )
  return running.output()
}

async function slotCountOf(cluster: KindCluster, id: string): Promise<number> {
  return (await cluster.primaries()).find((primary) => primary.id === id)?.slotCount ?? 0
}

/** By each node's own word. */
async function claimedSlotCount({ members }: KindCluster): Promise<number> {
  const lines = await Promise.all(
    [...members].map(async (node) => parseClusterNodes(await node.text('cluster', 'nodes'))),
  )
  return lines
    .flat()
    .reduce((sum, { flags, slotRanges }) => sum + (flags.has('myself') ? countSlots(slotRanges) : 0), 0)
}

/** Who serves which slots. */
async function ownership(cluster: KindCluster): Promise<string> {
  return (await cluster.primaries())
    .map(({ id, slotRanges }) => `${id} ${slotRanges.map((range) => range.join('-')).join(' ')}`)
    .sort()
    .join('\n')
}
