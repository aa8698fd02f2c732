import { isIP } from 'node:net'
import { asciiLower } from '../../../shared/ascii.ts'
import { greatest } from '../../../shared/extremes.ts'
import {
  type Deployment,
  hasUnknownImage,
  isClustered,
  portsOf,
  sentinelOption,
  type Server,
  valueOf,
} from '../deployment.ts'
import type { Review, ReviewedNode } from '../review-data.ts'
import { isBefore } from '../settings/versions.ts'
import { isUnknown, PERHAPS } from '../unknown.ts'
import { checkAnnounced } from './cluster.ts'
import { accepts, checkLogin, NO_LOGIN, replicaLogin } from './logins.ts'
import { isAddressOf, isOwnMachine, machineOf, serverAt, sharesNetwork, splitAddress } from './reach.ts'
import { checkRewrite, checkRolesKept, checkWatchedAddresses } from './rewrites.ts'
import { checkReplicaMemory, checkSnapshot, checkVersions } from './snapshots.ts'
import { checkTransport, givenPort, transportFault, transportOf } from './transport.ts'

const NOT_REPLICATED = / (acl|bgrewriteaof|bgsave|client|config|debug|keys|module|monitor|save|shutdown)$/
/** What Sentinel sends to the servers that it watches. */
const SENTINEL_COMMANDS = [
  'AUTH',
  'CLIENT',
  'CONFIG',
  'EXEC',
  'INFO',
  'MULTI',
  'PING',
  'PUBLISH',
  'REPLICAOF',
  'SLAVEOF',
  'SUBSCRIBE',
]

type Roles = Map<Server, ReviewedNode['role']>

/** One `sentinel monitor` line. */
interface Watch {
  readonly sentinel: Server
  readonly group: string
  readonly host: string
  readonly quorum: number
  readonly primary: Server | undefined
}

/** Checks primaries, their replicas and their sentinels. @returns the role of each server */
export function checkReplication(deployment: Deployment, cluster: Review['shape']): Roles {
  const { servers, findings } = deployment
  const primaryOf = new Map(
    servers
      .filter((server) => server.directives.has('replicaof') && !isClustered(server) && !server.isSentinel)
      .map((replica) => [replica, checkReplica(deployment, replica)]),
  )
  const watches = servers
    .filter(({ isSentinel }) => isSentinel)
    .flatMap((sentinel) => checkSentinel(deployment, sentinel))
  for (const ofGroup of Map.groupBy(watches, ({ group }) => group).values()) checkGroup(deployment, ofGroup, primaryOf)
  const inCycle = [...primaryOf.keys()].filter((replica) => serversAbove(replica, primaryOf).has(replica))
  if (inCycle.length > 0 && !deployment.hasRolesSetLater)
    findings.add(
      'replica-cycle',
      inCycle.map(({ name }) => name),
    )
  checkDatabases(deployment, servers.filter(isClustered), 'cluster-databases', '1')
  if (cluster !== undefined) checkShards(deployment, cluster)
  const followed = new Set([...primaryOf.values(), ...watches.map(({ primary }) => primary)])
  const isOpen =
    followed.has(undefined) ||
    servers.some(({ isWhole }) => !isWhole) ||
    findings.has('unknown-command', 'unknown-image') ||
    deployment.hasRolesSetLater
  const roleOf = (server: Server): ReviewedNode['role'] => {
    if (server.isSentinel || isClustered(server)) return server.isSentinel ? 'sentinel' : 'cluster'
    if (primaryOf.has(server)) return valueOf(server, 'replicaof')?.includes(PERHAPS) === true ? 'unknown' : 'replica'
    return followed.has(server)
      ? 'primary'
      : isOpen || isUnknown(valueOf(server, 'cluster-enabled') ?? '')
        ? 'unknown'
        : 'standalone'
  }
  const roles: Roles = new Map(servers.map((server) => [server, roleOf(server)]))
  for (const [server, role] of roles) {
    const [needed, count] = [
      Number(valueOf(server, 'min-replicas-to-write')),
      [...primaryOf.values()].filter((primary) => primary === server).length,
    ]
    if (role === 'primary' && !isOpen && server.startedBy !== undefined && needed > count) {
      if (deployment.hasOutsiders) findings.add('unread-part', [server.name], `min-replicas-to-write ${needed}`)
      else findings.add('too-few-replicas', [server.name], `${needed} > ${count}`)
    }
  }
  // A sentinel may make any replica the primary.
  const mayLead = (role: ReviewedNode['role']): boolean =>
    role === 'primary' || role === 'cluster' || (role === 'replica' && watches.length > 0)
  for (const [server, role] of roles)
    if (mayLead(role) && savesNothing(server)) findings.add('no-persistence', [server.name])
  for (const [{ name }, role] of roles)
    if (role === 'standalone' && !findings.has('cluster-off')) findings.add('standalone', [name])
  return roles
}

