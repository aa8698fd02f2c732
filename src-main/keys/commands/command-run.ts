import { failureOfError } from '../../client/connect-failure.ts'
import { ConnectionPool } from '../../client/connection-pool.ts'
import { localError } from '../../client/local-error.ts'
import { MAX_REDIRECTS } from '../../client/next-hop.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { parseRedirect } from '../../client/redirect.ts'
import { replyItems, type RespValue } from '../../resp/reply-value.ts'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import { asciiTrimEnd } from '../../shared/ascii.ts'
import { errorText } from '../../shared/error.ts'
import type { Message } from '../../shared/message.ts'
import { textFromBytes } from '../../shared/text.ts'
import { formatReply, STANDARD_FORMAT } from '../../client/replies/reply-format.ts'
import { repliesWithText } from '../../client/replies/verbatim-command.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { PrimaryCheck } from '../../topology/connections/primary-check.ts'
import { type Routed, sendRouted } from '../../topology/connections/routed.ts'
import { topologyMessages } from '../../topology/messages.ts'
import { commandsMessages } from '../messages/commands.ts'
import type { CommandResult, RunReport } from './command-data.ts'
import type { CommandPlan, PlanStep } from './command-plan.ts'
import { readableCommand, readableReply } from './readable.ts'
import { cutBytes } from '../sizes/cut-bytes.ts'

const STEPS_AT_ONCE = 500
/** Of those that went well, and as many of the others. */
const MAX_RESULTS = 200
const REPLY_BYTES = { most: 64 * 1024, least: 200, all: 512 * 1024 }
/** A command that is still not answered after a stop is left to the server. */
const STOP_WAIT_MS = 1000

type Sent = Pick<Routed, 'reply' | 'fate' | 'at'>

/** Runs a plan over connections of its own. No command is sent again after it may have run. */
export class CommandRun {
  readonly #plan: CommandPlan
  readonly #cluster: ClusterConnections
  readonly #goesOn: boolean
  readonly #check: PrimaryCheck | undefined
  readonly #connections = new ConnectionPool<NodeConnection>()
  readonly #counts = { ok: 0, error: 0, unknown: 0 }
  readonly #results: CommandResult[] = []
  readonly #resultCounts = { ok: 0, other: 0 }
  readonly #doubts: Message[] = []
  #leftBytes = REPLY_BYTES.all
  #sentCount = 0
  #firstUnsentLine: number | undefined
  #lastSentLine = 0
  #isEnding = false
  #isOver = false

  /** @param goesOn after errors, which also lets commands go in pipelines @param check for a plan that writes */
  constructor(plan: CommandPlan, goesOn: boolean, check: PrimaryCheck | undefined) {
    this.#plan = plan
    this.#cluster = plan.router.cluster
    this.#goesOn = goesOn
    this.#check = check
  }

