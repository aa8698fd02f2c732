import { integerFromText } from '../../keyspace/integer-text.ts'
import type { CommandContext } from '../context.ts'
import type { Acl } from '../../acl/acl.ts'
import type { User } from '../../acl/user.ts'
import { asciiLower } from '../../../shared/ascii.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { ReplyError } from '../../reply-error.ts'
import type { CommandSpec } from '../command.ts'
import { syntaxError } from '../reply-errors.ts'
import { type ClientType, clientType, hostPort, localAddress, readClientType } from '../../client/client-info.ts'
import { readAtLeast } from '../arguments/integer.ts'
import type { Client } from '../../client/client.ts'
import type { ReplicationPeer } from '../../replication/replication-peer.ts'

export const clientKill: CommandSpec = {
  name: 'kill',
  arity: -3,
  flags: ['admin', 'noscript', 'loading', 'stale'],
  acl: ['connection'],
  doc: {
    summary: 'Closes connections, chosen by address, id, type or user.',
    since: '2.4.0',
    group: 'connection',
    complexity: 'O(N) where N is the number of client connections',
    syntax:
      '<ip:port{old-format -2.8.12} | <[ID client-id{2.8.12}] | [TYPE <NORMAL | MASTER{3.2.0} | SLAVE | REPLICA{5.0.0} | PUBSUB>{client-type 2.8.12}] | [USER username] | [ADDR ip:port{addr}] | [LADDR ip:port{laddr 6.2.0}] | [SKIPME <YES | NO>{skipme}] | [MAXAGE maxage{integer 7.4.0}]>{new-format} ...>{filter}',
    history: [
      ['2.8.12', 'Takes filters.'],
      ['2.8.12', 'Takes `ID`.'],
      ['3.2.0', '`TYPE` takes `master`.'],
      ['5.0.0', '`TYPE` takes `replica`, for which `slave` stays allowed.'],
      ['6.2.0', 'Takes `LADDR`.'],
      ['7.4.0', 'Takes `MAXAGE`.'],
    ],
  },
  run(ctx, args) {
    const { client, node, reply } = ctx
    const isOldForm = args.length === 3
    const filter: KillFilter = isOldForm ? { address: args[2]!, skipsMe: false } : readFilter(args.slice(2), ctx)
    const doomed = [...node.clients].filter(
      (other) => isDoomed(factsOf(other), filter) && (other !== client || !filter.skipsMe),
    )
    const peers = node.replication.peers.filter((peer) => isDoomed(factsOfPeer(peer), filter))
    for (const other of doomed) {
      if (other === client) client.closeAfterReply = true
      else other.destroy()
    }
    for (const peer of peers) peer.close()
    const count = doomed.length + peers.length
    if (!isOldForm) return reply.integer(count)
    if (count === 0) throw new ReplyError('ERR No such client')
    reply.ok()
  },
}

interface KillFilter {
  address?: Bytes
  localAddress?: Bytes
  id?: number
  type?: ClientType
  user?: User
  /** Connections that came later are spared (MAXAGE). */
  connectedBeforeMs?: number
  skipsMe: boolean
}

function readFilter(words: readonly Bytes[], ctx: CommandContext): KillFilter {
  const filter: KillFilter = { skipsMe: true }
  // Check the pairs one by one: a missing value is reported only after errors in the pairs before it.
  for (let i = 0; i < words.length; i += 2) {
    const value = words[i + 1]
    if (value === undefined) throw syntaxError()
    readOption(filter, asciiLower(words[i]!), value, ctx)
  }
  return filter
}

function readOption(filter: KillFilter, name: string, value: Bytes, { node, nowMs }: CommandContext): void {
  switch (name) {
    case 'id':
      filter.id = readAtLeast(value, 1, 'ERR client-id should be greater than 0')
      return
    case 'type':
      filter.type = readClientType(value)
      return
    case 'addr':
      filter.address = value
      return
    case 'laddr':
      filter.localAddress = value
      return
    case 'user':
      filter.user = userNamed(node.acl, value)
      return
    case 'maxage':
      filter.connectedBeforeMs = (Math.floor(nowMs / 1000) - readMaxAgeSeconds(value) + 1) * 1000
      return
    case 'skipme':
      if (!/^(yes|no)$/i.test(value)) throw syntaxError()
      filter.skipsMe = asciiLower(value) === 'yes'
      return
    default:
      throw syntaxError()
  }
}

function readMaxAgeSeconds(text: Bytes): number {
  const seconds = integerFromText(text)
  if (seconds === undefined) throw new ReplyError('ERR maxage is not an integer or out of range')
  if (seconds <= 0) throw new ReplyError('ERR maxage should be greater than 0')
  return Number(seconds)
}

function userNamed(acl: Acl, name: Bytes): User {
  const user = acl.user(name)
  if (user === undefined) throw new ReplyError(`ERR No such user '${name}'`)
  return user
}

interface ConnectionFacts {
  readonly id: number
  readonly address: Bytes
  readonly localAddress: Bytes
  readonly type: ClientType
  readonly connectedAtMs: number
  /** Undefined for the connection to a primary, which has no user. */
  readonly userName: Bytes | undefined
}

function factsOf(client: Client): ConnectionFacts {
  return {
    id: client.id,
    address: client.address,
    localAddress: localAddress(client),
    type: clientType(client),
    connectedAtMs: client.connectedAtMs,
    userName: client.user?.name,
  }
}

function factsOfPeer({
  id,
  type,
  ip,
  port,
  localIp,
  localPort,
  userName,
  connectedAtMs,
}: ReplicationPeer): ConnectionFacts {
  return { id, type, address: hostPort(ip, port), localAddress: hostPort(localIp, localPort), userName, connectedAtMs }
}

function isDoomed(facts: ConnectionFacts, filter: KillFilter): boolean {
  if (filter.address !== undefined && facts.address !== filter.address) return false
  if (filter.localAddress !== undefined && facts.localAddress !== filter.localAddress) return false
  if (filter.id !== undefined && facts.id !== filter.id) return false
  if (filter.type !== undefined && facts.type !== filter.type) return false
  if (facts.connectedAtMs >= (filter.connectedBeforeMs ?? Infinity)) return false
  return filter.user === undefined || facts.userName === filter.user.name
}
