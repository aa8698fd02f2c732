import { isLoopback } from '../../explorer/address.ts'
import type { ReviewCode } from './review-data.ts'
import { UNSET } from './compose-values.ts'
import type { Findings } from './findings.ts'
import { isOn, type NodeSetup, portsOf, valueOf } from './node-setup.ts'

type Container = NonNullable<NodeSetup['container']>

/** Looks for what keeps nodes from starting, from meeting, or from being reached. */
export function checkNodes(nodes: readonly NodeSetup[], findings: Findings): void {
  const known = nodes.filter(({ isWhole }) => isWhole)
  for (const node of known) checkNode(node, findings)
  checkClashes(nodes, findings)
  const inside = known.filter((node) => node.container !== undefined && !goesByHost(node))
  const apart = inside.filter(({ container }) => inside.some((other) => ![...other.container!.networks.keys()].some((network) => container!.networks.has(network))))
  if (apart.length > 0) findings.add('no-common-network', apart.map(({ name }) => name))
}

/** The host that a node tells others; empty if it takes whatever address it was reached at. */
export function announcedHost(node: NodeSetup): string {
  const byName = valueOf(node, 'cluster-preferred-endpoint-type') === 'hostname' ? valueOf(node, 'cluster-announce-hostname') : undefined
  return byName ?? valueOf(node, 'cluster-announce-ip') ?? [...(node.container?.networks.values() ?? [])].find((ip) => ip !== undefined) ?? ''
}

/** Whether other nodes are sent to the host's published ports. */
function goesByHost(node: NodeSetup): boolean {
  const ip = valueOf(node, 'cluster-announce-ip')
  return ip !== undefined && !isOwnAddress(node.container!, ip)
}

function isOwnAddress({ networks, names }: Container, host: string): boolean {
  return host === '' || names.includes(host) || [...networks.values()].includes(host)
}

function boundHosts({ directives }: NodeSetup): string[] {
  return (directives.get('bind') ?? []).map((host) => host.replace(/^-/, '')).filter((host) => !['*', '::*', '::', '0.0.0.0'].includes(host))
}

function isOnlyOnLoopback(node: NodeSetup): boolean {
  const bound = boundHosts(node)
  return bound.length > 0 && bound.length === node.directives.get('bind')!.length && bound.every(isLoopback)
}

function checkNode(node: NodeSetup, findings: Findings): void {
  const add = (code: ReviewCode, detail?: string | number): void => findings.add(code, [node.name], String(detail ?? ''))
  const { busPort } = portsOf(node)
  const host = announcedHost(node)
  const hasPassword = valueOf(node, 'requirepass') !== undefined
  if (!isOn(node, 'cluster-enabled')) return add('cluster-off')
  if (busPort > 65535) add('bus-port-too-high', busPort)
  if (hasPassword && valueOf(node, 'masterauth') === undefined && valueOf(node, 'primaryauth') === undefined) add('no-masterauth')
  if (isOnlyOnLoopback(node) && (node.container !== undefined || (host !== '' && !isLoopback(host)))) add('binds-loopback', boundHosts(node).join(' '))
  const isExposed = node.container === undefined ? !isOnlyOnLoopback(node) : node.container.published.some(({ hostIp }) => hostIp === '')
  const hasUsers = ['aclfile', 'user', 'tls-ca-cert-file'].some((name) => node.directives.has(name))
  if (isExposed && !hasPassword && !hasUsers && valueOf(node, 'protected-mode') === 'no') add('open-to-all')
  if (node.container !== undefined) checkContainer(node, node.container, add)
}

function checkContainer(node: NodeSetup, container: Container, add: (code: ReviewCode, detail?: string | number) => void): void {
  const { port, busPort, announcedPort, announcedBusPort } = portsOf(node)
  const ip = valueOf(node, 'cluster-announce-ip') ?? ''
  const host = announcedHost(node)
  if (isLoopback(ip)) return add('announces-loopback', ip)
  // A cluster that publishes nothing is meant for other containers.
  if (isOwnAddress(container, host)) return container.published.some((each) => each.port === port) ? add('inside-address', host) : undefined
  const check = (inside: number, announced: number, missing: ReviewCode): void => {
    const onHost = container.published.filter((each) => each.port === inside && (each.hostIp === '' || each.hostIp === host || !isLoopback(each.hostIp) || isLoopback(host))).map(({ hostPort }) => hostPort)
    if (onHost.length === 0) add(missing, inside)
    else if (!onHost.includes(announced)) add('announced-port', `${announced} ≠ ${onHost[0] || '?'}`)
  }
  check(port, announcedPort, 'port-not-published')
  if (goesByHost(node)) check(busPort, announcedBusPort, 'bus-not-published')
}

function checkClashes(nodes: readonly NodeSetup[], findings: Findings): void {
  const hostPorts = nodes.flatMap((node) => hostPortsOf(node).map((taken) => ({ ...taken, name: node.name })))
  for (const taken of Map.groupBy(hostPorts, ({ port }) => port).values()) {
    const clashing = taken.filter((one) => taken.some((other) => other.name !== one.name && (one.host === other.host || one.host === '' || other.host === '')))
    if (clashing.length > 0) findings.add('same-port', clashing.map(({ name }) => name), String(taken[0]!.port))
  }
  const clash = (code: ReviewCode, valuesOf: (node: NodeSetup) => readonly (string | undefined)[]): void => {
    const pairs = nodes.flatMap((node) => [...new Set(valuesOf(node))].filter((value) => value !== undefined && !value.includes(UNSET)).map((value) => ({ value: value!, name: node.name })))
    for (const [value, same] of Map.groupBy(pairs, (pair) => pair.value)) if (same.length > 1) findings.add(code, same.map(({ name }) => name), value)
  }
  clash('same-address', (node) => [...(node.container?.networks.values() ?? []), node.container !== undefined && goesByHost(node) ? `${announcedHost(node)}:${portsOf(node).announcedPort}` : undefined])
  clash('same-nodes-file', (node) => [isOn(node, 'cluster-enabled') ? node.nodesFile : undefined])
}

/** The ports that a node takes on its machine. Files with different announced addresses are for different machines. */
function hostPortsOf(node: NodeSetup): { readonly host: string; readonly port: number }[] {
  if (node.container !== undefined) return node.container.published.filter(({ hostPort }) => hostPort !== 0).map(({ hostIp, hostPort }) => ({ host: hostIp, port: hostPort }))
  if (!node.isWhole && valueOf(node, 'port') === undefined) return []
  const { port, busPort } = portsOf(node)
  return (isOn(node, 'cluster-enabled') ? [port, busPort] : [port]).map((each) => ({ host: machineOf(node), port: each }))
}

/** An address by which the node's machine can be told from others; empty if it has none. */
export function machineOf(node: NodeSetup): string {
  return boundHosts(node).find((host) => !isLoopback(host)) ?? valueOf(node, 'cluster-announce-ip') ?? boundHosts(node)[0] ?? ''
}
