import { loggedDenial, refusalText } from '../acl/refusals.ts'
import { asciiTrimEnd } from '../../shared/ascii.ts'
import { type Bytes, isTooLongToHold, TOO_LONG_TO_HOLD } from '../../shared/bytes.ts'
import type { Client, QueuedCommand } from '../client/client.ts'
import { noteWrite } from '../client/last-write.ts'
import type { Redirection } from '../cluster/route.ts'
import type { AnyCommand } from '../commands/any-command.ts'
import { OUT_OF_MEMORY } from '../commands/reply-errors.ts'
import { type CommandContext, contextOf } from '../commands/context.ts'
import type { FoundCommand } from '../commands/found-command.ts'
import type { CommandTable } from '../commands/table.ts'
import type { NodeServices } from '../node-services.ts'
import { ReplyError } from '../reply-error.ts'
import type { DispatchTap } from '../tap.ts'
import { Accounting } from './accounting.ts'
import { type AdmissionRules, clientRefusalOf, isUnhindered, nodeRefusalOf } from './admission.ts'
import { comesFromOtherData, inKnownForm, isNotUnderstood, trimmedSlots } from './newer-forms.ts'
import type { Propagation } from './propagation.ts'
import type { RedirectRules } from './redirect.ts'
import { TurnClock } from './turn-clock.ts'

const NOTHING: readonly (readonly Bytes[])[] = []

/** A command that this node can run. */
type Runnable = FoundCommand<CommandContext>

/** Refuses a request whose keys are served elsewhere or nowhere. */
class RedirectError extends ReplyError {}

/**
 * Takes a request through its life, like processCommand and call: look it up, admit it, route it, queue or run it, propagate it.
 * Every refusal comes before the dataset is touched.
 */
export class Dispatcher {
  /** Observes commands and redirects. Costs nothing while undefined. */
  tap: DispatchTap | undefined
  /** Errors up to this count are already attributed. If a command in EXEC fails, EXEC itself doesn't count as failed (call, prev_err_count). */
  private errorsAccountedFor = 0
  private running: FoundCommand | undefined
  /** The last command that ended with an error. */
  private lastFailure: { readonly problem: string; readonly found: Runnable } | undefined
  /** When last checked, the node's state refused no command, so the check can be skipped for now. */
  private isUnhindered = false
  private readonly node: NodeServices
  private readonly commands: CommandTable<CommandContext>
  private readonly admission: AdmissionRules
  private readonly redirect: RedirectRules | undefined
  private readonly propagation: Propagation
  private readonly accounting: Accounting
  private readonly turn: TurnClock

  constructor(deps: {
    node: NodeServices
    commands: CommandTable<CommandContext>
    admission: AdmissionRules
    redirect: RedirectRules | undefined
    propagation: Propagation
  }) {
    this.node = deps.node
    this.commands = deps.commands
    this.admission = deps.admission
    this.redirect = deps.redirect
    this.propagation = deps.propagation
    this.accounting = new Accounting(deps.node)
    this.turn = new TurnClock(deps.node.clock)
  }

  /** Must be called before the requests that arrived in one turn of the event loop. They share its time. */
  startTurn(): void {
    this.turn.start()
    this.node.stats.turns++
    this.isUnhindered = isUnhindered(this.admission)
  }

  /** True while a command runs that looks up keys for reading. */
  get isReading(): boolean {
    return this.running?.facts.looksUp === true
  }

  /** Serves one request of a client. Never throws because of what a client sent: refusals are replies. */
  dispatch(client: Client, args: readonly Bytes[]): void {
    const { tracking } = this.node
    if (!tracking.isActive) return this.serve(client, args)
    tracking.limitKeys()
    tracking.begin(client)
    this.serve(client, args)
    tracking.end()
  }

