import { isIP } from 'node:net'
import { isLoopback } from '../../../shared/address.ts'
import {
  bytesOf,
  type Deployment,
  hasUnknownImage,
  isClustered,
  isOn,
  isStandIn,
  listeningPorts,
  type Ping,
  type Place,
  portsOf,
  type Server,
  valueOf,
} from '../deployment.ts'
import { shownPath } from '../opened-files.ts'
import type { ReviewCode } from '../review-data.ts'
import { isBefore } from '../settings/versions.ts'
import { isUnknown } from '../unknown.ts'
import { accepts, checkPasswords, hasAllCommands, NO_LOGIN, passwordPlace } from './logins.ts'
import { boundHosts, isAddressOf, machineOf, reach, splitAddress } from './reach.ts'
import { checkReplay } from './replay.ts'
import { portsBehind, transportFault } from './transport.ts'

/** Looks for what keeps any server from starting or from being reached, whatever its role. */
export function checkServers(deployment: Deployment): void {
  for (const server of deployment.servers.filter(({ isWhole }) => isWhole)) {
    checkListening(deployment, server)
    checkPasswords(deployment, server)
    checkTls(deployment, server)
    checkUnits(deployment, server)
    checkReplay(deployment, server)
    reportUnread(deployment, server)
    const ports = listeningPorts(server)
    for (const port of ports.filter((each, at) => each > 0 && ports.indexOf(each) !== at))
      deployment.findings.add('same-port', [server.name], port)
  }
  for (const place of deployment.places) checkPublished(deployment, place)
  checkPorts(deployment)
  checkFixedAddresses(deployment)
  for (const ping of deployment.pings) checkPing(deployment, ping)
  checkSharedFiles(deployment, 'stateFile', ([first]) =>
    first!.isSentinel ? 'shared-sentinel-file' : 'same-nodes-file',
  )
  if (deployment.findings.has('same-nodes-file')) return
  checkSharedFiles(deployment, 'dataFile', () => 'same-data-file')
  checkSharedFiles(deployment, 'snapshotFile', (same) =>
    same.some(
      (loader) => !isOn(loader, 'appendonly') && same.some((writer) => writer !== loader && writesSnapshot(writer)),
    )
      ? 'same-data-file'
      : undefined,
  )
}

/** A replica writes the snapshot that its primary sends, also with `save ""`. Any node of a cluster may become one. */
function writesSnapshot(server: Server): boolean {
  return server.directives.get('save')?.[0] !== '' || server.directives.has('replicaof') || isClustered(server)
}

const MIN_MAXMEMORY_BYTES = 1_000_000
const MIN_TIMEOUT_MS = 100

/** Values that the server takes, but that were meant as megabytes or seconds. */
function checkUnits({ findings }: Deployment, server: Server): void {
  const maxmemoryBytes = bytesOf(server, 'maxmemory')
  if (maxmemoryBytes > 0 && maxmemoryBytes < MIN_MAXMEMORY_BYTES)
    findings.add('tiny-value', [server.name], `maxmemory ${valueOf(server, 'maxmemory')}`)
  const timeouts = [
    ['cluster-node-timeout', isClustered(server) ? valueOf(server, 'cluster-node-timeout') : undefined],
    ...server.sentinelLines.filter(([option]) => /^(down-after-milliseconds|failover-timeout)$/.test(option!)),
  ]
  for (const words of timeouts)
    if (Number(words.at(-1)) < MIN_TIMEOUT_MS) findings.add('tiny-value', [server.name], words.join(' '))
}

/** Settings that change who is reached or takes over, in ways that are not followed. */
const UNREAD_SETTING =
  /^(bind-source-addr .|cluster-(replica|slave)-no-failover yes|replica-announced no|maxclients \d$|tls-(protocols|ciphers|ciphersuites) |(notification|client-reconfig)-script )/i

