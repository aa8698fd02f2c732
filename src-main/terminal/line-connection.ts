import type { Bytes } from '../shared/bytes.ts'
import type { RespValue } from '../resp/reply-value.ts'
import { requestBytes } from '../resp/request-bytes.ts'
import { ConnectFailure } from '../client/connect-failure.ts'
import type { NodeConnection } from '../client/node-connection.ts'
import type { Request } from '../client/router/slot-pipeline.ts'
import { english } from '../shared/message.ts'

/** The current connection of a terminal's link, and the listeners that stay when it is replaced. */
export class LineConnection {
  /** How many connections it has had. */
  count = 0
  private current: NodeConnection | undefined
  private pushListener: ((push: RespValue) => void) | undefined
  private lostListener: ((failure: ConnectFailure) => void) | undefined

  get isOpen(): boolean {
    return this.current?.isOpen === true
  }

  /** The current connection, even if it was lost. Sending on a lost one fails with the reason why it was lost. */
  get connection(): NodeConnection | undefined {
    return this.current
  }

  /** Makes a connection the current one. The listeners now hear of its pushes and its loss. */
  adopt(connection: NodeConnection): void {
    if (connection === this.current) return
    connection.setPushListener(this.pushListener)
    this.current = connection
    this.count++
    connection.onClosed((failure) => {
      if (this.current === connection) this.lostListener?.(failure)
    })
  }

  /** Gives up the connection, so that closing it does not count as a loss. */
  release(): NodeConnection | undefined {
    const { current } = this
    this.current = undefined
    return current
  }

  /** Sends all in one write, as described at TerminalLink.sendMany. */
  async sendMany(requests: readonly Request[]): Promise<boolean> {
    const { current } = this
    if (current?.isOpen !== true) return false
    try {
      const replies = await current.exchange(
        requests.map(({ commands }) => requestBytes(commands[0]!)).join(''),
        requests.length,
      )
      for (const [index, request] of requests.entries())
        request.outcome = { kind: 'answered', replies: [replies[index]!], node: current.address }
    } catch (failure) {
      if (!(failure instanceof ConnectFailure)) throw failure
      for (const request of requests) request.outcome = { kind: 'unanswered', failure }
    }
    return true
  }

  sendToStream(args: readonly Bytes[]): void {
    this.current?.sendToStream(args)
  }

  onPush(listener: (push: RespValue) => void): void {
    this.pushListener = listener
    this.current?.setPushListener(listener)
  }

  onLost(listener: (failure: ConnectFailure) => void): void {
    this.lostListener = listener
  }
}

/** Starts a command with endless replies, as described at TerminalLink.stream. @throws ConnectFailure */
export function streamOver(
  connection: NodeConnection,
  args: readonly Bytes[],
  onReply: (reply: RespValue) => boolean,
  onLost: (detail: string) => void,
): void {
  connection.onClosed((failure) => onLost(english(failure.detail)))
  connection.startStream(args, (reply) => {
    if (!onReply(reply)) connection.endStream()
  })
}
