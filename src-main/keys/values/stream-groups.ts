import { replyItems, type RespValue } from '../../resp/reply-value.ts'
import { bytesFromExact, exactText } from '../../shared/quoting/exact-text.ts'
import { bytesOf, fieldOf, type KeyLine, numberOf } from './key-line.ts'
import type { GroupDetail, StreamGroups } from './value-data.ts'

const MAX_GROUPS = 200
const MAX_CONSUMERS = 100
const PAGE_ROWS = 100
const MAX_NAME_BYTES = 4096

/** @throws ValueRefusal */
export async function readGroups(line: KeyLine): Promise<StreamGroups> {
  const all = replyItems(await line.read(['XINFO', 'GROUPS', line.key])) ?? []
  const groups = all.slice(0, MAX_GROUPS).map((group) => ({
    name: nameOf(fieldOf(group, 'name')),
    consumerCount: numberOf(fieldOf(group, 'consumers')) ?? 0,
    pendingCount: numberOf(fieldOf(group, 'pending')) ?? 0,
    lastDeliveredId: nameOf(fieldOf(group, 'last-delivered-id')),
    lag: numberOf(fieldOf(group, 'lag')),
  }))
  return { groups, groupCount: all.length }
}

/** @param cursor the id of the first pending entry to show @throws ValueRefusal */
export async function readGroup(line: KeyLine, name: string, cursor = '-'): Promise<GroupDetail> {
  const group = bytesFromExact(name)
  const [all = [], entries = []] = (
    await Promise.all([
      line.read(['XINFO', 'CONSUMERS', line.key, group]),
      line.read(['XPENDING', line.key, group, cursor, '+', String(PAGE_ROWS + 1)]),
    ])
  ).map(replyItems)
  const busiest = all
    .map((reply) => ({ reply, pendingCount: numberOf(fieldOf(reply, 'pending')) ?? 0 }))
    .sort((one, other) => other.pendingCount - one.pendingCount)
  const consumers = busiest.slice(0, MAX_CONSUMERS).map(({ reply, pendingCount }) => ({
    name: nameOf(fieldOf(reply, 'name')),
    pendingCount,
    idleMs: numberOf(fieldOf(reply, 'idle')) ?? 0,
  }))
  const pending = entries.map((entry) => {
    const [id, consumer, idle, deliveries] = replyItems(entry) ?? []
    return {
      id: nameOf(id),
      consumer: nameOf(consumer),
      // An entry that XNACK has released has -1.
      idleMs: Math.max(0, numberOf(idle) ?? 0),
      deliveryCount: numberOf(deliveries) ?? 0,
    }
  })
  return { consumers, consumerCount: all.length, pending: pending.slice(0, PAGE_ROWS), next: pending[PAGE_ROWS]?.id }
}

function nameOf(reply: RespValue | undefined): string {
  const bytes = bytesOf(reply)
  return bytes.length > MAX_NAME_BYTES ? `${exactText(bytes.slice(0, MAX_NAME_BYTES))}…` : exactText(bytes)
}
