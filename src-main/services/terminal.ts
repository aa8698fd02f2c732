import { randomUUID } from 'node:crypto'
import type { ValidArgument } from '../contract/contract.ts'
import { Refusal } from '../contract/errors.ts'
import type { NodeAddress } from '../shared/address.ts'
import { ClusterLink } from '../terminal/cluster-link.ts'
import { appendHistory, readHistory } from '../terminal/history-file.ts'
import { History } from '../terminal/history.ts'
import { SentinelLink } from '../terminal/sentinel-link.ts'
import { TerminalSession } from '../terminal/session.ts'
import type { TerminalLink } from '../terminal/terminal-link.ts'
import type { TerminalWords } from '../terminal/terminal-words.ts'
import type { TribRunner } from '../terminal/trib-dialog.ts'
import type { NodeAccess } from '../client/target.ts'
import type { Message } from '../shared/message.ts'
import type { CallerScope, CallTable } from './call-table.ts'
import type { ConnectionEntry } from './connection-entry.ts'
import type { Connections } from './connections.ts'
import { refusing } from './refusals.ts'
import { CHINESE } from '../terminal/words-zh.ts'
import { serviceMessages } from '../contract/service-messages.ts'

/** What the shell provides for terminals. */
export interface TerminalMeans {
  /** Makes the `trib` command of a terminal that connects with `access`. */
  readonly trib: (access: NodeAccess) => TribRunner
  /** The file that keeps the history; undefined keeps it in memory until the app ends. */
  readonly historyFile: string | undefined
}

type Language = ValidArgument<'terminal.open'>['language']

interface Entry {
  readonly sessionId: string
  readonly session: TerminalSession
  /** Removes the entry and closes its session. With a `reason`, the page is told. */
  readonly end: (reason?: Message) => void
}

const MAX_TERMINALS = 64
/** `trib` commands that only look. */
const HARMLESS: ReadonlySet<string | undefined> = new Set([undefined, 'help', 'check', 'info'])
const DEFAULT_COLUMNS = 80

interface TerminalChange {
  readonly sessionId: string
  readonly connectionId: string
  readonly kind: string
}

/** The open terminals. Each is its own redis-cli session on a connection, and belongs to the page that opened it. */
export class Terminals {
  readonly #entries = new Map<string, Entry>()
  readonly #changes = new Set<TerminalChange>()
  readonly #history = new History()
  readonly #connections: Connections
  readonly #means: TerminalMeans | undefined

  constructor(connections: Connections, means: TerminalMeans | undefined) {
    this.#connections = connections
    this.#means = means
    for (const line of readHistory(means?.historyFile)) this.#history.add(line)
  }