  private serve(client: Client, args: readonly Bytes[]): void {
    const { clientPause } = this.node
    const written = client.reply.length
    if (client.replyMode !== 'on') client.unsilenced = ''
    client.context.nowMs = this.turn.nowMs
    const found = this.admitted(client, args)
    if (found !== undefined) {
      if (this.node.tracking.isActive) this.node.tracking.hold()
      // Commands that would only be queued are held too (processCommand).
      if (clientPause.isActive && clientPause.mustHold(client, this.asAsked(client, found, args).spec))
        return clientPause.hold(client, () => this.dispatchHeld(client, args))
      client.ownMessages = ''
      if (client.transaction !== undefined && !found.facts.isNeverQueued)
        enqueue(client, { spec: found.spec, args, flags: this.asAsked(client, found, args).spec.flags })
      else this.call(client, found, args)
      if (this.node.scripting.busy?.run.caller === client) return
    }
    afterCommand(client, written)
  }

  private dispatchHeld(client: Client, args: readonly Bytes[]): void {
    this.startTurn()
    this.dispatch(client, args)
  }

  /**
   * Runs a command that was admitted before: from a request, from EXEC's queue or from the primary's stream. Counts and times it, and
   * sends its changes to replicas. An error it throws becomes its reply.
   */
  execute(client: Client, spec: AnyCommand, args: readonly Bytes[]): void {
    this.call(client, this.commands.foundOf(spec), args)
  }

  private call(client: Client, found: Runnable, args: readonly Bytes[]): void {
    const { node, propagation, turn } = this
    const ctx = contextOf(client)
    const written = client.reply.length
    const startedMs = turn.monotonicMs
    const dirtyBefore = propagation.dirty
    const busyBefore = node.scripting.busy
    this.errorsAccountedFor = node.stats.errorReplies
    this.running = found
    ctx.propagateAs = undefined
    ctx.db.hits = 0
    ctx.db.misses = 0
    propagation.enter(found.facts.touchesArbitraryKeys)
    try {
      if (client.noTouch) runUntouching(ctx, found.spec, args)
      else found.run!(ctx, args)
    } catch (error) {
      client.reply.truncate(written)
      this.replyWithError(client, error, args)
      this.lastFailure = { problem: error instanceof Error ? error.message : String(error), found }
    }
    if (node.scripting.busy === busyBefore)
      this.conclude(client, found, args, startedMs, propagation.dirty !== dirtyBefore, client.isSuspended)
    else this.concludeLater(client, found, args, { written, startedMs, dirtyBefore })
  }

  /** What follows a command's own work: monitors, replicas, statistics, and clients that waited for its changes (call). */
  private conclude(
    client: Client,
    found: FoundCommand,
    args: readonly Bytes[],
    startedMs: number,
    changed: boolean,
    isWaiting: boolean,
  ): void {
    const { node, propagation, turn } = this
    // Fed after the command has run, so that EXEC comes after the commands it ran.
    if (node.monitors.isWatched && found.facts.isShownToMonitors) node.monitors.feed(client, args)
    const { sentCount } = propagation
    this.leave(client, found, args, changed)
    if (propagation.sentCount !== sentCount) noteWrite(client, node)
    if (!found.facts.isOfKeysOnly) this.isUnhindered = isUnhindered(this.admission)
    // CONFIG RESETSTAT lowers the count.
    if (node.stats.errorReplies > this.errorsAccountedFor) node.stats.command(found.fullName).failed++
    this.errorsAccountedFor = node.stats.errorReplies
    const microseconds = (turn.read() - startedMs) * 1000
    this.accounting.record(client, found, args, microseconds, isWaiting)
    this.tap?.served?.(client, args, microseconds)
    if (node.blockedClients.hasReadyKeys && !propagation.isGathering) node.blockedClients.serveReady()
  }

  /** Ends a command. Replicas get the commands it named in `propagateAs`, else the command itself if it changed something. */
  private leave(client: Client, { facts }: FoundCommand, args: readonly Bytes[], changed: boolean): void {
    const stated = contextOf(client).propagateAs
    if (stated !== undefined) this.propagation.leave(client.dbIndex, stated, client.changesGoTo)
    else if (changed && (facts.isWrite || facts.mayReplicate))
      this.propagation.leaveWith(client.dbIndex, args, client.changesGoTo)
    else this.propagation.leave(client.dbIndex, NOTHING)
  }

