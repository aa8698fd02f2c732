import { AbstractConnector, Redis, type RedisOptions } from 'ioredis'
import { Socket } from 'node:net'
import type { RespValue } from '../resp/reply-value.ts'
import { bytesFromText } from '../shared/text.ts'
import { parseInfoFields, isSentinelInfo } from '../client/replies/info.ts'
import { checkIdentity } from '../client/transport/node-identity.ts'
import type { NetworkPath } from '../client/transport/network-path.ts'
import type { NodeStream } from '../client/transport/node-stream.ts'
import { failureOfError, failureOfReply, ConnectFailure } from '../client/connect-failure.ts'
import type { Credentials } from '../client/credentials.ts'
import type { NodeAddress } from '../shared/address.ts'
import { noteOwnSocket } from '../client/own-sockets.ts'

export interface WatchConnectionOptions {
  readonly address: NodeAddress
  readonly credentials?: Credentials | undefined
  readonly path: NetworkPath
  readonly timeoutMs: number
}

/** The text of a reply, or the message of an error reply. */
export type WatchAnswer =
  { readonly ok: true; readonly text: string } | { readonly ok: false; readonly message: string }

/**
 * A connection for watching one node. Uses ioredis, with plain text replies and without its offline queue and retries: the watch decides
 * when to try again.
 */
export class WatchConnection {
  readonly address: NodeAddress
  private readonly redis: Redis
  private closed = false

  private constructor(redis: Redis, address: NodeAddress) {
    this.redis = redis
    this.address = address
    redis.on('end', () => {
      this.closed = true
    })
    // An 'error' event without a listener would throw. The failed command or connect rejects anyway.
    redis.on('error', () => undefined)
  }

  /** @throws ConnectFailure */
  static async open(options: WatchConnectionOptions): Promise<WatchConnection> {
    const { path } = options
    const stream = await path.dial(options.address, options.timeoutMs)
    if (stream instanceof Socket) noteOwnSocket(stream)
    const redis = new Redis(redisOptions(options, stream))
    const connection = new WatchConnection(redis, options.address)
    try {
      await redis.connect()
      await connection.login(options.credentials)
      await checkIdentity(options.address, path.expectedIdAt(options.address), async ([first = '', ...rest]) => {
        const answer = await connection.ask(first, ...rest)
        return answer.ok
          ? { type: 'bulk', bytes: bytesFromText(answer.text) }
          : { type: 'error', message: answer.message }
      })
      return connection
    } catch (error) {
      connection.close()
      if (error instanceof ConnectFailure && error.reason !== 'lost') throw error
      throw greetingFailure(stream.errored ?? error, options, path.speaksTls)
    }
  }

  get isOpen(): boolean {
    return !this.closed
  }

  /**
   * Sends a command. @returns the text of its reply (UTF-8), or the message of an error reply
   * @throws ConnectFailure when there is no reply
   */
  async ask(...args: [string, ...string[]]): Promise<WatchAnswer> {
    try {
      return { ok: true, text: String(await this.redis.call(...args)) }
    } catch (error) {
      if (error instanceof Error && error.name === 'ReplyError') return { ok: false, message: error.message }
      this.close()
      throw failureOfError(error, this.address)
    }
  }

  /** Like {@link ask}, for replies that are lists. Lists may be nested. An error reply gives an empty list. */
  async askList(...args: [string, ...string[]]): Promise<readonly unknown[]> {
    return (await this.tryList(...args)) ?? []
  }

  /** Like {@link askList}, but an error reply gives undefined. */
  async tryList(...args: [string, ...string[]]): Promise<readonly unknown[] | undefined> {
    try {
      const reply: unknown = await this.redis.call(...args)
      return Array.isArray(reply) ? reply : []
    } catch (error) {
      if (error instanceof Error && error.name === 'ReplyError') return undefined
      this.close()
      throw failureOfError(error, this.address)
    }
  }

