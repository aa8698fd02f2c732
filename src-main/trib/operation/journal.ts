import { closeSync, fdatasyncSync, openSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import { errorText } from '../../shared/error.ts'
import { isCoded, plainMessage, english } from '../../shared/message.ts'
import { syncFolder } from '../../shared/system/sync-folder.ts'
import { tribMessages } from '../messages/trib.ts'
import type { OperationKind, OperationPlan } from '../plan/operation-plan.ts'
import type { MoveSettings } from '../mover/move-settings.ts'
import { TribRefusal } from '../refusal.ts'
import { makePrivateFolder, type JournalPlace } from './data-folder.ts'
import { readJournalText, type JournalHeader, type JournalRecord, type JournalState } from './journal-record.ts'

/** An operation's append-only file of JSON lines. Each line is on disk before `append` returns. */
export class Journal {
  readonly operationId: string
  readonly path: string
  private readonly fd: number

  private constructor(operationId: string, path: string, fd: number) {
    this.operationId = operationId
    this.path = path
    this.fd = fd
  }

  /** Starts the journal of a new operation. The file's name is on disk, too, when this returns. */
  static create(
    folder: string,
    operationId: string,
    plan: OperationPlan,
    settings: MoveSettings,
    { command, startedBy }: Pick<JournalHeader, 'command' | 'startedBy'> = {},
  ): Journal {
    makePrivateFolder(folder)
    const path = journalPath(folder, operationId)
    const journal = new Journal(operationId, path, openSync(path, 'wx', 0o600))
    journal.append({
      record: 'operation',
      operationId,
      startedAt: new Date().toISOString(),
      pid: process.pid,
      plan,
      settings,
      command,
      startedBy,
      isInPlace: true,
    })
    syncFolder(folder)
    return journal
  }

  /**
   * Opens a journal to continue it.
   * @throws TribRefusal NO_JOURNAL
   */
  static reopen(folder: string, operationId: string): { readonly journal: Journal; readonly state: JournalState } {
    const path = journalPath(folder, operationId)
    const state = findJournal(folder, operationId)
    const fd = openSync(path, 'a')
    // A line cut short by the crash must not swallow the next one.
    writeFileSync(fd, '\n')
    return { journal: new Journal(operationId, path, fd), state }
  }

  append(record: JournalHeader | JournalRecord): void {
    const dated = record.record === 'end' ? { ...record, at: new Date().toISOString() } : record
    writeFileSync(this.fd, `${JSON.stringify(dated)}\n`)
    // One comes for each slot, and nothing is done on the strength of it.
    if (record.record !== 'opened') fdatasyncSync(this.fd)
  }

  close(): void {
    closeSync(this.fd)
  }
}

/** @throws TribRefusal NO_JOURNAL */
export function findJournal(folder: string, operationId: string): JournalState {
  const state = readJournal(journalPath(folder, operationId))
  if (state === undefined) throw new TribRefusal('NO_JOURNAL', [tribMessages.noJournal(operationId, folder)])
  return state
}

/**
 * The folder that holds an operation's journal: the current one, or the former one for what an earlier release left there. Journals that
 * newer releases wrote to the former folder belong to another data folder.
 */
export function folderOfJournal({ journalFolder, formerJournalFolder }: JournalPlace, operationId: string): string {
  const isLeft =
    formerJournalFolder !== undefined &&
    readJournal(journalPath(journalFolder, operationId)) === undefined &&
    isOfEarlierRelease(readJournal(journalPath(formerJournalFolder, operationId)))
  return isLeft ? formerJournalFolder : journalFolder
}

/** All journals whose operations can be continued by name, oldest first, whatever became of them. */
export function listAllJournals({ journalFolder, formerJournalFolder }: JournalPlace): JournalState[] {
  const former = formerJournalFolder === undefined ? [] : listJournals(formerJournalFolder).filter(isOfEarlierRelease)
  return [...former, ...listJournals(journalFolder)].sort(byStart)
}

function isOfEarlierRelease(state: JournalState | undefined): boolean {
  return state !== undefined && state.header.isInPlace === undefined
}

function byStart(a: JournalState, b: JournalState): number {
  return a.header.startedAt < b.header.startedAt ? -1 : 1
}

/** The journals in a folder, oldest first, whatever became of their operations. */
export function listJournals(folder: string): JournalState[] {
  let names: string[]
  try {
    names = readdirSync(folder)
  } catch {
    return []
  }
  const states = names.filter((name) => name.endsWith('.jsonl')).map((name) => readJournal(join(folder, name)))
  return states.filter((state) => state !== undefined).sort(byStart)
}

function readJournal(path: string): JournalState | undefined {
  try {
    return readJournalText(readFileSync(path, 'utf8'))
  } catch {
    return undefined
  }
}

function journalPath(folder: string, operationId: string): string {
  if (!/^[\w-]+$/.test(operationId)) throw new TribRefusal('NO_JOURNAL', [tribMessages.badOperationId(operationId)])
  return join(folder, `${operationId}.jsonl`)
}

/** An id that says what is done and when it began, and that differs from all others. */
export function newOperationId(kind: OperationKind): string {
  const stamp = new Date().toISOString().replace(/[-:]/g, '').replace('T', '-').slice(0, 15)
  return `${kind}-${stamp}-${randomBytes(2).toString('hex')}`
}

export function failedRecord(step: number, failure: unknown): JournalRecord {
  const text = errorText(failure)
  const isStopped = failure instanceof TribRefusal && failure.code === 'CANCELLED'
  return {
    record: 'failed',
    step,
    message: english(text),
    ...(isCoded(text) && { text: plainMessage(text) }),
    isStopped,
  }
}