function reportUnread({ findings, servers }: Deployment, server: Server): void {
  const lines = [...[...server.directives].map(([name, values]) => [name, ...values]), ...server.sentinelLines]
  for (const [name] of lines.filter((words) => UNREAD_SETTING.test(words.join(' '))))
    findings.add('unread-part', [server.name], name)
  // Without an append-only file, each stop loses what was written since the last snapshot.
  for (const [name, ...values] of lines)
    if (
      name!.startsWith('shutdown-on-') &&
      /nosave/i.test(values.join()) &&
      server.dataFile !== undefined &&
      !isOn(server, 'appendonly')
    )
      findings.add('unread-part', [server.name], `${name} nosave`)
  if (!server.users?.length) return
  const ofReplicas = servers
    .filter((other) => other.directives.has('replicaof') || isClustered(other))
    .map((other) => valueOf(other, 'masteruser') ?? 'default')
  const ofSentinels = servers
    .filter(({ isSentinel }) => isSentinel)
    .flatMap(({ sentinelLines }) => {
      const named = sentinelLines
        .filter(([option]) => option === (server.isSentinel ? 'sentinel-user' : 'auth-user'))
        .map((words) => words.at(-1))
      return named.length === 0 ? ['default'] : named
    })
  for (const [user = '', ...rules] of server.users) {
    const isLimited = ofSentinels.includes(user)
      ? !hasAllCommands(rules) || !(server.isSentinel || hasHelloChannel(server, rules))
      : ofReplicas.includes(user) && !hasAllCommands(rules)
    if (rules.includes('on') && isLimited) findings.add('unread-part', [server.name], `user ${user}`)
  }
}

/** Sentinels find each other through a channel of the servers that they watch. From Redis 7 on, a user has no channel unless it is given. */
function hasHelloChannel(server: Server, rules: readonly string[]): boolean {
  const byDefault =
    valueOf(server, 'acl-pubsub-default') ?? (isBefore(server.version, 700) ? 'allchannels' : 'resetchannels')
  return !/^resetchannels$/i.test(
    [byDefault, ...rules.map((rule) => (rule === 'reset' ? byDefault : rule))].findLast((rule) =>
      /^((all|reset)channels|&\*|&__sentinel__:(hello|\*))$/i.test(rule),
    ) ?? 'resetchannels',
  )
}

/** A script that waits for a PING goes on only if a running server answers it. */
function checkPing(deployment: Deployment, { by, place, address, login, transport, isBeforeOwnServer }: Ping): void {
  const { host, port } = splitAddress(address)
  const server = reach(deployment, place, host, port)
  const isAnswered =
    typeof server !== 'string' &&
    portsBehind(server, port).length > 0 &&
    transportFault(server, port, transport) === undefined &&
    (login === undefined || accepts(server, login) === true)
  // The pods of a StatefulSet may start one after the other.
  const mayWaitForItself =
    typeof server !== 'string' &&
    isBeforeOwnServer &&
    (server.startedBy === by || (place.kind === 'pod' && deployment.servers.some((each) => each.place === place)))
  if (!isAnswered || mayWaitForItself)
    deployment.findings.add('run-time-step', [by], isUnknown(address) ? 'ping' : `ping ${address}`)
}

function isOnlyOnLoopback(server: Server): boolean {
  const bound = boundHosts(server)
  return bound.length > 0 && bound.length === server.directives.get('bind')!.length && bound.every(isLoopback)
}

/** Whether the files send anybody to this server by an address other than loopback. */
function isAskedFromOutside({ servers, creations }: Deployment, server: Server): boolean {
  const { place } = server
  if (place.kind !== 'host')
    return (
      place.published.length + place.routes.length > 0 ||
      servers.some((other) => other.place !== place) ||
      servers.length === 1
    )
  const addresses = [
    ...creations.flatMap(({ members }) => members),
    ...servers.flatMap((other) => [
      other.directives.get('replicaof')?.join(':'),
      ...other.sentinelLines.filter(([option]) => option === 'monitor').map((words) => `${words[2]}:${words[3]}`),
    ]),
  ]
  const hosts = addresses
    .map((address) => splitAddress(address ?? ''))
    .filter(({ port }) => port === portsOf(server).port)
    .map(({ host }) => host)
  return [...hosts, valueOf(server, 'cluster-announce-ip') ?? '127.0.0.1'].some(
    (host) => !isLoopback(host) && !isUnknown(host),
  )
}

