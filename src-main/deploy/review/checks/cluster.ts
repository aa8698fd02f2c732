import { isIP } from 'node:net'
import { SLOT_COUNT } from '../../../shared/key-slot.ts'
import { isLoopback } from '../../../shared/address.ts'
import {
  bytesOf,
  type Creation,
  type Deployment,
  isClustered,
  isOn,
  isStandIn,
  portsOf,
  type Server,
  valueOf,
} from '../deployment.ts'
import type { Review, ReviewCode } from '../review-data.ts'
import { isBefore } from '../settings/versions.ts'
import { isUnknown } from '../unknown.ts'
import { accepts, checkLogin, NO_LOGIN, replicaLogin } from './logins.ts'
import { isAddressOf, isOwnMachine, mayBeOwnAddress, reach, serverAt, sharesNetwork, splitAddress } from './reach.ts'
import { checkReplicaMemory, checkVersions } from './snapshots.ts'
import { checkTransport, needsCertificate } from './transport.ts'

/** Looks for what keeps the nodes of a cluster from meeting, or clients from following its redirects. @returns the cluster that would form */
export function checkCluster(deployment: Deployment): Review['shape'] {
  const { findings, servers } = deployment
  const nodes = servers.filter((server) => isClustered(server) && server.isWhole)
  for (const node of nodes) checkNode(deployment, node, nodes)
  checkNodeTransports(deployment, nodes)
  if (!deployment.isExport && !findings.all.some(({ detail }) => detail === 'cluster meet'))
    checkAddressesKept(deployment, nodes)
  // Beside replicas or sentinels, a cluster setting is a leftover.
  const isReplication =
    !servers.some(isClustered) && servers.some((server) => server.isSentinel || server.directives.has('replicaof'))
  for (const server of isReplication ? [] : servers) {
    const isMeantForCluster = [...server.directives.keys()].some((name) => /^cluster-(announce|config-file)/.test(name))
    if (isMeantForCluster && isOff(server) && !server.directives.has('replicaof'))
      findings.add('cluster-off', [server.name])
  }
  const inside = nodes.filter((node) => node.place.kind === 'container' && !goesByHost(node))
  const apart = inside.filter((node) => inside.some((other) => !sharesNetwork(node.place, other.place)))
  if (apart.length > 0)
    findings.add(
      'no-common-network',
      apart.map(({ name }) => name),
    )
  const announced = nodes
    .filter((node) => node.place.kind !== 'host' && goesByHost(node))
    .map((node) => ({
      name: node.name,
      address: `${valueOf(node, 'cluster-announce-ip')}:${portsOf(node).announcedPort}`,
    }))
  for (const [address, same] of Map.groupBy(announced, (each) => each.address))
    if (same.length > 1 && !/⟦|NaN/.test(address) && !isOwnMachine(splitAddress(address).host))
      findings.add(
        'same-address',
        same.map(({ name }) => name),
        address,
      )
  const shape =
    deployment.creations.map((creation) => checkCreation(deployment, creation))[0] ?? shapeByCommands(deployment)
  const mayBeCreated =
    deployment.creations.length > 0 ||
    findings.has('unknown-command', 'unread-script', 'unknown-image', 'no-server-found')
  if (shape === undefined && servers.some(isClustered) && !mayBeCreated)
    findings.add('not-created', [], createOptions(servers.filter(isClustered)))
  // Without replicas, nobody needs masterauth yet; one that is wrong is still worth knowing.
  const mayAllBePrimaries = shape === undefined && nodes.length < 6
  for (const node of nodes) {
    if (node.directives.has('masterauth') || (shape?.replicas !== 0 && !mayAllBePrimaries))
      checkReplicaLogin(deployment, node, nodes)
    else if (mayAllBePrimaries && accepts(node, NO_LOGIN) !== true) findings.add('no-masterauth-yet', [node.name])
  }
  const [largest] = nodes.toSorted((a, b) => bytesOf(b, 'maxmemory') - bytesOf(a, 'maxmemory'))
  for (const node of shape?.replicas === 0 ? [] : nodes) {
    checkVersions(deployment, node, nodes)
    if (bytesOf(largest!, 'maxmemory') > bytesOf(node, 'maxmemory')) checkReplicaMemory(deployment, node, largest!)
  }
  return shape
}

