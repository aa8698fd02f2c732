import type { Bytes } from '../../engine/bytes.ts'
import { replyBytes } from '../../engine/resp/reply-value.ts'
import { LENGTH_COMMANDS } from '../values/key-head.ts'
import type { Command, Delivery } from './courier.ts'
import { leastLength } from './draft.ts'
import { EvictionWatch } from './evictions.ts'
import type { Job } from './job.ts'
import { KeyWriter, type WriteResult, type Written } from './key-writer.ts'
import type { Origin } from './ledger.ts'

/** When this much is remembered, the keys so far are read back early. */
const MOST_BYTES = 48 * 1024 * 1024
/** About what a remembered key takes beside its names. */
const ENTRY_BYTES = 256
const KEYS_AT_ONCE = 500
/** A TTL begins when the node runs the command, which is a little after it was sent. */
const EXPIRY_TOLERANCE_MS = 5000
/** The clocks of two machines don't run at quite the same rate. */
const CLOCK_SLACK_MS = 250

/** Lets `write` write keys, and then checks what has become of them and of the target's other keys, also if it fails halfway. */
export async function withCheckedWrites(job: Job, replaces: boolean, write: (writer: KeyWriter, check: WriteCheck) => Promise<void>): Promise<void> {
  const evictions = await EvictionWatch.begin(job)
  const check = new WriteCheck(job)
  try {
    await write(new KeyWriter(job.writer, replaces, evictions.countsKeys), check)
  } finally {
    await check.readBack((share) => (job.checkedShare = share))
    await evictions.end(check.addedCount)
  }
  await job.remarkOnShakenNodes()
}

/** Counts each key that a job writes, and later asks the target for its type, length and expiry. */
export class WriteCheck {
  /** New keys that are still there, as far as is known. */
  addedCount = 0
  readonly #job: Job
  /** By their names at the target. */
  #unchecked = new Map<Bytes, { readonly origin: Origin; readonly written: Written }>()
  #uncheckedBytes = 0

  constructor(job: Job) {
    this.#job = job
  }

  record(origin: Origin, result: WriteResult): void {
    const { ledger, findings } = this.#job
    const { written, losses = [] } = result
    if (origin.line === undefined) ledger.record(origin.key, origin.node, result)
    else ledger.recordLine(origin.line, origin.key, origin.node, result)
    if (written === undefined) return
    for (const [finding, count] of losses) findings.add(finding, origin.key, count)
    const replaced = this.#unchecked.get(written.key)?.origin
    if (replaced?.line !== undefined) ledger.takeBack(replaced, { outcome: 'skipped', reason: 'a later line has the same key' })
    else if (written.isNew) this.addedCount++
    this.#unchecked.set(written.key, { origin, written })
    this.#uncheckedBytes += ENTRY_BYTES + origin.key.length + written.key.length + 8 * written.fieldExpiries.length
  }

  async readBackIfFull(): Promise<void> {
    if (this.#uncheckedBytes >= MOST_BYTES) await this.readBack()
  }

  /** @param onProgress gets the share that was read, from 0 to 1 */
  async readBack(onProgress?: (share: number) => void): Promise<void> {
    const all = [...this.#unchecked.values()]
    this.#unchecked = new Map()
    this.#uncheckedBytes = 0
    for (let start = 0; start < all.length && !this.#job.isHalted(); start += KEYS_AT_ONCE) {
      onProgress?.(start / all.length)
      const some = all.slice(start, start + KEYS_AT_ONCE)
      const deliveries = await this.#job.writer.deliver(some.map(({ written }) => ({ key: written.key, commands: questionsAbout(written) })))
      some.forEach(({ origin, written }, index) => this.#judge(origin, written, deliveries[index]!))
    }
  }

  #judge(origin: Origin, written: Written, delivery: Delivery): void {
    const { ledger, findings } = this.#job
    const [type, pttl, length] = delivery.replies.map(replyBytes)
    const fail = (finding: 'lostKeys' | 'alteredKeys', reason: string): void => {
      findings.add(finding, origin.key)
      ledger.takeBack(origin, { outcome: 'failed', reason })
    }
    const least = leastLength(written, delivery.answeredAtMs + CLOCK_SLACK_MS)
    if (type === 'none' || pttl === '-2' || (length === '0' && type !== 'string' && type !== 'stream')) {
      if (written.isNew) this.addedCount--
      const hasExpired = (written.expiresAtMs ?? Infinity) <= delivery.answeredAtMs + CLOCK_SLACK_MS || (least === 0 && written.fieldExpiries.length > 0)
      if (!hasExpired) fail('lostKeys', 'it was written, but was gone when it was read back')
    } else if (type !== undefined && type !== written.type) fail('alteredKeys', 'it had another type when it was read back')
    else if (delivery.failure !== undefined) findings.add('uncheckedKeys', origin.key)
    else if (written.length !== undefined && !(least <= Number(length) && Number(length) <= written.length)) fail('alteredKeys', `its length was ${Number(length)} instead of ${written.length} when it was read back`)
    else if (!hasExpiry(written, Number(pttl), delivery)) fail('alteredKeys', 'it had another expiry when it was read back')
  }
}

function questionsAbout({ key, type, length }: Written): Command[] {
  return [['TYPE', key], ['PTTL', key], ...(length === undefined ? [] : [[LENGTH_COMMANDS.get(type)!, key]])]
}

function hasExpiry({ expiresAtMs }: Written, ttlMs: number, { sentAtMs, answeredAtMs }: Delivery): boolean {
  if (expiresAtMs === undefined || ttlMs === -1) return expiresAtMs === undefined && ttlMs === -1
  return sentAtMs + ttlMs - EXPIRY_TOLERANCE_MS <= expiresAtMs && expiresAtMs <= answeredAtMs + ttlMs + EXPIRY_TOLERANCE_MS
}
