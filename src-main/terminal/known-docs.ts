import { type CommandDocs, fallbackDocs } from './command-docs.ts'
import { loadDocs } from './docs-source.ts'
import { withOwnWords } from './own-words.ts'
import type { SessionState } from './session-state.ts'
import type { TerminalLink } from './terminal-link.ts'

/** The documentation of all commands and of our own words: built in, until the server's own is read. */
export class KnownDocs {
  private readonly link: TerminalLink
  private known: CommandDocs | undefined
  private reading: Promise<void> | undefined

  constructor(link: TerminalLink) {
    this.link = link
  }

  get all(): CommandDocs {
    return (this.known ??= withOwnWords(fallbackDocs()))
  }

  /** Reads the server's documentation, once. A transaction would queue the question. @returns whether `all` is new now */
  async learn({ inTransaction }: SessionState): Promise<boolean> {
    if (!this.link.isOpen || inTransaction) return false
    const isNew = this.reading === undefined
    this.reading ??= loadDocs((args) => this.link.ask(args)).then((docs) => {
      this.known = withOwnWords(docs)
    })
    await this.reading
    return isNew
  }

  /** The link leads to another server now. */
  forget(): void {
    this.known = this.reading = undefined
  }
}
