import { existsSync, writeFileSync } from 'node:fs'
import { Socket } from 'node:net'

/**
 * Preloaded into a run of trib (`node --import`): lets something happen right after the command that INTERRUPT_AFTER counts has left it.
 * Counted is from where the operation marks its connections, that is from where its work begins; questions that come by the thousand are not.
 *
 * INTERRUPT_KIND is a signal, `lost` for the connection that was just used, or anything else for what the test does itself: the file
 * INTERRUPT_FILE is made then, and trib stands still until the test has taken it away.
 */
const limit = Number(process.env['INTERRUPT_AFTER'] ?? 0)
const kind = process.env['INTERRUPT_KIND'] ?? ''
const file = process.env['INTERRUPT_FILE'] ?? ''
const MARK = 'slotscope-trib:'
const UNCOUNTED = /\b(COUNTKEYSINSLOT|GETKEYSINSLOT|SETNAME|TYPE|PTTL|MEMORY)\b/
const LONGEST_WAIT_MS = 10_000
const write = Socket.prototype.write as (this: Socket, ...args: unknown[]) => boolean
let isAtWork = false
let sent = 0

function countedWrite(this: Socket, ...args: unknown[]): boolean {
  const written = write.apply(this, args)
  const [text] = args
  if (typeof text !== 'string' || !/^\*\d+\r\n\$/.test(text)) return written
  isAtWork ||= text.includes(MARK)
  if (!isAtWork || UNCOUNTED.test(text.slice(0, 100))) return written
  sent++
  if (sent === limit) interrupt(this)
  return written
}

/** A pipeline is corked: what was sent before has to leave, what comes after must not. */
function interrupt(socket: Socket): void {
  while (socket.writableCorked > 0) socket.uncork()
  writeFileSync(`${file}.struck`, '')
  if (kind === 'SIGINT' || kind === 'SIGKILL') process.kill(process.pid, kind)
  else if (kind === 'lost') socket.destroy(Object.assign(new Error('read ECONNRESET'), { code: 'ECONNRESET' }))
  else standStill()
}

function standStill(): void {
  writeFileSync(file, '')
  const beat = new Int32Array(new SharedArrayBuffer(4))
  for (let waitedMs = 0; existsSync(file) && waitedMs < LONGEST_WAIT_MS; waitedMs += 5) Atomics.wait(beat, 0, 0, 5)
}

Socket.prototype.write = countedWrite as Socket['write']
