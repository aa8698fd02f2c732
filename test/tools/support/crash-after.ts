import { existsSync, readdirSync, statSync, writeFileSync } from 'node:fs'
import { Socket } from 'node:net'
import { join } from 'node:path'

/**
 * Preloaded into a process under test (`node --import`): kills it right after the RESP command that CRASH_AFTER counts has left it, or
 * writes to CRASH_COUNT_FILE how many commands it sent when it ends. Commands with a word of CRASH_SKIP (`A|B`) in them are not counted,
 * and if CRASH_JOURNALS names a folder, none is until a journal is in it. If CRASH_STATE names the folder that the process writes to, a
 * read that follows a read counts only when a file there has changed: a kill would leave the same as one command earlier.
 */
const limit = Number(process.env['CRASH_AFTER'] ?? 0)
const countFile = process.env['CRASH_COUNT_FILE']
const skipped = process.env['CRASH_SKIP'] ?? ''
const journals = process.env['CRASH_JOURNALS']
const stateFolder = process.env['CRASH_STATE']
const write = Socket.prototype.write as (this: Socket, ...args: unknown[]) => boolean
/** The preflight and the verification ask these by the thousand. Counts of the first ten slots stay, for tests of a few slots crash between them. */
const SURVEYING =
  /^\*\d+\r\n\$\d+\r\n(?:TYPE|PTTL|INFO|DBSIZE|MODULE|FUNCTION\r\n\$4\r\nLIST|CLUSTER\r\n\$15\r\nCOUNTKEYSINSLOT\r\n\$[2-5])\r\n/
const READ =
  /^(?:TIME|INFO|PING|DUMP|SCAN|MGET|EXISTS|PEXPIRETIME|COMMAND INFO|CONFIG GET|MEMORY USAGE|CLIENT LIST|ACL (?:LIST|WHOAMI|DRYRUN)|CLUSTER (?:NODES|INFO|MYID|MYSHARDID|(?:GET|COUNT)KEYSINSLOT|GETSLOTMIGRATIONS)) /
let sent = 0
/** The files as they were at the last command, if that was a read. */
let filesAtRead: string | undefined

function countedWrite(this: Socket, ...args: unknown[]): boolean {
  const written = write.apply(this, args)
  if (typeof args[0] !== 'string' || !/^\*\d+\r\n\$/.test(args[0])) return written
  if (
    SURVEYING.test(args[0]) ||
    (skipped !== '' && skipped.split('|').some((word) => (args[0] as string).includes(word)))
  )
    return written
  if (sent === 0 && journals !== undefined && !hasJournal(journals)) return written
  if (stateFolder !== undefined && repeatsState(args[0], stateFolder)) return written
  sent++
  if (sent === limit) killNow(this)
  return written
}

/** @param request one command or several */
function repeatsState(request: string, folder: string): boolean {
  const commands = request.split(/\*\d+\r\n(?=\$)/).slice(1)
  const isRead = commands.every((command) => READ.test(command.replaceAll(/\$\d+\r\n/g, '').replaceAll('\r\n', ' ')))
  const before = filesAtRead
  filesAtRead = isRead ? filesIn(folder) : undefined
  return isRead && filesAtRead === before
}

function filesIn(folder: string): string {
  const names = existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : []
  return names.map((name) => `${name} ${statSync(join(folder, name), { throwIfNoEntry: false })?.size}`).join()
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
