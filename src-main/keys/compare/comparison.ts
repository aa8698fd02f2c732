import { AppError } from '../../shared/error.ts'
import { formatCount } from '../../shared/format.ts'
import type { Message } from '../../shared/message.ts'
import { sharedMessages } from '../../shared/messages.ts'
import { compareMessages } from '../messages/compare.ts'
import type { CompareChoices, CompareReport } from './compare-data.ts'
import { CompareTally, type DifferenceSink } from './compare-tally.ts'
import { FileComparison } from './file-comparison.ts'
import { compareLibraries, liveLibraries, type ReadLibraries } from './libraries.ts'
import { LiveDatabases } from './live-databases.ts'
import { STREAK } from './rounds.ts'
import type { RunContext } from './run-context.ts'
import { refuseSameServers } from './same-servers.ts'
import { isLive, type LiveSide, type Pair, type Side, type StoredSide } from './sides.ts'
import { compareDatabases } from './two-deployments.ts'

/** Compares two deployments, or one with a file. It only reads. Its report can be read at any time. */
export class Comparison {
  readonly #sides: Pair<Side>
  readonly #context: RunContext
  readonly #stopped = new AbortController()
  readonly #opened: LiveDatabases[] = []
  /** If either side names a database, the other's is 0 unless named too. */
  readonly #dbs: Pair<number> | undefined
  #state: CompareReport['state'] = 'running'
  #failure: Message | undefined
  #doneShare = 0

  constructor(sides: Pair<Side>, choices: CompareChoices, sink: DifferenceSink) {
    this.#sides = sides
    this.#context = { choices, tally: new CompareTally(sink), signal: this.#stopped.signal }
    this.#dbs = (sides[0].db ?? sides[1].db) === undefined ? undefined : [sides[0].db ?? 0, sides[1].db ?? 0]
  }

  get report(): CompareReport {
    const { choices, tally } = this.#context
    const { equalKeyCount, equalLibraryCount, openCount, counts, gaps, remarks } = tally
    const hasVerdict = this.#state === 'done' || this.#state === 'stopped'
    return {
      source: this.#sides[0].name,
      target: this.#sides[1].name,
      choices,
      state: this.#state,
      doneShare: this.#doneShare,
      verdict: hasVerdict ? tally.verdict : undefined,
      summary: hasVerdict ? tally.summary(choices) : this.#failure,
      ...{ equalKeyCount, equalLibraryCount, openCount, counts: { ...counts }, gaps: [...gaps], remarks: [...remarks] },
    }
  }

  /** The report tells how it has ended. Rejects only for an unexpected error. */
  async run(): Promise<void> {
    try {
      await this.#compare()
      await Promise.all(this.#opened.map((live) => live.noteReplacedPrimaries()))
      this.#noteEmptyChoice()
      await this.#context.tally.flush()
      this.#end('done')
    } catch (error) {
      if (error === this.#stopped.signal.reason) return
      this.#failure = error instanceof AppError ? error.text : sharedMessages.internal
      this.#end('failed')
      if (!(error instanceof AppError)) throw error
    } finally {
      for (const live of this.#opened) live.close()
    }
  }

  /** The report says so at once, although a scan may still be resting for some seconds. */
  stop(): void {
    if (this.#state !== 'running') return
    this.#context.tally.addGaps([compareMessages.stopped])
    this.#end('stopped')
  }

  #end(state: CompareReport['state']): void {
    if (this.#state !== 'running') return
    this.#state = state
    if (state === 'done') this.#doneShare = 1
    this.#stopped.abort()
  }

  #compare(): Promise<void> {
    const [source, target] = this.#sides
    if (isLive(source)) return isLive(target) ? this.#deployments([source, target]) : this.#withFile(target, source)
    if (isLive(target)) return this.#withFile(source, target)
    throw new AppError(compareMessages.twoFiles)
  }

  async #deployments(sides: Pair<LiveSide>): Promise<void> {
    await refuseSameServers(sides, this.#context)
    const [source, target] = [await this.#open(sides[0]), await this.#open(sides[1])]
    const all = [...new Set([...source.used, ...target.used])].sort((a, b) => a - b)
    const pairs = this.#dbs === undefined ? all.map((db) => [db, db] as const) : [this.#dbs]
    for (const [at, [db, targetDb]] of pairs.entries()) {
      const onProgress = (share: number): void => this.#noteProgress((at + share) / pairs.length)
      await compareDatabases(db, [source.keysIn(db), target.keysIn(targetDb)], onProgress, this.#context)
    }
    await this.#libraries([this.#librariesOf(sides[0]), this.#librariesOf(sides[1])], STREAK)
  }

  async #withFile(file: StoredSide, side: LiveSide): Promise<void> {
    const { tally, signal } = this.#context
    const stored = await file.open(signal)
    tally.addGaps(stored.gaps)
    tally.remarks.push(...stored.remarks)
    const isFileSource = file === this.#sides[0]
    const dbs = this.#dbs && ([file.db ?? 0, side.db ?? 0] as const)
    const keys = new FileComparison({ stored, live: await this.#open(side), isFileSource, dbs }, this.#context)
    await keys.run((share) => this.#noteProgress(share))
    this.#noteLeftOut(file, [...keys.filled])
    if (keys.expiredCount > 0)
      tally.remarks.push(compareMessages.expiredInFile(file.name, formatCount(keys.expiredCount)))
    const ofFile: ReadLibraries = async () => new Map([[file.name, stored.libraries]])
    await this.#libraries(isFileSource ? [ofFile, this.#librariesOf(side)] : [this.#librariesOf(side), ofFile], 1)
  }

  async #open(side: LiveSide): Promise<LiveDatabases> {
    const live = await LiveDatabases.of(side, this.#dbs === undefined, this.#context)
    this.#opened.push(live)
    this.#noteLeftOut(side, live.filled)
    return live
  }

  #noteLeftOut({ name, db = 0 }: Side, filled: readonly number[]): void {
    const others = this.#dbs === undefined ? [] : filled.filter((each) => each !== db)
    if (others.length > 0) this.#context.tally.remarks.push(compareMessages.otherDatabases(name, db, others.join(', ')))
  }

  #noteEmptyChoice(): void {
    const { choices, tally } = this.#context
    const isChoice = choices.oneIn > 1 || choices.pattern !== ''
    if (isChoice && tally.equalKeyCount === 0 && tally.verdict === 'equal') tally.addGaps([compareMessages.noneChosen])
  }

  #librariesOf({ name, cluster }: LiveSide): ReadLibraries {
    return () => liveLibraries(name, cluster.in({ ...cluster.keyspace, db: 0 }), this.#context)
  }

  async #libraries(sides: Pair<ReadLibraries>, readingCount: number): Promise<void> {
    const { withFunctions, countsOnly } = this.#context.choices
    if (withFunctions && !countsOnly) await compareLibraries(sides, readingCount, this.#context)
  }

  /** A scan that begins anew doesn't set the bar back. */
  #noteProgress(share: number): void {
    this.#doneShare = Math.max(this.#doneShare, Math.min(0.99, share))
  }
}
