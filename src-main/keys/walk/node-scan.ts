import { isTransient } from '../../client/classify-error.ts'
import { type ErrorReply, errorReplyText, localError } from '../../client/local-error.ts'
import { clientMessages } from '../../client/messages.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { sameAddress } from '../../shared/address.ts'
import { bytesFromExact } from '../../shared/quoting/exact-text.ts'
import type { NodeConnection, Send } from '../../client/node-connection.ts'
import { FittingCount, scanPage } from '../../client/scan.ts'
import { AppError } from '../../shared/error.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { NodeLabel, ScanSpeed } from '../../topology/connections/connections-data.ts'
import { sendRouted } from '../../topology/connections/routed.ts'
import type { KeyFilter } from './walk-data.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import { scanningAllShards } from '../../client/service/endpoint-scan.ts'

/** About a millisecond of a server's time. */
const KEYS_A_STEP = 1000
/** GETKEYSINSLOT has no cursor, so a fuller slot is scanned for. */
const MAX_KEYS_OF_SLOT = 5000
const MAX_FAILURE_CHARS = 300
/** SCAN also lists the keys that an ACL forbids. A forbidden command is "no permissions to run". */
const FORBIDDEN_KEY = /^NOPERM .*permissions to access/i

/** A node has answered with an error. */
export class ScanRefusal extends AppError {
  override readonly name = 'ScanRefusal'
  readonly mayRetry: boolean

  constructor(reply: ErrorReply, mayRetry = isTransient(reply.message)) {
    super(errorReplyText(reply, MAX_FAILURE_CHARS))
    this.mayRetry = mayRetry
  }
}

/** One pass of one cursor over one node. It keeps to one connection, for a server that has restarted would take the old cursor and skip keys. */
export class NodeScan {
  keyCount: number | undefined
  isDone = false
  forbiddenCount = 0
  readonly #cluster: ClusterConnections
  readonly #node: NodeLabel
  readonly #filter: KeyFilter
  readonly #speed: () => ScanSpeed
  readonly #scan: Send
  #connection: NodeConnection | undefined
  #cursor: Bytes = '0'
  #count: FittingCount | undefined
  /** The sum of all COUNTs so far. */
  #askedCount = 0
  /** SCAN knows TYPE from Redis 6 on. */
  #canScanForType: boolean

  constructor(cluster: ClusterConnections, node: NodeLabel, filter: KeyFilter, speed: () => ScanSpeed) {
    this.#cluster = cluster
    this.#node = node
    this.#filter = filter
    this.#speed = speed
    this.#canScanForType = cluster.service?.hasLooseScan !== true
    this.#scan = scanningAllShards((args) => this.#send(args), cluster.service)
  }

  get doneShare(): number {
    return this.isDone ? 1 : Math.min(0.99, this.#askedCount / Math.max(1, this.keyCount ?? Infinity))
  }

  /** The matching keys of the next step; often none. @throws ConnectFailure, ScanRefusal */
  async next(): Promise<Bytes[]> {
    if (this.#connection === undefined) {
      await this.#begin()
      const ofSlot = await this.#keysOfOneSlot()
      if (ofSlot !== undefined) return this.#finish(await this.#matching(ofSlot, false), '0')
    }
    const { pattern, type } = this.#filter
    const withType = type !== undefined && this.#canScanForType
    this.#count ??= await FittingCount.upTo(KEYS_A_STEP, this.#scan)
    const askedCount = this.#count.current
    const page = await scanPage(this.#scan, this.#cursor, {
      count: this.#count,
      pattern: pattern === '' ? undefined : bytesFromExact(pattern),
      type: withType ? type : undefined,
    })
    if (!('rejected' in page)) return this.#finish(await this.#matching(page.keys, withType), page.cursor, askedCount)
    const { rejected } = page
    if (rejected.type !== 'error') throw new ScanRefusal(localError(clientMessages.badScanReply))
    if (!withType || !/^ERR (syntax|unknown type)/.test(rejected.message)) throw new ScanRefusal(rejected)
    this.#canScanForType = false
    return []
  }

