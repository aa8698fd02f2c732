import { createHash } from 'node:crypto'
import { SLOT_COUNT } from '../shared/key-slot.ts'
import { setTimeout as delay } from 'node:timers/promises'
import { isUnavailable, isRedirect, isOutage, classifyError } from '../client/classify-error.ts'
import type { Bytes } from '../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../resp/reply-value.ts'
import type { LoadedNode } from './cluster-view.ts'
import { keyCountOf } from './databases.ts'
import type { TribListener } from './event.ts'
import { STREAM_WITHOUT_PRODUCER_IDS } from './import/live/stream-seal.ts'
import { refuseLastCopies } from './last-copies.ts'
import { briefPortions } from './mover/brief-portions.ts'
import { countKeys } from './mover/slot-commands.ts'
import { waitForTrim, type Waiting } from './node-keys.ts'
import type { OperationContext } from './operation/operation-context.ts'
import { slotsOf } from '../shared/slots.ts'
import { TribRefusal } from './refusal.ts'
import { serverFacts } from '../client/server-facts.ts'
import type { Message } from '../shared/message.ts'
import { tribMessages } from './messages/trib.ts'
import type { TribNode } from './trib-node.ts'
import { reachable } from './verify/holders.ts'

/*
 * The rule by which trib deletes keys, and the only place that sends DEL as a command: a key is deleted at one node only if another has
 * just said that it has it, or if its value was saved to disk. What a journal, a counter or an error says does not count. MIGRATE and the
 * hand-over scripts follow the same rule by themselves.
 */

/** A node that is busy with a long command answers late, but it answers. */
const LONG_TIMEOUT_MS = 90_000
const BATCH = 1000

export interface CopiesToDrop {
  /** The node that has the copies. Clients don't reach them there. */
  readonly holder: TribNode
  /** The node that serves the slot. */
  readonly owner: TribNode
  readonly keys: readonly Bytes[]
  readonly onEvent: TribListener
}

export interface DroppedCopies {
  /** Keys that the owner has. The holder's copies of them are deleted. */
  readonly dropped: readonly Bytes[]
  /** All others. They are still at the holder. */
  readonly kept: readonly Bytes[]
  /** Those of `kept` that the owner doesn't have, although it serves their slot and redirects nobody. */
  readonly gone: readonly Bytes[]
}

/**
 * Deletes at `holder` the keys that `owner` has just said it has.
 * @throws TribRefusal, ConnectFailure
 */
export async function dropCopies(request: CopiesToDrop): Promise<DroppedCopies> {
  const { owner, keys } = request
  const words = await whereabouts(owner, keys)
  const dropped = keys.filter((_, i) => words[i] === 'here')
  await deleteSeen(request, dropped, owner.name)
  return { dropped, kept: keys.filter((_, i) => words[i] !== 'here'), gone: keys.filter((_, i) => words[i] === 'gone') }
}

/**
 * For copies that this process has just made, and that the owner said it did not hand over. If the owner lacks such a key now, the key has
 * expired or a client has deleted it. Its copy is deleted, too, or the key would come back.
 */
export async function dropOwnCopies(request: CopiesToDrop): Promise<DroppedCopies> {
  const { dropped, kept, gone } = await dropCopies(request)
  await deleteSeen(request, gone, `${request.owner.name}, which has no such key any more`)
  const left = new Set(gone)
  return { dropped: [...dropped, ...gone], kept: kept.filter((key) => !left.has(key)), gone: [] }
}

/** A node of a cluster checks the right first, and then refuses keys of two slots. So this deletes nothing, and counts as no call. */
export async function mayDeleteKeys(node: TribNode): Promise<boolean> {
  const reply = await node.send(['DEL', '{a}slotscope:probe', '{b}slotscope:probe'])
  return reply.type !== 'error' || !/'del'/i.test(reply.message)
}

/**
 * Deletes copies whose values are on disk.
 * @param path where they were saved
 */
export function dropKept(request: Omit<CopiesToDrop, 'owner'>, path: string): Promise<void> {
  return deleteSeen(request, request.keys, path)
}

/**
 * Deletes a key that clients can reach, in a transaction that fails if one of them writes to it after `isSafe` was called.
 * @param isSafe whether `owner` has the same value
 * @returns whether it was deleted; undefined if it is safe, but this user may not run such a transaction
 * @throws ConnectFailure, and what `isSafe` throws
 */