  /** Concludes a script that paused for other clients, once it has ended. Errors of others in the meantime don't count as its own. */
  private concludeLater(
    client: Client,
    found: FoundCommand,
    args: readonly Bytes[],
    begun: { readonly written: number; readonly startedMs: number; readonly dirtyBefore: number },
  ): void {
    this.isUnhindered = false
    this.node.scripting.busy!.whenOver = (hasFailed) => {
      this.errorsAccountedFor = this.node.stats.errorReplies - (hasFailed ? 1 : 0)
      this.conclude(client, found, args, begun.startedMs, this.propagation.dirty !== begun.dirtyBefore, false)
      afterCommand(client, begun.written)
    }
  }

  /** Runs a blocked client's command again, with the rights that its user has now. It may block again (unblockClientOnKey). */
  retryBlocked(client: Client, args: readonly Bytes[]): void {
    const { found } = client.blockedRequest!
    const denial = loggedDenial(this.node, client, found.spec, args, 'toplevel')
    const refusal = denial === undefined ? this.redirectAfterMigrate(client, found, args) : refusalText(denial)
    if (refusal === undefined)
      return this.executeBlocked(client, () => (found as Runnable).run!(contextOf(client), args))
    client.blockedRequest = undefined
    this.countRejected(found.spec, refusal)
    client.reply.error(refusal)
  }

  /** The redirect for a blocked command whose key has left with MIGRATE. Slots that have another owner end their waits by themselves. */
  private redirectAfterMigrate(client: Client, found: FoundCommand, args: readonly Bytes[]): Bytes | undefined {
    const redirect = this.redirect?.redirectOf(client, found, args)
    return redirect?.startsWith('ASK ') || redirect?.startsWith('TRYAGAIN ') ? redirect : undefined
  }

  /** Goes on with a blocked client's command as a separate command, so that its changes are sent to replicas. */
  executeBlocked(client: Client, serve: () => void): void {
    const ctx = contextOf(client)
    const written = client.reply.length
    const startedMs = this.node.clock.monotonicMs()
    ctx.nowMs = this.node.clock.nowMs()
    ctx.propagateAs = undefined
    this.propagation.enter()
    try {
      serve()
    } catch (error) {
      client.reply.truncate(written)
      this.replyWithError(client, error, [client.lastCommand])
      this.node.stats.command(client.lastCommand).failed++
    }
    // As in Redis, WAIT doesn't cover this change: it is sent outside the command that the client's offset follows (unblockClientOnKey).
    this.propagation.leave(client.dbIndex, ctx.propagateAs ?? [])
    if (client.unblock === undefined)
      this.accounting.recordServed(client, (this.node.clock.monotonicMs() - startedMs) * 1000)
  }

  /** Counts a command that was refused inside another one. The outer one doesn't count as failed (incrCommandStatsOnError). */
  countRejected(spec: AnyCommand | undefined, message: Bytes): void {
    if (spec !== undefined) this.node.stats.command(this.commands.fullName(spec)).rejected++
    this.node.stats.countError(message)
    this.errorsAccountedFor = this.node.stats.errorReplies
  }

  /** Where a script's command would have to be served; undefined if it is here. */
  routeOf(client: Client, spec: AnyCommand, args: readonly Bytes[]): Redirection | undefined {
    return this.redirect?.routeOf(client, spec, args)
  }

