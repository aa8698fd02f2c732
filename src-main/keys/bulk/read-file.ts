import { encodingOfFile } from '../../shared/user-text.ts'
import { fileMessages } from '../messages/file.ts'
import type { FileItem, ItemParser } from './file-item.ts'
import { LinesParser } from './lines-parser.ts'
import { TableParser } from './table-parser.ts'
import { BulkRefusal } from './trouble.ts'

/** Workbooks, gzip, and the snapshots of servers. */
const OTHER_FILES = /^(PK\x03\x04|\xd0\xcf\x11\xe0|\x1f\x8b|REDIS\d{4}|VALKEY\d{3})/

/** Reads JSON Lines or a table, whichever the file is. The first chunk must hold its header. @throws BulkRefusal */
export async function* itemsOfFile(chunks: AsyncIterable<Buffer> | Iterable<Buffer>): AsyncGenerator<FileItem[]> {
  let decoder: InstanceType<typeof TextDecoder> | undefined
  let parser: ItemParser | undefined
  for await (const chunk of chunks) {
    if (decoder === undefined && OTHER_FILES.test(chunk.toString('latin1', 0, 9)))
      throw new BulkRefusal(fileMessages.notText)
    decoder ??= new TextDecoder(encodingOfFile(chunk), { fatal: true })
    const text = decoded(decoder, chunk)
    parser ??= parserFor(text)
    yield parser.push(text, false)
  }
  if (decoder === undefined || parser === undefined) throw new BulkRefusal(fileMessages.empty)
  yield parser.push(lastOf(decoder), true)
}

function parserFor(head: string): ItemParser {
  if (/^[ \t\r\n]*(\[[ \t\r\n]*\{|\{[ \t]*[\r\n])/.test(head)) throw new BulkRefusal(fileMessages.oneDocument)
  // A comment may come first. It is then reported as a bad line.
  return /^((#|\/\/|```)[^\r\n]*[\r\n]|[ \t\r\n])*\{[ \t]*"/.test(head) ? new LinesParser() : new TableParser(head)
}

function decoded(decoder: InstanceType<typeof TextDecoder>, chunk: Buffer): string {
  try {
    return decoder.decode(chunk, { stream: true })
  } catch {
    throw new BulkRefusal(fileMessages.unknownEncoding)
  }
}

function lastOf(decoder: InstanceType<typeof TextDecoder>): string {
  try {
    return decoder.decode()
  } catch {
    throw new BulkRefusal(fileMessages.endsInCharacter)
  }
}