export async function dropUnlessChanged(
  { holder, owner, onEvent }: Omit<CopiesToDrop, 'keys'>,
  key: Bytes,
  isSafe: () => Promise<boolean>,
): Promise<boolean | undefined> {
  const isWatched = (await holder.send(['WATCH', key], LONG_TIMEOUT_MS)).type !== 'error'
  try {
    if (!(await isSafe())) return false
    if (!isWatched || (await holder.send(['MULTI'], LONG_TIMEOUT_MS)).type === 'error') return undefined
    const [, done] = await holder.sendAll([['DEL', key], ['EXEC']], LONG_TIMEOUT_MS)
    if (done?.type === 'error') return undefined
    const isDropped = replyItems(done)?.[0]?.type === 'integer'
    if (isDropped) onEvent({ kind: 'deletion', node: holder.name, seenAt: owner.name, keys: [key] })
    return isDropped
  } finally {
    // It would make the next transaction on this connection fail.
    if (isWatched && holder.isOpen) await holder.send(['UNWATCH'], LONG_TIMEOUT_MS)
  }
}

/**
 * For a node that has just said that it has no keys, and that no client can write to.
 * @returns false if it refuses the command
 * @throws ConnectFailure
 */
export async function flushEmptyNode(node: TribNode, onEvent: TribListener): Promise<boolean> {
  if ((await node.send(['FLUSHALL'], LONG_TIMEOUT_MS)).type === 'error') return false
  onEvent({ kind: 'deletion', node: node.name, seenAt: 'nowhere, as it has no keys', keys: [], isFlush: true })
  return true
}

/**
 * The keys of this list that a node has, even if it is only importing their slot.
 * @throws TribRefusal if this user may not ask, or the node answers nobody just now; ConnectFailure
 */
export async function whatIsThere(holder: TribNode, keys: readonly Bytes[]): Promise<Bytes[]> {
  const there: Bytes[] = []
  for (let at = 0; at < keys.length; at += BATCH) {
    const some = keys.slice(at, at + BATCH)
    const replies = await holder.sendAll(
      some.flatMap((key) => [['ASKING'], ['EXISTS', key]]),
      LONG_TIMEOUT_MS,
    )
    const isForbidden = replies.some((reply) => reply.type === 'error' && /^NOPERM .*'exists'/.test(reply.message))
    if (isForbidden) throw new TribRefusal('COMMAND_FAILED', [tribMessages.existsForbidden(holder.name)])
    refuseUnanswered(holder, replies, isUnavailable)
    there.push(...some.filter((_, i) => isOne(replies[2 * i + 1])))
  }
  return there
}

/** The keys of this list for which a node does not redirect clients, whether it has them or not. @throws ConnectFailure */
export async function answeredBy(node: TribNode, keys: readonly Bytes[]): Promise<Bytes[]> {
  const words = await whereabouts(node, keys)
  return keys.filter((_, i) => words[i] !== 'elsewhere')
}

/**
 * here: the node has the key. gone: it alone serves the slot, and has no such key. elsewhere: it redirects clients for this key.
 */
type Whereabouts = 'here' | 'gone' | 'elsewhere'

/**
 * Sends EXISTS for each key, without ASKING. Then a node that has opened the slot answers ASK for a key that it lacks, and one that doesn't
 * serve the slot answers MOVED. So only a node that alone serves the slot says 0.
 * @throws TribRefusal if it gives no answer. Whoever went on would leave copies behind, and those bring deleted keys back
 */
async function whereabouts(node: TribNode, keys: readonly Bytes[]): Promise<Whereabouts[]> {
  const words: Whereabouts[] = []
  for (let at = 0; at < keys.length; at += BATCH) {
    const replies = await node.sendAll(
      keys.slice(at, at + BATCH).map((key) => ['EXISTS', key]),
      LONG_TIMEOUT_MS,
    )
    refuseUnanswered(node, replies, (error) => !isRedirect(error))
    for (const reply of replies) words.push(reply.type !== 'integer' ? 'elsewhere' : isOne(reply) ? 'here' : 'gone')
  }
  return words
}

