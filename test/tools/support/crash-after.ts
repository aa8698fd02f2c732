import { existsSync, readdirSync, writeFileSync } from 'node:fs'
import { Socket } from 'node:net'

/**
 * Preloaded into a process under test (`node --import`): kills it right after the RESP command that CRASH_AFTER counts has left it, or
 * writes to CRASH_COUNT_FILE how many commands it sent when it ends. Commands with a word of CRASH_SKIP (`A|B`) in them are not counted,
 * and if CRASH_JOURNALS names a folder, none is until a journal is in it.
 */
const limit = Number(process.env['CRASH_AFTER'] ?? 0)
const countFile = process.env['CRASH_COUNT_FILE']
const skipped = process.env['CRASH_SKIP'] ?? ''
const journals = process.env['CRASH_JOURNALS']
const write = Socket.prototype.write as (this: Socket, ...args: unknown[]) => boolean
/** The preflight and the verification ask these by the thousand. Counts of the first ten slots stay, for tests of a few slots crash between them. */
const SURVEYING =
  /^\*\d+\r\n\$\d+\r\n(?:TYPE|PTTL|INFO|DBSIZE|MODULE|FUNCTION\r\n\$4\r\nLIST|CLUSTER\r\n\$15\r\nCOUNTKEYSINSLOT\r\n\$[2-5])\r\n/
let sent = 0

function countedWrite(this: Socket, ...args: unknown[]): boolean {
  const written = write.apply(this, args)
  if (typeof args[0] !== 'string' || !/^\*\d+\r\n\$/.test(args[0])) return written
  if (
    SURVEYING.test(args[0]) ||
    (skipped !== '' && skipped.split('|').some((word) => (args[0] as string).includes(word)))
  )
    return written
  if (sent === 0 && journals !== undefined && !hasJournal(journals)) return written
  sent++
  if (sent === limit) killNow(this)
  return written
}

function hasJournal(folder: string): boolean {
  return existsSync(folder) && readdirSync(folder).some((name) => name.endsWith('.jsonl'))
}

/** A pipeline is corked: what was sent before has to leave, what comes after must not. */
function killNow(socket: Socket): void {
  while (socket.writableCorked > 0) socket.uncork()
  process.kill(process.pid, 'SIGKILL')
}

Socket.prototype.write = countedWrite as Socket['write']
if (countFile !== undefined) process.on('exit', () => writeFileSync(countFile, String(sent)))
