import { once } from 'node:events'
import {
  closeSync,
  createReadStream,
  existsSync,
  fdatasyncSync,
  openSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { dirname } from 'node:path'
import { createInterface } from 'node:readline'
import { crc32 } from 'node:zlib'
import type { Bytes } from '../../../shared/bytes.ts'
import { FOOTER_BYTES } from '../../../engine/replication/rdb/payload-facts.ts'
import { makePrivateFolder } from '../../operation/data-folder.ts'
import type { OldSetting } from './source-lock.ts'

/** What this import has left in the cluster under one key. */
export interface LeftCopy {
  readonly seal: string
  /** It has an expiry time. */
  readonly expires: boolean
}

type Line =
  | readonly ['sent' | 'gone', ...keys: string[]]
  | readonly ['copied', ...keysAndMarks: string[]]
  | readonly ['sums', ...checksumsOfLastSent: number[]]
  | readonly ['lock', OldSetting]
  | readonly ['library', mark: string]
  | readonly ['source', history: string]
  | readonly ['open']
  | readonly ['switched']
  | readonly ['emptied', boolean]

const LINE_KEYS = 1000
/** The file is written anew when it has this many entries more than keys. */
const SPARE_ENTRIES = 1_000_000

/**
 * Remembers which keys a live import has left in the cluster, each with its seal, and what it has changed at the source. In memory, and as
 * JSON lines in a file beside the journal, so that another process can go on or take it back. A key is in the file before its copy is sent.
 * Lines are not synced one by one: they outlive a killed process, and if the machine fails, keys that are not in the file count as the
 * cluster's own.
 */
export class CopyRecord {
  readonly path: string
  /** Keys that were sent, and of which nobody knows whether they have arrived. */
  readonly unsure = new Set<Bytes>()
  /** The function libraries that this import has loaded, each as its name and a digest of its code. */
  readonly libraries = new Set<string>()
  /** Settings of the source as they were, in the order in which they were changed. */
  oldSettings: OldSetting[] = []
  /** Everything is in the cluster, and the source takes no more writes. */
  isSwitched = false
  /** The import has stopped because the source had lost most of its keys. Whoever resumes it has read that. */
  hasReportedEmptied = false
  /** Names the process that the copies were last compared with. */
  sourceHistory: string | undefined
  /** This process has found its source restarted, emptied or replaced. */
  hasNewSource = false
  private readonly copies = new Map<Bytes, string>()
  /** Of the payloads that were sent for the unsure keys. Records of earlier releases have none. */
  private readonly checksums = new Map<Bytes, number>()
  private lastSent: readonly Bytes[] = []
  private expiringCount = 0
  private entryCount = 0
  private fd = -1

  private constructor(path: string) {
    this.path = path
  }

  /** Opens a new record, or that of an earlier process. */
  static async open(path: string): Promise<CopyRecord> {
    const record = new CopyRecord(path)
    if (existsSync(path)) await readLines(path, (line) => record.read(line))
    makePrivateFolder(dirname(path))
    record.rewrite()
    return record
  }

  /** Gives up the keys that a later import has sent. That found this one's copies gone, and may have brought the same values. */
  async leaveKeysOf(laterPath: string): Promise<void> {
    const later = new CopyRecord(laterPath)
    if (existsSync(laterPath)) await readLines(laterPath, (line) => later.read(line))
    this.gone([...later.keys(), ...later.unsure].filter((key) => this.copies.has(key) || this.unsure.has(key)))
  }

  get(key: Bytes): LeftCopy | undefined {
    const mark = this.copies.get(key)
    return mark === undefined ? undefined : { seal: mark.slice(1), expires: mark.startsWith('-') }
  }

  keys(): IterableIterator<Bytes> {
    return this.copies.keys()
  }

  get keyCount(): number {
    return this.copies.size
  }

  /** Keys without an expiry time. Unlike the others, they can be counted at a server, too. */
  get lastingCount(): number {
    return this.copies.size - this.expiringCount
  }

  sent(keys: readonly Bytes[], dumps: readonly Bytes[] = []): void {
    for (const key of keys) this.unsure.add(key)
    for (const [i, dump] of dumps.entries()) this.checksums.set(keys[i]!, checksumOf(dump))
    this.appendSent(keys)
  }

  /** Whether this is what was sent for an unsure key. A server may dump the same value in another way; then nobody knows. */
  wasSent(key: Bytes, dump: Bytes): boolean {
    return this.checksums.get(key) === checksumOf(dump)
  }

  copied(copies: readonly (LeftCopy & { readonly key: Bytes })[]): void {
    for (const { key, seal, expires } of copies) this.set(key, `${expires ? '-' : '+'}${seal}`)
    this.append(['copied', ...copies.flatMap(({ key }) => [base64(key), this.copies.get(key)!])], copies.length)
    if (this.entryCount > 2 * this.copies.size + SPARE_ENTRIES) this.rewrite()
  }

  /** Nothing of this import is left under these keys. */
  gone(keys: readonly Bytes[]): void {
    for (const key of keys) this.set(key, undefined)
    this.append(['gone', ...keys.map(base64)], keys.length)
  }

  loading(libraryMark: string): void {
    this.libraries.add(libraryMark)
    this.append(['library', libraryMark])
  }

  follows(history: string): void {
    this.hasNewSource ||= this.sourceHistory !== undefined
    this.sourceHistory = history
    this.append(['source', history])
  }

  /** On disk when this returns, which must be before the setting is changed. */
  locking(setting: OldSetting): void {
    this.oldSettings.push(setting)
    this.appendSafely(['lock', setting])
  }

  opened(): void {
    this.oldSettings = []
    this.isSwitched = false
    this.appendSafely(['open'])
  }

  switched(): void {
    this.isSwitched = true
    this.appendSafely(['switched'])
  }

  reportedEmptied(isReported: boolean): void {
    this.hasReportedEmptied = isReported
    this.appendSafely(['emptied', isReported])
  }

  close(): void {
    closeSync(this.fd)
  }

  private set(key: Bytes, mark: string | undefined): void {
    this.unsure.delete(key)
    this.checksums.delete(key)
    if (this.copies.get(key)?.startsWith('-') === true) this.expiringCount--
    if (mark === undefined) this.copies.delete(key)
    else this.copies.set(key, mark)
    if (mark?.startsWith('-') === true) this.expiringCount++
  }

  /** Ignores a line that was cut short. */
  private read(text: string): void {
    let line: Line
    try {
      line = JSON.parse(text) as Line
    } catch {
      return
    }
    if (line[0] === 'lock') this.oldSettings.push(line[1])
    else if (line[0] === 'library') this.libraries.add(line[1])
    else if (line[0] === 'source') this.sourceHistory = line[1]
    else if (line[0] === 'open') [this.oldSettings, this.isSwitched] = [[], false]
    else if (line[0] === 'switched') this.isSwitched = true
    else if (line[0] === 'emptied') this.hasReportedEmptied = line[1]
    else if (line[0] === 'sums')
      for (const [i, key] of this.lastSent.entries()) this.checksums.set(key, line[i + 1] as number)
    else this.readKeys(line[0], line.slice(1) as string[])
  }

  private readKeys(word: 'sent' | 'gone' | 'copied', parts: readonly string[]): void {
    const step = word === 'copied' ? 2 : 1
    const sent: Bytes[] = []
    for (let at = 0; at < parts.length; at += step) {
      const key = Buffer.from(parts[at]!, 'base64').toString('latin1')
      if (word === 'sent') sent.push(key)
      else this.set(key, word === 'copied' ? parts[at + 1] : undefined)
    }
    for (const key of sent) this.unsure.add(key)
    this.lastSent = sent
  }

  /** Writes what is true now into a new file, which then takes the old one's place. */
  private rewrite(): void {
    const [path, former] = [`${this.path}.new`, this.fd]
    this.fd = openSync(path, 'w', 0o600)
    this.entryCount = 0
    for (const setting of this.oldSettings) this.append(['lock', setting])
    for (const mark of this.libraries) this.append(['library', mark])
    if (this.sourceHistory !== undefined) this.append(['source', this.sourceHistory])
    if (this.isSwitched) this.append(['switched'])
    if (this.hasReportedEmptied) this.append(['emptied', true])
    const parts: string[] = []
    for (const [key, mark] of this.copies) {
      parts.push(base64(key), mark)
      if (parts.length >= 2 * LINE_KEYS) this.append(['copied', ...parts.splice(0)], LINE_KEYS)
    }
    this.append(['copied', ...parts], parts.length / 2)
    this.appendSent([...this.unsure])
    fdatasyncSync(this.fd)
    renameSync(path, this.path)
    if (former !== -1) closeSync(former)
  }

  private appendSent(keys: readonly Bytes[]): void {
    this.append(['sent', ...keys.map(base64)], keys.length)
    if (this.checksums.size > 0) this.append(['sums', ...keys.map((key) => this.checksums.get(key) ?? -1)], 0)
  }

  private append(line: Line, entryCount = 1): void {
    if (line.length === 1 && entryCount === 0) return
    this.entryCount += entryCount
    writeFileSync(this.fd, `${JSON.stringify(line)}\n`)
  }

  private appendSafely(line: Line): void {
    this.append(line)
    fdatasyncSync(this.fd)
  }
}

/** Call this once the import has been taken back. */
export function removeCopyRecord(path: string): void {
  rmSync(path, { force: true })
}

/** Without the footer, in which servers of different versions differ. */
const checksumOf = (dump: Bytes): number => crc32(Buffer.from(dump.slice(0, -FOOTER_BYTES), 'latin1'))

const base64 = (bytes: Bytes): string => Buffer.from(bytes, 'latin1').toString('base64')

/** A stream closes its file some time after its end. That is waited for, because Windows can't replace or remove a file that is open. */
async function readLines(path: string, onLine: (line: string) => void): Promise<void> {
  const input = createReadStream(path, 'utf8')
  try {
    for await (const line of createInterface({ input })) onLine(line)
  } finally {
    if (!input.closed) await once(input.destroy(), 'close')
  }
}
