import type { AuthenticationType } from 'ssh2'

/** The login methods we can use. */
export type LoginWay = 'publickey' | 'agent' | 'password' | 'keyboard-interactive'

/**
 * Picks the login method to try next, out of those the server allows now. After an accepted step of a two-step login, methods that
 * were refused earlier are tried again. ssh2 alone would try each method once, in its own order.
 */
export class LoginOrder {
  readonly #ways: readonly LoginWay[]
  readonly #accepted = new Set<LoginWay>()
  #untried: readonly LoginWay[]
  #current: LoginWay | undefined

  /** @param ways preferred method first */
  constructor(ways: readonly LoginWay[]) {
    this.#ways = this.#untried = ways
  }

  /** @param methodsLeft what the server allows now; null before the first attempt @returns false when nothing is left to try */
  next(methodsLeft: readonly string[] | null, isPartialSuccess: boolean | null): AuthenticationType | false {
    // The server refuses `none` and answers with the methods it allows.
    if (methodsLeft === null) return 'none'
    if (isPartialSuccess === true && this.#current !== undefined) {
      this.#accepted.add(this.#current)
      this.#untried = this.#ways.filter((way) => !this.#accepted.has(way))
    }
    this.#current = this.#untried.find((way) => methodsLeft.includes(way === 'agent' ? 'publickey' : way))
    this.#untried = this.#untried.filter((way) => way !== this.#current)
    return this.#current ?? false
  }
}
