import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, type RespValue } from '../../resp/reply-value.ts'
import { importMessages } from '../messages/import.ts'
import { tribMessages } from '../messages/trib.ts'
import { keyText } from '../transcript/key-text.ts'
import { briefPortions } from '../mover/brief-portions.ts'
import { keySizes } from '../mover/key-sizes.ts'
import { shortenFarExpiries } from '../mover/far-expiries.ts'
import { migrateCommand } from '../mover/migrate-command.ts'
import { commandFailed, LONG_TIMEOUT_MS } from '../mover/slot-commands.ts'
import type { StepContext } from '../operation/operation-context.ts'
import type { ImportKeysStep } from '../plan/step.ts'
import { refuseEarlyFieldExpiry } from '../preflight/clocks.ts'
import { refuseLargerEncodings } from '../preflight/encodings.ts'
import { roomAt } from '../preflight/room.ts'
import { RoomWatch } from '../preflight/room-watch.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import { dropEqualCopies } from './equal-copies.ts'
import { isBusy, sendFirstKey } from './first-key.ts'
import { readMovedKeys, type MovedBatch } from './moved-keys.ts'
import { ReturnGuard } from './return-guard.ts'
import { SlotOwners } from './slot-owners.ts'

/** How many of the keys that could not go back are named. */
const MAX_NAMED = 10

/**
 * Moves the keys that an import brought in back to their server, with the values they have now, whoever changed them. If the server has a
 * key of that name again with another value, both keys stay where they are.
 */
export class BringBack {
  private readonly source: TribNode
  private readonly step: ImportKeysStep
  private readonly context: StepContext
  private readonly owners: SlotOwners
  private readonly room: RoomWatch | undefined
  private readonly guard: ReturnGuard
  /** Nodes that have been shown to reach the source. */
  private readonly reaching = new Set<string>()
  private readonly left: string[] = []

  private constructor(
    source: TribNode,
    step: ImportKeysStep,
    owners: SlotOwners,
    room: RoomWatch | undefined,
    guard: ReturnGuard,
    context: StepContext,
  ) {
    this.source = source
    this.step = step
    this.context = context
    this.owners = owners
    this.room = room
    this.guard = guard
  }

  /** @throws TribRefusal, ConnectFailure */
  static async to(source: TribNode, step: ImportKeysStep, context: StepContext): Promise<BringBack> {
    const guard = await ReturnGuard.of(source, step, context)
    await context.verification?.watchServer(source)
    const owners = await SlotOwners.of(context)
    const room = await roomAt(source)
    for (const owner of await context.nodes.all(owners.nodeIds)) {
      if (room !== undefined) await refuseLargerEncodings(owner, source, room, context.settings.allowsEviction === true)
      const warning = await refuseEarlyFieldExpiry(owner, source)
      if (warning !== undefined) context.onEvent({ kind: 'warning', text: warning })
    }
    return new BringBack(source, step, owners, await RoomWatch.overServer(source, context.settings), guard, context)
  }

  /** @throws TribRefusal that names the keys that stay in the cluster */
  async all(movedKeysPath: string): Promise<void> {
    let broughtCount = 0
    // A killed process may have left commands that the nodes are still carrying out. The next pass finds the keys that those have moved.
    for (let isDone = false; !isDone;) {
      let count = 0
      this.left.length = 0
      for await (const batch of readMovedKeys(movedKeysPath)) count += await this.bringBatch(batch)
      broughtCount += count
      isDone = count === 0
    }
    await this.guard.refuseReplaced()
    this.context.onEvent({ kind: 'note', text: `*** ${broughtCount} keys are back at ${this.source.name}` })
    if (this.left.length === 0) return this.verify(movedKeysPath)
    const more = this.left.length > MAX_NAMED ? [tribMessages.moreLines(this.left.length - MAX_NAMED)] : []
    throw new TribRefusal('BUSY_KEYS', [
      importMessages.keysAtBoth(this.left.length, this.source.name),
      ...this.left.slice(0, MAX_NAMED).map((key) => `    - ${key}`),
      ...more,
      importMessages.renameKeys,
    ])
  }

