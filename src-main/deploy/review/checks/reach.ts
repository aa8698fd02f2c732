import { isIP } from 'node:net'
import { asciiLower } from '../../../shared/ascii.ts'
import { isLoopback } from '../../../shared/address.ts'
import { type Deployment, isStandIn, type Place, portsOf, type Server, valueOf } from '../deployment.ts'
import { isUnknown, unsetVariablesIn } from '../unknown.ts'

/** `nobody` if the files show that no server is there, `unknown` if they don't tell. */
export type Reached = Server | 'nobody' | 'unknown'

export function isOwnMachine(host: string): boolean {
  return isLoopback(host) || host === '0.0.0.0'
}

export function sharesNetwork(one: Place, other: Place): boolean {
  return one === other || [...one.networks.keys()].some((network) => other.networks.has(network))
}

/** The name without the parts that Kubernetes' DNS lets one leave out. */
function shortNames({ kind, namespace }: Place, host: string): string[] {
  const name = asciiLower(host)
  const [, short, space, suffix] = /^(.+?)\.([\w-]+)(\.svc(?:\.cluster\.local)?\.?)?$/.exec(name) ?? []
  return kind === 'pod' &&
    short !== undefined &&
    (space === namespace || (namespace === undefined && (suffix !== undefined || space === 'default')))
    ? [name, short]
    : [name]
}

/** Whether the name or address is this container's or pod's own. */
export function isAddressOf(place: Place, host: string): boolean {
  return (
    place.ip === host ||
    [...place.networks.values()].includes(host) ||
    shortNames(place, host).some((name) => place.names.some((own) => asciiLower(own) === name))
  )
}

/** The container or pod that a name leads to from here. */
export function placeNamed({ places }: Deployment, from: Place, host: string): Place | undefined {
  return places.find(
    (place) =>
      sharesNetwork(from, place) &&
      (isAddressOf(place, host) || place.routes.some(({ name }) => shortNames(place, host).includes(name))),
  )
}

/** The hosts of `bind`, without those that stand for all. */
export function boundHosts({ directives }: Server): string[] {
  return (directives.get('bind') ?? [])
    .map((host) => host.replace(/^-/, ''))
    .filter((host) => !['*', '::*', '::', '0.0.0.0', ''].includes(host))
}

/** An address by which a server's machine can be told from others; empty if it has none. */
export function machineOf(server: Server): string {
  const announced =
    valueOf(server, 'cluster-announce-ip') ??
    valueOf(server, 'replica-announce-ip') ??
    server.sentinelLines.find(([option]) => option === 'announce-ip')?.[1]
  return (
    boundHosts(server).find((host) => !isLoopback(host)) ??
    announced ??
    (boundHosts(server).length === server.directives.get('bind')?.length ? boundHosts(server)[0] : undefined) ??
    ''
  )
}

/** An address that is not known may be the server's own, unless it is a variable of the user's that servers in other places get too. */
export function mayBeOwnAddress({ servers }: Deployment, { place }: Server, host: string): boolean {
  return (
    isUnknown(host) &&
    !(unsetVariablesIn(host).length > 0 && servers.some((other) => other.place !== place && machineOf(other) === host))
  )
}

/** The server that one finds at an address, seen from a place. */
export function reach(deployment: Deployment, from: Place, host: string, port: number): Reached {
  if (Number.isNaN(port)) return 'unknown'
  if (isOwnMachine(host)) return from.kind === 'host' ? onHost(deployment, host, port) : inPlace(deployment, from, port)
  const named = deployment.places.filter((place) => isAddressOf(place, host))
  // A Linux host has a route to its containers, but doesn't know their names.
  const reachable = named.filter((place) => sharesNetwork(from, place) || (from.kind === 'host' && isIP(host) !== 0))
  if (named.length > 0)
    return best(
      reachable.map((place) => inPlace(deployment, place, port)),
      from.kind === 'host' && reachable.length === 0 ? 'unknown' : 'nobody',
    )
  const routes = deployment.places.flatMap((place) =>
    place.routes.filter(({ name }) => shortNames(place, host).includes(name)).map((route) => ({ place, route })),
  )
  if (routes.length > 0)
    return best(
      routes
        .filter(({ route }) => route.port === port)
        .map(({ place, route }) => inPlace(deployment, place, route.targetPort)),
      'nobody',
    )
  if (from.kind === 'pod') return 'unknown'
  const isInsideName = from.kind === 'container' && /^[A-Za-z][\w-]*$/.test(host) && !from.extraHosts.includes(host)
  if (
    isInsideName ||
    (from.kind === 'container' &&
      [...from.networks.values()].some(
        (ip) => ip?.replace(/\d+$/, '') === host.replace(/\d+$/, '') && !host.endsWith('.1'),
      ))
  )
    return deployment.hasOutsiders ? 'unknown' : 'nobody'
  return onHost(deployment, host, port)
}