function refuseUnanswered(node: TribNode, replies: readonly RespValue[], isFailure: (error: Bytes) => boolean): void {
  const failed = replies.find((reply) => reply.type === 'error' && isFailure(reply.message))
  if (failed?.type === 'error')
    throw new TribRefusal('COMMAND_FAILED', [tribMessages.keysUnknown(node.name, failed.message)])
}

async function deleteSeen(
  { holder, onEvent }: Pick<CopiesToDrop, 'holder' | 'onEvent'>,
  keys: readonly Bytes[],
  seenAt: string,
): Promise<void> {
  if (keys.length === 0) return
  onEvent({ kind: 'deletion', node: holder.name, seenAt, keys })
  for (let at = 0; at < keys.length; at += BATCH) {
    // ASKING makes a node that is importing the slot accept the command. At the slot's owner it changes nothing, and a server without
    // cluster mode refuses it, which does no harm.
    const replies = await holder.sendAll(
      keys.slice(at, at + BATCH).flatMap((key) => [['ASKING'], ['DEL', key]]),
      LONG_TIMEOUT_MS,
    )
    const failed = replies.find((reply, i) => i % 2 === 1 && reply.type === 'error')
    if (failed?.type === 'error')
      throw new TribRefusal('MOVE_FAILED', [tribMessages.copiesNotDropped(holder.name, seenAt, failed.message)])
  }
}

function isOne(reply: RespValue | undefined): boolean {
  return reply?.type === 'integer' && reply.value === 1n
}

/**
 * What a live import left at a cluster's node is sealed: the seal says whether the copy is still as the import left it. Only then is it
 * replaced or deleted, by one script, so that no client can write in between.
 *
 * KEYS: the key. ARGV: what to do, the seal, and for `place` the expiry time (0: none) and the payload of DUMP.
 * - `look` returns the seal of what is there; '' for nothing.
 * - `place` puts a copy where there is nothing, or in the place of the sealed one, and returns the new seal.
 * - `drop` deletes the sealed copy, and returns how many keys that were.
 * If something else is there, nothing is done, and the error is TAKEN.
 *
 * The seal is a digest of DUMP, with three exceptions. Large sets and hashes change their order by themselves, so theirs is the sum of the
 * digests of their items. Fields of a hash may expire: then it is a list of all fields, each with a digest and its expiry time, and those
 * that have expired since may be missing. A stream forgets the ids of its producers, so these are left out; a seal in an earlier release's
 * record has them.
 */
const SEALED_COPY_SCRIPT: Bytes = `
if redis.replicate_commands then redis.replicate_commands() end
local key, seal = KEYS[1], ARGV[2]
local function digest(text) return string.sub(redis.sha1hex(text), 1, 12) end
local function sum(items, step)
  local total = 0
  for i = 1, #items, step do
    local text = step == 1 and items[i] or #items[i] .. ' ' .. items[i] .. items[i + 1]
    total = (total + tonumber(digest(text), 16)) % 281474976710656
  end
  return string.format('%d %.0f', #items, total)
end
local function fields()
  local items, marks = redis.call('HGETALL', key), {}
  for i = 1, #items, 2 do
    local ends = redis.call('HPEXPIRETIME', key, 'FIELDS', 1, items[i])
    marks[#marks + 1] = digest(#items[i] .. ' ' .. items[i] .. items[i + 1]) .. ':' .. string.format('%.0f', ends[1])
  end
  return table.concat(marks, ' ')
end
${STREAM_WITHOUT_PRODUCER_IDS}
local function look(byField)
  local dump = redis.call('DUMP', key)
  if not dump then return '' end
  local kind = string.byte(dump)
  if byField and redis.call('TYPE', key).ok ~= 'hash' then return 'other' end
  if byField or (kind >= 22 and kind <= 25) then return fields() end
  if kind == 2 then return sum(redis.call('SMEMBERS', key), 1) end
  if kind == 4 then return sum(redis.call('HGETALL', key), 2) end
  if kind == 26 or kind == 27 then return digest(withoutProducerIds(dump, kind == 27)) end
  return digest(dump)
end
local function isUntouched()
  local byField = string.find(seal, ':', 1, true)
  local now = look(byField)
  if now == '' or now == seal then return true end
  if not byField then return digest(redis.call('DUMP', key)) == seal end
  local left = {}
  for mark in string.gmatch(seal, '%S+') do left[mark] = true end
  for mark in string.gmatch(now, '%S+') do
    if not left[mark] then return false end
    left[mark] = nil
  end
  local time = redis.call('TIME')
  for mark in pairs(left) do
    local ends = tonumber(string.match(mark, ':(.+)'))
    if ends < 0 or ends > time[1] * 1000 + time[2] / 1000 then return false end
  end
  return true
end
if ARGV[1] == 'look' then return look(false) end
if not isUntouched() then return redis.error_reply('TAKEN') end
if ARGV[1] == 'drop' then return redis.call('DEL', key) end
local placed = redis.pcall('RESTORE', key, ARGV[3], ARGV[4], 'REPLACE', 'ABSTTL')
if placed.err then return placed end
return look(false)`
const SEALED_COPY_SHA = createHash('sha1').update(SEALED_COPY_SCRIPT, 'latin1').digest('hex')

