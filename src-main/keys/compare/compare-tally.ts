import { formatCount } from '../../shared/format.ts'
import { joinMessages, type Message, uniqueMessages } from '../../shared/message.ts'
import { compareMessages } from '../messages/compare.ts'
import type { CompareChoices, Difference, DifferenceKind, Verdict } from './compare-data.ts'

/** The comparison waits for it, so a slow reader doesn't fill the memory. */
export type DifferenceSink = (differences: readonly Difference[]) => void | Promise<void>

const DIFFERING: readonly DifferenceKind[] = ['missing', 'extra', 'type', 'value', 'expiry', 'count']

/** What a comparison has found so far. */
export class CompareTally {
  equalKeyCount = 0
  equalLibraryCount = 0
  openCount = 0
  readonly counts = { missing: 0, extra: 0, type: 0, value: 0, expiry: 0, count: 0, changing: 0, unchecked: 0 }
  readonly gaps: Message[] = []
  readonly remarks: Message[] = []
  readonly #sink: DifferenceSink
  #unsent: Difference[] = []

  constructor(sink: DifferenceSink) {
    this.#sink = sink
  }

  get verdict(): Verdict {
    if (DIFFERING.some((kind) => this.counts[kind] > 0)) return 'different'
    if (this.counts.unchecked > 0 || this.gaps.length > 0) return 'incomplete'
    return this.counts.changing > 0 ? 'unsettled' : 'equal'
  }

  add(difference: Difference): void {
    this.counts[difference.kind]++
    this.#unsent.push(difference)
  }

  addGaps(gaps: readonly Message[]): void {
    this.gaps.splice(0, Infinity, ...uniqueMessages([...this.gaps, ...gaps]))
  }

  async flush(): Promise<void> {
    const differences = this.#unsent
    this.#unsent = []
    if (differences.length > 0) await this.#sink(differences)
  }

  summary({ countsOnly, oneIn, pattern }: CompareChoices): Message {
    const { missing, extra, type, value, expiry, count, changing, unchecked } = this.counts
    const [keys, libraries] = [formatCount(this.equalKeyCount), this.equalLibraryCount]
    const headlines: Record<Verdict, Message> = {
      equal: countsOnly ? compareMessages.countsEqual : oneIn > 1 ? compareMessages.sampleEqual : compareMessages.equal,
      unsettled: compareMessages.unsettled,
      incomplete: compareMessages.incomplete,
      different: compareMessages.different(
        formatCount(missing),
        formatCount(extra),
        formatCount(type + value + expiry + count),
      ),
    }
    const parts = [
      headlines[this.verdict],
      countsOnly ? compareMessages.keysCounted(keys) : compareMessages.keysEqual(keys),
      libraries > 0 && compareMessages.librariesEqual(libraries),
      changing > 0 && compareMessages.changingCount(formatCount(changing)),
      unchecked > 0 && compareMessages.uncheckedCount(formatCount(unchecked)),
      oneIn > 1 && compareMessages.onlySample(formatCount(oneIn)),
      pattern !== '' && compareMessages.onlyPattern(pattern),
    ]
    return joinMessages(parts.filter((part) => part !== false))
  }
}
