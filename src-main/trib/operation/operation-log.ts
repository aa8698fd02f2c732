import { appendFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { errorText } from '../../shared/error.ts'
import type { Message } from '../../shared/message.ts'
import { tribMessages } from '../messages/trib.ts'
import type { SentCommands } from '../trib-node.ts'
import { makePrivateFolder } from './data-folder.ts'
import { SentSummary } from './sent-summary.ts'

/** Commands that follow each other faster than this share a line. */
const WRITE_EVERY_MS = 250
const MAX_CHARS = 4_000_000

/**
 * What an operation did and sent, as lines for people. It is written a moment later, so that it holds up no move: what must survive a crash is
 * in the journal.
 */
export class OperationLog {
  private readonly path: string
  private readonly summary = new SentSummary()
  private readonly onFailure: (text: Message) => void
  private timer: NodeJS.Timeout | undefined
  private charCount = 0
  private isFull = false

  /** @param onFailure is told once if the log can't be written; the operation goes on without it */
  constructor(journalFolder: string, operationId: string, onFailure: (text: Message) => void) {
    this.path = pathOf(journalFolder, operationId)
    this.onFailure = onFailure
  }

  note(text: string): void {
    this.write([...this.summary.take(), text])
  }

  sent(node: string, commands: SentCommands): void {
    if (this.isFull || !this.summary.add(node, commands)) return
    this.timer ??= setTimeout(() => this.flush(), WRITE_EVERY_MS)
  }

  close(): void {
    this.flush()
  }

  private flush(): void {
    clearTimeout(this.timer)
    this.timer = undefined
    this.write(this.summary.take())
  }

  private write(lines: readonly string[]): void {
    if (lines.length === 0 || this.isFull) return
    const at = new Date().toISOString()
    const text = lines.map((line) => `${at} ${line}\n`).join('')
    this.charCount += text.length
    this.isFull = this.charCount > MAX_CHARS
    try {
      makePrivateFolder(join(this.path, '..'))
      appendFileSync(this.path, this.isFull ? `${text}${at} This log is full. What follows is not in it.\n` : text, {
        mode: 0o600,
      })
    } catch (error) {
      this.isFull = true
      this.onFailure(tribMessages.logNotWritable(errorText(error)))
    }
  }
}

/** The lines of an operation's log, each with its time in ISO 8601. Empty if there is none, as for operations of earlier releases. */
export function readOperationLog(journalFolder: string, operationId: string): string[] {
  try {
    return readFileSync(pathOf(journalFolder, operationId), 'utf8').split('\n').slice(0, -1)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return []
    throw error
  }
}

function pathOf(journalFolder: string, operationId: string): string {
  return join(journalFolder, 'logs', `${operationId}.log`)
}
