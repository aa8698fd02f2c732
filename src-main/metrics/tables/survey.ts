import { closeOnceOpen } from '../../client/connection-pool.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { withTimeout } from '../../shared/timeout.ts'
import { mapConcurrently } from '../../shared/concurrency.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { type NodeAddress, sameAddress } from '../../shared/address.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { late, numberIn, refused, serversOf, unanswered } from '../asking.ts'
import type { Silence } from '../silence.ts'
import type { NodeReport } from './table-data.ts'

/** Asks one node. */
export interface Asker {
  readonly node: NodeAddress
  /** The node's part of the rows that an answer may have. */
  readonly mostRows: number
  /** @returns undefined if the node refuses, which the report then says */
  ask(...args: Bytes[]): Promise<RespValue | undefined>
  /** A setting that is a number; undefined if the node doesn't tell it. */
  setting(name: string): Promise<number | undefined>
}

/** Reads what a table needs of one node. @returns undefined if the node refused */
export type NodeReader<T> = (asker: Asker) => Promise<T | undefined>

interface Outcome<T> {
  readonly node: NodeLabel
  readonly value: T | undefined
  readonly silences: readonly Silence[]
}

const MAX_ROWS = 3000
const NODES_AT_ONCE = 16
const NODE_LIMIT_MS = 6000

/** Asks all nodes, replicas too, or only one, each on a connection of its own, because replies may be long. One that fails or hangs is named, and left out. */
export async function survey<T>(
  cluster: Pick<ClusterConnections, 'nodes' | 'topology' | 'open'>,
  read: NodeReader<T>,
  only?: NodeAddress,
): Promise<NodeReport<T>> {
  const takenAtMs = Date.now()
  const nodes = serversOf(cluster).filter((node) => only === undefined || sameAddress(node, only))
  const mostRows = Math.ceil(MAX_ROWS / nodes.length)
  const outcomes = await mapConcurrently(nodes, NODES_AT_ONCE, async (node): Promise<Outcome<T>> => {
    const opening = cluster.open(node)
    try {
      return (
        (await withTimeout(
          opening.then((connection) => readNode(node, connection, mostRows, read)),
          NODE_LIMIT_MS,
        )) ?? { node, value: undefined, silences: [late(node)] }
      )
    } catch (error) {
      return { node, value: undefined, silences: [unanswered(node, error)] }
    } finally {
      closeOnceOpen(opening)
    }
  })
  return {
    takenAtMs,
    nodeCount: nodes.length,
    answers: outcomes.flatMap(({ node, value }) => (value === undefined ? [] : [{ node, value }])),
    silences: outcomes.flatMap(({ silences }) => silences),
  }
}

async function readNode<T>(
  node: NodeLabel,
  connection: NodeConnection,
  mostRows: number,
  read: NodeReader<T>,
): Promise<Outcome<T>> {
  const refusals = new Map<string, Silence>()
  const value = await read({
    node,
    mostRows,
    ask: async (...args) => {
      const reply = await connection.send(args)
      if (reply.type !== 'error') return reply
      const command = args.slice(0, args[0] === 'INFO' ? 1 : 2).join(' ')
      refusals.set(command, refused(node, command, reply.message))
      return undefined
    },
    setting: async (name) => numberIn(replyBytes(replyItems(await connection.send(['CONFIG', 'GET', name]))?.[1])),
  })
  return { node, value, silences: [...refusals.values()] }
}

export function itemsOf(reply: RespValue | undefined): readonly RespValue[] {
  return replyItems(reply) ?? []
}

export function numberOf(reply: RespValue | undefined): number | undefined {
  return numberIn(replyBytes(reply))
}

/** A time that a server gives in Unix seconds; undefined if no calendar has it. */
export function timeOf(reply: RespValue | undefined): number | undefined {
  const atMs = (numberOf(reply) ?? NaN) * 1000
  return Number.isNaN(new Date(atMs).getTime()) ? undefined : atMs
}

/** A reply in which names and values take turns. */
export function pairsOf(reply: RespValue | undefined): Map<Bytes, RespValue> {
  const items = itemsOf(reply)
  const pairs = new Map<Bytes, RespValue>()
  for (let at = 0; at + 1 < items.length; at += 2) pairs.set(replyBytes(items[at]) ?? '', items[at + 1]!)
  return pairs
}

/** `a=1,b=2`, with any separator. */
export function fieldsOf(text: Bytes, separator: string): Map<Bytes, Bytes> {
  return new Map(
    text.split(separator).map((field) => {
      const equals = field.indexOf('=')
      return equals < 0 ? [field, ''] : [field.slice(0, equals), field.slice(equals + 1)]
    }),
  )
}