  /** Asks the server for every key that had left it. */
  private async verify(movedKeysPath: string): Promise<void> {
    const {
      source,
      context: { verification },
    } = this
    let absentCount = 0
    for await (const { keys, isSettled } of readMovedKeys(movedKeysPath))
      if (isSettled) absentCount += keys.length - (await present(source, keys)).length
    if (absentCount > 0) verification?.doubt(importMessages.movedKeysGone(source.name, absentCount))
    await verification?.watchServer(source)
  }

  /** @returns how many keys were moved back */
  private async bringBatch({ keys, isSettled, isChecked }: MovedBatch): Promise<number> {
    let count = 0
    for (const [ownerId, own] of Map.groupBy(keys, (key) => this.owners.ownerOf(key))) {
      const owner = await this.context.nodes.get(ownerId)
      const here = await present(owner, own)
      if (here.length === 0) continue
      await this.guard.save(owner, here)
      const busy = new Set(await present(this.source, here))
      // Unless the batch was checked, a key of one that was cut short may be the cluster's own.
      const dropped = new Set(
        isSettled || isChecked
          ? await dropEqualCopies({ holder: owner, owner: this.source, keys: [...busy], onEvent: this.context.onEvent })
          : [],
      )
      count += dropped.size
      if (isSettled) this.left.push(...[...busy].filter((key) => !dropped.has(key)).map(keyText))
      for (const brief of await briefPortions(
        owner,
        here.filter((key) => !busy.has(key)),
        (key) => key,
      ))
        count += await this.sendWithinRoom(owner, ownerId, [...brief])
    }
    return count
  }

  private async sendWithinRoom(owner: TribNode, ownerId: string, left: Bytes[]): Promise<number> {
    let count = 0
    while (left.length > 0) {
      const some = left.splice(0, this.room?.mostKeysAtOnce ?? left.length)
      await this.room?.admit(some.length, () => keySizes(owner, some))
      count += await this.send(owner, ownerId, some)
    }
    return count
  }

  private async send(owner: TribNode, ownerId: string, keys: readonly Bytes[]): Promise<number> {
    await shortenFarExpiries(owner, keys, this.context.onEvent)
    const first: RespValue[] = []
    while (!this.reaching.has(ownerId) && first.length < keys.length)
      first.push(await this.sendFirst(owner, ownerId, keys[first.length]!))
    const rest = keys.slice(first.length).map((key) => this.command(key, {}))
    const replies = [
      ...first,
      ...(rest.length === 0 ? [] : await owner.sendAll(rest, this.context.settings.migrateTimeoutMs * 2)),
    ]
    for (const reply of replies) refuseFailure(owner, reply)
    this.left.push(...keys.filter((_, i) => isBusy(replies[i]!)).map(keyText))
    return replies.filter((reply) => replyBytes(reply) === 'OK').length
  }

  private async sendFirst(owner: TribNode, ownerId: string, key: Bytes): Promise<RespValue> {
    const { onEvent, settings } = this.context
    const { reply, isReached } = await sendFirstKey({
      sender: owner,
      receiver: this.source,
      key,
      isCopied: false,
      onEvent,
      migrate: (how) => owner.send(this.command(key, how), settings.migrateTimeoutMs * 2),
      advice: importMessages.keysStay,
    })
    refuseFailure(owner, reply)
    if (isReached) this.reaching.add(ownerId)
    return reply
  }

  private command(key: Bytes, how: { readonly copy?: boolean; readonly replace?: boolean }): Bytes[] {
    const { host, port, db } = this.step
    return migrateCommand({
      target: this.context.sourceAccess?.path?.pods?.podAddressOf({ host, port }) ?? { host, port },
      keys: [key],
      db,
      timeoutMs: this.context.settings.migrateTimeoutMs,
      ...how,
      credentials: this.context.sourceAccess?.credentials,
    })
  }
}

function refuseFailure(owner: TribNode, reply: RespValue): void {
  if (reply.type === 'error' && !isBusy(reply)) throw commandFailed(owner, 'MIGRATE', reply)
}

/**
 * The keys of this list that the node has.
 * @throws TribRefusal
 */
async function present(node: TribNode, keys: readonly Bytes[]): Promise<Bytes[]> {
  const replies = await node.sendAll(
    keys.map((key) => ['EXISTS', key]),
    LONG_TIMEOUT_MS,
  )
  return keys.filter((_, i) => {
    const reply = replies[i]!
    if (reply.type !== 'integer') throw commandFailed(node, 'EXISTS', reply)
    return reply.value > 0n
  })
}