  /** Applies a command of the primary's stream, without admission or reply. Returns why the dataset now differs from the primary's, if it does. */
  applyFromPrimary(primary: Client, sent: readonly Bytes[]): string | undefined {
    const args = inKnownForm(sent)
    this.lastFailure = undefined
    this.startTurn()
    primary.context.nowMs = this.turn.nowMs
    let found: Runnable | undefined
    let problem: string | undefined
    try {
      found = this.commands.lookup(args)
      if (primary.transaction !== undefined && !found.facts.isNeverQueued)
        primary.transaction.queue.push({ spec: found.spec, args, flags: found.spec.flags })
      else this.call(primary, found, args)
    } catch (error) {
      problem = error instanceof Error ? error.message : String(error)
    }
    const answer = primary.reply.take()
    if (answer.startsWith('-')) problem = asciiTrimEnd(answer.slice(1))
    else if (found?.fullName === 'exec') ({ problem, found } = this.failureInExec(problem, found))
    if (problem === undefined) return undefined
    this.node.stats.streamErrors++
    this.node.log(
      'warning',
      `== CRITICAL == This replica is sending an error to its master: '${problem}' after processing the command '${args[0]}'`,
    )
    return found !== undefined && this.isToBeExpected(found, problem) ? undefined : problem
  }

  /** For a command of the primary's stream, which is not run. */
  whyUnknown(sent: readonly Bytes[]): string | undefined {
    try {
      if (trimmedSlots(sent) === undefined) this.commands.lookup(inKnownForm(sent))
      return undefined
    } catch (error) {
      return error instanceof Error ? error.message : String(error)
    }
  }

  /** EXEC itself succeeds even if one of its commands fails. */
  private failureInExec(
    problem: string | undefined,
    found: Runnable,
  ): { problem: string | undefined; found: Runnable } {
    return this.lastFailure ?? { problem, found }
  }

  /** Whether an error is no sign of a different dataset: a script failed at the primary too, or clients wrote to this writable replica. */
  private isToBeExpected(found: FoundCommand, problem: string): boolean {
    return (
      found.flagsFor !== undefined ||
      (!this.node.config.boolean('replica-read-only') && comesFromOtherData(found.fullName, problem))
    )
  }

  /**
   * Applies a command of the append-only file. It is neither counted nor propagated, and its reply is ignored.
   * @throws ReplyError for a command, an option or a format that this node doesn't know, since the write would be lost.
   */
  applyFromDisk(client: Client, logged: readonly Bytes[]): void {
    const args = inKnownForm(logged)
    const found = this.commands.lookup(args)
    const { spec } = found
    client.context.nowMs = this.node.clock.nowMs()
    this.propagation.enter()
    try {
      spec.run!(contextOf(client), args)
    } catch (error) {
      if (!(error instanceof ReplyError) || (found.flagsFor === undefined && isNotUnderstood(error.message)))
        throw error
      if (!comesFromOtherData(found.fullName, error.message))
        this.node.log('warning', `The command '${found.fullName}' of the append only file has failed: ${error.message}`)
    } finally {
      this.propagation.leave(client.dbIndex, [])
      client.reply.take()
    }
  }

  /** The requested command; undefined if it was refused. Then the refusal is the reply, and a transaction is marked as aborted (rejectCommand). */
  private admitted(client: Client, args: readonly Bytes[]): Runnable | undefined {
    let found: Runnable | undefined
    try {
      found = this.commands.lookup(args)
      client.lastCommand = found.fullName
      this.admit(client, found, args)
      return found
    } catch (error) {
      found ??= this.commands.find(args)
      if (found !== undefined) this.node.stats.command(found.fullName).rejected++
      if (found?.spec.name === 'exec') return this.refuseExec(client, error, args)
      if (client.transaction !== undefined) client.transaction.aborted = true
      this.replyWithError(client, error, args)
      return undefined
    }
  }

  /** A refused EXEC discards its transaction and says why. A redirect keeps its usual text, so that clients recognise it (execCommandAbort). */
  private refuseExec(client: Client, error: unknown, args: readonly Bytes[]): undefined {
    client.transaction = undefined
    this.node.watchedKeys.unwatch(client)
    const isAbort = error instanceof ReplyError && !(error instanceof RedirectError)
    this.replyWithError(
      client,
      isAbort ? new ReplyError(`EXECABORT Transaction discarded because of: ${error.message}`) : error,
      args,
    )
    if (isAbort && this.node.monitors.isWatched) this.node.monitors.feed(client, args)
  }

