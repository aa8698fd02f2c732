import { refusalOf } from '../../client/commands/command-effect.ts'
import { CommandTable } from '../../client/commands/command-table.ts'
import { argumentText } from '../../client/commands/command-text.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import { slotOfKeys } from '../../client/redirect.ts'
import { replyItems, type RespValue } from '../../resp/reply-value.ts'
import { asciiLower, asciiUpper } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import { splitInlineArguments, unknownEscapeIn } from '../../shared/quoting/inline.ts'
import { textFromBytes } from '../../shared/text.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { topologyMessages } from '../../topology/messages.ts'
import { commandsMessages } from '../messages/commands.ts'
import { valueMessages } from '../messages/value.ts'
import { bytesOf, type Command, ValueRefusal } from '../values/key-line.ts'
import type { CommandRoute } from './command-data.ts'
import { straySyntaxIn } from './stray-syntax.ts'

/** Commands go over one connection for each node, so these would hold for some lines and not for others. */
const OF_THE_CONNECTION =
  /^([ps]?(un)?subscribe|monitor|p?sync|replconf|auth|hello|reset|quit|(un)?watch|discard|read(only|write)|asking|wait(aof)?|client (reply|tracking|caching)|script debug)( |$)/
const COMMENT = /^[ \t]*(#|\/\/)/

export interface ReadCommand {
  readonly args: Command
  /** One of its keys, if it is known to have any. */
  readonly key?: Bytes | undefined
  readonly mayWrite?: boolean
  readonly problem?: Message | undefined
}

/** Reads commands, and says where each would go and why it couldn't. */
export class CommandRouter {
  readonly cluster: ClusterConnections
  /** Gets the commands that have no keys. */
  readonly home: NodeLabel | undefined
  readonly #table: CommandTable

  constructor(cluster: ClusterConnections, table: CommandTable, home: NodeLabel | undefined) {
    this.cluster = cluster
    this.#table = table
    this.home = home
  }

  /** @returns undefined for an empty line or a comment @throws ValueRefusal, ConnectFailure */
  async readLine(line: Bytes): Promise<ReadCommand | undefined> {
    if (COMMENT.test(line)) return undefined
    if (/^\*\d+\r?$/.test(line)) return { args: [], problem: commandsMessages.protocolFile }
    const { args, problem } = readWords(line)
    if (problem !== undefined) return { args, problem }
    const sign = straySyntaxIn(line)
    if (sign !== undefined) return { args: [], problem: commandsMessages.straySyntax(textFromBytes(sign)) }
    return args.length === 0 ? undefined : this.read(args)
  }

  /** @throws ValueRefusal, ConnectFailure */
  async read(args: Command): Promise<ReadCommand> {
    const problem = this.#problemOf(args)
    if (problem !== undefined) return { args, problem }
    const refusal = refusalOf(args, this.#table)
    if (refusal !== undefined && this.cluster.isReadOnly) return { args, problem: refusal }
    const keys = this.#table.keysOf(args) ?? (await this.#askForKeys(args))
    if (this.isCluster && slotOfKeys(keys) === 'mixed') return { args, problem: commandsMessages.crossSlot }
    return { args, key: keys[0], mayWrite: refusal !== undefined }
  }

  /** With its subcommand, if the server has listed its commands. */
  nameOf(args: Command): Bytes {
    return this.#table.nameOf(args) ?? asciiLower(args[0]!.slice(0, 64))
  }

  get isCluster(): boolean {
    return this.cluster.topology.kind === 'cluster'
  }

  routeOf({ args, key, problem }: ReadCommand): CommandRoute {
    if (problem !== undefined) return { problem }
    if (key !== undefined)
      return { slot: this.isCluster ? (slotOfKeys([key]) as number) : undefined, node: this.cluster.ownerOf(key) }
    const isUnknown = this.isCluster && (this.#table.size === 0 || /^(multi|exec)$/i.test(args[0]!))
    return isUnknown ? {} : { node: this.home }
  }

  #problemOf(args: Command): Message | undefined {
    const [name, second = ''] = args.slice(0, 2).map((word) => asciiLower(word.slice(0, 64).split('\0')[0]!))
    const shownName = argumentText(asciiUpper(args[0]!.slice(0, 64)))
    if (OF_THE_CONNECTION.test(`${name} ${second}`)) return commandsMessages.needsTerminal(shownName)
    if (name === 'select' && second !== String(this.cluster.keyspace.db)) return commandsMessages.otherDatabase
    if (this.#table.size === 0 || this.#table.accepts(args)) return undefined
    if (name === 'eval_ro' && !this.#table.has(args)) return commandsMessages.noReadOnlyScripts
    return (this.#table.has(args) ? commandsMessages.badArguments : commandsMessages.unknown)(shownName)
  }

  async #askForKeys(args: Command): Promise<Bytes[]> {
    if (!this.isCluster || this.#table.size === 0) return []
    return (replyItems(await askAnyPrimary(this.cluster, ['COMMAND', 'GETKEYS', ...args])) ?? []).map(bytesOf)
  }
}

/** As redis-cli splits them, unless that would lose some of what was typed. */
export function readWords(line: Bytes): ReadCommand {
  if (line.includes('\0')) return { args: [], problem: commandsMessages.zeroByte }
  const args = splitInlineArguments(line)
  if (args === undefined) return { args: [], problem: commandsMessages.badQuotes }
  const escape = line.includes('\\') ? unknownEscapeIn(line) : undefined
  return escape === undefined ? { args } : { args: [], problem: valueMessages.unknownEscape(textFromBytes(escape)) }
}

/** Empty for a user who may not run COMMAND. @throws ValueRefusal, ConnectFailure */
export async function readCommandTable(cluster: ClusterConnections): Promise<CommandTable> {
  return CommandTable.fromReply(await askAnyPrimary(cluster, ['COMMAND']))
}

/** @throws ValueRefusal, ConnectFailure if none answers */
export async function askAnyPrimary(cluster: ClusterConnections, args: Command): Promise<RespValue> {
  let failure: Error = new ValueRefusal(topologyMessages.noPrimary)
  for (const node of newestFirst(cluster))
    try {
      return await (await cluster.sharedTo(node)).send(args)
    } catch (error) {
      if (!(error instanceof ConnectFailure)) throw error
      failure = error
    }
  throw failure
}

/** During an upgrade, only the newer nodes know all commands. */
function newestFirst({ primaries, topology }: ClusterConnections): NodeLabel[] {
  const versions = new Map(topology.nodes.map(({ nodeId, version = '' }) => [nodeId, version]))
  const versionOf = ({ nodeId }: NodeLabel): string => versions.get(nodeId) ?? ''
  return primaries.toSorted((one, other) => versionOf(other).localeCompare(versionOf(one), 'en', { numeric: true }))
}