  /** The server's mode and role, which HELLO tells every user. @throws ConnectFailure */
  async askHello(): Promise<{ readonly mode: unknown; readonly role: unknown }> {
    const hello = await this.askList('HELLO', '2')
    const field = (name: string): unknown => (hello.includes(name) ? hello[hello.indexOf(name) + 1] : undefined)
    return { mode: field('mode'), role: field('role') }
  }

  /** Like {@link ask}, but returns a RESP value: a bulk string, an integer, nil or a list of these. @throws ConnectFailure */
  async askValue(...args: [string, ...string[]]): Promise<RespValue> {
    try {
      return valueOf(await this.redis.call(...args))
    } catch (error) {
      if (error instanceof Error && error.name === 'ReplyError')
        return { type: 'error', message: bytesFromText(error.message) }
      this.close()
      throw failureOfError(error, this.address)
    }
  }

  /**
   * Subscribes to all channels that match a pattern. The connection can then be used for nothing else.
   * @throws ConnectFailure, also if the user may not subscribe
   */
  async subscribe(pattern: string, onMessage: (channel: string, text: string) => void): Promise<void> {
    this.redis.on('pmessage', (_, channel: string, text: string) => onMessage(channel, text))
    try {
      await this.redis.psubscribe(pattern)
    } catch (error) {
      throw failureOfError(error, this.address)
    }
  }

  close(): void {
    if (this.closed) return
    this.closed = true
    this.redis.disconnect()
  }

  /**
   * Logs in here, because ioredis would only log a refused password and carry on. Sentinels often need no password although the servers
   * that they watch do, so a sentinel may refuse it.
   */
  private async login(credentials: Credentials | undefined): Promise<void> {
    if (credentials?.password === undefined) return
    const { username, password } = credentials
    const answer = await this.ask('AUTH', ...(username === undefined ? [password] : [username, password]))
    if (!answer.ok && isOpenSentinel(await this.ask('INFO', 'server'))) return
    if (!answer.ok)
      throw failureOfReply(answer.message, this.address) ?? new ConnectFailure('refused', this.address, answer.message)
  }
}

/** Whether a sentinel answered without a login. */
function isOpenSentinel(info: WatchAnswer): boolean {
  return info.ok && isSentinelInfo(parseInfoFields(info.text))
}

function valueOf(reply: unknown): RespValue {
  if (reply === null || reply === undefined) return { type: 'nil' }
  if (Array.isArray(reply)) return { type: 'array', items: reply.map(valueOf) }
  return typeof reply === 'number'
    ? { type: 'integer', value: BigInt(reply) }
    : { type: 'bulk', bytes: bytesFromText(String(reply)) }
}

const CLOSE_WITHIN_MS = 500

/** A server that closes the connection at the first command usually wants TLS or a client certificate, so the message asks about it. */
function greetingFailure(error: unknown, { address }: WatchConnectionOptions, overTls: boolean): ConnectFailure {
  const failure = failureOfError(error, address)
  if (failure.reason !== 'lost') return failure
  return new ConnectFailure(
    'lost',
    address,
    `it closed the connection without a reply; ${overTls ? 'does it ask for a client certificate?' : 'is this a TLS port?'}`,
  )
}

/** Makes ioredis use a stream that is already open. Works once. */
function connectorFor(stream: NodeStream): NonNullable<RedisOptions['Connector']> {
  return class extends AbstractConnector {
    constructor() {
      super(CLOSE_WITHIN_MS)
    }

    async connect(): Promise<Socket> {
      this.connecting = true
      // ioredis asks for a Node socket, but only uses what NodeStream has.
      this.stream = stream as unknown as Socket
      if (stream.errored) this.firstError = stream.errored
      return this.stream as Socket
    }
  }
}

function redisOptions({ timeoutMs }: WatchConnectionOptions, stream: NodeStream): RedisOptions {
  return {
    Connector: connectorFor(stream),
    lazyConnect: true,
    enableReadyCheck: false,
    enableOfflineQueue: false,
    maxRetriesPerRequest: 0,
    retryStrategy: () => null,
    connectTimeout: timeoutMs,
    commandTimeout: timeoutMs,
    disableClientInfo: true,
    protocol: 2,
  }
}
