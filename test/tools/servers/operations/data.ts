import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { hasFunctions } from '../../support/kind-data.ts'
import type { ExpectedKeys } from '../../support/people-data/compare-keys.ts'
import { loadLibrary } from '../../support/people-data/libraries.ts'
import type { TestNode } from '../../support/redis-nodes.ts'
import { Complained, Refused } from '../complaint.ts'
import { compareStandalone } from '../kept-keys.ts'
import { addressOf, type KindCluster } from '../kind-cluster.ts'
import type { Operation } from '../operation.ts'

const LIBRARY = 'imported'

/** From a standalone server of the first primary's kind, which first keeps its keys and then gives them away. */
export const importing: Operation = {
  name: 'import',
  async run(cluster, keys) {
    const source = await cluster.startStandalone()
    await loadLibrary([source], LIBRARY)
    const copied = await keys.fillStandalone(source)
    await importFrom(cluster, source, copied, '--copy')
    keys.add(copied)
    if (hasFunctions(source.kind)) keys.addLibrary(LIBRARY)
    await expectAtSource(source, copied, 'of a copy')
    await source.call('flushall')
    const moved = await keys.fillStandalone(source)
    await importFrom(cluster, source, moved)
    keys.add(moved)
    await expectAtSource(source, new Map(), 'of a move')
  },
}

async function importFrom(
  cluster: KindCluster,
  source: TestNode,
  held: ExpectedKeys,
  ...options: readonly string[]
): Promise<void> {
  try {
    await cluster.succeed('import', ...options, '--from', addressOf(source), '--yes', cluster.seed)
  } catch (error) {
    if (error instanceof Refused) await expectAtSource(source, held, 'after a refusal')
    throw error
  }
}

async function expectAtSource(source: TestNode, expected: ExpectedKeys, when: string): Promise<void> {
  const [found] = await compareStandalone(source, expected)
  if (found !== undefined) throw new Complained(`at the source ${when}: ${found.brief}`, found.detail)
}

/** What a backup is for does not happen in the same second. */
const LATER_MS = 2000

/** All keys and functions are deleted between the two. */
export const backupAndRestore: Operation = {
  name: 'backup and restore',
  run: (cluster) =>
    restoreBackupOf(cluster, cluster.seed, async () => {
      for (const { node } of await cluster.primaries()) {
        await node.call('flushall')
        if (hasFunctions(node.kind)) await node.call('function', 'flush')
      }
      await sleep(LATER_MS)
    }),
}

/** Restores into the cluster what the cluster at an address had. */
export async function restoreBackupOf(
  cluster: KindCluster,
  address: string,
  between?: () => Promise<void>,
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-backup-'))
  try {
    await cluster.succeed('backup', address, folder).catch((error: unknown) => {
      throw error instanceof Refused ? new Complained(error.message) : error
    })
    await between?.()
    await cluster.succeed('restore', '--yes', cluster.seed, folder)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
