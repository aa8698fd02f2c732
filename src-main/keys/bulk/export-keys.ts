import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { formatAddress } from '../../shared/address.ts'
import { BYTE_ORDER_MARK, type Cell, csvLine } from '../../shared/csv.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { fileMessages } from '../messages/file.ts'
import type { BulkOrder } from './bulk-data.ts'
import { isDraft } from './draft.ts'
import type { ExportFile } from './export-file.ts'
import { CSV_COLUMNS, CSV_LEFT_OUT, CSV_NOTES, FORMAT_NAME, FORMAT_VERSION } from './file-item.ts'
import { unreadParts } from './findings.ts'
import type { Job } from './job.ts'
import { KeyReader, type KeySink } from './key-reader.ts'
import { type Piece, PIECE_BYTES } from './piece.ts'
import { jsonOfValue, jsonText, lineOfPiece } from './piece-json.ts'
import { itemsOfFile } from './read-file.ts'
import type { Sighting } from './read-in-pieces.ts'
import { scanToRead } from './source-remarks.ts'
import { KeyTrouble } from './trouble.ts'

/** Excel cuts a cell after 32,767 characters. */
const MAX_CELL_CHARS = 32_767

export async function exportKeys(
  job: Job,
  { filter, format }: Extract<BulkOrder, { kind: 'export' }>,
  file: ExportFile,
): Promise<void> {
  const { ledger } = job
  const { db, group } = job.options.source.keyspace
  const reader = new KeyReader(job.reader)
  const sinkAt = (node: NodeLabel): KeySink => (format === 'csv' ? tableSink : linesSink)(job, file, node)
  try {
    await file.write([
      format === 'csv'
        ? BYTE_ORDER_MARK + csvLine(CSV_COLUMNS)
        : `${jsonText({ format: FORMAT_NAME, version: FORMAT_VERSION, madeAt: new Date().toISOString(), db, group, filter })}\n`,
    ])
    await scanToRead(job, filter, (keys, node) =>
      reader.read(
        keys.filter((key) => !isDraft(key) && ledger.take(key)),
        sinkAt(node),
        { foundAt: node },
      ),
    )
    if (format === 'jsonl')
      await file.write([`${jsonText({ end: true, keyCount: ledger.total.done, isComplete: job.isFlawless })}\n`])
    else if (!job.isFlawless)
      await file.write([csvLine(CSV_COLUMNS.map((column) => (column === 'note' ? CSV_NOTES.incomplete : undefined)))])
    await file.finish()
  } finally {
    reader.close()
    await file.close()
    job.saved = { path: file.path, sizeBytes: file.sizeBytes, modifiedAtMs: file.modifiedAtMs }
  }
  await readBack(job, file)
}

/** Reads the file as an import would. */
async function readBack(job: Job, file: ExportFile): Promise<void> {
  let missingCount = job.ledger.total.done
  for await (const items of itemsOfFile(file.chunks((share) => (job.checkedShare = share)))) {
    if (job.isHalted()) return
    missingCount -= items.filter((item) => 'piece' in item && !item.piece.hasMore).length
  }
  if (missingCount > 0) job.findings.add('unreadable', undefined, missingCount)
}

function noteLosses({ findings }: Job, { key, value }: Piece): void {
  for (const [finding, count] of unreadParts(value)) findings.add(finding, key, count)
}

function linesSink(job: Job, file: ExportFile, node: NodeLabel): KeySink {
  const { ledger } = job
  const save = async (keys: readonly Bytes[], texts: AsyncIterable<string> | Iterable<string>): Promise<void> => {
    await file.write(texts)
    for (const key of keys) ledger.record(key, node, { outcome: 'done' })
  }
  return {
    miss: (key, result) => ledger.record(key, node, result),
    takeWhole: (pieces) => {
      const lines = pieces.flatMap((piece) => {
        try {
          return [{ key: piece.key, text: lineOfPiece(piece) }]
        } catch (error) {
          if (!(error instanceof KeyTrouble)) throw error
          ledger.record(piece.key, node, { outcome: 'failed', reason: error.text })
          return []
        }
      })
      return save(
        lines.map(({ key }) => key),
        [lines.map(({ text }) => text).join('')],
      )
    },
    takeLarge: ({ key }, pieces) => save([key], linesOf(job, pieces)),
  }
}

async function* linesOf(job: Job, pieces: AsyncIterable<Piece>): AsyncGenerator<string> {
  for await (const piece of pieces) {
    yield lineOfPiece(piece)
    noteLosses(job, piece)
  }
}

/** A key whose value doesn't fit still gets its row, with a note, and counts as failed. */
function tableSink(job: Job, file: ExportFile, node: NodeLabel): KeySink {
  const { ledger, options } = job
  const save = async (keys: readonly (Piece | Sighting)[]): Promise<void> => {
    const rows = keys.map((each) => ({ ...each, cell: 'value' in each ? cellOf(each) : undefined }))
    await file.write([
      rows
        .map(({ key, type, expiresAtMs, cell }) => {
          const ttlS = expiresAtMs === undefined ? undefined : Math.max(1, Math.ceil((expiresAtMs - Date.now()) / 1000))
          return csvLine([
            { bytes: key },
            { bytes: type },
            ttlS,
            cell ?? CSV_LEFT_OUT,
            options.source.topology.kind === 'cluster' ? keySlot(key) : undefined,
            formatAddress(node),
            cell === undefined ? CSV_NOTES.tooLarge : undefined,
          ])
        })
        .join(''),
    ])
    for (const each of keys) if ('value' in each) noteLosses(job, each)
    for (const { key, cell } of rows)
      ledger.record(
        key,
        node,
        cell === undefined ? { outcome: 'failed', reason: fileMessages.tooLargeForCell } : { outcome: 'done' },
      )
  }
  return {
    miss: (key, result) => ledger.record(key, node, result),
    takeWhole: save,
    takeLarge: async (sighting, pieces) =>
      save([((sighting.sizeBytes ?? 0) > PIECE_BYTES ? undefined : await joined(pieces)) ?? sighting]),
  }
}

function cellOf({ value }: Piece): Cell {
  const cell = value.form === 'string' ? { bytes: value.bytes } : jsonText(jsonOfValue(value))
  if ((typeof cell === 'string' ? cell : cell.bytes).length > 3 * MAX_CELL_CHARS) return undefined
  return csvLine([cell]).replaceAll('""', '"').length > MAX_CELL_CHARS ? undefined : cell
}

/** A small value comes in pieces too if the node doesn't tell sizes. @returns undefined as soon as it is too large for a cell */
async function joined(pieces: AsyncIterable<Piece>): Promise<Piece | undefined> {
  let all: Piece | undefined
  for await (const piece of pieces) {
    const [before, { value }] = [all?.value, piece]
    if (before?.form === 'string') return undefined
    const lists = Object.entries(before ?? {}).flatMap(([name, list]) =>
      Array.isArray(list) ? [[name, list.concat((value as Record<string, unknown>)[name])]] : [],
    )
    all = { ...piece, value: { ...value, ...Object.fromEntries(lists) } }
    if (cellOf(all) === undefined) return undefined
  }
  return all
}