/** Any node of a cluster may be a primary, or the replica of any other. */
function checkShards(
  { servers, findings, creations, hasOutsiders, hasRolesSetLater }: Deployment,
  { primaries, replicas }: NonNullable<Review['shape']>,
): void {
  const nodes = servers.filter((server) => isClustered(server) && server.isWhole)
  const fewest = Math.floor(replicas / primaries)
  const neededBy = (node: Server): number => Number(valueOf(node, 'min-replicas-to-write'))
  const lacking = nodes.filter((node) => neededBy(node) > fewest)
  const mayGrow =
    hasOutsiders ||
    hasRolesSetLater ||
    creations.length !== 1 ||
    findings.has('run-time-step', 'unknown-command', 'unknown-image', 'unread-script')
  const isSure = !mayGrow && lacking.length === primaries + replicas && lacking.length === nodes.length
  for (const node of lacking)
    findings.add(
      isSure ? 'too-few-replicas' : 'unread-part',
      [node.name],
      isSure ? `${neededBy(node)} > ${fewest}` : `min-replicas-to-write ${neededBy(node)}`,
    )
  for (const node of replicas === 0 ? [] : nodes)
    for (const name of [...mismatchesOf(nodes[0]!, node), ...mismatchesOf(node, nodes[0]!)])
      if (name !== 'databases') findings.add('unread-part', [node.name], name)
}

/** Its primary, the one which that follows, and so on. */
function serversAbove(replica: Server, primaryOf: ReadonlyMap<Server, Server | undefined>): Set<Server> {
  const above = new Set<Server>()
  for (let next = primaryOf.get(replica); next !== undefined && !above.has(next); next = primaryOf.get(next))
    above.add(next)
  return above
}

/** A server ends when it is sent a key of a database that it doesn't have. @param servers each may have to copy any other */
function checkDatabases(
  { findings }: Deployment,
  servers: readonly Server[],
  setting: string,
  byDefault: string,
): void {
  const counts = servers
    .filter(({ isWhole }) => isWhole)
    .map((server) => ({ name: server.name, count: Number(valueOf(server, setting) ?? byDefault) }))
  const most = greatest(counts.map(({ count }) => count))
  for (const { name, count } of counts) if (count < most) findings.add('unread-part', [name], setting)
}

function savesNothing(server: Server): boolean {
  return (
    server.isWhole &&
    server.directives.get('save')?.[0] === '' &&
    asciiLower(valueOf(server, 'appendonly') ?? 'no') === 'no'
  )
}

function checkReplica(deployment: Deployment, replica: Server): Server | undefined {
  const address = replica.directives.get('replicaof')!.slice(0, 2).join(':')
  const primary = serverAt(deployment, replica, address, 'unknown-primary')
  // An address is taken for the machine's own because of its port, which a primary on another machine has too.
  const host = valueOf(replica, 'replicaof') ?? ''
  if (primary === replica && !isOwnMachine(host) && !isAddressOf(replica.place, host) && machineOf(replica) !== host)
    return void deployment.findings.add('elsewhere', [replica.name], address)
  if (primary === replica || primary?.isSentinel === true)
    return void deployment.findings.add('unknown-primary', [replica.name], address)
  if (primary !== undefined && replica.isWhole)
    checkLogin(deployment, replica.name, replicaLogin(replica), primary, 'masterauth')
  if (primary !== undefined)
    checkTransport(deployment, replica.name, transportOf(replica), primary, splitAddress(address).port)
  if (primary !== undefined) checkSnapshot(deployment, replica, primary)
  if (primary !== undefined) checkReplicaMemory(deployment, replica, primary)
  if (primary?.isWhole === true && replica.isWhole)
    for (const name of mismatchesOf(primary, replica)) deployment.findings.add('unread-part', [replica.name], name)
  return primary
}

