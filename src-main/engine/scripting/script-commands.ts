import type { Redirection } from '../cluster/route.ts'
import { loggedDenial, scriptRefusalText } from '../acl/refusals.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { AnyCommand, CommandFlag } from '../commands/any-command.ts'
import { diskRefusalOf, diskTroubleOf } from '../dispatch/disk-refusal.ts'
import type { Client } from '../client/client.ts'
import { OUT_OF_MEMORY } from '../commands/reply-errors.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { ReplyError } from '../reply-error.ts'
import type { BusyScript } from './busy-script.ts'
import type { ScriptRun } from './script-run.ts'
import type { ScriptingNode } from './scripting-node.ts'

/** Commands that answer only after another server has answered. A script can't wait for that. */
const ANSWERS_LATER: ReadonlySet<string> = new Set(['migrate'])

/**
 * Runs the commands of redis.call and redis.pcall on a separate client without a connection, after the checks that apply to scripts
 * (scriptCall).
 */
export class ScriptCommands {
  /** The script that ran past its time limit and now pauses from time to time. There is at most one. */
  busy: BusyScript | undefined
  private readonly node: ScriptingNode
  private client: Client | undefined

  constructor(node: ScriptingNode) {
    this.node = node
  }

  /** The RESP version that the script chose for its replies. */
  get protocol(): 2 | 3 {
    return this.client?.reply.protocol ?? 2
  }

  set protocol(version: 2 | 3) {
    if (this.client !== undefined) this.client.reply.protocol = version
  }

  /** Takes over what a script inherits from its caller: database, user, time and connection modes. */
  begin({ caller }: ScriptRun): void {
    const client = (this.client ??= this.node.clientWithoutPeer())
    client.dbIndex = caller.dbIndex
    client.user = caller.user
    client.context.db = caller.context.db
    client.context.nowMs = caller.context.nowMs
    client.isReadonlyMode = caller.isReadonlyMode
    client.isAsking = caller.isAsking
    client.noTouch = caller.noTouch
    client.isPrimaryStream = caller.isPrimaryStream
    client.isScript = true
    client.caller = caller
    client.reply.protocol = 2
  }

  /**
   * Runs one command and returns its reply as RESP.
   * @throws ReplyError if this script may not run the command.
   */
  call(run: ScriptRun, args: readonly Bytes[]): Bytes {
    const client = this.client!
    const spec = this.admitted(run, client, args)
    client.changesGoTo = run.changesGoTo
    this.node.execute(client, spec, args)
    if (client.isSuspended || client.reply.length === 0) return this.abandon()
    return client.reply.take()
  }

  /** @throws ReplyError if the command may not run; it then counts as rejected (scriptCall). */
  private admitted(run: ScriptRun, client: Client, args: readonly Bytes[]): AnyCommand {
    let spec: AnyCommand | undefined
    try {
      spec = this.find(args)
      this.requireAllowed(run, spec, args)
      if (spec.flags.includes('write')) run.hasWritten = true
      this.requireLocalKeys(run, client, spec, args)
      return spec
    } catch (error) {
      if (error instanceof ReplyError)
        this.node.countRejected(spec, error.message.startsWith('-') ? error.message.slice(1) : 'ERR')
      throw error
    }
  }

  private find(args: readonly Bytes[]): AnyCommand {
    try {
      return this.node.commands.lookup(args).spec
    } catch (error) {
      if (!(error instanceof ReplyError)) throw error
      const isArity = error.message.startsWith('ERR wrong number')
      throw new ReplyError(
        isArity ? 'Wrong number of args calling Redis command from script' : 'Unknown Redis command called from script',
      )
    }
  }

  private requireAllowed(run: ScriptRun, spec: AnyCommand, args: readonly Bytes[]): void {
    const { name, flags } = spec
    const { replication, config } = this.node
    const isDenied = flags.includes('noscript') || ANSWERS_LATER.has(name)
    if (isDenied && !this.node.debugSwitches.scriptsMayCallAnything)
      throw new ReplyError('This Redis command is not allowed from script')
    const isReplica = replication.role === 'replica'
    if (
      isReplica &&
      replication.linkStatus === 'down' &&
      !flags.includes('stale') &&
      !config.boolean('replica-serve-stale-data')
    ) {
      throw new ReplyError('Can not execute the command on a stale replica')
    }
    const denial = loggedDenial(this.node, this.client!, spec, args, 'lua', run.caller)
    if (denial !== undefined) throw new ReplyError(scriptRefusalText(denial))
    const isWrite = flags.includes('write')
    if (run.isReadOnly && (isWrite || flags.includes('may_replicate')))
      throw new ReplyError('Write commands are not allowed from read-only scripts.')
    this.requireMemory(run, flags)
    if (!isWrite || run.hasWritten) return
    if (isReplica && config.boolean('replica-read-only') && !run.caller.isPrimaryStream)
      throw new ReplyError("-READONLY You can't write against a read only replica.")
    const diskRefusal = isReplica ? undefined : diskRefusalOf(diskTroubleOf(this.node))
    if (diskRefusal !== undefined) throw new ReplyError(`-${diskRefusal}`)
    if (!isReplica && replication.lacksGoodReplicas)
      throw new ReplyError('-NOREPLICAS Not enough good replicas to write.')
  }

  /** Refuses commands that need memory while it is full, except after a write: a script can't be stopped halfway (scriptVerifyOOM). */
  private requireMemory(run: ScriptRun, flags: readonly CommandFlag[]): void {
    const { evictor } = this.node
    if (!evictor.isOn || !evictor.wasFull || run.hasWritten || run.allowsOutOfMemory || run.caller.isPrimaryStream)
      return
    if (flags.includes('denyoom')) throw new ReplyError(`-${OUT_OF_MEMORY}`)
  }

  /** Keys must be served here, declared or not. They must all be in one slot, unless the script may cross slots (scriptVerifyClusterState). */
  private requireLocalKeys(run: ScriptRun, client: Client, spec: AnyCommand, args: readonly Bytes[]): void {
    if (this.node.cluster === undefined || run.caller.isPrimaryStream) return
    const route = this.node.routeOf(client, spec, args)
    if (route !== undefined) throw new ReplyError(routeRefusal(route, this.node.commands.fullName(spec)))
    if (!run.allowsCrossSlot) this.requireOneSlot(run, spec, args)
  }

  private requireOneSlot(run: ScriptRun, spec: AnyCommand, args: readonly Bytes[]): void {
    const [first] = this.node.commands.keyIndexes(spec, args, true)
    if (first === undefined) return
    const slot = keySlot(args[first]!)
    run.slot ??= slot
    if (run.slot !== slot) throw new ReplyError('Script attempted to access keys that do not hash to the same slot')
  }

  /** A command that didn't answer at once still occupies the client, so the client is dropped. */
  private abandon(): never {
    this.client = undefined
    throw new ReplyError('This Redis command is not allowed from script')
  }
}

const WHILE_DOWN = {
  writes: 'Script attempted to execute a write command while the cluster is down and readonly',
  state: 'Script attempted to execute a command while the cluster is down',
  unbound: 'Script attempted to access a slot not served',
} as const

function routeRefusal(route: Redirection, fullName: string): string {
  if (route.kind === 'clusterdown') return WHILE_DOWN[route.why]
  if (route.kind === 'crossslot')
    return `Command '${fullName}' in script attempted to access keys that don't hash to the same slot`
  if (route.kind === 'tryagain')
    return `Unable to execute command '${fullName}' in script because undeclared keys were accessed during rehashing of the slot`
  return 'Script attempted to access a non local key in a cluster node'
}
