import { createHash } from 'node:crypto'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import type { ClusterNodeLine } from '../../client/replies/nodes.ts'

/* Describes servers without cluster mode as lines of CLUSTER NODES, so that one topology snapshot fits all kinds of servers. */

/** Makes a node id from the address: such a server has none, and its run id changes with each start. */
export function idOfAddress(address: NodeAddress): string {
  return createHash('sha1').update(formatAddress(address)).digest('hex')
}

export interface PlainServer {
  readonly address: NodeAddress
  /** The server it copies, which may be a replica too; undefined for a primary. */
  readonly primary: NodeAddress | undefined
  /** It is a replica, also if `primary` is not known. */
  readonly hidesPrimary?: boolean | undefined
  readonly isMyself: boolean
  /** SDOWN and ODOWN, if sentinels watch it. They become the flags `s_down` and `o_down`. */
  readonly isSuspected?: boolean | undefined
  readonly isDown?: boolean | undefined
  readonly isConnected: boolean
}

export function plainLine({
  address,
  primary,
  hidesPrimary,
  isMyself,
  isSuspected,
  isDown,
  isConnected,
}: PlainServer): ClusterNodeLine {
  const isReplica = primary !== undefined || hidesPrimary === true
  return {
    nodeId: idOfAddress(address),
    address,
    busPort: 0,
    hostname: '',
    flags: new Set([
      ...(isMyself ? ['myself'] : []),
      isReplica ? 'slave' : 'master',
      ...(isSuspected === true ? ['s_down'] : []),
      ...(isDown === true ? ['o_down'] : []),
    ]),
    role: isReplica ? 'replica' : 'primary',
    primaryId: primary && idOfAddress(primary),
    pingSentAtMs: 0,
    pongAtMs: 0,
    configEpoch: '0',
    linkState: isConnected ? 'connected' : 'disconnected',
    slotRanges: [],
    migrating: [],
    importing: [],
  }
}
