import { replyItems } from '../../engine/resp/reply-value.ts'
import { fieldMap } from '../../explorer/key-spec.ts'
import { Courier } from '../bulk/courier.ts'
import { KeyReader } from '../bulk/key-reader.ts'
import { KeyWriter } from '../bulk/key-writer.ts'
import type { Result } from '../bulk/trouble.ts'
import { bytesOf, type KeyLine, ValueRefusal } from './key-line.ts'
import type { EditOutcome } from './value-data.ts'

/** Copies one key as a bulk copy does where RESTORE is refused. It appears whole or not at all, and overwrites nothing. @throws ValueRefusal */
export async function copyByElements(source: KeyLine, target: KeyLine): Promise<EditOutcome> {
  const courier = new Courier(source.reach, 'fast', () => false)
  const writer = new KeyWriter(courier, false)
  let result: Result | undefined
  const reader = new KeyReader(courier)
  await reader.read([source.key], {
    miss: (_, missed) => (result = missed),
    takeWhole: async (pieces) => {
      if (pieces.length > 0) [result] = await writer.writeWhole(pieces.map((piece) => ({ ...piece, key: target.key })))
    },
    takeLarge: async (_, pieces) => {
      const arrival = writer.begin()
      try {
        for await (const piece of pieces) if ((result = await arrival.add({ ...piece, key: target.key })) !== undefined) return
      } catch (error) {
        await arrival.abandon()
        throw error
      }
    },
  }).finally(() => reader.close())
  const { outcome, reason } = result!
  if (outcome === 'failed') throw new ValueRefusal(`RESTORE is refused, and the key can’t be copied element by element: ${reason}`)
  return outcome === 'skipped' ? 'exists' : outcome
}

/** Commands can't make a pending entry whose message was deleted, so a copy of a stream may lack some. @throws ValueRefusal */
export async function haveSameGroups(source: KeyLine, target: KeyLine): Promise<boolean> {
  const [one, other] = await Promise.all([source, target].map(async (line) => {
    const groups = (replyItems(await line.read(['XINFO', 'GROUPS', line.key])) ?? []).map(fieldMap)
    return JSON.stringify(groups.map((group) => ['name', 'consumers', 'pending', 'last-delivered-id'].map((name) => bytesOf(group.get(name)))))
  }))
  return one === other
}
