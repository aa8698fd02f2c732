import { restOf } from '../shared/rdb-tables.ts'
import type { ExpiryClass, RdbFileFacts, RdbGroup, RdbKey, RdbReport } from '../keys/rdb/rdb-data.ts'
import type { Amount } from '../keys/sizes/size-data.ts'
import { formatBytes, formatCount, formatShare } from '../shared/format.ts'
import { plural } from '../shared/plural.ts'
import { safeLine } from '../shared/quoting/screen-safety.ts'
import { tableLines, type TextTable } from '../terminal/tables/text-table.ts'

type Row = readonly [label: string, amount: Amount, sign?: string]

const EXPIRY_WORDS: Readonly<Record<ExpiryClass, string>> = {
  expired: 'already expired',
  hour: 'within an hour',
  day: 'within a day',
  week: 'within a week',
  later: 'later',
  never: 'never',
}

/** A report on RDB files for a terminal. @param top how many rows the long tables get */
export function sizesText(report: RdbReport, top: number, columns: number | undefined): string {
  const total = `${plural(formatCount(report.keyCount), 'key')} would take about ${formatBytes(report.sizeBytes)} of memory.`
  const tables = report.keyCount === 0 ? [] : tablesOf(report, top).filter(({ rows }) => rows.length > 0)
  const blocks = [[...report.files.map(fileLine), total], ...tables.map((table) => tableLines(table, columns))]
  return `${blocks.map((lines) => lines.join('\n')).join('\n\n')}\n`
}

function fileLine({ path, sizeBytes, version, server, madeAtMs, usedMemoryBytes, libraryCount }: RdbFileFacts): string {
  const facts = [
    formatBytes(sizeBytes),
    `RDB version ${version}`,
    server,
    madeAtMs && `made ${new Date(madeAtMs).toISOString().replace('.000', '')}`,
    usedMemoryBytes && `its server used ${formatBytes(usedMemoryBytes)}`,
    libraryCount && plural(libraryCount, 'function library', 'function libraries'),
  ]
  return safeLine(`${path}: ${facts.filter(Boolean).join(', ')}`)
}

function tablesOf(report: RdbReport, top: number): TextTable[] {
  const table = (heading: string, rows: readonly Row[]): TextTable => ({
    head: [heading, 'Keys', 'Memory', 'Share'],
    figureColumns: [1, 2, 3],
    rows: rows.map(([label, { keyCount, sizeBytes }, sign = '']) => [
      label,
      sign + formatCount(keyCount),
      sign + formatBytes(sizeBytes),
      formatShare(sizeBytes / report.sizeBytes),
    ]),
  })
  const { types, prefixes, expiries, databases, shards, slots } = report
  return [
    table('Type', groupRows(report, types)),
    table('Prefix', groupRows(report, prefixes.slice(0, top))),
    table(
      'Expiry',
      expiries.map((each) => [EXPIRY_WORDS[each.within], each]),
    ),
    table('Database', databases.some(({ db }) => db !== 0) ? databases.map((each) => [String(each.db), each]) : []),
    table(
      'Planned shard',
      shards.map((each) => [each.slots.join('-'), each]),
    ),
    table(
      'Fullest slot',
      slots.slice(0, top).map((each) => [`${each.slot}${each.tag ? ` {${each.tag.name}}` : ''}`, each]),
    ),
    keyTable('Biggest key', 'length', report.biggest.slice(0, top)),
    keyTable('Hottest key', 'frequency', report.hottest.slice(0, top)),
  ]
}

function groupRows(total: Amount, groups: readonly RdbGroup[]): Row[] {
  const rest = restOf(total, groups)
  const rows = groups.map((group): Row => [group.name ?? '(no prefix)', group, group.isExact ? '' : '≥ '])
  const sign = groups.every(({ isExact }) => isExact) ? '' : '≤ '
  return rest.keyCount === 0 ? rows : [...rows, ['(all others)', rest, sign]]
}

function keyTable(heading: string, figure: 'length' | 'frequency', keys: readonly RdbKey[]): TextTable {
  return {
    head: [heading, 'Type', 'Memory', figure === 'length' ? 'Length' : 'LFU counter', 'Slot'],
    figureColumns: [2, 3],
    rows: keys.map((key) => [
      key.isCut ? `${key.name}…` : key.name,
      key.type,
      formatBytes(key.sizeBytes ?? 0),
      key[figure] === undefined ? '' : formatCount(key[figure]),
      String(key.slot),
    ]),
  }
}
