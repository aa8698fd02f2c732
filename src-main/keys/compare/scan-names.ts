import { formatAddress } from '../../shared/address.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { formatCount } from '../../shared/format.ts'
import type { Message } from '../../shared/message.ts'
import { sharedMessages } from '../../shared/messages.ts'
import { compareMessages } from '../messages/compare.ts'
import { sum } from '../sizes/joined-tallies.ts'
import { KeyWalk } from '../walk/key-walk.ts'
import type { WalkProgress } from '../walk/walk-data.ts'
import { hiddenKeyCount } from './hidden-keys.ts'
import type { LiveKeys } from './live-keys.ts'
import { isInSample, type NameSet } from './name-set.ts'
import type { OnProgress, RunContext } from './run-context.ts'

/** A key that moves to a shard that has been scanned is found by the next scan. */
const MAX_SCANS = 3

export interface NameScan {
  /** Gets the names that are found. Those that it has are skipped. */
  readonly seen: NameSet
  /** @returns those that neither side has */
  onNames(names: readonly Bytes[]): Promise<readonly Bytes[]>
  readonly onProgress: OnProgress
}

/** Scans one side for the chosen keys, and notes as a gap whatever may have hidden some. @throws the signal's reason */
export async function scanNames(side: LiveKeys, scan: NameScan, context: RunContext): Promise<void> {
  for (let number = 1; ; number++) {
    const { progress, strayCount } = await scanOnce(side, scan, context)
    const hasFailed = progress.shards.some(({ state }) => state === 'failed')
    if (progress.haveSlotsMoved && !hasFailed && number < MAX_SCANS) continue
    const gaps = gapsOf(progress, progress.haveSlotsMoved ? 0 : strayCount + (await hiddenKeyCount(side.cluster)))
    return context.tally.addGaps(gaps.map((gap) => sharedMessages.about(side.name, gap)))
  }
}

async function scanOnce(
  { cluster }: LiveKeys,
  scan: NameScan,
  { choices: { pattern, speed, oneIn }, signal }: RunContext,
): Promise<{ progress: WalkProgress; strayCount: number }> {
  let strayCount = 0
  const walk: KeyWalk = new KeyWalk(cluster, {
    filter: { pattern },
    speed,
    onKeys: async (found, node) => {
      const names = found.filter((name) => isInSample(name, oneIn) && scan.seen.add(name))
      const absent = names.length === 0 ? [] : await scan.onNames(names)
      strayCount += absent.filter((name) => cluster.ownerOf(name)?.shard !== node.shard).length
      const { shards } = walk.progress
      scan.onProgress(sum(shards.map(({ doneShare }) => doneShare)) / shards.length)
    },
  })
  const stop = (): void => walk.stop()
  signal.throwIfAborted()
  signal.addEventListener('abort', stop)
  await walk.run().finally(() => signal.removeEventListener('abort', stop))
  signal.throwIfAborted()
  return { progress: walk.progress, strayCount }
}

function gapsOf({ shards, haveSlotsMoved, unservedSlotCount }: WalkProgress, strayCount: number): Message[] {
  const gaps = [
    ...shards.map(
      ({ state, node, failure = '' }) => state !== 'done' && compareMessages.notScanned(formatAddress(node), failure),
    ),
    shards.length === 0 && compareMessages.noPrimary,
    haveSlotsMoved && compareMessages.slotsMoved,
    unservedSlotCount > 0 && compareMessages.unservedSlots(unservedSlotCount),
    strayCount > 0 && compareMessages.strayKeys(formatCount(strayCount)),
  ]
  return gaps.filter((gap) => gap !== false)
}
