import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import { failureOfError } from '../../client/connect-failure.ts'
import { localError } from '../../client/local-error.ts'
import { type Attempt, isScript, MAX_REDIRECTS, nextHop } from '../../client/next-hop.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { topologyMessages } from '../messages.ts'
import type { ClusterConnections } from './cluster-connections.ts'
import type { ScanSpeed } from './connections-data.ts'

export interface KeyCommand {
  readonly key: Bytes
  /** A function is called just before the command is sent. */
  readonly args: readonly Bytes[] | ((to: NodeAddress) => readonly Bytes[])
}

export interface Routed {
  /** An error if there was no reply. */
  readonly reply: RespValue
  /** `unsent`: the command has not run. `lost`: it was sent but not answered, so it may have run. */
  readonly fate: 'answered' | 'unsent' | 'lost'
  /** The node that was asked last; undefined if nobody serves the key's slot. */
  readonly at: NodeAddress | undefined
  /** Whether that node needed ASKING. */
  readonly isAsked: boolean
  /** When its turn came, if it was answered. */
  readonly sentAtMs?: number
}

export interface RouteOptions {
  /** The node to ask first, instead of each key's owner. */
  readonly first?: NodeAddress | undefined
  /** With a speed, the commands count as a scan and wait for their turn. */
  readonly speed?: ScanSpeed | undefined
  /** For commands that may block, which must stay off the shared connections. */
  readonly connect?: ((to: NodeAddress) => Promise<NodeConnection>) | undefined
}

interface Leg {
  readonly index: number
  readonly to: NodeAddress
  readonly isAsked: boolean
}

/**
 * Sends commands about single keys, one pipeline a node, and follows MOVED and ASK. No command is sent again after it may have run.
 * Never rejects. @returns the outcomes in the order of the commands
 */
export async function sendRouted(
  cluster: ClusterConnections,
  commands: readonly KeyCommand[],
  { first, ...options }: RouteOptions = {},
): Promise<Routed[]> {
  const message = cluster.topology.kind === 'cluster' ? 'CLUSTERDOWN Hash slot not served' : topologyMessages.noPrimary
  const outcomes: Routed[] = commands.map(() => ({
    reply: localError(message),
    fate: 'unsent',
    at: undefined,
    isAsked: false,
  }))
  let legs = commands.flatMap(({ key }, index): Leg[] => {
    const to = first ?? cluster.ownerOf(key)
    return to === undefined ? [] : [{ index, to, isAsked: false }]
  })
  for (let hop = 0; hop < MAX_REDIRECTS && legs.length > 0; hop++) {
    if (hop === 1) cluster.markStale()
    await Promise.all(
      [...Map.groupBy(legs, ({ to }) => formatAddress(to)).values()].map(async (together) => {
        const answers = await sendTogether(cluster, together, commands, options)
        together.forEach(({ index }, at) => (outcomes[index] = answers[at]!))
      }),
    )
    legs = legs.flatMap(({ index, to }): Leg[] => {
      const { reply } = outcomes[index]!
      const next =
        reply.type === 'error' ? nextHop(reply.message, { ...to, script: scriptOf(commands[index]!) }) : undefined
      return next === undefined || next.kind === 'retry' ? [] : [{ index, to: next.to, isAsked: next.kind === 'ask' }]
    })
  }
  return outcomes
}

function scriptOf({ args }: KeyCommand): Attempt['script'] {
  if (typeof args === 'function' || !isScript(args[0] ?? '')) return undefined
  const [, , keyCount, firstKey] = args
  return { slot: keyCount === '0' || firstKey === undefined ? undefined : keySlot(firstKey) }
}

async function sendTogether(
  cluster: ClusterConnections,
  legs: readonly Leg[],
  commands: readonly KeyCommand[],
  { speed, connect = (to) => cluster.sharedTo(to) }: RouteOptions,
): Promise<Routed[]> {
  const at = legs[0]!.to
  const lineCount = legs.length + legs.filter(({ isAsked }) => isAsked).length
  let isSent = false
  let sentAtMs = 0
  const send = (connection: NodeConnection): Promise<RespValue[]> => {
    isSent = connection.isOpen
    sentAtMs = Date.now()
    return connection.pipeline(
      legs.flatMap(({ index, isAsked }) => {
        const { args } = commands[index]!
        return [...(isAsked ? [['ASKING']] : []), typeof args === 'function' ? args(at) : args]
      }),
    )
  }
  try {
    const connection = await connect(at)
    const replies = await (speed === undefined
      ? send(connection)
      : cluster.paceOf(at).take(speed, lineCount, () => send(connection)))
    let next = -1
    return legs.map(({ isAsked }) => ({
      reply: replies[(next += isAsked ? 2 : 1)]!,
      fate: 'answered',
      at,
      isAsked,
      sentAtMs,
    }))
  } catch (error) {
    cluster.markStale()
    const reply = localError(failureOfError(error, at).text)
    return legs.map(({ isAsked }) => ({ reply, fate: isSent ? 'lost' : 'unsent', at, isAsked }))
  }
}
