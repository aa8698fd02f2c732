/** The most text to send in one call. This is far below the contract's limit, so a long paste arrives in pieces. */
const MAX_CHARS = 128 * 1024

/**
 * Sends what is typed or pasted into one terminal, in order and one call at a time. Text that arrives during a call goes into the
 * next one, so a held key or a long paste does not produce more calls than the server can answer.
 */
export class Typing {
  readonly #send: (data: string) => Promise<unknown>
  #waiting = ''
  #isSending = false

  constructor(send: (data: string) => Promise<unknown>) {
    this.#send = send
  }

  add(data: string): void {
    this.#waiting += data
    if (!this.#isSending) void this.#run()
  }

  async #run(): Promise<void> {
    this.#isSending = true
    while (this.#waiting !== '') {
      const length = lengthOfPiece(this.#waiting)
      const piece = this.#waiting.slice(0, length)
      this.#waiting = this.#waiting.slice(length)
      await this.#send(piece)
    }
    this.#isSending = false
  }
}

/** The typed text of all terminals, by session id. */
export class Typists {
  readonly #send: (terminalId: string, data: string) => Promise<unknown>
  readonly #bySession = new Map<string, Typing>()

  constructor(send: (terminalId: string, data: string) => Promise<unknown>) {
    this.#send = send
  }

  type(terminalId: string, data: string): void {
    const typing = this.#bySession.get(terminalId) ?? new Typing((piece) => this.#send(terminalId, piece))
    this.#bySession.set(terminalId, typing)
    typing.add(data)
  }

  forget(terminalId: string): void {
    this.#bySession.delete(terminalId)
  }
}

/** The length of the next piece. Does not split a surrogate pair, because a single half would be lost on the way. */
function lengthOfPiece(text: string): number {
  if (text.length <= MAX_CHARS) return text.length
  const last = text.charCodeAt(MAX_CHARS - 1)
  return last >= 0xd800 && last <= 0xdbff ? MAX_CHARS - 1 : MAX_CHARS
}