function checkListening(deployment: Deployment, server: Server): void {
  const { findings } = deployment
  const { name, place } = server
  const isAsked = isAskedFromOutside(deployment, server)
  if (isOnlyOnLoopback(server))
    return isAsked ? findings.add('binds-loopback', [name], boundHosts(server).join(' ')) : undefined
  const foreign =
    place.kind === 'host'
      ? []
      : (server.directives.get('bind') ?? []).filter(
          (host) => isIP(host) === 4 && host !== '0.0.0.0' && !isLoopback(host) && !isAddressOf(place, host),
        )
  for (const host of foreign)
    findings.add(isStandIn(place.ip) && /^(172|10)\./.test(host) ? 'elsewhere' : 'binds-foreign', [name], host)
  if (accepts(server, NO_LOGIN) !== true) return
  const mode = valueOf(server, 'protected-mode')?.replace(/^yes$/i, 'yes')
  // Before Redis 7, a `bind` line turns protected mode off.
  if (mode === 'yes' && !(server.directives.has('bind') && isBefore(server.version, 700)))
    return isAsked ? reportProtectedMode(deployment, server) : undefined
  if (mode === undefined) return findings.add('unknown-value', [name], 'protected-mode')
  const isExposed =
    place.kind === 'host' ||
    place.published.some(({ hostIp }) => !isLoopback(hostIp.replace(/[[\]]/g, ''))) ||
    place.routes.some(({ isExposed: is }) => is)
  const needsCertificate = valueOf(server, 'port') === '0' && valueOf(server, 'tls-auth-clients') !== 'no'
  if (isExposed && !needsCertificate) findings.add('open-to-all', [name], passwordPlace(server))
}

function reportProtectedMode({ findings }: Deployment, server: Server): void {
  // An image that demands a password, or leave to do without, settles protected mode with either.
  if (
    findings.has('image-variable') &&
    findings.all.some(
      ({ code, names, detail }) =>
        code === 'image-variable' && detail.includes('PASSWORD') && names.includes(server.startedBy ?? ''),
    )
  )
    return
  findings.add(
    server.directives.has('bind') && hasUnknownImage(server) ? 'protected-mode-if-new' : 'protected-mode',
    [server.name],
    passwordPlace(server),
  )
}

function checkPublished({ servers, findings }: Deployment, place: Place): void {
  const here = servers.filter((server) => server.place === place)
  const listening = here.flatMap(listeningPorts)
  if (here.length === 0 || place.hasOthers || here.some(({ isWhole }) => !isWhole) || listening.some(Number.isNaN))
    return
  const spare = place.published.filter(({ port }) => !listening.includes(port))
  const leadsToServer = here.some((server) =>
    place.published.some(({ port }) => portsOf(server).clientPorts.includes(port)),
  )
  if (spare.length > 0 && !leadsToServer)
    findings.add('published-port-unused', [place.name], `${spare[0]!.port} ≠ ${listening[0]}`)
  else for (const { port, isInRange } of spare) if (!isInRange) findings.add('spare-port', [place.name], port)
}

/** The ports that are published on the host, and those on which servers listen. */
function takenPorts({ servers, places, host: theHost }: Deployment) {
  return [
    ...places.flatMap((place) =>
      place.published.map(({ hostIp, hostPort }) => ({
        place: theHost,
        host: hostIp || (place.machineIp ?? ''),
        port: hostPort,
        name: place.name,
        isStarted: true,
        profiles: place.profiles,
        copyOf: place.copyOf,
      })),
    ),
    ...servers
      .filter(({ isWhole, startedBy }) => isWhole || startedBy !== undefined)
      .flatMap((server) =>
        listeningPorts(server).map((port) => ({
          place: server.place,
          host:
            server.startedBy === undefined
              ? machineOf(server)
              : (boundHosts(server).find((host) => !isLoopback(host)) ?? ''),
          port,
          name: server.name,
          isStarted: server.startedBy !== undefined,
          profiles: undefined,
          copyOf: undefined,
        })),
      ),
  ]
}

