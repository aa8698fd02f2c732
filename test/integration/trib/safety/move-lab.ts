import type { ChildProcess } from 'node:child_process'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { type Finished, slotscope } from '../../../tools/support/program.ts'
import type { TestNode } from '../../../tools/support/redis-nodes.ts'
import { until } from '../../../tools/support/until.ts'
import type { TribCluster } from '../trib-cluster.ts'

/** A reshard that runs while the test does something to it. */
export interface RunningMove {
  readonly ended: Promise<Finished>
  readonly child: ChildProcess
}

/** Begins to move slots from the first node to the second. */
export function startMove(cluster: TribCluster, ranges: string, ...options: string[]): Promise<RunningMove> {
  return startTrib(
    cluster,
    'reshard',
    cluster.address(2),
    '--to',
    cluster.ids[1]!,
    '--ranges',
    ranges,
    '--yes',
    ...options,
  )
}

/** Resolves at its first output. */
export function startTrib(cluster: TribCluster, ...words: string[]): Promise<RunningMove> {
  return new Promise((resolve, reject) => {
    const ended: Promise<Finished> = slotscope(['trib', ...words], {
      env: { XDG_DATA_HOME: cluster.journalFolder },
      timeoutMs: 40_000,
      onOutput: (_, child) => resolve({ ended, child }),
    })
    ended.then(({ stderr }) => reject(new Error(stderr)), reject)
  })
}

/** Moves a slot of the first node, and resolves while its snapshot is being sent, which takes four seconds. */
export async function slowMigration(cluster: TribCluster, slot: number, ...options: string[]): Promise<RunningMove> {
  const source = cluster.nodes[0]!
  await fillSlots(source, [slot], 40)
  await source.call('config', 'set', 'rdb-key-save-delay', Math.round(4_000_000 / Number(await source.call('dbsize'))))
  const forks = async (): Promise<string> => /total_forks:\d+/.exec(await source.text('info', 'stats'))![0]
  const before = await forks()
  const move = await startMove(cluster, String(slot), ...options)
  await until('the snapshot has begun', async () => (await forks()) !== before, 30_000)
  return move
}

/** Leaves the journal of an operation as if its process had been killed in its step. @param name how its id begins */
export function forgetEnd(cluster: TribCluster, name: string): void {
  const folder = join(cluster.journalFolder, 'slotscope', 'trib')
  const journal = join(
    folder,
    readdirSync(folder).find((file) => file.startsWith(name) && file.endsWith('.jsonl'))!,
  )
  writeFileSync(journal, readFileSync(journal, 'utf8').replaceAll(/^\{"record":"(done|end)".*\n/gm, ''))
}

/** The one operation that has not ended. */
export async function unfinished(cluster: TribCluster): Promise<string> {
  const names = (await cluster.trib('resume')).stdout.match(/^reshard-\S+/gm)
  expect(names).toHaveLength(1)
  return names![0]
}

export function expectSuccess({ code, stdout, stderr }: Finished): void {
  expect(code, stdout + stderr).toBe(0)
}

export function slotRun(first: number, count: number): number[] {
  return Array.from({ length: count }, (_, i) => first + i)
}

/** Writes `{tag}:i` = `value` and `i`. */
export async function fillSlots(
  node: TestNode,
  slots: readonly number[],
  keysEach: number,
  value = 'value',
): Promise<void> {
  for (const slot of slots) {
    for (let first = 0; first < keysEach; first += 1000)
      await node.call(
        'mset',
        ...slotRun(first, Math.min(1000, keysEach - first)).flatMap((i) => [
          `{${tagOfSlot(slot)}}:${i}`,
          `${value}${i}`,
        ]),
      )
  }
}

export async function keysOfSlots(node: TestNode, slots: readonly number[]): Promise<number> {
  const counts = await Promise.all(slots.map((slot) => node.call('cluster', 'countkeysinslot', slot)))
  return counts.reduce<number>((sum, count) => sum + Number(count), 0)
}

/** The slots that any of these nodes is migrating or importing. */
export async function openSlots(nodes: readonly TestNode[]): Promise<number[]> {
  const texts = await Promise.all(nodes.map((node) => node.text('cluster', 'nodes')))
  return [...new Set([...texts.join().matchAll(/\[(\d+)-[<>]-/g)].map(([, slot]) => Number(slot)))]
}

/** The node serves these slots and has all their keys. */
export async function expectServed(node: TestNode, slots: readonly number[], keysEach: number): Promise<void> {
  expect(await keysOfSlots(node, slots)).toBe(slots.length * keysEach)
  for (const slot of slots) expect(await node.call('exists', `{${tagOfSlot(slot)}}:${keysEach - 1}`)).toBe(1)
  expect(await openSlots([node])).toEqual([])
}

export async function replicaOf(cluster: TribCluster, primary: number): Promise<TestNode> {
  const [, port] = /slave0:.*port=(\d+)/.exec(await cluster.nodes[primary]!.text('info', 'replication')) ?? []
  return cluster.nodes.find((node) => node.port === Number(port))!
}

/** Not by trib, which would wait for a move that is running. Resolves when it has synced and every node knows its role. */
export async function joinAsReplica({ nodes, ids }: TribCluster, spare: number, primary: number): Promise<void> {
  const replica = nodes[spare]!
  for (const { port } of nodes.slice(0, spare)) await replica.call('cluster', 'meet', '127.0.0.1', port)
  await until('it is a replica', () => replica.call('cluster', 'replicate', ids[primary]!))
  await until('it has synced', async () => (await replica.text('info', 'replication')).includes('link_status:up'))
  for (const node of nodes)
    await until('its role is known', async () =>
      (await node.text('cluster', 'nodes')).includes(`slave ${ids[primary]}`),
    )
}