  #finish(keys: Bytes[], cursor: Bytes, askedCount = 0): Bytes[] {
    this.#cursor = cursor
    this.#askedCount += askedCount
    this.isDone = cursor === '0'
    return keys
  }

  async #begin(): Promise<void> {
    // Where several nodes are listed at one address, the one that answers would be scanned once for each.
    const { trouble } = this.#cluster.topology.nodes.find(({ nodeId }) => nodeId === this.#node.nodeId) ?? {}
    if (trouble?.kind === 'wrong-node') throw new ConnectFailure('wrong-node', this.#node, trouble.detail)
    const connection = (this.#connection = await this.#cluster.sharedTo(this.#node))
    const size = await connection.send(['DBSIZE'])
    if (size.type === 'integer' && !this.#cluster.service?.hasStaleKeyCounts) this.keyCount = Number(size.value)
    await this.#cluster.paceOf(this.#node).timeRoundTrip(() => connection.send(['PING']))
  }

  async #keysOfOneSlot(): Promise<Bytes[] | undefined> {
    const { slots, pattern } = this.#filter
    if (slots === undefined || slots[0] !== slots[1] || pattern !== '' || this.#cluster.topology.kind !== 'cluster')
      return undefined
    const keys = namesIn(await this.#send(['CLUSTER', 'GETKEYSINSLOT', String(slots[0]), String(MAX_KEYS_OF_SLOT + 1)]))
    return keys !== undefined && keys.length <= MAX_KEYS_OF_SLOT ? keys : undefined
  }

  #send(args: readonly Bytes[]): Promise<RespValue> {
    return this.#cluster.paceOf(this.#node).take(this.#speed(), 1, () => this.#connection!.send(args))
  }

  /** Applies the parts of the filter that the server has not applied. */
  async #matching(found: Bytes[], hasType: boolean): Promise<Bytes[]> {
    const { slots, type, expiry } = this.#filter
    let keys = slots === undefined ? found : found.filter((key) => isInSlots(key, slots))
    if (type !== undefined && !hasType) keys = await this.#keep(keys, 'TYPE', (answer) => answer === type)
    if (expiry !== undefined) keys = await this.#keep(keys, 'PTTL', (answer) => meetsExpiry(Number(answer), expiry))
    return keys
  }

  async #keep(keys: Bytes[], command: Bytes, isKept: (answer: Bytes | undefined) => boolean): Promise<Bytes[]> {
    const outcomes = await sendRouted(
      this.#cluster,
      keys.map((key) => ({ key, args: [command, key] })),
      { first: this.#node, speed: this.#speed() },
    )
    return keys.filter((_, index) => {
      const { reply, fate, at, isAsked } = outcomes[index]!
      if (reply.type === 'error' && FORBIDDEN_KEY.test(reply.message)) {
        this.forbiddenCount++
        return false
      }
      if (reply.type === 'error') throw new ScanRefusal(reply, fate === 'answered' ? undefined : true)
      // A key on a node that doesn't serve its slot can't be asked about. It stays, so that a job reports it as it would without the filter.
      const isStray = !isAsked && !sameAddress(at!, this.#node) && ['none', '-2'].includes(replyBytes(reply) ?? '')
      return isStray || isKept(replyBytes(reply))
    })
  }
}

export function isInSlots(key: Bytes, [first, last]: NonNullable<KeyFilter['slots']>): boolean {
  const slot = keySlot(key)
  return first <= slot && slot <= last
}

export function meetsExpiry(ttlMs: number, expiry: NonNullable<KeyFilter['expiry']>): boolean {
  if (expiry === 'never') return ttlMs === -1
  return ttlMs >= 0 && (expiry === 'some' || ttlMs <= expiry * 1000)
}

function namesIn(reply: RespValue | undefined): Bytes[] | undefined {
  return replyItems(reply)?.map((key) => replyBytes(key) ?? '')
}
