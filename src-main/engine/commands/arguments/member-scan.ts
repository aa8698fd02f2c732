import type { Bytes } from '../../../shared/bytes.ts'
import type { CommandContext } from '../context.ts'
import { readScanOptions, type ScanName } from './scan-options.ts'

/** A value that HSCAN, SSCAN or ZSCAN can go through. */
export interface Scannable {
  scan(position: number, count: number): { next: number; members: Bytes[] }
}

/**
 * Runs HSCAN, SSCAN or ZSCAN: replies with the next cursor and the matching members, each followed by its `valueOf`. If the key doesn't exist,
 * the options aren't even checked (scanGenericCommand).
 */
export function replyScan(
  ctx: CommandContext,
  name: ScanName,
  args: readonly Bytes[],
  cursor: number,
  source: Scannable | undefined,
  valueOf?: (member: Bytes) => Bytes,
): void {
  const { reply } = ctx
  if (source === undefined) {
    reply.raw('*2\r\n$1\r\n0\r\n*0\r\n')
    return
  }
  const { count, pattern, isNamesOnly } = readScanOptions(args, 3, name)
  const { next, members } = source.scan(cursor, count)
  const found = pattern === undefined ? members : members.filter((member) => pattern.matches(member))
  reply.array(2)
  reply.bulk(String(next))
  const isBare = isNamesOnly || valueOf === undefined
  reply.array(isBare ? found.length : found.length * 2)
  for (const member of found) {
    reply.bulk(member)
    if (!isBare) reply.bulk(valueOf(member))
  }
}
