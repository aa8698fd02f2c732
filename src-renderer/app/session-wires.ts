/** The screen that shows a session's output. */
export interface TerminalScreen {
  write(data: string): void
}

/** How many characters of output to keep for a session that has no screen yet. */
const MAX_EARLY_OUTPUT = 256 * 1024
const MAX_EARLY_SESSIONS = 32

/** Connects terminal sessions with their tabs and screens. */
export class SessionWires {
  readonly #screens = new Map<string, TerminalScreen>()
  readonly #earlyOutput = new Map<string, string>()
  readonly #tabOfSession = new Map<string, number>()
  readonly #sessionOfTab = new Map<number, string>()
  readonly #earlyInput = new Map<number, string>()

  /** Connects a session with its tab and screen, and writes the output that has arrived in the meantime. */
  join(terminalId: string, tabId: number, screen: TerminalScreen): void {
    this.#screens.set(terminalId, screen)
    this.#tabOfSession.set(terminalId, tabId)
    this.#sessionOfTab.set(tabId, terminalId)
    screen.write(this.#earlyOutput.get(terminalId) ?? '')
    this.#earlyOutput.delete(terminalId)
  }

  /** Writes to the session's screen. Output can arrive before the answer that names its session; it is then kept until {@link join}. */
  output(terminalId: string, data: string): void {
    const screen = this.#screens.get(terminalId)
    if (screen !== undefined) {
      screen.write(data)
      return
    }
    if (!this.#earlyOutput.has(terminalId) && this.#earlyOutput.size >= MAX_EARLY_SESSIONS) return
    this.#earlyOutput.set(terminalId, ((this.#earlyOutput.get(terminalId) ?? '') + data).slice(-MAX_EARLY_OUTPUT))
  }

  /** Keeps what is to be typed into a tab as soon as its session has started. */
  keepInput(tabId: number, data: string): void {
    this.#earlyInput.set(tabId, data)
  }

  /** What was kept for a tab; empty if nothing was. */
  takeInput(tabId: number): string {
    const data = this.#earlyInput.get(tabId) ?? ''
    this.#earlyInput.delete(tabId)
    return data
  }

  sessionOf(tabId: number): string | undefined {
    return this.#sessionOfTab.get(tabId)
  }

  /** Removes a session. @returns the tab it belonged to */
  part(terminalId: string): number | undefined {
    const tabId = this.#tabOfSession.get(terminalId)
    this.#earlyOutput.delete(terminalId)
    this.#screens.delete(terminalId)
    this.#tabOfSession.delete(terminalId)
    if (tabId !== undefined) this.#sessionOfTab.delete(tabId)
    return tabId
  }
}
