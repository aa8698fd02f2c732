import { setTimeout as delay } from 'node:timers/promises'
import type { Bytes } from '../../shared/bytes.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import { formatAddress, sameAddress, type NodeAddress } from '../../shared/address.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { commandText } from '../commands/command-text.ts'
import { failureOfError, type ConnectFailure } from '../connect-failure.ts'
import { hopReplyOf } from './hop-reply.ts'
import type { CommandTrace, Hop, HopReply } from './hop-trace.ts'
import type { NodeConnection } from '../node-connection.ts'
import { classifyError } from '../classify-error.ts'
import type { Redirect } from '../redirect.ts'
import type { SlotTable, SlotChange } from './slot-table.ts'
import type { UnnumberedTrace } from './trace-log.ts'
import { typedFromKey } from '../../shared/quoting/typed-key.ts'
import { isScript, nextHop } from '../next-hop.ts'

/** direct: returns redirects as replies. follow: like `redis-cli -c`. smart: picks nodes by the slot table, and retries. */
export type RoutingMode = 'direct' | 'follow' | 'smart'

/** Finds a node's id and shard for the trace. */
export interface NodeDirectory {
  lookup(address: NodeAddress): { readonly nodeId: string; readonly shard: string | undefined } | undefined
}

/** Called for each redirect before it is followed, and for each hop after its reply. */
export interface RedirectListener {
  onRedirect?(redirect: Redirect): void
  onHop?(hop: Hop): void
}

/** What a run needs from its client. */
export interface RunHost {
  readonly mode: RoutingMode
  readonly maxHops: number
  /** Whether the user never named this machine. A redirect must not take the password there. */
  isForeign(address: NodeAddress): boolean
  readonly slots: SlotTable
  readonly directory: NodeDirectory | undefined
  connectionTo(address: NodeAddress): Promise<NodeConnection>
  moveTo(address: NodeAddress): void
  /** Reads the slot table again from any node that answers. @returns false when none does */
  refreshSlots(): Promise<boolean>
}

interface Target {
  readonly address: NodeAddress
  readonly reason: Hop['reason']
  readonly asking: boolean
}

const MAX_TRYAGAIN_RETRIES = 6
const MAX_OUTAGE_RETRIES = 3
const FIRST_BACKOFF_MS = 25
/** A node may be asked again while a new configuration spreads. More visits than this are a loop. */
const MAX_VISITS = 3

/** One command on its way through the cluster: asks nodes until one gives the final reply, and records each hop. */
export class CommandRun {
  private readonly host: RunHost
  private readonly args: readonly Bytes[]
  private readonly keys: readonly Bytes[]
  private slot: number | undefined
  private readonly timeoutMs: number | undefined
  private readonly listener: RedirectListener | undefined
  private readonly hops: Hop[] = []
  private readonly visits = new Map<string, number>()
  private readonly startedAtMs = Date.now()
  private readonly startedAt = performance.now()
  private tryAgains = 0
  private downs = 0
  private refreshed = false
  private tableReadAfterHop: number | undefined
  private change: SlotChange | undefined
  private stopped: CommandTrace['stopped']

  /** @param command `timeoutMs`: how long one node may take; undefined uses the connection's own timeout */
  constructor(
    host: RunHost,
    command: {
      args: readonly Bytes[]
      keys: readonly Bytes[]
      slot: number | undefined
      timeoutMs?: number | undefined
    },
    listener?: RedirectListener,
  ) {
    this.host = host
    this.args = command.args
    this.keys = command.keys
    this.slot = command.slot
    this.timeoutMs = command.timeoutMs
    this.listener = listener
  }

  /**
   * Runs to the final reply, which may be an error reply.
   * @throws ConnectFailure when a node could not be reached; `trace` is complete in that case too
   */
  async run(first: Target): Promise<RespValue> {
    let target: Target = first
    for (;;) {
      const reply = await this.ask(target)
      const next = reply === undefined ? await this.detour() : await this.afterReply(reply, target)
      if (next === undefined) return reply!
      target = next
    }
  }

  get trace(): UnnumberedTrace {
    return {
      startedAtMs: this.startedAtMs,
      command: commandText(this.args),
      slot: this.slot,
      keys: this.keys.slice(0, 100).map(typedFromKey),
      hops: this.hops,
      outcome: this.hops.at(-1)!.reply.kind,
      stopped: this.stopped,
      durationMs: performance.now() - this.startedAt,
      tableReadAfterHop: this.tableReadAfterHop,
      slotTableChange: this.change,
    }
  }

