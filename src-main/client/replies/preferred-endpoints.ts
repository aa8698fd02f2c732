import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { textFromBytes } from '../../shared/text.ts'
import { isLoopback, type NodeAddress } from '../../shared/address.ts'
import { isThisMachine } from '../../shared/system/this-machine.ts'
import type { ClusterNodeLine } from './nodes.ts'

/*
 * CLUSTER NODES lists IP addresses, while redirects and CLUSTER SLOTS use the endpoints that `cluster-preferred-endpoint-type` selects.
 * We dial the preferred endpoints too: certificates are often valid for host names only, and the IP addresses may not work from here.
 */

export type EndpointType = 'ip' | 'hostname' | 'unknown-endpoint'

/**
 * Finds out the preferred endpoint type from a reply to CLUSTER SLOTS, as many users may not run CONFIG GET.
 * Returns `ip` for an empty table, for an error and for servers before 7.0.
 */
export function preferredEndpointType(clusterSlots: RespValue, lines: readonly ClusterNodeLine[]): EndpointType {
  const names = new Map(lines.map(({ nodeId, hostname }) => [nodeId, hostname]))
  const told = (replyItems(clusterSlots) ?? [])
    .flatMap((row) => (replyItems(row) ?? []).slice(2))
    .map((node) => replyItems(node) ?? [])
  if (told.some(([host]) => host?.type === 'nil')) return 'unknown-endpoint'
  return told.some(([host, , nodeId]) => isNamed(textOf(host), names.get(textOf(nodeId)))) ? 'hostname' : 'ip'
}

/** Whether CLUSTER SLOTS shows a host name. It shows `?` for a node that has not announced one. */
function isNamed(host: string, hostname: string | undefined): boolean {
  return host === '?' || (host !== '' && host === hostname)
}

function textOf(value: RespValue | undefined): string {
  return textFromBytes(replyBytes(value) ?? '')
}

/**
 * Replaces each node's address with the preferred one. `ip` then keeps the listed host.
 * @param asked the node that sent the lines; with `unknown-endpoint`, all nodes are on its host
 * @param mayDial says whether to use a preferred address; by default not if it leads from this machine to another
 */
export function withPreferredEndpoints(
  lines: readonly ClusterNodeLine[],
  type: EndpointType,
  asked: NodeAddress,
  mayDial = (named: NodeAddress, listed: NodeAddress): boolean => staysHere(named, listed, asked),
): ClusterNodeLine[] {
  return lines.map((line) => {
    const host = type === 'ip' || line.address.host === '' ? '' : type === 'hostname' ? line.hostname : asked.host
    const named = { host, port: line.address.port }
    return host === '' || host === line.address.host || !mayDial(named, line.address)
      ? line
      : { ...line, address: named, ip: line.address.host }
  })
}

/** Refuses host names that lead away from this machine: a hostile server could use them to get the password sent elsewhere. */
function staysHere(named: NodeAddress, listed: NodeAddress, asked: NodeAddress): boolean {
  return !isLoopback(asked.host) || isLoopback(named.host) || !isThisMachine(listed.host)
}