  /** @throws ReplyError if the request may not be served here and now. */
  private admit(client: Client, asked: Runnable, args: readonly Bytes[]): void {
    const found = this.asAsked(client, asked, args)
    const clientRefusal = clientRefusalOf(this.admission, client, found)
    if (clientRefusal !== undefined) throw new ReplyError(clientRefusal)
    const denial = loggedDenial(
      this.node,
      client,
      asked.spec,
      args,
      client.transaction === undefined ? 'toplevel' : 'multi',
    )
    if (denial !== undefined) throw new ReplyError(refusalText(denial))
    const redirect = found.facts.isRouted ? this.redirect?.redirectOf(client, found, args) : undefined
    if (redirect !== undefined) {
      this.tap?.redirected?.(client, args, redirect)
      throw new RedirectError(redirect)
    }
    if (
      this.node.evictor.isOn &&
      this.node.scripting.busy === undefined &&
      this.node.evictor.makeRoom() === 'full' &&
      deniesOutOfMemory(client, found.spec)
    ) {
      throw new ReplyError(OUT_OF_MEMORY)
    }
    if (this.isUnhindered && client.subscriptionCount === 0 && client.transaction === undefined) return
    const nodeRefusal = nodeRefusalOf(this.admission, client, found)
    if (nodeRefusal !== undefined) throw new ReplyError(nodeRefusal)
  }

  /** The command with the flags of this request: a script may declare more or fewer flags than EVAL has to assume. */
  private asAsked(client: Client, found: Runnable, args: readonly Bytes[]): Runnable {
    const flags = found.flagsFor?.(contextOf(client), args)
    return flags === undefined || flags === found.spec.flags ? found : found.withFlags(flags)
  }

  private replyWithError(client: Client, error: unknown, args: readonly Bytes[]): void {
    const refusal = error instanceof ReplyError ? error.message : isTooLongToHold(error) ? TOO_LONG_TO_HOLD : undefined
    if (refusal !== undefined) {
      this.node.stats.countError(refusal)
      client.reply.error(refusal)
      return
    }
    const reason = error instanceof Error ? (error.stack ?? error.message) : String(error)
    this.node.log('warning', `Internal error while serving '${args[0]?.slice(0, 128)}': ${reason}`)
    client.reply.error('ERR internal error, see the node log')
  }
}

/** Whether a command, or a command in its transaction, may take more memory. */
function deniesOutOfMemory(client: Client, spec: AnyCommand): boolean {
  if (spec.flags.includes('denyoom')) return true
  return spec.name === 'exec' && client.transaction?.queue.some(({ flags }) => flags.includes('denyoom')) === true
}

/** Runs a command of a CLIENT NO-TOUCH client: only TOUCH itself counts as a use of a key. */
function runUntouching(ctx: CommandContext, spec: Runnable['spec'], args: readonly Bytes[]): void {
  const { db } = ctx
  db.keepsUses = spec.name !== 'touch'
  try {
    spec.run!(ctx, args)
  } finally {
    db.keepsUses = false
  }
}

/** Queues a command, unless it is already clear that the transaction won't run (queueMultiCommand). */
function enqueue(client: Client, command: QueuedCommand): void {
  if (!client.transaction!.aborted && !client.isWatchDirty) client.transaction!.queue.push(command)
  client.reply.simple('QUEUED')
}

/** Ends ASKING, which holds for one command or transaction, removes a reply that CLIENT REPLY OFF or SKIP silences, and adds the messages that had to wait for the reply (resetClient, prepareClientToWrite). */
function afterCommand(client: Client, written: number): void {
  if (client.isAsking && client.lastCommand !== 'asking' && client.transaction === undefined) client.isAsking = false
  if (client.replyMode !== 'on') silence(client, written)
  if (client.ownMessages) client.reply.raw(client.ownMessages)
  client.ownMessages = undefined
}

function silence(client: Client, written: number): void {
  client.reply.truncate(written)
  client.reply.raw(client.unsilenced)
  if (client.replyMode === 'skip') client.replyMode = 'on'
  else if (client.replyMode === 'skip-next') client.replyMode = 'skip'
}