/** A name that leads to several servers may lead to any of them. */
function best(found: readonly Reached[], otherwise: Reached): Reached {
  const servers = [...new Set(found.filter((each) => typeof each !== 'string'))]
  return servers.length === 1 ? servers[0]! : servers.length > 1 || found.includes('unknown') ? 'unknown' : otherwise
}

function inPlace({ servers }: Deployment, place: Place, port: number): Reached {
  const here = servers.filter((server) => server.place === place)
  return (
    here.find((server) => portsOf(server).clientPorts.includes(port)) ??
    (place.hasOthers || here.some((server) => !server.isWhole || Number.isNaN(portsOf(server).port))
      ? 'unknown'
      : 'nobody')
  )
}

/** An address that belongs to no container is taken for one of the machine, if a server there has that port. */
function onHost(deployment: Deployment, host: string, port: number): Reached {
  const { servers, places } = deployment
  const fits = (server: Server): boolean =>
    isOwnMachine(host) ||
    isUnknown(host) ||
    isIP(host) === 0 ||
    isIP(machineOf(server)) === 0 ||
    isLoopback(machineOf(server)) ||
    isStandIn(machineOf(server)) ||
    machineOf(server) === host
  const direct = servers.filter((server) => server.place.kind === 'host' && portsOf(server).clientPorts.includes(port))
  const found =
    direct.find((server) => machineOf(server) === host) ??
    (direct.filter(fits).length === 1 ? direct.find(fits) : undefined)
  if (found !== undefined) return found
  const published = places
    .filter(({ machineIp }) => machineIp === undefined || machineIp === host || isIP(host) === 0)
    .flatMap((place) =>
      place.published.filter(({ hostPort }) => hostPort === port).map((each) => inPlace(deployment, place, each.port)),
    )
  // Docker deals out addresses of this block, so it may be a container's.
  const mayBeContainer =
    /^172\.(1[6-9]|2\d|3[01])\./.test(host) &&
    places.some(({ ip }) => isStandIn(ip)) &&
    !servers.some((server) => machineOf(server) === host)
  if (published.length > 0 && !mayBeContainer) return best(published, 'nobody')
  // Files with sentinels alone are for a server that something else starts.
  if (servers.every(({ isSentinel }) => isSentinel)) return 'unknown'
  const isKnownMachine = isOwnMachine(host) || servers.some((server) => machineOf(server) === host)
  return isKnownMachine &&
    direct.length === 0 &&
    !deployment.host.hasOthers &&
    servers.every((server) => server.isWhole && !Number.isNaN(portsOf(server).port))
    ? 'nobody'
    : 'unknown'
}

/** `host:port`, of which either may be unknown. */
export function splitAddress(address: string): { readonly host: string; readonly port: number } {
  const colon = address.lastIndexOf(':')
  return {
    host: address.slice(0, colon === -1 ? undefined : colon).replace(/^\[|\]$/g, ''),
    port: colon === -1 ? NaN : Number(address.slice(colon + 1)),
  }
}

/** The server at an address. Where there is none, or none is known, that is reported. */
export function serverAt(
  deployment: Deployment,
  from: { readonly name: string; readonly place: Place },
  address: string,
  missing: 'unknown-member' | 'unknown-primary' | 'announces-nobody',
): Server | undefined {
  const { host, port } = splitAddress(address)
  const found = reach(deployment, from.place, host, port)
  // An unknown value in a setting has been reported with its line.
  if (isUnknown(address) && missing === 'unknown-member')
    deployment.findings.addUnknown(from.name, '--cluster create', address)
  // Whether the server runs at all depends on the command line of Compose.
  if (typeof found !== 'string' && found.place.profiles && from.place.profiles === '')
    deployment.findings.add('unread-part', [found.name], `profiles: ${found.place.profiles}`)
  if (typeof found !== 'string') return found
  if (isUnknown(address)) return undefined
  if (found === 'unknown') {
    // A server that is not known as a whole, or has another's address, has been reported, and may be the one.
    if (deployment.servers.every(({ isWhole }) => isWhole) && !deployment.findings.has('same-address'))
      deployment.findings.add('elsewhere', [from.name], address)
  } else deployment.findings.add(missing, missing === 'unknown-member' ? [] : [from.name], address)
  return undefined
}
