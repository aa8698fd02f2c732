import type { OwnValues } from '../../../keys/mirror/own-values.ts'
import { type Mark, markOfName } from '../../../keys/mirror/seal.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { english, type Message, uniqueMessages } from '../../../shared/message.ts'
import { importMessages } from '../../messages/import.ts'
import { tribMessages } from '../../messages/trib.ts'
import { TribRefusal } from '../../refusal.ts'
import { failureRefusal, type Failures } from './failed-keys.ts'

const ofKey = (key: Bytes): Mark => markOfName(key, 'reported key')
const ofCause = (cause: Message): Mark => markOfName(english(cause), 'reported cause')

/** `--accept-missing-keys` covers only the keys and causes for which the import has stopped before, so that the user has seen them. */
export class AcceptedLosses {
  readonly #marks: OwnValues
  readonly #isWanted: boolean

  constructor(marks: OwnValues, isWanted: boolean) {
    this.#marks = marks
    this.#isWanted = isWanted
  }

  /** @throws TribRefusal unless the user goes on without them */
  refuseFailures(failures: Failures): void {
    const news = new Map(
      [...failures].filter(([key, why]) => !this.#accepts(ofKey(key)) && !this.#accepts(ofCause(why))),
    )
    if (news.size === 0) return
    this.#marks.add([...news.keys()].map(ofKey).concat(uniqueMessages([...new Set(news.values())]).map(ofCause)))
    throw failureRefusal(news)
  }

  /** @throws TribRefusal unless the user goes on without a whole comparison */
  refuseGaps(gaps: readonly Message[]): void {
    this.refuse(gaps, [
      importMessages.notCompared,
      ...gaps.map((gap) => tribMessages.detail(gap)),
      importMessages.fixOrAccept,
    ])
  }

  /** @param causes each the same in every run @throws TribRefusal unless the user goes on in spite of all of them */
  refuse(causes: readonly Message[], lines: readonly Message[]): void {
    const news = causes.map(ofCause).filter((mark) => !this.#accepts(mark))
    if (news.length === 0) return
    this.#marks.add(news)
    throw new TribRefusal('KEYS_MISSING', lines)
  }

  #accepts(mark: Mark): boolean {
    return this.#isWanted && this.#marks.has(mark)
  }
}
