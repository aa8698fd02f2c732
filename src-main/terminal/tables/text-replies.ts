import { asciiTrim } from '../../shared/ascii.ts'
import { safeLine } from '../../shared/quoting/screen-safety.ts'
import type { TextTable } from './text-table.ts'

/** The columns for CLUSTER NODES. Ping times are left out, as they say little and take up room. */
const CLUSTER_NODES_HEAD = ['id', 'address', 'bus', 'flags', 'primary', 'epoch', 'link', 'slots']

/** Makes a table from a text reply. @returns undefined when the format of its lines is unknown */
export function tableOfText(text: string): TextTable | undefined {
  const lines = text
    .split(/\r?\n/)
    .filter((line) => asciiTrim(line) !== '')
    .map(safeLine)
  if (lines.length === 0) return undefined
  if (lines.every((line) => /^[0-9a-f]{40} /.test(line))) return { head: CLUSTER_NODES_HEAD, rows: lines.map(nodeRow) }
  if (lines.every((line) => /^id=\d+ /.test(line))) return clientTable(lines)
  if (lines.every((line) => line.startsWith('#') || /^[\w.-]+:/.test(line))) return fieldTable(lines)
  return undefined
}

/** Splits `ip:port@bus,hostname`: the bus port gets its own column, the host name stays with the address. */
function nodeRow(line: string): string[] {
  const [id, endpoint, flags, primary, , , epoch, link, ...slots] = line.split(' ')
  const [, address, bus, rest] = /^([^@,]*)(?:@(\d+))?(.*)$/.exec(endpoint ?? '')!
  return [id!, `${address}${rest}`, bus ?? '', flags ?? '', primary ?? '', epoch ?? '', link ?? '', slots.join(' ')]
}

/** Makes a table from CLIENT LIST, which has `name=value` words. The names in the first line are the columns. */
function clientTable(lines: readonly string[]): TextTable {
  const records = lines.map(
    (line) =>
      new Map(
        line.split(' ').map((word) => [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)] as const),
      ),
  )
  const head = [...records[0]!.keys()]
  return { head, rows: records.map((record) => head.map((name) => record.get(name) ?? '')) }
}

/** Makes a table from INFO or CLUSTER INFO, which have `field:value` lines and headings. */
function fieldTable(lines: readonly string[]): TextTable {
  const rows = lines.map((line) =>
    line.startsWith('#') ? [line, ''] : [line.slice(0, line.indexOf(':')), line.slice(line.indexOf(':') + 1)],
  )
  return { head: ['field', 'value'], rows }
}
