import { closeSync, createReadStream, existsSync, fdatasyncSync, openSync, rmSync, writeFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import type { Bytes } from '../../shared/bytes.ts'
import { importMessages } from '../messages/import.ts'
import { TribRefusal } from '../refusal.ts'

/** Keys that were sent together. */
export interface MovedBatch {
  readonly keys: readonly Bytes[]
  /** False if nobody knows what became of them, because the process or the connection to the target ended first. */
  readonly isSettled: boolean
  /** Of a batch that is not settled: it has none of the cluster's own keys. Files of earlier releases don't tell. */
  readonly isChecked?: true
}

/** What an import's source is known by. */
export interface SourceFacts {
  /** Empty if this user may not ask. */
  readonly runId: string
  readonly keyCount: number
}

/**
 * Remembers which keys an import has brought into a cluster, as JSON lines in a file beside its journal. Without it, a rollback could not
 * tell them from the cluster's own keys. Keys are on disk before they are sent; those that did not go are noted afterwards.
 */
export class MovedKeys {
  private readonly fd: number
  /** Of the last batch. */
  private ownKeys: readonly Bytes[] | undefined

  private constructor(fd: number) {
    this.fd = fd
  }

  /** Opens a new file, or an existing one to continue it. */
  static open(path: string): MovedKeys {
    const fd = openSync(path, 'a', 0o600)
    // A line cut short by a crash must not swallow the next one.
    writeFileSync(fd, '\n')
    return new MovedKeys(fd)
  }

  /**
   * For an operation that is about to start: its saved plan may have been started before.
   * @throws TribRefusal if that earlier run has not ended
   */
  static refuseBegun(path: string): void {
    if (existsSync(path)) throw new TribRefusal('BAD_PLAN', [importMessages.startedBefore(path)])
  }

  /** Call it before the first keys are sent. */
  began({ runId, keyCount }: SourceFacts): void {
    this.append(['source', base64(runId), base64(String(keyCount))])
  }

  /** @param ownKeys those of them that the cluster has already, and that are not to be overwritten */
  sent(keys: readonly Bytes[], ownKeys?: readonly Bytes[]): void {
    this.ownKeys = ownKeys
    this.appendSent(keys)
    fdatasyncSync(this.fd)
  }

  /** @param unheardOf keys that may or may not have arrived */
  settled(keysThatStayed: readonly Bytes[], unheardOf: readonly Bytes[]): void {
    this.append(['stayed', ...keysThatStayed.map(base64), ...unheardOf.map(base64)])
    // A batch of their own, with no "stayed" line after it, marks them as not settled.
    if (unheardOf.length > 0) this.appendSent(unheardOf)
  }

  close(): void {
    closeSync(this.fd)
  }

  private appendSent(keys: readonly Bytes[]): void {
    if (this.ownKeys !== undefined) this.append(['own', ...this.ownKeys.map(base64)])
    this.append(['sent', ...keys.map(base64)])
  }

  private append(line: readonly string[]): void {
    writeFileSync(this.fd, `${JSON.stringify(line)}\n`)
  }
}

/** Call this once nothing can be rolled back any more. */
export function removeMovedKeys(path: string): void {
  rmSync(path, { force: true })
}

/** The batches of a file in order, without the keys that stayed. None if there is no file. */
export async function* readMovedKeys(path: string): AsyncGenerator<MovedBatch> {
  if (!existsSync(path)) return
  let sent: SentKeys | undefined
  let ownKeys: ReadonlySet<Bytes> | undefined
  for await (const line of createInterface({ input: createReadStream(path, 'utf8') })) {
    const [word, ...keys] = wordsOf(line)
    if (word === 'stayed' && sent !== undefined) {
      const stayed = new Set(keys)
      yield { keys: sent.keys.filter((key) => !stayed.has(key)), isSettled: true }
      sent = undefined
    } else if (word === 'sent') {
      if (sent !== undefined) yield unsettled(sent)
      sent = { keys, ownKeys }
    }
    ownKeys = word === 'own' ? new Set(keys) : undefined
  }
  if (sent !== undefined) yield unsettled(sent)
}

/** Undefined before the import has begun, and for files of earlier releases. */
export async function readSourceAtStart(path: string): Promise<SourceFacts | undefined> {
  const input = createReadStream(path, 'utf8')
  try {
    for await (const line of createInterface({ input })) {
      const [word, runId = '', keyCount] = wordsOf(line)
      if (word === 'source') return { runId, keyCount: Number(keyCount) }
    }
    return undefined
  } finally {
    input.destroy()
  }
}

interface SentKeys {
  readonly keys: readonly Bytes[]
  readonly ownKeys: ReadonlySet<Bytes> | undefined
}

function unsettled({ keys, ownKeys }: SentKeys): MovedBatch {
  return ownKeys === undefined
    ? { keys, isSettled: false }
    : { keys: keys.filter((key) => !ownKeys.has(key)), isSettled: false, isChecked: true }
}

/**
 * Ignores a line that was cut short. If it was a "sent" line, its keys were never sent. If it was a "stayed" line, its batch counts as not
 * settled.
 */
function wordsOf(line: string): string[] {
  try {
    const [word = '', ...keys] = JSON.parse(line) as string[]
    return [word, ...keys.map((key) => Buffer.from(key, 'base64').toString('latin1'))]
  } catch {
    return []
  }
}

const base64 = (bytes: Bytes): string => Buffer.from(bytes, 'latin1').toString('base64')
