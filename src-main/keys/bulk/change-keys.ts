import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import { bulkMessages } from '../messages/bulk.ts'
import type { KeyFilter, WalkProgress } from '../walk/walk-data.ts'
import { type Command, type Delivery, undone } from './retrying-sender.ts'
import type { Job } from './job.ts'
import { isServerError } from './replies.ts'
import type { Result } from './trouble.ts'
import { WipeWatch } from './wipe-watch.ts'

/** Looks and acts in one step, for a client may replace a key after the scan has seen its type and expiry. ARGV: type, expiry, command, its argument. */
const IF_IT_MATCHES = `local ttl = redis.call('PTTL', KEYS[1])
if ttl == -2 then return 0 end
if ARGV[1] ~= '' and redis.call('TYPE', KEYS[1]).ok ~= ARGV[1] then return -1 end
if ARGV[2] ~= '' and ((ARGV[2] == 'never') ~= (ttl == -1) or ttl > (tonumber(ARGV[2]) or math.huge) * 1000) then return -1 end
return redis.call(ARGV[3], KEYS[1], unpack(ARGV, 4))`
const NO_SCRIPTS = /^(?:NOPERM|ERR unknown command).*\beval\b/i
const NO_UNLINK =
  /^(?:NOPERM|ERR unknown command).*\bunlink\b|^ERR.*Unknown \w+ command called from|^ERR.*can't run this command|^ERR.*ACL failure in script.*\bunlink\b/i

export async function deleteKeys(job: Job, filter: KeyFilter): Promise<void> {
  const wipes = await WipeWatch.begin(job)
  const scanned = await changeAll(job, filter, ['UNLINK'], wipes)
  if (job.isHalted()) return
  // A failover before the last scan is no harm, as that scan sees what came back.
  if (job.isFlawless) await job.reader.primaryCheck.meetPrimaries()
  const checked = await job.check(filter, scanned)
  await wipes.stopIfSwapped()
  job.remarkOnMoves(checked)
  if (checked.shards.some(({ foundCount }) => foundCount > 0))
    job.remark({ text: bulkMessages.stillMatching, isGap: true })
  if (job.isFlawless) await job.remarkOnShakenNodes(job.reader)
}

/** @param seconds undefined removes the expiry */
export async function expireKeys(job: Job, filter: KeyFilter, seconds: number | undefined): Promise<void> {
  const wipes = await WipeWatch.begin(job)
  const scanned = await changeAll(job, filter, seconds === undefined ? ['PERSIST'] : ['EXPIRE', String(seconds)], wipes)
  job.remarkOnMoves(scanned)
  const expiry = expiryIfUnchanged(filter, seconds)
  if (expiry !== undefined && job.isFlawless)
    await job.check({ ...filter, expiry }, scanned, (key) => job.findings.add('unchangedExpiries', key))
  await wipes.stopIfSwapped()
  await job.remarkOnShakenNodes()
}

/** What a key that the job has missed looks like. @returns undefined if it looks like one that is done */
function expiryIfUnchanged({ expiry }: KeyFilter, seconds: number | undefined): KeyFilter['expiry'] {
  if (seconds === undefined) return expiry === 'never' ? undefined : (expiry ?? 'some')
  return expiry === undefined || expiry === 'never' ? 'never' : undefined
}

function changeAll(job: Job, filter: KeyFilter, words: Command, wipes: WipeWatch): Promise<WalkProgress> {
  const change = new Change(job, filter, words)
  return job.scan(filter, async (keys) => {
    await wipes.stopIfSwapped()
    if (!job.isHalted()) await change.apply(keys)
  })
}

/** One command for each key. A key that comes again gets it again, since a replica that took over may have missed the first. */
class Change {
  readonly #job: Job
  readonly #filter: KeyFilter
  #words: Command
  #usesScript: boolean

  constructor(job: Job, filter: KeyFilter, words: Command) {
    this.#job = job
    this.#filter = filter
    this.#words = words
    this.#usesScript = filter.type !== undefined || filter.expiry !== undefined
  }

  async apply(keys: readonly Bytes[]): Promise<void> {
    const { writer, ledger } = this.#job
    const [usedScript, usedUnlink] = [this.#usesScript, this.#words[0] === 'UNLINK']
    const deliveries = await writer.deliver(keys.map((key) => ({ key, commands: [this.#commandFor(key)] })))
    const again = keys.filter((key, index) => {
      const delivery = deliveries[index]!
      if (usedScript && isServerError(delivery.failure, NO_SCRIPTS)) this.#doWithoutScript()
      else if (usedUnlink && isServerError(delivery.failure, NO_UNLINK)) this.#words = ['DEL']
      else return void ledger.record(key, writer.labelOf(delivery.at), this.#resultOf(delivery))
      return true
    })
    if (again.length > 0 && !this.#job.isHalted()) await this.apply(again)
  }

  #commandFor(key: Bytes): Command {
    const { type = '', expiry = '' } = this.#filter
    return this.#usesScript
      ? ['EVAL', IF_IT_MATCHES, '1', key, type, String(expiry), ...this.#words]
      : [this.#words[0]!, key, ...this.#words.slice(1)]
  }

  #doWithoutScript(): void {
    this.#usesScript = false
    this.#job.remark({
      text: bulkMessages.checkedWithoutScript,
      isGap: false,
    })
  }

  #resultOf(delivery: Delivery): Result {
    const answer = replyBytes(delivery.replies[0])
    if (answer === '1') return { outcome: 'done' }
    if (answer === '0')
      return this.#words[0] === 'PERSIST' ? undone(delivery, bulkMessages.noExpiry) : { outcome: 'gone' }
    if (answer === '-1') return undone(delivery, bulkMessages.noLongerMatches)
    return undone({ ...delivery, failure: delivery.failure ?? bulkMessages.badReply })
  }
}