/** Settings that are valid for each, but may keep the replica from following. */
function mismatchesOf(primary: Server, replica: Server): string[] {
  const renamed = [...new Set([...primary.directives.keys(), ...replica.directives.keys()])].filter((name) =>
    name.startsWith('rename-command '),
  )
  const pingSeconds = Number(valueOf(primary, 'repl-ping-replica-period') ?? 10)
  // No client can give the primary a command that it has removed. Those that it sends by itself are checked with the append-only file.
  const differs = (name: string): boolean =>
    primary.directives.get(name)?.[1] !== '' && primary.directives.get(name)?.[1] !== replica.directives.get(name)?.[1]
  const hasFewerDatabases = Number(valueOf(replica, 'databases') ?? 16) < Number(valueOf(primary, 'databases') ?? 16)
  return [
    ...renamed.filter((name) => differs(name) && !NOT_REPLICATED.test(name)),
    ...(hasFewerDatabases ? ['databases'] : []),
    ...(Number(valueOf(replica, 'repl-timeout') ?? 60) <= pingSeconds ? ['repl-timeout'] : []),
  ]
}

function checkSentinel(deployment: Deployment, sentinel: Server): Watch[] {
  const { findings } = deployment
  const monitors = sentinel.sentinelLines.filter(([option, ...words]) => option === 'monitor' && words.length >= 4)
  if (monitors.length === 0 && sentinel.isWhole && !findings.has('refused-setting'))
    findings.add('monitors-nothing', [sentinel.name])
  // A sentinel reconfigures the servers that it remembers, which may be those of an earlier deployment.
  for (const option of ['known-replica', 'known-slave', 'known-sentinel'])
    if (sentinelOption(sentinel, option) !== undefined)
      deployment.findings.add('unread-part', [sentinel.name], `sentinel ${option}`)
  checkRewrite(deployment, sentinel)
  checkOwnAddress(
    deployment,
    sentinel,
    sentinelOption(sentinel, 'announce-ip')?.[0],
    sentinelOption(sentinel, 'announce-port')?.[0],
  )
  return monitors.map(([, group = '', host = '', port = '', quorum = '']) => {
    const resolves =
      isBefore(sentinel.version, 602) ||
      !sentinel.isWhole ||
      asciiLower(sentinelOption(sentinel, 'resolve-hostnames')?.[0] ?? 'no') !== 'no'
    if (isIP(host) === 0 && !isUnknown(host) && !resolves)
      findings.add(hasUnknownImage(sentinel) ? 'sentinel-hostname-if-new' : 'sentinel-hostname', [sentinel.name], host)
    const primary = serverAt(deployment, sentinel, `${host}:${port}`, 'unknown-primary')
    if (primary?.isSentinel === true) findings.add('unknown-primary', [sentinel.name], `${host}:${port}`)
    else if (primary !== undefined)
      checkTransport(deployment, sentinel.name, transportOf(sentinel), primary, Number(port))
    const isPublished = sentinel.place.published.some((each) => each.port === portsOf(sentinel).port)
    if (
      isPublished &&
      primary?.place.kind === 'container' &&
      isAddressOf(primary.place, host) &&
      !sentinel.place.extraHosts.includes(host)
    )
      findings.add('sentinel-inside-address', [sentinel.name], givenAddress(sentinel, host, port))
    return {
      sentinel,
      group,
      host,
      quorum: Number(quorum),
      primary: primary?.isSentinel === true ? undefined : primary,
    }
  })
}

/** What Sentinel tells clients of a primary; empty for the IP address that it has looked up. */
function givenAddress(sentinel: Server, host: string, port: string): string {
  const keepsName = sentinelOption(sentinel, 'announce-hostnames')?.[0] ?? 'no'
  if (isIP(host) !== 0 || asciiLower(keepsName) === 'yes') return `${host}:${port}`
  return sentinel.isWhole && !isUnknown(keepsName) ? '' : `?:${port}`
}

