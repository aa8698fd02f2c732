import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, type RespValue } from '../../resp/reply-value.ts'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import type { Message } from '../../shared/message.ts'
import { CommandTable } from '../commands/command-table.ts'
import { refusalOf } from '../commands/command-effect.ts'

/**
 * Keeps all connections to one cluster from changing anything. Terminal, trib and lab all send through it. Each node's own COMMAND
 * table says what a command does, since commands may be renamed.
 */
export class ReadOnlyGuard {
  #on: boolean
  readonly #tables = new Map<string, CommandTable>()
  /** What each node said to COMMAND COUNT when its table was read. */
  readonly #counts = new Map<string, Bytes | undefined>()
  readonly #listeners = new Set<() => void>()

  constructor(on: boolean) {
    this.#on = on
  }

  get isOn(): boolean {
    return this.#on
  }

  /** Switches the guard. Switching it on closes the connections that were opened without it. */
  turn(on: boolean): void {
    const wasOn = this.#on
    this.#on = on
    if (!on || wasOn) return
    for (const listener of [...this.#listeners]) listener()
  }

  /** Reads a node's command table, once. While the server refuses COMMAND (before AUTH, say), only commands that need no table may be sent. */
  async learn(address: NodeAddress, ask: (args: readonly Bytes[]) => Promise<RespValue>): Promise<void> {
    const key = formatAddress(address)
    if (!this.#tables.has(key)) await this.#read(key, ask)
  }

  /** For each new connection, as the server may have been upgraded since its table was read. */
  async learnAnew(address: NodeAddress, ask: (args: readonly Bytes[]) => Promise<RespValue>): Promise<void> {
    const key = formatAddress(address)
    const count = replyBytes(await ask(['COMMAND', 'COUNT']))
    if (count !== undefined && count === this.#counts.get(key)) return
    if (await this.#read(key, ask)) this.#counts.set(key, count)
  }

  /** Why a command must not be sent to a node now; undefined if it may. */
  refusal(address: NodeAddress, args: readonly Bytes[]): Message | undefined {
    return this.#on ? refusalOf(args, this.#tables.get(formatAddress(address))) : undefined
  }

  /** Calls `listener` each time the guard is switched on. @returns a function that removes the listener */
  onTurnedOn(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  async #read(key: string, ask: (args: readonly Bytes[]) => Promise<RespValue>): Promise<boolean> {
    const table = CommandTable.fromReply(await ask(['COMMAND']))
    if (table.size > 0) this.#tables.set(key, table)
    return table.size > 0
  }
}