/** What `trib create` needs for these nodes. From six on, there are enough for three primaries with a replica each. */
function createOptions(nodes: readonly Server[]): string {
  const first = nodes[0]!
  const replicasEach = nodes.length % 2 === 1 && nodes.length % 3 === 0 ? 2 : 1
  const isDefaultOff = first.users?.some(([user, ...rules]) => user === 'default' && !rules.includes('on')) === true
  const usesTls = isOn(first, 'tls-cluster') || valueOf(first, 'port') === '0'
  return [
    nodes.length >= 6 && `--replicas ${replicasEach}`,
    isDefaultOff && '--user NAME',
    first.isWhole && accepts(first, NO_LOGIN) !== true && '--askpass',
    usesTls && '--tls --cacert FILE',
    usesTls && needsCertificate(first) && '--cert FILE --key FILE',
  ]
    .filter(Boolean)
    .join(' ')
}

function knowsOthers({ stateFile }: Server): boolean {
  return (stateFile?.store.files.get(stateFile.path)?.text.match(/^[0-9a-f]{40} /gm) ?? []).length > 1
}

function isOff(server: Server): boolean {
  return (
    server.isWhole && !server.isSentinel && !isClustered(server) && !isUnknown(valueOf(server, 'cluster-enabled') ?? '')
  )
}

/** Any node may become the replica of another, so its login must be one that it would take itself, and that the others take. */
function checkReplicaLogin(deployment: Deployment, node: Server, nodes: readonly Server[]): void {
  checkLogin(deployment, node.name, replicaLogin(node), node, 'masterauth')
  if (valueOf(node, 'masterauth') !== undefined && valueOf(nodes[0]!, 'masterauth') !== undefined)
    checkLogin(deployment, node.name, replicaLogin(node), nodes[0]!, 'masterauth')
}

/** The host that redirects to a node name; empty if that is whatever address it gets. */
export function announcedHost({ creations }: Deployment, node: Server): string {
  const byName =
    valueOf(node, 'cluster-preferred-endpoint-type') === 'hostname'
      ? valueOf(node, 'cluster-announce-hostname')
      : undefined
  const meetsAtLoopback = creations.some(
    ({ place, members }) => place === node.place && isOwnMachine(splitAddress(members[0] ?? '').host),
  )
  const host = byName ?? valueOf(node, 'cluster-announce-ip') ?? (meetsAtLoopback ? '127.0.0.1' : node.place.ip)
  return isStandIn(host) ? '' : host
}

/** Whether other nodes are sent to the host's published ports. */
function goesByHost(node: Server): boolean {
  const ip = valueOf(node, 'cluster-announce-ip')
  return ip !== undefined && !isAddressOf(node.place, ip)
}

/** Nodes look for each other only at the addresses in nodes.conf. One that keeps its address is found by all. */
function checkAddressesKept({ findings }: Deployment, nodes: readonly Server[]): void {
  const moves = (node: Server): boolean =>
    node.place.kind !== 'host' && !node.findsPeers && isStandIn(valueOf(node, 'cluster-announce-ip') ?? node.place.ip)
  if (!nodes.every(moves) || nodes.every(({ place }) => place === nodes[0]!.place)) return
  for (const { name, stateFile } of nodes)
    if (stateFile?.isPersistent === true) findings.add('addresses-not-kept', [name])
}

function checkNode(deployment: Deployment, node: Server, nodes: readonly Server[]): void {
  const { findings } = deployment
  const { name, place, stateFile } = node
  const { port, busPort, announcedPort, announcedBusPort } = portsOf(node)
  const ip = valueOf(node, 'cluster-announce-ip') ?? ''
  if (busPort > 65535) findings.add('bus-port-too-high', [name], busPort)
  if (node.directives.has('replicaof'))
    findings.add('refused-setting', [name], 'replicaof: not allowed in cluster mode')
  if (place.kind === 'pod' && stateFile?.isPersistent === false)
    findings.add('state-not-kept', [name], valueOf(node, 'cluster-config-file') ?? 'nodes.conf')
  if (place.kind === 'host') return
  // With its own address and ports it needs nothing published. That the address is not known has been reported.
  if (mayBeOwnAddress(deployment, node, ip) && Object.is(announcedPort, port) && Object.is(announcedBusPort, busPort))
    return
  if (isOwnMachine(ip) && nodes.some((other) => other.place !== place))
    return findings.add('announces-loopback', [name], ip)
  const isInside = !goesByHost(node) || isOwnMachine(ip)
  if (isInside && announcedBusPort !== busPort && announcedBusPort + busPort > 0)
    return findings.add('announces-nobody', [name], `${ip || place.ip}:${announcedBusPort}`)
  const isOthers = !isInside && deployment.places.some((other) => isAddressOf(other, ip))
  if (
    isOthers ||
    (place.kind === 'pod' && !isInside) ||
    (isInside && announcedPort !== port && place.published.length === 0)
  )
    return checkAnnounced(deployment, node, `${ip || place.ip}:${announcedPort}`)
  if (place.kind === 'container') checkContainer(deployment, node, !isInside)
  else if (place.routes.some(({ isExposed }) => isExposed)) checkExposedPod(deployment, node)
}

