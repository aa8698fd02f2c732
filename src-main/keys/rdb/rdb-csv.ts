import { type Cell, csvText, exactCell } from '../../shared/csv.ts'
import { restOf } from '../../shared/rdb-tables.ts'
import type { Amount } from '../sizes/size-data.ts'
import type { RdbGroup, RdbReport, RdbTable } from './rdb-data.ts'

const AMOUNTS = ['keys', 'estimated bytes']

export function rdbCsv(report: RdbReport, table: RdbTable): string {
  return csvText(rowsOf(report, table))
}

function rowsOf(report: RdbReport, table: RdbTable): Cell[][] {
  switch (table) {
    case 'types':
    case 'prefixes':
      return [[table === 'types' ? 'type' : 'prefix', ...AMOUNTS, 'count'], ...groupRows(report, report[table])]
    case 'expiries':
      return [['expiry', ...AMOUNTS], ...report.expiries.map((each) => [each.within, ...cellsOf(each)])]
    case 'databases':
      return [['database', ...AMOUNTS], ...report.databases.map((each) => [each.db, ...cellsOf(each)])]
    case 'shards':
      return [
        ['first slot', 'last slot', ...AMOUNTS],
        ...report.shards.map((each) => [...each.slots, ...cellsOf(each)]),
      ]
    case 'slots':
      return [
        ['slot', ...AMOUNTS, 'hash tag'],
        ...report.slots.map((each) => [each.slot, ...cellsOf(each), exactCell(each.tag?.name)]),
      ]
    case 'biggest':
    case 'hottest':
      return [
        ['key', 'name is cut', 'type', 'estimated bytes', 'length', 'LFU counter', 'slot'],
        ...report[table].map(({ name, isCut, type, sizeBytes, length, frequency, slot }) => [
          exactCell(name),
          isCut ? 'yes' : 'no',
          exactCell(type),
          ...[sizeBytes, length, frequency, slot],
        ]),
      ]
  }
}

function groupRows(total: Amount, groups: readonly RdbGroup[]): Cell[][] {
  const rest = restOf(total, groups)
  return [
    ...groups.map((each) => [exactCell(each.name), ...cellsOf(each), each.isExact ? 'exact' : 'at least']),
    ...(rest.keyCount === 0 ? [] : [[undefined, ...cellsOf(rest), 'all others']]),
  ]
}

function cellsOf({ keyCount, sizeBytes }: Amount): Cell[] {
  return [keyCount, sizeBytes]
}