  get report(): RunReport {
    const { ok, other } = this.#resultCounts
    return {
      state: this.#isOver ? 'ended' : 'running',
      commandCount: this.#plan.commandCount,
      counts: { ...this.#counts },
      nextLine: this.#hasGap ? undefined : (this.#firstUnsentLine ?? this.#plan.steps[this.#sentCount]?.line),
      results: [...this.#results],
      unlistedCount: ok + other - this.#results.length,
      doubts: [...this.#doubts],
    }
  }

  /** In a pipeline, commands for other nodes have run after one that could not be sent. */
  get #hasGap(): boolean {
    return this.#lastSentLine > (this.#firstUnsentLine ?? Infinity)
  }

  /** Never rejects. */
  async run(): Promise<void> {
    try {
      while (!this.#isEnding && this.#sentCount < this.#plan.steps.length) await this.#sendNext()
      if (this.#hasGap) this.#doubts.push(commandsMessages.partlySent(this.#firstUnsentLine!, this.#lastSentLine))
      for (const { node } of (await this.#check?.doubts()) ?? [])
        this.#doubts.push(commandsMessages.mayBeLost(formatAddress(node)))
    } catch (error) {
      this.#doubts.push(errorText(error))
    }
    this.#connections.close()
    this.#isOver = true
  }

  stop(): void {
    this.#isEnding = true
    setTimeout(() => this.#connections.close(), STOP_WAIT_MS).unref()
  }

  async #sendNext(): Promise<void> {
    const steps = this.#nextSteps()
    this.#sentCount += steps.length
    const [first] = steps as [PlanStep]
    const answers = first.isTransaction
      ? [await this.#sendTransaction(first)]
      : await sendRouted(
          this.#cluster,
          steps.map(({ key = '', commands }) => ({ key, args: commands[0]! })),
          {
            first: first.key === undefined ? this.#plan.router.home : undefined,
            connect: (to) => this.#connectionTo(to),
          },
        )
    for (const [at, step] of steps.entries()) this.#record(step, answers[at]!)
  }

  /** A command without keys may be about all of them, so it waits for those before it. */
  #nextSteps(): PlanStep[] {
    const steps = this.#plan.steps.slice(this.#sentCount, this.#sentCount + (this.#goesOn ? STEPS_AT_ONCE : 1))
    const end = steps.findIndex(({ key, isTransaction }) => key === undefined || isTransaction)
    return end === -1 ? steps : steps.slice(0, Math.max(1, end))
  }

  async #sendTransaction({ key, commands }: PlanStep): Promise<Sent> {
    const at = key === undefined ? this.#plan.router.home : this.#cluster.ownerOf(key)
    if (at === undefined) return { reply: localError(topologyMessages.noPrimary), fate: 'unsent', at }
    let sent = await this.#tryTransaction(commands, at, false)
    // If its keys are not known, it may have a command that is meant for this node.
    for (let hop = 1; key !== undefined && hop < MAX_REDIRECTS && sent.reply.type === 'error'; hop++) {
      // A redirect discards the whole transaction, so none of it has run.
      const redirect = parseRedirect(sent.reply.message, sent.at!.host)
      if (redirect === undefined) break
      this.#cluster.markStale()
      sent = await this.#tryTransaction(commands, redirect.to, redirect.kind === 'ask')
    }
    return sent
  }

  async #tryTransaction(commands: PlanStep['commands'], at: NodeAddress, isAsked: boolean): Promise<Sent> {
    let isSent = false
    try {
      const connection = await this.#connectionTo(at)
      // If MULTI were refused in the same pipeline, the commands would run one by one. ASKING lasts until EXEC.
      const begun = (await connection.pipeline([...(isAsked ? [['ASKING']] : []), ['MULTI']])).at(-1)!
      const refusal = [begun, ...(begun.type === 'error' ? [] : await connection.pipeline(commands))].find(isError)
      isSent = refusal === undefined
      const reply = refusal ?? (await connection.send(['EXEC']))
      // That ends a transaction that is still open.
      if (isError(reply)) connection.close()
      return { reply, fate: 'answered', at }
    } catch (error) {
      return { reply: localError(failureOfError(error, at).text), fate: isSent ? 'lost' : 'unsent', at }
    }
  }

  #connectionTo(address: NodeAddress): Promise<NodeConnection> {
    return this.#connections.get(formatAddress(address), () => this.#cluster.open(address))
  }

  #record({ line, commands, isTransaction }: PlanStep, { reply, fate, at }: Sent): void {
    const errorCount = isError(reply)
      ? commands.length
      : isTransaction
        ? (replyItems(reply) ?? []).filter(isError).length
        : 0
    const outcome = fate === 'lost' ? 'unknown' : fate === 'unsent' ? fate : errorCount > 0 ? 'error' : 'ok'
    const node = at && this.#cluster.labelAt(at)
    if (fate === 'unsent') this.#firstUnsentLine ??= line
    else this.#lastSentLine = line
    if (fate === 'lost') this.#counts.unknown += commands.length
    if (fate === 'answered') {
      this.#counts.error += errorCount
      this.#counts.ok += commands.length - errorCount
      this.#check?.note(node!)
    }
    if (fate !== 'answered' || (errorCount > 0 && !this.#goesOn)) this.#isEnding = true
    if (this.#resultCounts[outcome === 'ok' ? 'ok' : 'other']++ >= MAX_RESULTS) return
    const command = isTransaction ? `MULTI … ${readableCommand(commands[0]!)} … EXEC` : readableCommand(commands[0]!)
    const isText = !isTransaction && !isError(reply) && repliesWithText(commands[0]!)
    const printed = isText ? formatReply(reply, STANDARD_FORMAT, true) : readableReply(reply)
    this.#results.push({ line, command, node, outcome, reply: this.#cut(asciiTrimEnd(printed)) })
  }

  #cut(printed: string): string {
    const kept = cutBytes(printed, Math.max(REPLY_BYTES.least, Math.min(REPLY_BYTES.most, this.#leftBytes)))
    this.#leftBytes -= kept.length
    return `${textFromBytes(kept)}${kept.length < printed.length ? '…' : ''}`
  }
}

function isError({ type }: RespValue): boolean {
  return type === 'error'
}