function checkExposedPod(deployment: Deployment, node: Server): void {
  const host = announcedHost(deployment, node)
  const isForClients = node.place.routes.some(
    ({ isExposed, targetPort }) => isExposed && targetPort === portsOf(node).port,
  )
  const hasClientAddress = [...node.directives.keys()].some((name) =>
    /^cluster-(announce-client|preferred-endpoint-type)/.test(name),
  )
  if (isForClients && !hasClientAddress && (host === '' || isAddressOf(node.place, host)))
    deployment.findings.add('pod-address', [node.name])
  else deployment.findings.add('unread-part', [node.name], 'NodePort / LoadBalancer')
}

/** An address that a server gives for itself must lead to it. */
export function checkAnnounced(deployment: Deployment, server: Server, address: string): void {
  const { host, port } = splitAddress(address)
  if (mayBeOwnAddress(deployment, server, host) && portsOf(server).clientPorts.includes(port)) return
  const found = serverAt(deployment, server, address, 'announces-nobody')
  if (found !== undefined && found !== server) deployment.findings.add('announces-nobody', [server.name], address)
}

function checkContainer(deployment: Deployment, node: Server, needsBus: boolean): void {
  const add = (code: ReviewCode, detail: string | number): void => deployment.findings.add(code, [node.name], detail)
  const { published, extraHosts } = node.place
  const { port, busPort, announcedPort, announcedBusPort } = portsOf(node)
  const host = announcedHost(deployment, node)
  // A cluster that publishes nothing is meant for other containers.
  if (host === '' || isAddressOf(node.place, host))
    return published.some((each) => each.port === port) ? add('inside-address', host) : undefined
  if (!needsBus && published.length === 0) return
  if (host.endsWith('.docker.internal') && !extraHosts.includes(host)) add('docker-desktop-name', host)
  const check = (inside: number, announced: number, missing: ReviewCode): void => {
    const onHost = published
      .filter(
        (each) =>
          each.port === inside &&
          (each.hostIp === host ||
            !isLoopback(each.hostIp) ||
            isOwnMachine(host) ||
            isUnknown(host) ||
            host.endsWith('.docker.internal')),
      )
      .map(({ hostPort }) => hostPort)
    if (Number.isNaN(inside + announced) || node.place.hasUnknownPorts) return
    if (onHost.length === 0) add(missing, inside)
    else if (!onHost.includes(announced)) add('announced-port', `${announced} ≠ ${onHost[0] || '?'}`)
  }
  check(port, announcedPort, 'port-not-published')
  if (needsBus) check(busPort, announcedBusPort, 'bus-not-published')
}

function checkCreation(deployment: Deployment, creation: Creation): Review['shape'] {
  const { findings, servers } = deployment
  const { by, place, members, replicasEach, login } = creation
  const nodes = members.map((member) => serverAt(deployment, { name: by, place }, member, 'unknown-member'))
  for (const [at, node] of nodes.entries()) {
    if (node === undefined) continue
    if (isOff(node)) findings.add('cluster-off', [node.name])
    if (knowsOthers(node)) findings.add('old-state', [node.name], valueOf(node, 'cluster-config-file') ?? 'nodes.conf')
    checkCreateTransport(deployment, creation, node, splitAddress(members[at]!).port)
    // redis-cli goes on after a password that nobody asked for.
    if (login !== undefined && accepts(node, NO_LOGIN) !== true)
      checkLogin(deployment, by, login, node, '--cluster create -a')
  }
  const twice = members.find((member, at) => members.indexOf(member) !== at && !isUnknown(member))
  if (twice !== undefined) findings.add('member-twice', [by], twice)
  if (nodes[0] !== undefined)
    checkMeeting(
      deployment,
      creation,
      nodes[0],
      nodes.filter((each) => each !== undefined),
    )
  const isCounted =
    members.length > 0 &&
    members.every((member) => !isUnknown(member) || !Number.isNaN(splitAddress(member).port)) &&
    !(members.length === 1 && isUnknown(members[0]!))
  const count = isCounted ? members.length : servers.filter(isClustered).length
  if (Number.isNaN(replicasEach) || members.length === 0) return void findings.addUnknown(by, '--cluster create')
  const primaries = Math.floor(count / (1 + replicasEach))
  if (primaries < 3 && isCounted)
    findings.add(creation.needsThree ? 'too-few-primaries' : 'few-primaries', [], primaries)
  return count === 0 || twice !== undefined ? undefined : { primaries, replicas: count - primaries }
}