/** The script reads all elements of a copy for its seal, which takes this many times as long as to load it. */
export const SEAL_SLOWNESS = 4

/** A copy that a live import has left in the cluster. */
export interface SealedCopy {
  readonly key: Bytes
  /** '' if the import has brought none yet. */
  readonly seal: string
}

export interface NewCopy extends SealedCopy {
  readonly dump: Bytes
  /** When it expires, in Unix milliseconds by the clock of the node that gets it; 0 for never. */
  readonly endsAtMs: number
}

/**
 * What a node made of each copy. taken: something else is there, and stays. elsewhere: the node doesn't serve the slot now, or can't answer
 * at the moment.
 */
export type CopyOutcome =
  | { readonly kind: 'done'; readonly seal: string }
  | { readonly kind: 'taken' | 'elsewhere' }
  | { readonly kind: 'refused'; readonly message: Bytes }

/**
 * Puts copies into the cluster, where nothing is or where this import has left a copy that nobody has changed.
 * @throws ConnectFailure
 */
export function placeCopies(owner: TribNode, copies: readonly NewCopy[]): Promise<CopyOutcome[]> {
  return onSealedCopies(
    owner,
    copies.map(({ key, seal, endsAtMs, dump }) => [key, 'place', seal, String(endsAtMs), dump]),
  )
}

/** The seals of what a node has of these keys, whoever wrote it; '' for nothing. @throws ConnectFailure */
export function sealsAt(owner: TribNode, keys: readonly Bytes[]): Promise<CopyOutcome[]> {
  return onSealedCopies(
    owner,
    keys.map((key) => [key, 'look', '']),
  )
}

export interface CopiesToTakeBack {
  /** The server that they were copied from. */
  readonly source: TribNode
  readonly owner: TribNode
  readonly copies: readonly SealedCopy[]
  /**
   * gone: delete the copies of keys that the source has just said it lacks, as clients have deleted them there. there: delete those that it
   * has just said it has, to undo the import.
   */
  readonly whose: 'gone' | 'there'
  readonly onEvent: TribListener
}

/**
 * Deletes copies of a live import that nobody has changed.
 * @returns the outcome of each; undefined where the source says the opposite
 * @throws TribRefusal, ConnectFailure
 */
export async function takeBackCopies({
  source,
  owner,
  copies,
  whose,
  onEvent,
}: CopiesToTakeBack): Promise<(CopyOutcome | undefined)[]> {
  const answers = await source.sendAll(
    copies.map(({ key }) => ['EXISTS', key]),
    LONG_TIMEOUT_MS,
  )
  const refused = answers.find(({ type }) => type !== 'integer')
  if (refused !== undefined)
    throw new TribRefusal('COMMAND_FAILED', [
      tribMessages.keysUnknown(source.name, refused.type === 'error' ? refused.message : refused.type),
    ])
  const due = copies.filter((_, i) => isOne(answers[i]) === (whose === 'there'))
  if (due.length === 0) return copies.map(() => undefined)
  onEvent({
    kind: 'deletion',
    node: owner.name,
    seenAt: whose === 'there' ? source.name : `${source.name}, which has no such key any more`,
    keys: due.map(({ key }) => key),
  })
  const outcomes = await onSealedCopies(
    owner,
    due.map(({ key, seal }) => [key, 'drop', seal]),
  )
  const byKey = new Map(due.map(({ key }, i) => [key, outcomes[i]]))
  return copies.map(({ key }) => byKey.get(key))
}

