import type { Bytes } from '../../shared/bytes.ts'
import type { Client } from '../client/client.ts'
import type { ClientRegistry } from '../client/client-registry.ts'
import type { AnyCommand } from '../commands/any-command.ts'
import type { CommandTable } from '../commands/table.ts'
import type { Config } from '../config/config.ts'
import { Broadcasts } from './broadcasts.ts'
import { writeBrokenRedirect, writeInvalidation } from './invalidation-message.ts'
import { ReadKeys } from './read-keys.ts'
import type { TrackingOptions } from './tracking-state.ts'

/** How many keys one round may forget to get below the limit. Grows by as much after each round that was not enough (trackingLimitUsedSlots). */
const FORGOTTEN_A_ROUND = 100
/** These only pass keys to a script. A key is tracked when the script reads it. */
const READING_SCRIPTS: ReadonlySet<string> = new Set(['eval_ro', 'evalsha_ro', 'fcall_ro'])

export interface TrackingDeps {
  readonly clients: ClientRegistry
  readonly commands: CommandTable
  readonly config: Config
  /** Runs a function after this turn's requests are served (beforeSleep). */
  soon(run: () => void): void
}

/**
 * Client-side caching: tells clients when keys they have read change, or any key under their prefixes (tracking.c). Callers use it
 * only while `isActive`.
 */
export class Tracking {
  private readonly deps: TrackingDeps
  private readonly readKeys = new ReadKeys()
  private readonly broadcasts = new Broadcasts()
  private readonly clients = new Set<Client>()
  /** The client whose request is being served. */
  private current: Client | undefined
  /** True while a command runs. Messages wait until then, so that none lands in the middle of a reply. */
  private isHolding = false
  private pending: (() => void)[] = []
  private isFlushing = false
  private failedRounds = 0

  constructor(deps: TrackingDeps) {
    this.deps = deps
  }

  /** Whether any client tracks anything. */
  get isActive(): boolean {
    return this.clients.size > 0
  }

  get clientCount(): number {
    return this.clients.size
  }

  get keyCount(): number {
    return this.readKeys.keyCount
  }

  get itemCount(): number {
    return this.readKeys.totalItems
  }

  get prefixCount(): number {
    return this.broadcasts.prefixCount
  }

  /** CLIENT TRACKING ON. If the client tracks already, the new prefixes are added and everything else is replaced. */
  enable(client: Client, options: TrackingOptions, prefixes: readonly Bytes[]): void {
    const before = client.tracking
    const state = {
      ...options,
      prefixes: before?.prefixes ?? new Set<Bytes>(),
      isCachingGiven: before?.isCachingGiven ?? false,
      isRedirectBroken: false,
    }
    client.tracking = state
    this.clients.add(client)
    if (!options.isBroadcast) return
    for (const prefix of prefixes.length === 0 ? [''] : prefixes) {
      state.prefixes.add(prefix)
      this.broadcasts.join(client, prefix)
    }
  }

  /** CLIENT TRACKING OFF, or the client has left. */
  disable(client: Client): void {
    if (client.tracking === undefined) return
    this.broadcasts.leave(client, client.tracking.prefixes)
    client.tracking = undefined
    this.clients.delete(client)
    if (this.clients.size === 0) this.readKeys.clear()
  }

  /** Starts a client's request; `end` must follow. */
  begin(client: Client): void {
    this.current = client
  }

  /** The request is about to run: its changes are reported at `end`. Evictions that made room for it were reported already. */
  hold(): void {
    this.isHolding = true
  }

  /** The request is served and its reply written, so its changes can be reported now. */
  end(): void {
    const { current, pending } = this
    this.current = undefined
    this.isHolding = false
    this.pending = []
    for (const send of pending) send()
    const state = current?.tracking
    if (state?.isCachingGiven && current!.transaction === undefined && !current!.lastCommand.startsWith('client|'))
      state.isCachingGiven = false
  }

  /** A client was served a reading command, directly or in a script it runs: its keys are tracked (trackingRememberKeys). */
  served(client: Client, spec: AnyCommand, args: readonly Bytes[]): void {
    const owner = client.caller ?? client
    const state = owner.tracking
    if (state === undefined || state.isBroadcast || READING_SCRIPTS.has(spec.name)) return
    if ((state.isOptIn && !state.isCachingGiven) || (state.isOptOut && state.isCachingGiven)) return
    if (spec.flags.includes('pubsub')) return
    for (const index of this.deps.commands.keyIndexes(spec, args)) this.readKeys.add(args[index]!, owner.id)
  }

  /** A key changed (trackingInvalidateKey). */
  changed(key: Bytes): void {
    if (this.isFlushing) return
    this.note(key, this.current)
    this.invalidate(key)
  }

  /** A key was removed by expiry. `changed` reported that as the current client's doing; this corrects it, so that this client is told too. */
  expired(key: Bytes): void {
    this.note(key, undefined)
  }

  /** Runs `drop`, which removes many keys, and tells everybody once that all keys may have changed (trackingInvalidateKeysOnFlush). */
  flushing(drop: () => void): void {
    if (!this.isActive) return drop()
    this.isFlushing = true
    try {
      drop()
    } finally {
      this.isFlushing = false
    }
    for (const client of this.clients) this.tell(client, undefined)
    this.readKeys.clear()
  }

  /** Forgets keys above `tracking-table-max-keys`. Clients that had read them are told that they changed. */
  limitKeys(): void {
    const limit = this.deps.config.integer('tracking-table-max-keys')
    if (limit === 0) return
    let effort = FORGOTTEN_A_ROUND * (this.failedRounds + 1)
    while (this.readKeys.keyCount > limit && effort-- > 0) this.invalidate(this.readKeys.oldest!)
    this.failedRounds = this.readKeys.keyCount > limit ? this.failedRounds + 1 : 0
  }

  private note(key: Bytes, by: Client | undefined): void {
    if (this.broadcasts.note(key, by))
      this.deps.soon(() => this.broadcasts.tell((client, keys) => this.tell(client, keys)))
  }

  private invalidate(key: Bytes): void {
    for (const id of this.readKeys.take(key)) {
      const client = this.deps.clients.get(id)
      // The client may have turned tracking off, or switched to broadcasting, since it read the key.
      if (client?.tracking === undefined || client.tracking.isBroadcast) continue
      if (client.tracking.skipsOwnChanges && client === this.current) continue
      this.tell(client, [key])
    }
  }

  private tell(client: Client, keys: readonly Bytes[] | undefined): void {
    if (!this.isHolding) this.send(client, keys)
    else this.pending.push(() => this.send(client, keys))
  }

  private send(client: Client, keys: readonly Bytes[] | undefined): void {
    const state = client.tracking
    if (state === undefined) return
    if (state.redirectTo === 0) return writeInvalidation(client, keys, false)
    const receiver = this.deps.clients.get(state.redirectTo)
    // A client that has quit counts as gone, even if its socket is still closing.
    if (receiver !== undefined && !receiver.closeAfterReply) return writeInvalidation(receiver, keys, true)
    state.isRedirectBroken = true
    writeBrokenRedirect(client, state.redirectTo)
  }
}
