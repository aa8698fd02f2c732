import { setTimeout as sleep } from 'node:timers/promises'
import { SLOT_COUNT } from '../../../../src-main/shared/key-slot.ts'
import { SlotWorker, TAGS } from '../../../integration/trib/slot-worker.ts'
import { Complained } from '../complaint.ts'
import type { KindCluster } from '../kind-cluster.ts'
import type { Operation } from '../operation.ts'
import { smallest } from './choice.ts'
import { leave } from './membership.ts'

const MOVED_SLOTS = 600
const WORKERS = 4
/** A worker has looked at each of its keys again by then. */
const AFTERWARDS_MS = 500
const THRESHOLD_PERCENT = 2

/** The slots that clients work in go first. */
export const reshard: Operation = {
  name: 'reshard under a writing client',
  async run(cluster) {
    const primaries = await cluster.primaries()
    const target = smallest(primaries.slice(1))
    const workers = Array.from({ length: WORKERS }, (_, i) => new SlotWorker(cluster.client(), i))
    await Promise.all(workers.map((worker) => worker.fill()))
    const working = Promise.all(workers.map((worker) => worker.run()))
    // Awaited only when the slots have moved; a failure until then must not end the whole run.
    working.catch(() => undefined)
    try {
      await cluster.succeed(
        'reshard',
        '--from',
        primaries[0]!.id,
        '--to',
        target.id,
        '--slots',
        String(MOVED_SLOTS),
        '--yes',
        cluster.seed,
      )
      await sleep(AFTERWARDS_MS)
    } finally {
      for (const worker of workers) worker.stop()
      await working
      await dismiss(cluster, workers)
    }
    const gained = (await cluster.primaries()).find(({ id }) => id === target.id)!.slotCount - target.slotCount
    if (gained !== MOVED_SLOTS) throw new Complained(`${gained} of ${MOVED_SLOTS} slots moved`)
  },
}

/** Nothing has gone wrong for them, whether slots have moved or not. Takes their keys away. */
async function dismiss(cluster: KindCluster, workers: readonly SlotWorker[]): Promise<void> {
  try {
    const failures = workers.flatMap((worker) => worker.failures)
    if (failures.length > 0)
      throw new Complained(`${failures.length} operations of clients failed`, failures.slice(0, 10).join('\n'))
    await expectKeyCount(
      cluster,
      workers.reduce((sum, { living }) => sum + living, 0),
    )
  } finally {
    await Promise.all(workers.map((worker) => worker.clear()))
  }
}

/** Those of the workers, at all primaries. */
async function expectKeyCount(cluster: KindCluster, expected: number): Promise<void> {
  let found = 0
  for (const { node } of await cluster.primaries())
    for (const tag of TAGS) found += ((await node.call('keys', `{${tag}}:*`)) as string[]).length
  if (found !== expected) throw new Complained(`clients wrote ${expected} keys, there are ${found}`)
}

export const rebalance: Operation = {
  name: 'rebalance',
  async run(cluster) {
    if (!(await isUneven(cluster))) {
      const [source, target] = await cluster.primaries()
      await cluster.succeed(
        'reshard',
        '--from',
        source!.id,
        '--to',
        target!.id,
        '--slots',
        String(MOVED_SLOTS),
        '--yes',
        cluster.seed,
      )
    }
    await cluster.succeed(
      'rebalance',
      '--use-empty-masters',
      '--threshold',
      String(THRESHOLD_PERCENT),
      '--yes',
      cluster.seed,
    )
    if (await isUneven(cluster))
      throw new Complained(
        'slots are still uneven',
        `Slots: ${(await cluster.primaries()).map(({ slotCount }) => slotCount).join(', ')}`,
      )
  },
}

async function isUneven(cluster: KindCluster): Promise<boolean> {
  const counts = (await cluster.primaries()).map(({ slotCount }) => slotCount)
  const mean = SLOT_COUNT / counts.length
  return counts.some((count) => Math.abs(count - mean) > (mean * THRESHOLD_PERCENT) / 100 + 1)
}

/** Once by its weight, and once with the node's removal; both have a replica. */
export const drain: Operation = {
  name: 'drain',
  async run(cluster) {
    const first = smallest((await cluster.primaries()).filter(({ replicas }) => replicas.length > 0))
    await cluster.succeed('rebalance', '--weight', `${first.id}=0`, '--yes', cluster.seed)
    const left = (await cluster.primaries()).find(({ id }) => id === first.id)?.slotCount ?? 0
    if (left > 0) throw new Complained(`${left} slots are left after a weight of 0`)
    const second = smallest(
      (await cluster.primaries()).filter(({ replicas, slotCount }) => replicas.length > 0 && slotCount > 0),
    )
    await leave(cluster, second.node, second.id)
  },
}