/** Runs the script for each key. A node that doesn't know it gets it first. */
async function onSealedCopies(owner: TribNode, calls: readonly (readonly Bytes[])[]): Promise<CopyOutcome[]> {
  const outcomes: CopyOutcome[][] = []
  for (const some of await briefPortions(owner, calls, ([key]) => key!, SEAL_SLOWNESS))
    outcomes.push(await runSealScript(owner, some))
  return outcomes.flat()
}

async function runSealScript(owner: TribNode, calls: readonly (readonly Bytes[])[]): Promise<CopyOutcome[]> {
  const send = (some: readonly (readonly Bytes[])[]): Promise<RespValue[]> =>
    owner.sendAll(
      some.map((args) => ['EVALSHA', SEALED_COPY_SHA, '1', ...args]),
      LONG_TIMEOUT_MS,
    )
  const replies = await send(calls)
  const unknown = calls.filter((_, i) => isWithoutScript(replies[i]))
  if (unknown.length === 0) return replies.map(outcomeOf)
  const loaded = await owner.send(['SCRIPT', 'LOAD', SEALED_COPY_SCRIPT], LONG_TIMEOUT_MS)
  if (loaded.type === 'error')
    throw new TribRefusal('COMMAND_FAILED', [tribMessages.replied(owner.name, 'SCRIPT LOAD', loaded.message)])
  const later = await send(unknown)
  return replies.map((reply) => outcomeOf(isWithoutScript(reply) ? later.shift()! : reply))
}

function isWithoutScript(reply: RespValue | undefined): boolean {
  return reply?.type === 'error' && reply.message.startsWith('NOSCRIPT')
}

function outcomeOf(reply: RespValue): CopyOutcome {
  if (reply.type !== 'error') return { kind: 'done', seal: replyBytes(reply) ?? '' }
  if (/^(ERR )?TAKEN/.test(reply.message)) return { kind: 'taken' }
  const { message } = reply
  const isElsewhere =
    isRedirect(message) || isOutage(message) || classifyError(message) === 'readonly' || isWithoutScript(reply)
  return isElsewhere ? { kind: 'elsewhere' } : { kind: 'refused', message }
}

/** How long to wait for expired keys, which count until the server has removed them. */
const EXPIRING_MS = 1500
/**
 * How long to wait for gossip. A primary that gives away its last slot becomes a replica, and its own replicas follow the receiver once
 * they have heard of it.
 */
const GOSSIP_MS = 10_000
const POLL_MS = 100

/**
 * Refuses if a node that is about to be removed, reset or shut down has keys that nobody else has. It must have none, or be the replica of
 * a primary that answers and has them, too.
 * @throws TribRefusal NOT_EMPTY, ConnectFailure
 */
export async function refuseLosingNode(
  node: TribNode,
  context: Pick<OperationContext, 'nodes'> & Waiting,
): Promise<void> {
  await waitForTrim(node, context)
  const startedAt = performance.now()
  for (;;) {
    const keyCount = await keyCountOf(node)
    if (keyCount === 0) return
    const { myself } = await node.view()
    const elapsedMs = performance.now() - startedAt
    if (myself.primaryId !== undefined) {
      const role = await context.nodes.get(myself.primaryId).then(
        async (primary) => (await primary.view()).myself.role,
        () => undefined,
      )
      if (role === 'primary') return refuseLastCopies({ node, myself }, { keepers: await primariesOf(context) })
      if (role === undefined || elapsedMs > GOSSIP_MS)
        throw new TribRefusal('NOT_EMPTY', [tribMessages.mayHaveOnlyCopies(node.name, keyCount)])
    } else if (elapsedMs > EXPIRING_MS)
      throw new TribRefusal('NOT_EMPTY', [tribMessages.keysWouldBeLost(node.name, keyCount)])
    await delay(POLL_MS)
  }
}

async function primariesOf({ nodes }: Pick<OperationContext, 'nodes'>): Promise<LoadedNode[]> {
  return (
    await reachable(
      nodes,
      nodes.members.map(({ nodeId }) => nodeId),
    )
  ).filter(({ myself }) => myself.role !== 'replica')
}

