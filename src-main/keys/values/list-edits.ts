import { randomUUID } from 'node:crypto'
import type { Bytes } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import { valueMessages } from '../messages/value.ts'
import { type Check, replyIs, writeChecked, writeOnce } from './checked-write.ts'
import { clipOf, isWhole, readClipped } from './clipped-read.ts'
import { accepted, type Command, type KeyLine, numberOf, ValueRefusal } from './key-line.ts'
import { isBarred, requireRights } from './rights.ts'
import type { EditOutcome } from './value-data.ts'

/*
 * An index names another item as soon as a client pushes or pops. So where checks and writes can't run as one step, an item is named by its value,
 * and no other value can be hit.
 */

/** An item as the user saw it. */
export interface SeenItem {
  readonly index: number
  readonly version: string
  /** Hold while the item is at its index. */
  readonly checks: readonly Check[]
}

/** @throws ValueRefusal */
export function changeItem(line: KeyLine, item: SeenItem, value: Bytes): Promise<EditOutcome> {
  return writeChecked(line, {
    checks: item.checks,
    writes: [['LSET', line.key, String(item.index), value]],
    withoutTransaction: () => changeByValue(line, item, value),
  })
}

async function changeByValue(line: KeyLine, item: SeenItem, value: Bytes): Promise<EditOutcome> {
  const { key } = line
  const old = await valueOf(line, item)
  if (old === undefined) return 'changed'
  if (old === value) return 'done'
  const first = numberOf(await line.read(['LPOS', key, old]))
  if (first !== item.index) return (await hasEquals(line, old)) ? refuse(valueMessages.amongEqualItems) : 'changed'
  const removal = ['LREM', key, '1', old]
  await requireRights(line, [removal])
  const inserted = await writeOnce(line, [['LINSERT', key, 'BEFORE', old, value]], (reply) =>
    numberOf(accepted(reply))! > 0 ? 'done' : 'changed',
  )
  return inserted === 'done'
    ? writeOnce(line, [removal], (reply) =>
        reply.type === 'error' ? 'partial' : numberOf(reply) === 1 ? 'done' : 'raced',
      )
    : inserted
}

/** No command removes by index, so the item is overwritten with a mark, which is then removed. @throws ValueRefusal */
export async function removeItem(line: KeyLine, item: SeenItem): Promise<EditOutcome> {
  const mark = `slotscope-removed-${randomUUID()}`
  const unmark = ['LREM', line.key, '1', mark]
  const writes = [['LSET', line.key, String(item.index), mark], unmark]
  try {
    return await writeChecked(line, {
      checks: item.checks,
      writes,
      withoutTransaction: async () => (await removeByValue(line, item)) ?? refuse(valueMessages.amongEqualItems),
    })
  } catch (error) {
    const reply = error instanceof ValueRefusal ? error.reply : undefined
    if (reply?.type !== 'error' || !(isBarred(reply) || reply.message.includes('OOM '))) throw error
    // A full server refuses LSET, but not in a script that has begun with another write. That one reads the whole list, so it comes last.
    return (
      (await removeByValue(line, item)) ??
      writeChecked(line, {
        checks: item.checks,
        writes: [unmark, ...writes],
        withoutTransaction: () => Promise.reject(error),
      })
    )
  }
}

/** LREM takes the first or the last of equal items. That leaves the same list if only equal items lie between. @returns undefined otherwise */
async function removeByValue(line: KeyLine, item: SeenItem): Promise<EditOutcome | undefined> {
  const { key } = line
  const value = await valueOf(line, item)
  if (value === undefined) return 'changed'
  const find = (rank: number): Command => ['LPOS', key, value, 'RANK', String(rank)]
  for (const direction of [1, -1]) {
    const end = numberOf(await line.read(find(direction)))
    if (end === undefined) return 'changed'
    const rank = direction * (Math.abs(item.index - end) + 1)
    if (numberOf(await line.read(find(rank))) !== item.index) continue
    const removal = ['LREM', key, String(direction), value]
    return writeChecked(line, {
      checks: [
        ...item.checks,
        replyIs(find(direction), String(end), 'changed'),
        replyIs(find(rank), String(item.index), 'changed'),
      ],
      writes: [removal],
      withoutTransaction: () =>
        writeOnce(line, [removal], (reply) => (numberOf(accepted(reply)) === 1 ? 'done' : 'gone')),
    })
  }
  return (await hasEquals(line, value)) ? undefined : 'changed'
}

async function hasEquals(line: KeyLine, value: Bytes): Promise<boolean> {
  return numberOf(await line.read(['LPOS', line.key, value, 'RANK', '2'])) !== undefined
}

/** @returns undefined if another item is at that index by now */
async function valueOf(line: KeyLine, { index, version }: SeenItem): Promise<Bytes | undefined> {
  const clip = clipOf(await readClipped(line, ['LINDEX', line.key, String(index)], { wanted: 1 }))
  if (clip?.version !== version) return undefined
  return isWhole(clip) ? clip.bytes : refuse(valueMessages.itemTooLarge)
}

function refuse(why: Message): never {
  throw new ValueRefusal(why)
}