function checkCreateTransport(deployment: Deployment, { by, transport }: Creation, node: Server, port: number): void {
  const { findings } = deployment
  if (transport === 'plain' && valueOf(node, 'port') === '0') return findings.add('tls-incomplete', [by], '--tls')
  if (transport !== 'plain' && node.isWhole && (valueOf(node, 'tls-port') ?? '0') === '0')
    return findings.add('tls-incomplete', [node.name], 'tls-port')
  checkTransport(deployment, by, transport, node, port)
  // The nodes are told to meet at this port, and may look for the bus beside it.
  if (node.isWhole && valueOf(node, 'port') !== '0' && (transport !== 'plain') !== isOn(node, 'tls-cluster'))
    findings.add('unread-part', [node.name], 'tls-cluster')
}

/** Which port nodes use for each other, if they don't all use TLS for both bus and replication or for neither, depends on their version. */
function checkNodeTransports({ findings }: Deployment, nodes: readonly Server[]): void {
  if (
    findings.has('tls-incomplete') ||
    !nodes.some((node) => isOn(node, 'tls-cluster') || isOn(node, 'tls-replication'))
  )
    return
  for (const node of nodes)
    for (const name of ['tls-cluster', 'tls-replication'])
      if (!isOn(node, name)) findings.add('unread-part', [node.name], `${name} no`)
}

/** The create command tells every other node to meet the first, at the address by which it knows the first itself. */
function checkMeeting(
  deployment: Deployment,
  { by, members, version }: Creation,
  first: Server,
  nodes: readonly Server[],
): void {
  const { host, port } = splitAddress(members[0]!)
  if (isUnknown(host)) return
  if (isIP(host) === 0 && isBefore(version, 700)) return deployment.findings.add('names-in-create', [by], host)
  const isByHost = first.place.kind === 'container' && !isAddressOf(first.place, host) && !isOwnMachine(host)
  const lacksBus =
    isByHost &&
    !goesByHost(first) &&
    !first.place.hasUnknownPorts &&
    !first.place.published.some((each) => each.port === portsOf(first).busPort)
  const isMissed = (node: Server): boolean =>
    node.place !== first.place && (lacksBus || ![first, 'unknown'].includes(reach(deployment, node.place, host, port)))
  if (nodes.some(isMissed) && !deployment.findings.has('no-common-network', 'announces-loopback'))
    deployment.findings.add('meet-unreachable', [by], members[0]!)
}

/** A node that may get slots or a primary, by what the others say when it starts, counts by its first start. */
function shapeByCommands(deployment: Deployment): Review['shape'] {
  const roles = new Map<Server | string, 'primary' | 'replica'>()
  for (const { by, place, address, role } of deployment.roleCommands) {
    const node = serverAt(deployment, { name: by, place }, address, 'unknown-member')
    if (node !== undefined && isOff(node)) deployment.findings.add('cluster-off', [node.name])
    if (roles.get(node ?? address) !== 'primary') roles.set(node ?? address, role)
  }
  const primaries = [...roles.values()].filter((role) => role === 'primary').length
  if (primaries > 0 && primaries < 3) deployment.findings.add('few-primaries', [], primaries)
  const dealt = deployment.roleCommands.filter(({ role }) => role === 'primary').map(({ slots }) => slots)
  // With fewer primaries, the files may be those of one machine among several.
  const missing = primaries < 3 || dealt.includes(undefined) ? 0 : SLOT_COUNT - new Set(dealt.flat()).size
  if (missing > 0) deployment.findings.add('slots-uncovered', [], missing)
  return primaries === 0 ? undefined : { primaries, replicas: roles.size - primaries }
}
