import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { parseAddress, type NodeAddress } from '../../shared/address.ts'
import { fieldMap } from '../../client/commands/key-spec.ts'
import { parseRedirect } from '../../client/redirect.ts'
import { decoded, encoded, errorReply, isError, messageOf, type Protocol } from '../replies.ts'

export interface Rewriting {
  /** The host of the node that has answered. Nodes leave it out where they mean their own. */
  readonly askedHost: string
  readonly protocol: Protocol
  /** Applications speak TLS to the proxy. */
  readonly isTls: boolean
  /** The proxy speaks TLS to the nodes. */
  readonly isClusterTls: boolean
  /** Where applications reach a node. */
  readonly addressFor: (node: NodeAddress, nodeId: string | undefined) => NodeAddress
}

/** Whether a command asks for the addresses of nodes. */
export function asksForAddresses(name: string, args: readonly Bytes[]): boolean {
  return name === 'cluster' && /^(slots|shards|nodes|replicas|slaves)$/i.test(args[1] ?? '')
}

/** MOVED or ASK with the proxy's address for the node. Other errors stay as they are. */
export function rewrittenRedirect(error: Bytes, { askedHost, addressFor }: Rewriting): Bytes {
  const redirect = parseRedirect(messageOf(error), askedHost)
  if (redirect === undefined) return error
  const { host, port } = addressFor(redirect.to, undefined)
  return errorReply(`${redirect.kind === 'ask' ? 'ASK' : 'MOVED'} ${redirect.slot} ${host}:${port}`)
}

/** A reply to CLUSTER SLOTS, SHARDS, NODES or REPLICAS with the proxy's addresses. They are told apart by their shape; other replies stay. */
export function rewrittenTable(reply: Bytes, rewriting: Rewriting): Bytes {
  if (isError(reply)) return reply
  const value = decoded(reply)
  const table =
    value.type === 'array'
      ? { ...value, items: value.items.map((row) => rewrittenRow(row, rewriting)) }
      : rewrittenLines(value, rewriting)
  return encoded(table, rewriting.protocol)
}

function rewrittenRow(row: RespValue, rewriting: Rewriting): RespValue {
  const items = replyItems(row)
  if (items === undefined) return rewrittenLines(row, rewriting)
  if (items[0]?.type === 'integer')
    return { type: 'array', items: items.map((item, at) => (at < 2 ? item : rewrittenSlotsNode(item, rewriting))) }
  const nodes = replyItems(fieldMap(row).get('nodes'))
  return nodes === undefined
    ? row
    : withFields(
        row,
        new Map([
          ...fieldMap(row),
          ['nodes', { type: 'array', items: nodes.map((node) => rewrittenShardsNode(node, rewriting)) }],
        ]),
      )
}

/** The fourth element names the node's other addresses, which applications would then use. */
function rewrittenSlotsNode(node: RespValue, rewriting: Rewriting): RespValue {
  const [host, port, nodeId, more] = replyItems(node) ?? []
  if (port?.type !== 'integer') return node
  const address = proxyAddress(replyBytes(host), Number(port.value), replyBytes(nodeId), rewriting)
  const kept =
    more && withFields(more, new Map([...fieldMap(more)].filter(([name]) => name !== 'ip' && name !== 'hostname')))
  return {
    type: 'array',
    items: [bulk(address.host), integer(address.port), nodeId, kept].filter((item) => item !== undefined),
  }
}

function rewrittenShardsNode(node: RespValue, rewriting: Rewriting): RespValue {
  const fields = fieldMap(node)
  const text = (name: string): Bytes | undefined => replyBytes(fields.get(name))
  const port = Number((rewriting.isClusterTls ? text('tls-port') : undefined) ?? text('port') ?? text('tls-port') ?? 0)
  if (port === 0) return node
  const address = proxyAddress(text('endpoint') ?? text('ip'), port, text('id'), rewriting)
  fields.set('port', integer(address.port))
  if (rewriting.isTls) fields.set('tls-port', integer(address.port))
  else fields.delete('tls-port')
  for (const name of ['ip', 'endpoint']) fields.set(name, bulk(address.host))
  if (fields.has('hostname')) fields.set('hostname', bulk(''))
  return withFields(node, fields)
}

/** Lines of CLUSTER NODES: `id host:port@bus,hostname flags …`. */
function rewrittenLines(value: RespValue, rewriting: Rewriting): RespValue {
  if (value.type !== 'bulk' && value.type !== 'verbatim') return value
  const bytes = value.bytes.replace(
    /^([0-9a-f]{40}) ([^ @,]+)(@\d+)?[^ ]* /gm,
    (line, nodeId: string, written: string, bus: string | undefined) => {
      const stated = parseAddress(written)
      if (stated === undefined) return line
      const { host, port } = proxyAddress(stated.host, stated.port, nodeId, rewriting)
      return `${nodeId} ${host}:${port}${bus ?? ''} `
    },
  )
  return { ...value, bytes }
}

function proxyAddress(
  host: Bytes | undefined,
  port: number,
  nodeId: string | undefined,
  { askedHost, addressFor }: Rewriting,
): NodeAddress {
  return addressFor({ host: host === undefined || host === '' || host === '?' ? askedHost : host, port }, nodeId)
}

/** RESP2 sends a map as a flat array. */
function withFields(old: RespValue, fields: ReadonlyMap<string, RespValue>): RespValue {
  const entries = [...fields].map(([name, value]) => [bulk(name), value] as const)
  return old.type === 'map' ? { type: 'map', entries } : { type: 'array', items: entries.flat() }
}

function bulk(bytes: Bytes): RespValue {
  return { type: 'bulk', bytes }
}

function integer(value: number): RespValue {
  return { type: 'integer', value: BigInt(value) }
}
