import { formatAddress, type NodeAddress } from '../shared/address.ts'
import { ConnectFailure, failureOfError } from '../client/connect-failure.ts'
import { withTimeout } from '../shared/timeout.ts'
import { topologyMessages } from './messages.ts'

/** What a server said last, or why it did not. */
export type LatestAnswer<T> =
  { readonly report: T; readonly failure: undefined } | { readonly report: undefined; readonly failure: ConnectFailure }

/** How long a round waits for one server. */
const ANSWER_WITHIN_MS = 700

/**
 * Asks servers the same question again and again, and waits only a while for each. A server that is slow keeps its last answer until the
 * next one is there, or until it is certain that none will come.
 */
export class LatestAnswers<T> {
  readonly #ask: (address: NodeAddress) => Promise<T>
  readonly #answers = new Map<string, LatestAnswer<T>>()
  readonly #pending = new Map<string, Promise<void>>()

  constructor(ask: (address: NodeAddress) => Promise<T>) {
    this.#ask = ask
  }

  async from(address: NodeAddress): Promise<LatestAnswer<T>> {
    const key = formatAddress(address)
    const pending = this.#pending.get(key) ?? this.#begin(key, address)
    await withTimeout(pending, ANSWER_WITHIN_MS)
    return (
      this.#answers.get(key) ?? {
        report: undefined,
        failure: new ConnectFailure('timeout', address, topologyMessages.noAnswer(ANSWER_WITHIN_MS)),
      }
    )
  }

  #begin(key: string, address: NodeAddress): Promise<void> {
    const pending = this.#ask(address)
      .then(
        (report) => this.#answers.set(key, { report, failure: undefined }),
        (error: unknown) => this.#answers.set(key, { report: undefined, failure: failureOfError(error, address) }),
      )
      .then(() => void this.#pending.delete(key))
    this.#pending.set(key, pending)
    return pending
  }
}
