import { CLOSED, LATE, type Line, RawClient } from './raw-client.ts'

/** The cluster can't serve the command just now. */
const UNAVAILABLE =
  /^(\((closed|late)\)|-(MOVED|CLUSTERDOWN|TRYAGAIN|LOADING|READONLY|UNBLOCKED|EXECABORT|ERR .*(may not have run|did not run|127\.0\.0\.1|is closed)))/
const NO_LOGIN = /^-(NOAUTH|WRONGPASS|ERR AUTH .* without any password|EXECABORT)/

export interface Circumstances {
  /** A failover has begun, so the proxy may have no answer. */
  readonly isFailing: boolean
  /** A user or password has changed since the connection was opened, so a node that it has not used yet may refuse its login. */
  readonly mayLackLogin: boolean
}

/** One client twice: through the proxy, and directly at a standalone server that has the same users. */
export class TwinClient {
  readonly log: string[] = []
  private readonly proxied: RawClient
  private readonly direct: RawClient

  constructor(proxyPort: number, directPort: number) {
    this.proxied = new RawClient(proxyPort)
    this.direct = new RawClient(directPort)
  }

  /** @returns whether the two are still in the same state @throws if their replies differ in a way that nothing explains */
  async compare(lines: readonly Line[], isLast: boolean, { isFailing, mayLackLogin }: Circumstances): Promise<boolean> {
    const [ours, real] = await Promise.all([
      exchange(this.proxied, lines, isLast, isFailing ? 300 : 20_000),
      exchange(this.direct, lines, isLast, 20_000),
    ])
    for (const [at, line] of lines.entries()) {
      const [reply, expected] = [comparable(ours[at]!), comparable(real[at]!)]
      this.log.push(`${String(line)} -> ${JSON.stringify(reply)}`)
      // A single endpoint asks a node only at EXEC, and then refuses the whole transaction.
      if (reply === expected || (reply === '+QUEUED' && expected === '-NOPERM')) continue
      if ((isFailing && UNAVAILABLE.test(ours[at]!)) || (mayLackLogin && NO_LOGIN.test(ours[at]!))) return false
      // The server has closed the connection of a deleted user. AUTH and RESET do what a new connection could.
      if (expected === CLOSED && (/^-/.test(reply) || /^(AUTH|HELLO|RESET)/.test(String(line)))) return false
      throw new Error(
        `Directly: ${JSON.stringify(real[at])}. Through the proxy: ${JSON.stringify(ours[at])}\n${this.log.slice(-20).join('\n')}`,
      )
    }
    return !isLast && !this.direct.isClosed
  }

  close(): void {
    this.proxied.close()
    this.direct.close()
  }
}

function exchange(client: RawClient, lines: readonly Line[], isLast: boolean, timeoutMs: number): Promise<string[]> {
  client.write(...lines)
  if (isLast) client.socket.end()
  return client.read(lines.length, timeoutMs)
}

/** Errors by their code, and HELLO without the server's own figures. */
function comparable(reply: string): string {
  if (reply === LATE || reply === CLOSED) return reply
  return reply[0] === '-' ? reply.split(' ')[0]! : reply.includes('$5\r\nproto') ? `hello ${reply[0]}` : reply
}