  /** @returns the new terminal's id */
  async open(
    { connectionId, node, db, follows, columns = DEFAULT_COLUMNS, language }: ValidArgument<'terminal.open'>,
    { sessionId, emit }: CallerScope,
  ): Promise<string> {
    if (this.#entries.size >= MAX_TERMINALS)
      throw new Refusal('REFUSED', serviceMessages.tooManyTerminals(MAX_TERMINALS))
    const connection = this.#connections.get(connectionId)
    const link = await refusing(Promise.resolve().then(() => linkOf(connection, node, follows, language)))
    const terminalId = randomUUID()
    const end = (reason?: Message): void => {
      if (!this.#entries.delete(terminalId)) return
      forget()
      session.close()
      if (reason !== undefined) emit('terminal.closed', { terminalId, reason })
    }
    const forget = connection.onClosed(() => end(serviceMessages.terminalConnectionClosed))
    const session = new TerminalSession({
      link,
      db: link instanceof ClusterLink && connection.isSentinelAt(link.address) ? 0 : (db ?? connection.info.db),
      cluster: true,
      columns,
      history: this.#history,
      words: wordsOf(language),
      trib: this.#tribFor(connectionId, sessionId),
      onHistory: (line) => appendHistory(this.#means?.historyFile, line),
      onState: (state) => emit('terminal.state', { terminalId, state }),
      onAnswers: (answers) => emit('terminal.answers', { terminalId, answers }),
      output: (data) => emit('terminal.output', { terminalId, data }),
      onClose: () => end(serviceMessages.quit),
    })
    this.#entries.set(terminalId, { sessionId, session, end })
    return terminalId
  }

  /** A page cannot use another page's terminals. @throws Refusal NOT_FOUND */
  get(terminalId: string, sessionId: string): Entry {
    const entry = this.#entries.get(terminalId)
    if (entry?.sessionId !== sessionId) throw new Refusal('NOT_FOUND', serviceMessages.noSuchTerminal)
    return entry
  }

  /** The `trib` commands at work that change a cluster, or ask whether they may. */
  get changes(): readonly TerminalChange[] {
    return [...this.#changes]
  }

  /** Closes the terminals of one page. */
  closeOf(sessionId: string): void {
    for (const entry of [...this.#entries.values()]) if (entry.sessionId === sessionId) entry.end()
  }

  closeAll(): void {
    for (const entry of [...this.#entries.values()]) entry.end(serviceMessages.stopping)
  }

  /** Refreshes the topology more often while an operation changes the cluster. */
  #tribFor(connectionId: string, sessionId: string): TribRunner | undefined {
    const run = this.#means?.trib(this.#connections.get(connectionId).access)
    const expectChange = (): void => this.#connections.expectChange(connectionId)
    return (
      run &&
      (async (args, dialog) => {
        const change = { sessionId, connectionId, kind: args[0] ?? '' }
        if (!HARMLESS.has(args[0])) this.#changes.add(change)
        expectChange()
        try {
          await run(args, {
            ...dialog,
            progress: (progress) => {
              expectChange()
              dialog.progress(progress)
            },
          })
        } finally {
          this.#changes.delete(change)
        }
        expectChange()
      })
    )
  }
}

type TerminalCall =
  'terminal.open' | 'terminal.input' | 'terminal.resize' | 'terminal.close' | 'terminal.prefer' | 'terminal.stop'

/** Calls about terminals. */
export function terminalCalls(terminals: Terminals): CallTable<TerminalCall> {
  return {
    'terminal.open': async (request, caller) => ({ terminalId: await terminals.open(request, caller) }),
    'terminal.input': ({ terminalId, data }, { sessionId }) => {
      terminals.get(terminalId, sessionId).session.input(data)
      return null
    },
    'terminal.resize': ({ terminalId, columns }, { sessionId }) => {
      terminals.get(terminalId, sessionId).session.resize(columns)
      return null
    },
    'terminal.prefer': ({ terminalId, mode, target }, { sessionId }) => {
      const { session } = terminals.get(terminalId, sessionId)
      if (mode !== undefined) session.prefer({ kind: 'mode', mode })
      if (target !== undefined) session.prefer({ kind: 'target', target })
      return null
    },
    'terminal.stop': ({ terminalId }, { sessionId }) => {
      terminals.get(terminalId, sessionId).session.stop()
      return null
    },
    'terminal.close': ({ terminalId }, { sessionId }) => {
      terminals.get(terminalId, sessionId).end()
      return null
    },
  }
}

/** A link to one node, or to the primary that sentinels name. A terminal on a sentinel's connection follows the primary of its group; without a group it talks to the sentinel. */
function linkOf(
  connection: ConnectionEntry,
  node: NodeAddress | undefined,
  follows: string | undefined,
  language: Language,
): TerminalLink {
  const finder = node === undefined ? connection.newPrimaryFinder(follows) : undefined
  const link = new ClusterLink({ client: connection.newClient(node, finder !== undefined), words: wordsOf(language) })
  return finder === undefined ? link : new SentinelLink(link, finder)
}

function wordsOf(language: Language): TerminalWords | undefined {
  return language === 'zh-CN' ? CHINESE : undefined
}
