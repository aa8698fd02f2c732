import { createReadStream } from 'node:fs'
import type { Readable } from 'node:stream'
import { type ImportPreview, type ImportRow, MAX_IMPORT_BYTES } from '../../contract/connection-import.ts'
import { savedMessages } from '../../profiles/saved-messages.ts'
import { prepareImport } from '../../services/connection-import/connection-import.ts'
import { AppError } from '../../shared/error.ts'
import { english, hasCode } from '../../shared/message.ts'
import { plural } from '../../shared/plural.ts'
import type { CliIo } from '../io.ts'
import { BadUsage, confirms, say, storeOf } from './shell.ts'

export interface ImportOptions {
  readonly dryRun?: boolean
  readonly yes?: boolean
}

const VERDICTS: Readonly<Record<ImportRow['verdict'], string>> = {
  new: 'new      ',
  duplicate: 'duplicate',
  refused: 'REFUSED  ',
}
const INDENT = ' '.repeat(11)

/** @returns 1 if an entry is refused, even though the others are imported */
export async function importConnections(file: string, { dryRun, yes }: ImportOptions, io: CliIo): Promise<number> {
  if (file === '-' && !dryRun && !yes)
    throw new BadUsage('Standard input cannot hold both the file and your answer. Add --dry-run or --yes.')
  const bytes = await bytesOf(file === '-' ? io.stdin : createReadStream(file))
  const prepared = await prepareImport(bytes, storeOf(io), undefined)
  const { rows } = prepared.preview
  const countOf = (verdict: ImportRow['verdict']): number => rows.filter((row) => row.verdict === verdict).length
  const exitCode = countOf('refused') === 0 ? 0 : 1
  const tally = `${countOf('new')} new, ${plural(countOf('duplicate'), 'duplicate')}, ${countOf('refused')} refused.`
  say(io, ...previewLines(prepared.preview), '', tally)
  if (dryRun || countOf('new') === 0) {
    say(io, 'Nothing was imported.')
    return exitCode
  }
  if (!yes && !(await confirms(`Import ${plural(countOf('new'), 'connection')}?`, io)))
    throw new AppError('Nothing was imported.')
  say(io, `${plural((await prepared.save()).count, 'connection')} imported.`)
  return exitCode
}

/** Stops just past the limit, so that an endless stream is refused too. */
async function bytesOf(stream: Readable): Promise<Buffer> {
  const chunks: Buffer[] = []
  let sizeBytes = 0
  for await (const chunk of stream) {
    chunks.push(Buffer.from(chunk as Uint8Array))
    sizeBytes += chunks.at(-1)!.length
    if (sizeBytes > MAX_IMPORT_BYTES) break
  }
  return Buffer.concat(chunks)
}

function previewLines({ source, rows, notes }: ImportPreview): string[] {
  const warns = (message: { readonly code: string }): boolean =>
    rows.some(({ warnings }) => warnings.some((warning) => hasCode(warning, message)))
  return [
    `From ${english(source)}:`,
    ...rows.flatMap(rowLines),
    ...notes.map(english),
    ...(warns(savedMessages.secretsNotKept)
      ? [
          'To keep the passwords, import this file in the window instead, or enter them there. A shell asks for them, or takes REDISCLI_AUTH.',
        ]
      : []),
    ...(warns(savedMessages.needsAcceptance) ? ['To read and accept a login: slotscope connections accept NAME'] : []),
  ]
}

function rowLines({ name, verdict, group, environment, facts, warnings, notes }: ImportRow): string[] {
  const marks = [...(environment === 'none' ? [] : [environment]), ...(group === undefined ? [] : [`group ${group}`])]
  const described = [...facts.map(english), ...marks].join(', ')
  return [
    `${VERDICTS[verdict]}  ${english(name)}${described && `: ${described}`}`,
    ...warnings.map((warning) => `${INDENT}! ${english(warning)}`),
    ...notes.map((note) => `${INDENT}${english(note)}`),
  ]
}
