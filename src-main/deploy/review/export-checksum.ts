import { createHash } from 'node:crypto'
import { anyOf } from '../../shared/text-patterns.ts'
import type { DeployFile } from '../deploy-data.ts'

/* An export's scripts act on what servers reply, which reading can't follow. A checksum tells the review that they, and what they rely on, are as exported. */

const LABEL = '# Checksum for slotscope review: '
const CHECKSUM_LINE = new RegExp(`^${LABEL}(\\w+)\\r?$`, 'm')
/** Settings and fields on which no script relies. */
const TUNING_LINE = anyOf(
  /^ *((maxmemory|lazyfree|slowlog|latency|auto-aof|repl-backlog)[\w-]*|appendfsync|save|loglevel|hz) [\w ."%$-]*$/,
  /^ *(io-threads|tcp-(backlog|keepalive)|cluster-node-timeout|notify-keyspace-events) [\w ."%$-]*$/,
  /^ *((cpu|storageClassName):|(memory|storage):(?= \d+[MGT]i?$)) [\w ."%$-]*$/,
)

function checksumOf(text: string): string {
  const lines = text.split(/\r?\n/).filter((line) => line !== '' && !line.startsWith(LABEL) && !TUNING_LINE.test(line))
  return createHash('sha256')
    .update(lines.map((line) => line.replace(/^( *image: [^ ]*):[\w.-]+$/, '$1')).join('\n'))
    .digest('hex')
    .slice(0, 16)
}

/** The file of an export with its checksum as the last line. A README gets none. */
export function withChecksum<File extends DeployFile>(file: File): File {
  return file.path.endsWith('.md') ? file : { ...file, text: `${file.text}${LABEL}${checksumOf(file.text)}\n` }
}

export function hasChecksum({ text }: DeployFile): boolean {
  return CHECKSUM_LINE.test(text)
}

export function isAsExported({ text }: DeployFile): boolean {
  return CHECKSUM_LINE.exec(text)?.[1] === checksumOf(text)
}
