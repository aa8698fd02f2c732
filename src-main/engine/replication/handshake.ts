import { FIELD_EXPIRIES } from './rdb/field-expiries.ts'
import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { FOLLOWED_VERSION } from '../version.ts'
import { REPLICATION_ID_LENGTH } from './history.ts'
import { requestBytes } from '../../resp/request-bytes.ts'

/** What we tell the primary about ourselves and about our position in the stream. */
export interface HandshakeFacts {
  readonly user: Bytes
  /** Empty if no AUTH is needed. */
  readonly password: Bytes
  readonly listeningPort: number
  readonly announcedIp: Bytes
  /** Where to continue the stream. Undefined asks for a full resync. */
  readonly position: { readonly id: string; readonly nextOffset: bigint } | undefined
  /** Asks the other node to become our primary (FAILOVER). */
  readonly isFailover: boolean
  readonly hasExpiringFields?: boolean
}

export type HandshakeOutcome =
  | { readonly kind: 'waiting' }
  | { readonly kind: 'send'; readonly bytes: Bytes }
  | { readonly kind: 'full-sync'; readonly id: string; readonly offset: bigint }
  | { readonly kind: 'continue'; readonly id: string | undefined }
  /** `isPsyncRefused`: the handshake got as far as PSYNC, and the primary refused that. */
  | { readonly kind: 'failed'; readonly reason: string; readonly isPsyncRefused?: boolean }

type Step = 'ping' | 'auth' | 'port' | 'ip' | 'capabilities' | 'version' | 'field-expiries' | 'psync'

const WAITING: HandshakeOutcome = { kind: 'waiting' }
const FULL_RESYNC = /^\+FULLRESYNC ([0-9a-zA-Z]+) (\d{1,19})$/
const CONTINUE = /^\+CONTINUE(?: ([0-9a-zA-Z]+))?[ \t-\r]*$/

/**
 * A replica's handshake with its primary, until data flows: PING, AUTH, REPLCONF, PSYNC. It gets the answers line by
 * line and returns what to send next. It uses no socket and no clock. Source: replication.c, syncWithMaster.
 */
export class Handshake {
  /** Only asked if we have such fields. */
  lacksFieldExpiries = false
  private readonly facts: HandshakeFacts
  private readonly pending: Step[]

  constructor(facts: HandshakeFacts) {
    this.facts = facts
    this.pending = ['ping']
  }

  start(): Bytes {
    return requestBytes(['PING'])
  }

  /** Handles the next answer, without its line end. A slow primary sends blank lines to keep the connection alive. */
  onLine(line: Bytes): HandshakeOutcome {
    if (line === '') return WAITING
    const step = this.pending.shift()
    switch (step) {
      case 'ping':
        return this.onPong(line)
      case 'auth':
        if (line.startsWith('-')) return { kind: 'failed', reason: `Unable to AUTH to MASTER: ${line}` }
        return this.proceed()
      case 'port':
      case 'ip':
      case 'capabilities':
      case 'version':
        // Old primaries don't know every option. That is no reason to give up.
        return this.proceed()
      case 'field-expiries':
        this.lacksFieldExpiries = line.startsWith('-ERR unknown command')
        return this.proceed()
      case 'psync':
        return onPsyncReply(line)
      case undefined:
        return { kind: 'failed', reason: `Unexpected line from primary: ${line}` }
    }
  }

  /** A primary that wants a password refuses PING, but still accepts AUTH. */
  private onPong(line: Bytes): HandshakeOutcome {
    if (!/^(\+|-NOAUTH|-NOPERM|-ERR operation not permitted)/.test(line))
      return { kind: 'failed', reason: `Error reply to PING from master: '${line}'` }
    const { user, password, listeningPort, announcedIp } = this.facts
    let bytes = ''
    if (password !== '') bytes += this.ask('auth', user === '' ? ['AUTH', password] : ['AUTH', user, password])
    bytes += this.ask('port', ['REPLCONF', 'listening-port', String(listeningPort)])
    if (announcedIp !== '') bytes += this.ask('ip', ['REPLCONF', 'ip-address', announcedIp])
    bytes += this.ask('capabilities', ['REPLCONF', 'capa', 'eof', 'capa', 'psync2', 'capa', FIELD_EXPIRIES])
    // Valkey sends a format that a replica of this version can read. If we gave no version, it couldn't send hashes with expiring fields.
    bytes += this.ask('version', ['REPLCONF', 'version', FOLLOWED_VERSION])
    // Without arguments it changes nothing, and its error tells whether the primary knows it.
    if (this.facts.hasExpiringFields === true) bytes += this.ask('field-expiries', ['HPTTL'])
    return { kind: 'send', bytes }
  }

  private ask(step: Step, args: Bytes[]): Bytes {
    this.pending.push(step)
    return requestBytes(args)
  }

  private proceed(): HandshakeOutcome {
    if (this.pending.length > 0) return WAITING
    const { position, isFailover } = this.facts
    const args = ['PSYNC', position?.id ?? '?', position === undefined ? '-1' : String(position.nextOffset)]
    if (isFailover) args.push('FAILOVER')
    return { kind: 'send', bytes: this.ask('psync', args) }
  }
}

function onPsyncReply(line: Bytes): HandshakeOutcome {
  const full = FULL_RESYNC.exec(line)
  if (full !== null && full[1]!.length === REPLICATION_ID_LENGTH)
    return { kind: 'full-sync', id: asciiLower(full[1]!), offset: BigInt(full[2]!) }
  const resumed = CONTINUE.exec(line)
  if (resumed !== null) {
    const id = resumed[1]
    return { kind: 'continue', id: id?.length === REPLICATION_ID_LENGTH ? asciiLower(id) : undefined }
  }
  if (/^-(NOMASTERLINK|LOADING)/.test(line))
    return {
      kind: 'failed',
      reason: `Master is currently unable to PSYNC but should be in the future: ${line}`,
      isPsyncRefused: true,
    }
  return { kind: 'failed', reason: `Unexpected reply to PSYNC from master: ${line}`, isPsyncRefused: true }
}
