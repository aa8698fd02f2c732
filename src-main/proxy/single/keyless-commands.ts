import { asciiLower, asciiUpper } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { SINGLE_ENDPOINT_FIELD } from '../../topology/replication/server-report.ts'
import type { CommandFacts } from '../command-facts.ts'
import { elementsOf } from '../reply-cutter.ts'
import { arrayReply, errorReply, integerOf, integerReply, isError, withText } from '../replies.ts'
import { libraryOf } from './change.ts'
import { scanCluster } from './cluster-scan.ts'
import type { Forwarder } from './forwarder.ts'
import type { KnownScripts } from './known-scripts.ts'

/* What a single endpoint does with commands that have no keys and leave nothing on their connection. */

type Way = (command: CommandFacts, forwarder: Forwarder) => Promise<Bytes> | Bytes
type Join = (replies: readonly Bytes[]) => Bytes

const MAX_COMPARED_KEYS = 50_000

const anyPrimary: Way = (command, forwarder) => forwarder.ask(command)
/** Sent again if its reply is lost. */
const harmless: Way = (command, forwarder) => forwarder.ask({ ...command, isRead: true })
const noCluster: Way = () => errorReply('ERR This instance has cluster support disabled')

function allPrimaries(join: Join): Way {
  return async (command, forwarder) => {
    const replies = await forwarder.askAll(command)
    return typeof replies === 'string' ? replies : join(replies)
  }
}

const first: Join = (replies) => replies[0]!
const sum: Join = (replies) => integerReply(replies.reduce((total, reply) => total + integerOf(reply), 0))
const union: Join = (replies) => arrayReply([...new Set(replies.flatMap(elementsOf))])
/** A key is at two nodes only if it moves just then. To look for it among millions would take many times their memory. */
const allKeys: Join = (replies) => {
  const count = replies.reduce((total, reply) => total + parseInt(reply.slice(1, 12)), 0)
  return count <= MAX_COMPARED_KEYS
    ? union(replies)
    : replies.reduce((joined, reply) => joined + reply.slice(reply.indexOf('\n') + 1), `*${count}\r\n`)
}
/** Names and counts in turn. */
const countsByName: Join = (replies) => {
  const lists = replies.map(elementsOf)
  return (
    replies[0]!.slice(0, replies[0]!.indexOf('\n') + 1) +
    lists[0]!.map((element, at) => (at % 2 === 0 ? element : sum(lists.map((list) => list[at]!)))).join('')
  )
}

let randomTurn = 0
const anyKey: Join = (replies) => {
  const keys = replies.filter((reply) => /^\$\d/.test(reply))
  return keys[randomTurn++ % keys.length] ?? replies[0]!
}

const info: Way = async (command, forwarder) => withText(await harmless(command, forwarder), asStandalone)

/** A tool that follows the addresses of replicas would reach one shard, and take it for all. */
function asStandalone(text: Bytes): Bytes {
  return text
    .replace(/^((?:redis|server)_mode):cluster/m, `$1:standalone\r\n${SINGLE_ENDPOINT_FIELD}:1`)
    .replace(/^cluster_enabled:1/m, 'cluster_enabled:0')
    .replace(/^connected_slaves:\d+/m, 'connected_slaves:0')
    .replaceAll(/^slave\d+:.*\r\n/gm, '')
}

function thenScripts(note: (scripts: KnownScripts, args: readonly Bytes[]) => void): Way {
  return async (command, forwarder) => {
    const reply = await allPrimaries(first)(command, forwarder)
    if (!isError(reply)) note(forwarder.parts.scripts, command.args)
    return reply
  }
}

const changeLibraries: Way = (command, forwarder) =>
  forwarder.parts.libraryChanges.run(libraryOf(command.args), () =>
    forwarder.port.links.withoutPause(() => allPrimaries(first)(command, forwarder)),
  )

const scriptExists: Way = (command, forwarder) => {
  const join: Join = (replies) => {
    const lists = replies.map(elementsOf)
    return arrayReply(
      command.args
        .slice(2)
        .map((sha, at) =>
          integerReply(Number(forwarder.parts.scripts.has(sha) || lists.every((list) => integerOf(list[at]!) === 1))),
        ),
    )
  }
  return allPrimaries(join)(command, forwarder)
}

const WAYS: ReadonlyMap<string, Way> = new Map([
  ...['ping', 'echo', 'time', 'lolwut', 'command', 'config|get', 'acl|whoami', 'function|list', 'function|dump'].map(
    (name) => [name, harmless] as const,
  ),
  ['publish', anyPrimary],
  ['info', info],
  ['scan', scanCluster],
  ['dbsize', allPrimaries(sum)],
  ['keys', allPrimaries(allKeys)],
  ['randomkey', allPrimaries(anyKey)],
  ...['flushall', 'flushdb'].map((name) => [name, allPrimaries(first)] as const),
  ...['function|load', 'function|delete', 'function|flush'].map((name) => [name, changeLibraries] as const),
  ['script|load', thenScripts((scripts, args) => scripts.keep(args[2]!))],
  ['script|flush', thenScripts((scripts) => scripts.clear())],
  ['script|exists', scriptExists],
  ['pubsub|channels', allPrimaries(union)],
  ['pubsub|shardchannels', allPrimaries(union)],
  ['pubsub|numsub', allPrimaries(countsByName)],
  ['pubsub|shardnumsub', allPrimaries(countsByName)],
  ['pubsub|numpat', allPrimaries(sum)],
  ...['cluster', 'asking', 'readonly', 'readwrite'].map((name) => [name, noCluster] as const),
])

export function runKeyless(command: CommandFacts, forwarder: Forwarder): Promise<Bytes> | Bytes {
  const { name, args } = command
  const way =
    WAYS.get(name) ??
    WAYS.get(`${name}|${asciiLower(args[1] ?? '')}`) ??
    (/^help$/i.test(args[1] ?? '') && args.length === 2 && CONTAINERS.has(name) ? harmless : undefined)
  return way === undefined ? notAvailable(command) : way(command, forwarder)
}

const NOT_AVAILABLE = 'through a single endpoint: there are several servers behind it'
const CONTAINERS: ReadonlySet<string> = new Set([
  'object',
  'xinfo',
  'xgroup',
  'memory',
  'script',
  'function',
  'pubsub',
  'config',
  'client',
  'acl',
])

/** For commands about one server, where the application believes that there is only one. */
export function notAvailable({ name, args }: CommandFacts, where = ''): Bytes {
  const words = asciiUpper(
    args
      .slice(0, CONTAINERS.has(name) ? 2 : 1)
      .join(' ')
      .slice(0, 64),
  )
  return errorReply(`ERR ${words} is not available ${where}${NOT_AVAILABLE}`)
}

export function isNotAvailable(reply: Bytes): boolean {
  return isError(reply) && reply.endsWith(`${NOT_AVAILABLE}\r\n`)
}