/** Sentinels connect to the address that a replica or another sentinel announces. */
function checkOwnAddress(
  deployment: Deployment,
  server: Server,
  ip: string | undefined,
  port: string | undefined,
): void {
  const { place } = server
  if (!ip && !Number(port)) return
  if (ip && isOwnMachine(ip) && place.kind !== 'host' && deployment.servers.some((other) => other.place !== place))
    deployment.findings.add('announces-loopback', [server.name], ip)
  else
    checkAnnounced(
      deployment,
      server,
      `${ip || (place.kind === 'host' ? '127.0.0.1' : place.ip)}:${Number(port) || portsOf(server).port}`,
    )
}

/** Unless it announces one, a replica or sentinel is known by its address in any one of the networks that it shares with the primary. */
function checkNetworks(
  { findings }: Deployment,
  server: Server,
  primary: Server,
  visitors: readonly Server[],
  announced: string | undefined,
): void {
  const { place } = server
  if (place.kind !== 'container' || (announced && !isAddressOf(place, announced))) return
  const used = announced ? [] : [...place.networks.keys()].filter((network) => primary.place.networks.has(network))
  const isApart = (visitor: Server): boolean =>
    visitor.place.kind === 'container' &&
    (!sharesNetwork(visitor.place, place) || used.some((network) => !visitor.place.networks.has(network)))
  if (visitors.some(isApart)) findings.add('unread-part', [server.name], 'networks')
}

/** Sentinels connect to each replica and to each other, at the port that these give. After a failover the old primary does so too. */
function checkGroupTransports(
  deployment: Deployment,
  sentinel: Server,
  peer: Server,
  primary: Server,
  replicas: readonly Server[],
): void {
  if (peer !== sentinel && transportOf(peer) !== undefined)
    checkTransport(
      deployment,
      sentinel.name,
      transportOf(sentinel),
      peer,
      givenPort(peer, sentinelOption(peer, 'announce-port')?.[0]),
    )
  for (const replica of replicas.filter((each) => transportOf(each) !== undefined)) {
    const port = givenPort(replica, valueOf(replica, 'replica-announce-port'))
    checkTransport(deployment, sentinel.name, transportOf(sentinel), replica, port)
    if (transportFault(replica, port, transportOf(primary)) !== undefined)
      deployment.findings.add('unread-part', [primary.name], 'tls-replication')
  }
}

function checkGroup(
  deployment: Deployment,
  watches: readonly Watch[],
  primaryOf: ReadonlyMap<Server, Server | undefined>,
): void {
  const { findings } = deployment
  // A file that nothing starts may be copied to several machines.
  const isCounted =
    watches.every(({ sentinel, group }) => sentinel.startedBy !== undefined && !isUnknown(group)) &&
    deployment.servers.every(({ isWhole }) => isWhole)
  checkSentinelCount(deployment, watches, isCounted)
  for (const [at, watch] of watches.entries()) {
    const { sentinel, group, host, primary } = watch
    // Sentinels meet a replica of a replica once they have promoted the server that it follows.
    const replicas = [...primaryOf.keys()].filter(
      (replica) => primary !== undefined && replica !== primary && serversAbove(replica, primaryOf).has(primary),
    )
    checkSentinelLogins(deployment, watch, replicas, watches[0]!.sentinel)
    // What Sentinel does with a replica that it is told to watch depends on its version and on timing.
    if (primary !== undefined && primaryOf.get(primary) !== undefined)
      findings.add('unread-part', [primary.name], `sentinel monitor ${group} → replicaof`)
    if (primary === undefined || primaryOf.has(primary) || isClustered(primary)) continue
    for (const { name, directives } of [primary, ...replicas])
      for (const command of SENTINEL_COMMANDS)
        if (directives.has(`rename-command ${asciiLower(command)}`))
          findings.add('unread-part', [name], `rename-command ${command}`)
    checkDatabases(deployment, [primary, ...replicas], 'databases', '16')
    checkNetworks(
      deployment,
      sentinel,
      primary,
      watches.map((watch) => watch.sentinel),
      sentinelOption(sentinel, 'announce-ip')?.[0],
    )
    if (
      replicas.every((replica) => primaryOf.get(replica) !== primary || valueOf(replica, 'replica-priority') === '0') &&
      isCounted &&
      ![...primaryOf.values()].includes(undefined) &&
      !deployment.hasRolesSetLater
    )
      findings.add('no-replica', [primary.name])
    if (replicas.length > 0 && !deployment.isExport) checkRolesKept(deployment, [primary, ...replicas, sentinel])
    checkWatchedAddresses(deployment, sentinel, host, [primary, ...replicas])
    checkGroupTransports(deployment, sentinel, watches[(at + 1) % watches.length]!.sentinel, primary, replicas)
    for (const server of replicas.length === 0 ? [] : [primary, ...replicas]) {
      checkRewrite(deployment, server)
      checkOwnAddress(
        deployment,
        server,
        valueOf(server, 'replica-announce-ip'),
        valueOf(server, 'replica-announce-port'),
      )
    }
    checkReplicasAfterFailover(deployment, sentinel, primary, replicas, primaryOf)
  }
}

