import { SLOT_COUNT } from '../../shared/key-slot.ts'
import { formatAddress } from '../../shared/address.ts'
import { type Cell, csvText, exactCell } from '../../shared/csv.ts'
import { sum } from './joined-tallies.ts'
import type { KeyGroup, SizedKey, SizeReport, SizeTable, SlotSizes } from './size-data.ts'

/** One table of a report. Each row says which keys it is based on, so that a sample can't be taken for the whole. */
export function sizeCsv(report: SizeReport, table: SizeTable): string {
  const [head, ...rows] = rowsOf(report, table)
  const isWhole =
    report.progress.isComplete &&
    report.shards.every(({ missedCount, unsizedCount }) => missedCount + unsizedCount === 0)
  const basis = `${report.choices.oneIn > 1 ? `sample of 1 key in ${report.choices.oneIn}` : 'no sample'}, ${isWhole ? 'complete' : 'incomplete'}`
  return csvText([[...head!, 'survey'], ...rows.map((row) => [...row, basis])])
}

function rowsOf(report: SizeReport, table: SizeTable): Cell[][] {
  if (table === 'nodes') return nodeRows(report)
  if (table === 'types' || table === 'prefixes')
    return groupRows(report, report[table], table === 'types' ? 'type' : 'prefix')
  return table === 'slotsByKeys' || table === 'slotsBySize' ? slotRows(report, report[table]) : keyRows(report[table])
}

function keyRows(keys: readonly SizedKey[]): Cell[][] {
  return [
    ['key', 'name is cut', 'type', 'bytes', 'length', 'LFU counter', 'slot', 'shard', 'node'],
    ...keys.map(({ name, isCut, type, sizeBytes, length, frequency, slot, node }) => [
      exactCell(name),
      isCut ? 'yes' : 'no',
      exactCell(type),
      sizeBytes,
      length,
      frequency,
      slot,
      node.shard,
      formatAddress(node),
    ]),
  ]
}

function nodeRows({ shards, keyCount, sizeBytes }: SizeReport): Cell[][] {
  return [
    ['shard', 'node', 'keys', 'bytes', 'even keys', 'even bytes', 'keys not measured'],
    ...shards.map((each) => [
      each.node.shard,
      formatAddress(each.node),
      each.keyCount,
      each.sizeBytes,
      part(keyCount, shards.length),
      part(sizeBytes, shards.length),
      each.missedCount + each.unsizedCount,
    ]),
  ]
}

function slotRows({ keyCount, sizeBytes, choices }: SizeReport, slots: readonly SlotSizes[]): Cell[][] {
  const [first, last] = choices.filter.slots ?? [0, SLOT_COUNT - 1]
  const slotCount = Math.min(keyCount, last - first + 1)
  const even = [part(keyCount, slotCount), part(sizeBytes, slotCount)]
  return [
    ['slot', 'shard', 'node', 'keys', 'bytes', 'even keys', 'even bytes', 'hash tag', 'keys with the tag'],
    ...slots.map((each) => [
      each.slot,
      each.node.shard,
      formatAddress(each.node),
      each.keyCount,
      each.sizeBytes,
      ...even,
      exactCell(each.tag?.name),
      each.tag?.keyCount,
    ]),
  ]
}

/** A row for each group and node, which a pivot table adds up. */
function groupRows({ shards }: SizeReport, groups: readonly KeyGroup[], heading: string): Cell[][] {
  const listed = groups.flatMap(({ name, isExact, keyCounts, sizesBytes }) =>
    shards.flatMap(({ node }, at): Cell[][] =>
      keyCounts[at] === 0
        ? []
        : [
            [
              exactCell(name),
              node.shard,
              formatAddress(node),
              keyCounts[at],
              sizesBytes[at],
              isExact ? 'exact' : 'at least',
            ],
          ],
    ),
  )
  const others = shards.flatMap(({ node, keyCount, sizeBytes }, at): Cell[][] => {
    const restCount = keyCount - sum(groups.map(({ keyCounts }) => keyCounts[at]!))
    return restCount === 0
      ? []
      : [
          [
            undefined,
            node.shard,
            formatAddress(node),
            restCount,
            sizeBytes - sum(groups.map(({ sizesBytes }) => sizesBytes[at]!)),
            'all others',
          ],
        ]
  })
  return [[heading, 'shard', 'node', 'keys', 'bytes', 'count'], ...listed, ...others]
}

function part(total: number, count: number): number {
  return Math.round((100 * total) / count) / 100
}
