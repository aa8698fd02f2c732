import type { CommandTrace, Hop, HopReply, NodeAddress, Topology } from '../../../src-main/contract/model.ts'
import { type Message, english } from '../../../src-main/shared/message.ts'
import { nodeAt, shardOf } from '../topology/shard-groups.ts'

/** A node that was asked, with its place in the topology. */
export interface Place {
  readonly address: NodeAddress
  readonly letter: string | undefined
  readonly colorIndex: number | undefined
  /** A replica's mark is hollow. */
  readonly isReplica: boolean
  /** The replica's primary, if known. */
  readonly primary?: NodeAddress | undefined
}

/** The explanation of a trace, as data. Each language has its own sentence for it. */
export type Explanation =
  | { readonly kind: 'direct'; readonly at: Place; readonly slot: number | undefined }
  | {
      readonly kind: 'moved'
      readonly slot: number
      readonly from: Place
      readonly to: Place
      readonly tableUpdated: boolean
      readonly usesTable: boolean
      readonly finalOk: boolean
    }
  /** A replica redirected the client to its own primary, because a replica does not serve the slot itself. */
  | { readonly kind: 'replica-moved'; readonly from: Place; readonly to: Place; readonly finalOk: boolean }
  | { readonly kind: 'replica-read'; readonly at: Place; readonly slot: number }
  | { readonly kind: 'replica-refused'; readonly at: Place; readonly primary: NodeAddress | undefined }
  | { readonly kind: 'ask'; readonly slot: number; readonly from: Place; readonly to: Place }
  | { readonly kind: 'tryagain'; readonly slot: number | undefined; readonly at: Place; readonly succeeded: boolean }
  | { readonly kind: 'crossslot'; readonly keys: readonly string[] }
  | { readonly kind: 'clusterdown'; readonly message: string; readonly slot: number | undefined }
  | { readonly kind: 'unreachable'; readonly at: Place; readonly message: Message }
  | { readonly kind: 'ended'; readonly at: Place }
  | { readonly kind: 'loop'; readonly hopCount: number }
  | { readonly kind: 'error'; readonly code: string; readonly message: string; readonly at: Place }
  /** A server without cluster mode, which has no slots or redirects. */
  | { readonly kind: 'plain'; readonly at: Place }
  | { readonly kind: 'broadcast'; readonly at: Place; readonly redirected: boolean }
  | { readonly kind: 'unsent' }

export type StoryTone = 'ok' | 'redirect' | 'ask' | 'bad'

/** The node that a hop went to, with the letter and colour of its shard. */
export function placeOf(hop: Hop, topology: Topology | undefined): Place {
  const place = placeAt(hop.node, topology, hop.nodeId)
  return { ...place, letter: hop.shard ?? place.letter }
}

export function placeAt(address: NodeAddress, topology: Topology | undefined, nodeId?: string): Place {
  const node =
    topology === undefined
      ? undefined
      : nodeId === undefined
        ? nodeAt(topology, address)
        : topology.nodes.find((each) => each.nodeId === nodeId)
  const id = nodeId ?? node?.nodeId
  const shard = topology === undefined || id === undefined ? undefined : shardOf(topology, id)
  const primary = node?.role === 'replica' ? topology?.nodes.find((each) => each.nodeId === node.primaryId) : undefined
  return {
    address,
    letter: shard?.letter,
    colorIndex: shard?.colorIndex,
    isReplica: node?.role === 'replica',
    ...(primary === undefined ? {} : { primary: { host: primary.host, port: primary.port } }),
  }
}

/**
 * Picks the one thing to explain about a trace. A final failure comes first, then ASK, which is rarer and less well known, then
 * MOVED (Redis Cluster specification, "Redirection and resharding").
 */
export function explainTrace(trace: CommandTrace, topology: Topology | undefined): Explanation {
  const last = trace.hops.at(-1)
  if (last === undefined)
    return trace.outcome === 'crossslot' ? { kind: 'crossslot', keys: trace.keys } : { kind: 'unsent' }
  return (
    explainFailure(trace, last, topology) ?? explainRedirect(trace, topology) ?? explainDirect(trace, last, topology)
  )
}