  /** Asks one node. @returns its reply, or undefined when it is unreachable and another may be tried @throws ConnectFailure */
  private async ask(target: Target): Promise<RespValue | undefined> {
    this.visits.set(formatAddress(target.address), this.visitsOf(target.address) + 1)
    const sentAtMs = Date.now()
    const sentAt = performance.now()
    try {
      const connection = await this.host.connectionTo(target.address)
      // Nothing may come between ASKING and the command, so both go out in one write.
      const reply = target.asking
        ? (await connection.pipeline([['ASKING'], this.args]))[1]!
        : await connection.send(this.args, this.timeoutMs)
      this.addHop(target, sentAtMs, performance.now() - sentAt, hopReplyOf(reply, target.address.host))
      return reply
    } catch (error) {
      const failure = failureOfError(error, target.address)
      this.addHop(target, sentAtMs, performance.now() - sentAt, { kind: 'unreachable', message: failure.detail })
      if (!this.mayDetour(failure)) throw failure
      return undefined
    }
  }

  private addHop(target: Target, sentAtMs: number, durationMs: number, reply: HopReply): void {
    const known = this.host.directory?.lookup(target.address)
    const nodeId = known?.nodeId ?? this.host.slots.nodeIdAt(target.address)
    const hop: Hop = {
      node: target.address,
      nodeId,
      shard: known?.shard,
      reason: target.reason,
      asking: target.asking,
      sentAtMs,
      durationMs,
      reply,
    }
    this.hops.push(hop)
    this.listener?.onHop?.(hop)
  }

  /** Where to go after a reply; undefined when the reply is final. */
  private async afterReply(reply: RespValue, asked: Target): Promise<Target | undefined> {
    if (reply.type !== 'error' || this.host.mode === 'direct') return undefined
    // redis-cli also follows a redirect that a script has returned.
    const script = this.host.mode === 'smart' && isScript(this.args[0] ?? '') ? { slot: this.scriptSlot } : undefined
    const next = nextHop(reply.message, { host: asked.address.host, script })
    if (next?.kind !== 'retry') return next && this.followRedirect(next)
    if (this.host.mode !== 'smart') return undefined
    return classifyError(reply.message) === 'tryagain'
      ? this.retryLater(asked, this.tryAgains++, MAX_TRYAGAIN_RETRIES)
      : this.retryLater(asked, this.downs++, MAX_OUTAGE_RETRIES)
  }

  /** From the arguments, because a user may lack the right to read the command table. */
  private get scriptSlot(): number | undefined {
    const [, , keyCount, key] = this.args
    return Number(keyCount) > 0 && key !== undefined ? keySlot(key) : undefined
  }

  private async followRedirect(redirect: Redirect): Promise<Target | undefined> {
    this.slot ??= redirect.slot
    this.stopped = this.reasonToStop(redirect)
    if (this.stopped) return undefined
    if (redirect.kind === 'moved') this.change = this.host.slots.learn(redirect.slot, redirect.to) ?? this.change
    if (this.visitsOf(redirect.to) > 0) await delay(FIRST_BACKOFF_MS * 2 ** this.visitsOf(redirect.to))
    this.listener?.onRedirect?.(redirect)
    if (this.host.mode === 'follow') this.host.moveTo(redirect.to)
    return { address: redirect.to, reason: redirect.kind, asking: redirect.kind === 'ask' }
  }

  private reasonToStop(redirect: Redirect): CommandTrace['stopped'] {
    if (this.hops.length > this.host.maxHops) return 'too-many-hops'
    if (this.visitsOf(redirect.to) >= MAX_VISITS) return 'redirect-loop'
    return this.host.isForeign(redirect.to) ? 'foreign-host' : undefined
  }

  private async retryLater(asked: Target, retriesSoFar: number, limit: number): Promise<Target | undefined> {
    if (retriesSoFar >= limit) return undefined
    await delay(FIRST_BACKOFF_MS * 2 ** retriesSoFar)
    return { ...asked, reason: 'tryagain' }
  }

  /** Only `smart` mode tries another node, only once, and only if the command cannot have reached the first one. */
  private mayDetour(failure: ConnectFailure): boolean {
    return this.host.mode === 'smart' && !this.refreshed && failure.reason === 'unreachable'
  }

  private async detour(): Promise<Target> {
    this.refreshed = true
    const failed = this.hops.at(-1)!.node
    const before = this.slot === undefined ? undefined : this.host.slots.ownerOf(this.slot)
    if (await this.host.refreshSlots()) this.tableReadAfterHop = this.hops.length
    this.noteOwner(before)
    const owner = this.slot === undefined ? this.anyOther(failed) : this.host.slots.ownerOf(this.slot)
    return { address: owner ?? failed, reason: this.slot === undefined ? 'random' : 'slot-table', asking: false }
  }

  /** Records the change for the trace if the new slot table names another owner. */
  private noteOwner(before: NodeAddress | undefined): void {
    const after = this.slot === undefined ? undefined : this.host.slots.ownerOf(this.slot)
    if (this.slot === undefined || after === undefined || (before !== undefined && sameAddress(before, after))) return
    this.change = { slot: this.slot, before, after }
  }

  private anyOther(failed: NodeAddress): NodeAddress | undefined {
    return this.host.slots.nodes().find((node) => formatAddress(node) !== formatAddress(failed))
  }

  private visitsOf(address: NodeAddress): number {
    return this.visits.get(formatAddress(address)) ?? 0
  }
}