function checkSentinelCount(
  { findings, hasOutsiders }: Deployment,
  watches: readonly Watch[],
  isCounted: boolean,
): void {
  const names = watches.map(({ sentinel }) => sentinel.name)
  const tooHigh = watches.find(({ quorum }) => quorum > watches.length)
  if (tooHigh !== undefined && isCounted) {
    if (hasOutsiders) findings.add('unread-part', names, `quorum ${tooHigh.quorum}`)
    else findings.add('quorum-too-high', names, `${tooHigh.quorum} > ${watches.length}`)
  } else if (watches.length < 3 && !isUnknown(watches[0]!.group)) findings.add('few-sentinels', names, watches.length)
  for (const [id, same] of Map.groupBy(watches, ({ sentinel }) => sentinelOption(sentinel, 'myid')?.[0])) {
    if (id !== undefined && !isUnknown(id) && same.length > 1)
      findings.add(
        'same-sentinel-id',
        same.map(({ sentinel }) => sentinel.name),
      )
  }
}

function checkSentinelLogins(
  deployment: Deployment,
  { sentinel, group, primary }: Watch,
  replicas: readonly Server[],
  firstSentinel: Server,
): void {
  const login = {
    user: sentinelOption(sentinel, 'auth-user', group)?.[0],
    password: sentinelOption(sentinel, 'auth-pass', group)?.[0],
  }
  // A sentinel goes on after a password that nobody asked for.
  for (const server of primary === undefined || !sentinel.isWhole ? [] : [primary, ...replicas])
    if (accepts(server, NO_LOGIN) !== true) checkLogin(deployment, sentinel.name, login, server, 'sentinel auth-pass')
  const ownLogin = {
    user: sentinelOption(sentinel, 'sentinel-user')?.[0],
    password: sentinelOption(sentinel, 'sentinel-pass')?.[0] ?? valueOf(sentinel, 'requirepass'),
  }
  if (sentinel !== firstSentinel && accepts(firstSentinel, NO_LOGIN) === false)
    checkLogin(deployment, sentinel.name, ownLogin, firstSentinel, 'sentinel sentinel-pass')
}

/** After a failover each server of a group may have to copy any other. */
function checkReplicasAfterFailover(
  deployment: Deployment,
  sentinel: Server,
  primary: Server,
  replicas: readonly Server[],
  primaryOf: ReadonlyMap<Server, Server | undefined>,
): void {
  const { findings } = deployment
  for (const server of [primary, ...replicas]) checkVersions(deployment, server, replicas)
  for (const replica of replicas) {
    checkNetworks(
      deployment,
      replica,
      primaryOf.get(replica)!,
      [sentinel, ...replicas],
      valueOf(replica, 'replica-announce-ip'),
    )
    const needed = Number(valueOf(replica, 'min-replicas-to-write'))
    if (needed > replicas.length) findings.add('unread-part', [replica.name], `min-replicas-to-write ${needed}`)
    if (primary.isWhole)
      checkLogin(deployment, primary.name, replicaLogin(primary), replica, 'masterauth', 'no-masterauth-after-failover')
  }
}
