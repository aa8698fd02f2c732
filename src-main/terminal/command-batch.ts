import { asciiLower } from '../shared/ascii.ts'
import type { Bytes } from '../shared/bytes.ts'
import { sameAddress, type NodeAddress } from '../shared/address.ts'
import { CommandTable } from '../client/commands/command-table.ts'
import { commandText } from '../client/commands/command-text.ts'
import { bytesFromText } from '../shared/text.ts'
import { ConnectFailure } from '../client/connect-failure.ts'
import { slotOfKeys } from '../client/redirect.ts'
import { isPlain, type Request } from '../client/router/slot-pipeline.ts'
import { connectFailureLine } from './connect-failure-line.ts'
import { type Conversation, redirectLine, type Screen } from './conversation.ts'
import type { LineCommand } from './line-command.ts'
import { formatReply } from '../client/replies/reply-format.ts'
import type { TerminalLink } from './terminal-link.ts'

/** With fewer commands than this, reading the server's command table costs more than pipelining saves. */
export const MIN_BATCH = 64
const MAX_BATCH = 4096
/** All replies of a batch are in memory at once, so batches shrink when replies are large. */
const WANTED_REPLY_BYTES = 16 * 1024 * 1024
const PRINT_BYTES = 64 * 1024
/** After these, it matters on which connection a command is sent. */
const TIES_TO_CONNECTION = new Set(['asking', 'client', 'hello', 'readonly', 'reset', 'script', 'watch'])
/** A node gives these errors before it looks at the slot, so redis-cli isn't redirected for them. */
const BEFORE_REDIRECT = /^(ERR wrong number of arguments|NOPERM|CLUSTERDOWN)/

/** Collects the plain commands of a pipe and sends them together. Prints what they would print one by one, redirects included. */
export class CommandBatch {
  private readonly conversation: Conversation
  private readonly link: TerminalLink
  private readonly screen: Screen
  private table: CommandTable | undefined
  private isOff: boolean
  private requests: Request[] = []
  private size = MIN_BATCH
  private unprinted = ''

  constructor(conversation: Conversation, link: TerminalLink, screen: Screen) {
    this.conversation = conversation
    this.link = link
    this.screen = screen
    this.isOff = link.sendMany === undefined
  }

  /** Reads the command table, if it is missing and may be asked for now. Without it, `take` takes nothing. */
  async prepare(): Promise<void> {
    if (this.isOff || this.table !== undefined || !this.link.isOpen || this.conversation.state.inTransaction) return
    this.table = await this.link.ask(['COMMAND']).then(CommandTable.fromReply, leaveToNextCommand)
  }

  /** Is shown every line. @returns false when the line must run by itself, after `flush` */
  take(line: LineCommand): boolean {
    if (line.kind === 'connect') this.isOff = true
    if (line.kind !== 'command' || this.isOff) return false
    const {
      table,
      conversation: { state },
    } = this
    const { args } = line
    const fits =
      table !== undefined &&
      line.repeat === 1 &&
      !state.meansTransaction &&
      state.target === 'node' &&
      state.format.mode !== 'table' &&
      isPlain(args, table)
    const slot = fits ? slotOfKeys(table.keysOf(args) ?? []) : undefined
    if (typeof slot === 'number') this.requests.push({ commands: [args], slot, mayBundle: true })
    else if (asciiLower(args[0]) === 'auth') this.table = undefined
    else this.isOff = TIES_TO_CONNECTION.has(asciiLower(args[0]!))
    return typeof slot === 'number'
  }

  async flush(): Promise<void> {
    const all = this.requests.splice(0)
    for (let at = 0; at < all.length;) {
      const requests = all.slice(at, at + this.size)
      const from = this.link.address
      const { db, wantedDb, isLoginLost, isSelectLost } = this.conversation.state
      // A read-only connection checks each command by itself.
      if (
        requests.length > 1 &&
        this.link.access.path?.guard?.isOn !== true &&
        db === wantedDb &&
        !isLoginLost &&
        !isSelectLost &&
        (await this.link.sendMany!(requests).catch(leaveToNextCommand)) === true
      ) {
        const replyBytes = await this.show(requests, from)
        this.size = Math.max(
          2,
          Math.min(MAX_BATCH, this.size * 4, Math.floor((WANTED_REPLY_BYTES * requests.length) / (replyBytes + 1))),
        )
        at += requests.length
      } else await this.conversation.issue(all[at++]!.commands[0]!)
    }
  }

  /** @returns the size of the replies in bytes */
  private async show(requests: readonly Request[], from: NodeAddress): Promise<number> {
    let current = from
    let sizeBytes = 0
    for (const { commands, slot, outcome } of requests) {
      if (outcome!.kind !== 'answered') {
        this.tellFailure(commands[0]!, outcome!.kind === 'unanswered', outcome!.failure)
        continue
      }
      const { node, replies } = outcome!
      const reply = replies[0]!
      if (!sameAddress(node, current) && !(reply.type === 'error' && BEFORE_REDIRECT.test(reply.message)))
        this.unprinted += redirectLine({ slot, to: (current = node) })
      if (reply.type !== 'error') this.unprinted += formatReply(reply, this.conversation.format)
      if (reply.type === 'error' || this.unprinted.length > PRINT_BYTES) sizeBytes += this.print()
      if (reply.type === 'error') await this.conversation.show(commands[0]!, reply)
    }
    sizeBytes += this.print()
    if (!sameAddress(current, this.link.address)) await this.conversation.connect(true, current)
    return sizeBytes
  }

  private tellFailure(args: readonly Bytes[], wasSent: boolean, failure: ConnectFailure): void {
    this.print()
    this.conversation.hasLostTheWay = true
    this.screen.problem(
      `${connectFailureLine(failure)} (${wasSent ? 'may have run' : 'not sent'}: ${bytesFromText(commandText(args))})\n`,
    )
  }

  private print(): number {
    const { length } = this.unprinted
    if (length > 0) this.screen.reply(this.unprinted)
    this.unprinted = ''
    return length
  }
}

/** A question of our own failed. The user's next command connects again, and reports it if that fails too. */
function leaveToNextCommand(error: unknown): undefined {
  if (!(error instanceof ConnectFailure)) throw error
}