function explainFailure(trace: CommandTrace, last: Hop, topology: Topology | undefined): Explanation | undefined {
  const at = placeOf(last, topology)
  switch (last.reply.kind) {
    case 'crossslot':
      return { kind: 'crossslot', keys: trace.keys }
    case 'clusterdown':
      return { kind: 'clusterdown', message: english(last.reply.message), slot: trace.slot }
    case 'unreachable':
      return endsServer(trace) ? { kind: 'ended', at } : { kind: 'unreachable', at, message: last.reply.message }
    case 'tryagain':
      return { kind: 'tryagain', slot: trace.slot, at, succeeded: false }
    case 'moved':
    case 'ask':
      if (last.reason === 'broadcast') return { kind: 'broadcast', at, redirected: true }
      return trace.hops.length > 2 ? { kind: 'loop', hopCount: trace.hops.length } : undefined
    case 'error':
      if (last.reason === 'broadcast') return { kind: 'broadcast', at, redirected: false }
      if (last.reply.code === 'READONLY' && at.isReplica) return { kind: 'replica-refused', at, primary: at.primary }
      return trace.hops.some((hop) => isRedirect(hop.reply))
        ? undefined
        : { kind: 'error', code: last.reply.code, message: last.reply.message, at }
    case 'reply':
      return undefined
  }
}

function explainRedirect(trace: CommandTrace, topology: Topology | undefined): Explanation | undefined {
  const asked = trace.hops.find((hop) => hop.reply.kind === 'ask')
  if (asked?.reply.kind === 'ask') {
    return {
      kind: 'ask',
      slot: asked.reply.slot,
      from: placeOf(asked, topology),
      to: placeAt(asked.reply.to, topology),
    }
  }
  if (trace.hops.some((hop) => hop.reply.kind === 'tryagain')) {
    const at = trace.hops.at(-1)
    return at && { kind: 'tryagain', slot: trace.slot, at: placeOf(at, topology), succeeded: true }
  }
  const moved = trace.hops.findLast((hop) => hop.reply.kind === 'moved')
  if (moved?.reply.kind !== 'moved') return undefined
  const first = trace.hops.find((hop) => hop.reply.kind === 'moved') ?? moved
  const finalOk = trace.outcome === 'reply'
  const [from, to] = [placeOf(first, topology), placeAt(moved.reply.to, topology)]
  if (from.isReplica && !to.isReplica && from.letter === to.letter) return { kind: 'replica-moved', from, to, finalOk }
  return {
    kind: 'moved',
    slot: moved.reply.slot,
    from,
    to,
    tableUpdated: trace.slotTableChange !== undefined,
    usesTable: routesByTable(trace),
    finalOk,
  }
}

function explainDirect(trace: CommandTrace, last: Hop, topology: Topology | undefined): Explanation {
  const at = placeOf(last, topology)
  if (last.reply.kind === 'error') return { kind: 'error', code: last.reply.code, message: last.reply.message, at }
  if (topology !== undefined && topology.kind !== 'cluster') return { kind: 'plain', at }
  if (at.isReplica && trace.slot !== undefined && last.reason !== 'broadcast')
    return { kind: 'replica-read', at, slot: trace.slot }
  return last.reason === 'broadcast'
    ? { kind: 'broadcast', at, redirected: false }
    : { kind: 'direct', at, slot: trace.slot }
}

/**
 * Whether the client picked the node from its slot table, as the lab's client does. A terminal asks the node it is connected to,
 * like `redis-cli -c`.
 */
export function routesByTable(trace: CommandTrace): boolean {
  return trace.hops[0]?.reason !== 'connected'
}

/** SHUTDOWN gets no reply if it succeeds: the server ends and closes the connection. */
export function endsServer({ command }: CommandTrace): boolean {
  return /^"?shutdown\b/i.test(command)
}

/** A short label for a reply, close to its wire form: `MOVED 9252`, `ASK 9252`, `OK`, `ERR …`. */
export function replyLabel(reply: HopReply): string {
  switch (reply.kind) {
    case 'reply':
      return reply.summary
    case 'moved':
      return `MOVED ${reply.slot}`
    case 'ask':
      return `ASK ${reply.slot}`
    case 'error':
      return reply.message.startsWith(reply.code) ? reply.message : `${reply.code} ${reply.message}`
    case 'unreachable':
      return english(reply.message)
    case 'tryagain':
    case 'clusterdown':
    case 'crossslot':
      return reply.kind.toUpperCase()
  }
}

export function replyTone(reply: HopReply): StoryTone {
  if (reply.kind === 'reply') return 'ok'
  if (reply.kind === 'moved') return 'redirect'
  return reply.kind === 'ask' || reply.kind === 'tryagain' ? 'ask' : 'bad'
}

export function isRedirect(reply: HopReply): boolean {
  return reply.kind === 'moved' || reply.kind === 'ask'
}

export function wasRedirected(trace: CommandTrace): boolean {
  return trace.hops.some((hop) => isRedirect(hop.reply))
}

export function hasFailed(trace: CommandTrace): boolean {
  return trace.outcome !== 'reply'
}
