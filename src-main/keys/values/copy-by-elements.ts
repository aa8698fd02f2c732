import type { Message } from '../../shared/message.ts'
import { RetryingSender } from '../bulk/retrying-sender.ts'
import { isGap } from '../bulk/findings.ts'
import { KeyReader } from '../bulk/key-reader.ts'
import { KeyWriter, type WriteResult } from '../bulk/key-writer.ts'
import { type KeyLine, ValueRefusal } from './key-line.ts'
import type { EditOutcome } from './value-data.ts'

/**
 * Copies one key as a bulk copy does where RESTORE is refused. It overwrites nothing.
 * @returns `lacking` for a copy of a stream without some of its state @throws ValueRefusal
 */
export async function copyByElements(
  source: KeyLine,
  target: KeyLine,
  refusalFor: (reason: Message | undefined) => Message,
): Promise<EditOutcome> {
  const sender = new RetryingSender(source.cluster, 'fast', () => false)
  const writer = new KeyWriter(sender, false)
  let result: WriteResult | undefined
  const reader = new KeyReader(sender)
  await reader
    .read([source.key], {
      miss: (_, missed) => (result = missed),
      takeWhole: async (pieces) => {
        if (pieces.length > 0)
          [result] = await writer.writeWhole(pieces.map((piece) => ({ ...piece, key: target.key })))
      },
      takeLarge: async (_, pieces) => {
        const arrival = writer.begin()
        try {
          for await (const piece of pieces)
            if ((result = await arrival.add({ ...piece, key: target.key })) !== undefined) return
        } catch (error) {
          await arrival.abandon()
          throw error
        }
      },
    })
    .finally(() => reader.close())
  const { outcome, reason, losses = [] } = result!
  if (outcome === 'failed') throw new ValueRefusal(refusalFor(reason))
  if (losses.some(([finding, count]) => count > 0 && isGap(finding))) return 'lacking'
  return outcome === 'skipped' ? 'exists' : outcome
}

/** Reads a key as a copy would, and keeps nothing. */
export async function readThrough({ cluster, key }: KeyLine): Promise<void> {
  const reader = new KeyReader(new RetryingSender(cluster, 'fast', () => false))
  await reader
    .read([key], {
      // What keeps the key from being read stops the copy too, which says so.
      miss: () => undefined,
      takeWhole: () => Promise.resolve(),
      takeLarge: async (_, pieces) => {
        for await (const { hasMore } of pieces) if (!hasMore) return
      },
    })
    .finally(() => reader.close())
}