function checkPorts(deployment: Deployment): void {
  const { servers, findings } = deployment
  for (const same of Map.groupBy(
    takenPorts(deployment).filter(({ port }) => port > 0),
    ({ place, port }) => `${place.name} ${port}`,
  ).values()) {
    const clashing = same.filter((one) =>
      same.some(
        (other) =>
          other.name !== one.name &&
          (!one.profiles || !other.profiles || one.profiles === other.profiles) &&
          (one.host === other.host || one.host === '' || other.host === ''),
      ),
    )
    const mayBeApart =
      clashing.every(({ isStarted, host }) => !isStarted && host === '') &&
      (clashing.length > 2 || clashing.length === servers.length || servers.some((server) => !isClustered(server)))
    if (clashing.length > 0 && clashing.every(({ copyOf }) => copyOf !== undefined && copyOf === clashing[0]!.copyOf))
      findings.add(
        'only-in-swarm',
        clashing.map(({ name }) => name),
        `ports: ${same[0]!.port}`,
      )
    else if (clashing.length > 0)
      findings.add(
        mayBeApart ? 'which-machine' : 'same-port',
        clashing.map(({ name }) => name),
        same[0]!.port,
      )
  }
}

function checkFixedAddresses({ places, findings }: Deployment): void {
  const fixed = places.flatMap((place) =>
    [...place.networks]
      .filter(([, ip]) => ip !== undefined && !isUnknown(ip))
      .map(([network, ip]) => ({ network, ip: ip!, name: place.name })),
  )
  for (const same of Map.groupBy(fixed, ({ network, ip }) => `${network} ${ip}`).values())
    if (same.length > 1)
      findings.add(
        'same-address',
        same.map(({ name }) => name),
        same[0]!.ip,
      )
}

/** @param codeOf what it means that these servers share a file */
function checkSharedFiles(
  { servers, findings }: Deployment,
  key: 'stateFile' | 'dataFile' | 'snapshotFile',
  codeOf: (same: readonly Server[]) => ReviewCode | undefined,
): void {
  const keeping = servers.filter((server) => server[key] !== undefined && !isUnknown(server[key].path))
  for (const ofStore of Map.groupBy(keeping, (server) => server[key]!.store).values()) {
    // Files that name different addresses are for different machines.
    const machine = (server: Server): string =>
      server.isInContainer || isLoopback(machineOf(server))
        ? ''
        : machineOf(server) || (findings.has('which-machine') ? server.name : '')
    for (const same of Map.groupBy(ofStore, (server) => `${machine(server)} ${server[key]!.path}`).values()) {
      const { store, path, seenPath } = same[0]![key]!
      const code = same.length > 1 ? codeOf(same) : undefined
      if (code !== undefined)
        findings.add(
          code,
          same.map(({ name }) => name),
          store.name === ''
            ? shownPath(path)
            : same.every(({ startedBy }) => startedBy === same[0]!.startedBy)
              ? seenPath
              : store.name + path,
        )
    }
  }
}

function checkTls({ findings }: Deployment, server: Server): void {
  if (!Number(valueOf(server, 'tls-port')) && !isOn(server, 'tls-cluster') && !isOn(server, 'tls-replication')) return
  const checksPeers =
    valueOf(server, 'tls-auth-clients') !== 'no' || isOn(server, 'tls-cluster') || isOn(server, 'tls-replication')
  const needed = [
    'tls-cert-file',
    'tls-key-file',
    ...(checksPeers && !server.directives.has('tls-ca-cert-dir') ? ['tls-ca-cert-file'] : []),
  ].filter((name) => valueOf(server, name) === undefined)
  const switches = neededTlsSwitches(server)
  for (const name of [...needed, ...switches.filter((each) => !isOn(server, each)).map((each) => `${each} yes`)])
    findings.add('tls-incomplete', [server.name], name)
}

/** Without a plain port, nodes can only reach each other by TLS. */
function neededTlsSwitches(server: Server): string[] {
  if (valueOf(server, 'port') !== '0') return []
  if (isClustered(server)) return ['tls-cluster', 'tls-replication']
  return server.directives.has('replicaof') ? ['tls-replication'] : []
}