/**
 * Refuses if other nodes would lose keys when `claimant` claims these slots. A node that takes a slot for its own deletes its keys of it as
 * soon as it hears of a greater claim. So the others must give up their claims first: to these slots, and to those that the claimant serves
 * already, for its new epoch strengthens these claims, too.
 * @throws TribRefusal NEEDS_FIX, ConnectFailure
 */
export async function refuseLosingClaims(
  claimant: TribNode,
  slots: readonly number[],
  others: readonly TribNode[],
): Promise<void> {
  const claims = [...new Set([...slots, ...slotsOf((await claimant.view()).myself.slotRanges)])]
  const rival = await rivalWithKeys(claims, others)
  if (rival === undefined) return
  throw new TribRefusal('NEEDS_FIX', [tribMessages.claimDeletesKeys(rival.words, claimant.name)])
}

/**
 * The same for a replica that is about to take over. It claims the slots of its primary, which will copy from it, and so loses nothing.
 * @throws TribRefusal NEEDS_FIX, ConnectFailure
 */
export async function refuseLosingRivals(replica: TribNode, others: readonly TribNode[]): Promise<void> {
  for (const startedAt = performance.now(); ; await delay(POLL_MS)) {
    const { myself, lines } = await replica.view()
    const primary = lines.find(({ nodeId }) => nodeId === myself.primaryId)
    const rival = await rivalWithKeys(slotsOf(primary?.slotRanges ?? []), others, myself.primaryId)
    if (rival === undefined) return
    const danger = tribMessages.takeOverDeletesKeys(rival.words, replica.name)
    if (!(await disowns(myself.primaryId, rival.slot, others)))
      throw new TribRefusal('NEEDS_FIX', [danger, tribMessages.dropClaimFirst(rival.slot, rival.name)])
    // A Valkey replica that catches up replays old changes of slots, until gossip corrects it.
    if (performance.now() - startedAt > GOSSIP_MS)
      throw new TribRefusal('NEEDS_FIX', [danger, tribMessages.replicaViewOld])
  }
}

/** Whether that node is among these, and says that it does not serve the slot. */
async function disowns(nodeId: string | undefined, slot: number, nodes: readonly TribNode[]): Promise<boolean> {
  const views = await Promise.all(nodes.map((node) => node.view()))
  return views.some(({ myself }) => myself.nodeId === nodeId && !slotsOf(myself.slotRanges).includes(slot))
}

interface Rival {
  readonly name: string
  readonly slot: number
  readonly words: Message
}

/** The first primary that takes one of these slots for its own and has keys of it. `exceptId` is not asked. */
async function rivalWithKeys(
  claims: readonly number[],
  others: readonly TribNode[],
  exceptId?: string,
): Promise<Rival | undefined> {
  for (const other of others) {
    const { myself } = await other.view()
    if (myself.role !== 'primary' || myself.nodeId === exceptId) continue
    const owned = new Set(slotsOf(myself.slotRanges))
    const claimed = claims.filter((slot) => owned.has(slot))
    const counts = await countKeys(other, claimed)
    const at = counts.findIndex((count) => count > 0)
    if (at !== -1)
      return {
        name: other.name,
        slot: claimed[at]!,
        words: tribMessages.servesSlotWithKeys(other.name, claimed[at], counts[at]),
      }
  }
  return undefined
}

/**
 * Refuses if a replica would delete keys when it takes over. A replica of Valkey 9 then deletes the keys of slots that others serve, unless
 * it is importing them. They may be the only copies.
 * @throws TribRefusal NEEDS_FIX, ConnectFailure
 */
export async function refuseLosingStrays(replica: TribNode): Promise<void> {
  if (!(await serverFacts(replica)).dropsStrays) return
  const { myself, lines } = await replica.view()
  const primary = lines.find(({ nodeId }) => nodeId === myself.primaryId)
  const kept = new Set([...slotsOf(primary?.slotRanges ?? []), ...myself.importing.map(({ slot }) => slot)])
  const foreign = Array.from({ length: SLOT_COUNT }, (_, slot) => slot).filter((slot) => !kept.has(slot))
  const counts = await countKeys(replica, foreign)
  const at = counts.findIndex((count) => count > 0)
  if (at === -1) return
  throw new TribRefusal('NEEDS_FIX', [tribMessages.replicaHasStrayKeys(replica.name, counts[at], foreign[at])])
}
