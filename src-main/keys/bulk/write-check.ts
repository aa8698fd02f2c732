import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import type { Message } from '../../shared/message.ts'
import { bulkMessages } from '../messages/bulk.ts'
import { fileMessages } from '../messages/file.ts'
import { LENGTH_COMMANDS } from '../values/key-head.ts'
import type { Command, Delivery } from './retrying-sender.ts'
import { leastLength } from './draft.ts'
import { EvictionWatch } from './evictions.ts'
import type { Job } from './job.ts'
import { KeyWriter, WRITE_TOLERANCE_MS, type WriteResult, type Written } from './key-writer.ts'
import type { Origin } from './ledger.ts'
import { WipeWatch } from './wipe-watch.ts'

/* Written keys are read back, because a full node confirms a write and evicts the key later. */

/** When this much is remembered, the keys so far are read back early. */
const MAX_BYTES = 48 * 1024 * 1024
/** About what a remembered key takes beside its names. */
const ENTRY_BYTES = 256
const KEYS_AT_ONCE = 500
/** How many keys of each early reading are read once more at the end. */
const SAMPLE_COUNT = 1000
/** The clocks of two machines don't run at quite the same rate. */
const CLOCK_SLACK_MS = 250

interface Entry {
  readonly origin: Origin
  readonly written: Written
}

/** Lets `write` write keys, and then checks what has become of them and of the target's other keys, also if it fails halfway. */
export async function withCheckedWrites(
  job: Job,
  { replaces, tellsNew = false }: { replaces: boolean; tellsNew?: boolean },
  write: (writer: KeyWriter, check: WriteCheck) => Promise<void>,
): Promise<void> {
  const evictions = await EvictionWatch.begin(job)
  const wipes = await WipeWatch.begin(job)
  const check = new WriteCheck(job, wipes)
  try {
    await write(new KeyWriter(job.writer, replaces, tellsNew || evictions.countsKeys), check)
  } finally {
    await check.finish((share) => (job.checkedShare = share))
    await evictions.end(check.addedCount)
    await wipes.end()
  }
  await job.remarkOnShakenNodes()
}

/** Counts each key that a job writes, and later asks the target for its type, length and expiry. */
export class WriteCheck {
  /** New keys that are still there, as far as is known. */
  addedCount = 0
  readonly #job: Job
  readonly #wipes: WipeWatch
  /** By their names at the target. */
  #unchecked = new Map<Bytes, Entry>()
  readonly #samples = new Map<Bytes, Entry>()
  #uncheckedBytes = 0

  constructor(job: Job, wipes: WipeWatch) {
    this.#job = job
    this.#wipes = wipes
  }

  record(origin: Origin, result: WriteResult): void {
    const { ledger, findings } = this.#job
    const { written, losses = [] } = result
    if (origin.line === undefined) ledger.record(origin.key, origin.node, result)
    else ledger.recordLine(origin.line, origin.key, origin.node, result)
    if (result.kept !== undefined) this.#wipes.noteKept(result.kept)
    if (written === undefined) return
    for (const [finding, count] of losses) findings.add(finding, origin.key, count)
    this.#samples.delete(written.key)
    const replaced = this.#unchecked.get(written.key)?.origin
    if (replaced?.line !== undefined)
      ledger.takeBack(replaced, { outcome: 'skipped', reason: fileMessages.keyRepeated })
    else if (written.isNew) this.addedCount++
    this.#unchecked.set(written.key, { origin, written })
    this.#uncheckedBytes += ENTRY_BYTES + origin.key.length + written.key.length + 8 * written.fieldExpiries.length
  }

  async afterBatch(): Promise<void> {
    await this.#wipes.stopIfSwapped()
    if (this.#uncheckedBytes < MAX_BYTES) return
    const intact = await this.#readBack(this.#takeUnchecked())
    const step = Math.ceil(intact.length / SAMPLE_COUNT)
    for (const entry of intact.filter((_, index) => index % step === 0)) this.#samples.set(entry.written.key, entry)
  }

  /** @param onProgress gets the share that was read, from 0 to 1 */
  async finish(onProgress: (share: number) => void): Promise<void> {
    await this.#readBack(this.#takeUnchecked(), onProgress)
    const intact = await this.#readBack([...this.#samples.values()])
    if (intact.length < this.#samples.size && !this.#job.isHalted())
      this.#job.remark({
        text: bulkMessages.onlySampleRead,
        isGap: true,
      })
  }

  #takeUnchecked(): Entry[] {
    const all = [...this.#unchecked.values()]
    this.#unchecked = new Map()
    this.#uncheckedBytes = 0
    return all
  }

  /** @returns those that are as they should be */
  async #readBack(all: readonly Entry[], onProgress?: (share: number) => void): Promise<Entry[]> {
    const intact: Entry[] = []
    for (let start = 0; start < all.length && !this.#job.isHalted(); start += KEYS_AT_ONCE) {
      onProgress?.(start / all.length)
      const some = all.slice(start, start + KEYS_AT_ONCE)
      const deliveries = await this.#job.writer.deliver(
        some.map(({ written }) => ({ key: written.key, commands: questionsAbout(written) })),
      )
      intact.push(...some.filter((entry, index) => this.#judge(entry, deliveries[index]!)))
    }
    return intact
  }

  #judge({ origin, written }: Entry, delivery: Delivery): boolean {
    const { ledger, findings } = this.#job
    const [type, pttl, length] = delivery.replies.map(replyBytes)
    const fail = (finding: 'lostKeys' | 'alteredKeys', reason: Message): void => {
      findings.add(finding, origin.key)
      ledger.takeBack(origin, { outcome: 'failed', reason })
    }
    const least = leastLength(written, delivery.answeredAtMs + CLOCK_SLACK_MS)
    if (type === 'none' || pttl === '-2' || (length === '0' && type !== 'string' && type !== 'stream')) {
      if (written.isNew && !this.#samples.has(written.key)) this.addedCount--
      const hasExpired =
        (written.expiresAtMs ?? Infinity) <= delivery.answeredAtMs + CLOCK_SLACK_MS ||
        (least === 0 && written.fieldExpiries.length > 0)
      if (hasExpired) return true
      fail('lostKeys', bulkMessages.goneWhenReadBack)
    } else if (type !== undefined && type !== written.type) fail('alteredKeys', bulkMessages.otherType)
    else if (delivery.failure !== undefined) findings.add('uncheckedKeys', origin.key)
    else if (written.length !== undefined && !(least <= Number(length) && Number(length) <= written.length))
      fail('alteredKeys', bulkMessages.otherLength(Number(length), written.length))
    else if (!hasExpiry(written, Number(pttl), delivery)) fail('alteredKeys', bulkMessages.otherExpiry)
    else return true
    return false
  }
}

function questionsAbout({ key, type, length }: Written): Command[] {
  return [['TYPE', key], ['PTTL', key], ...(length === undefined ? [] : [[LENGTH_COMMANDS.get(type)!, key]])]
}

function hasExpiry({ expiresAtMs }: Written, ttlMs: number, { sentAtMs, answeredAtMs }: Delivery): boolean {
  if (expiresAtMs === undefined || ttlMs === -1) return expiresAtMs === undefined && ttlMs === -1
  return (
    sentAtMs + ttlMs - WRITE_TOLERANCE_MS <= expiresAtMs && expiresAtMs <= answeredAtMs + ttlMs + WRITE_TOLERANCE_MS
  )
}
