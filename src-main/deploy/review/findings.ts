import type { ProblemCode, ReviewCode, ReviewFinding, UnjudgedCode, WarningCode } from './review-data.ts'
import { unsetVariablesIn } from './unknown.ts'

type Wordings<Code extends string> = Readonly<Record<Code, (detail: string) => string>>

const primaries = (count: string): string => (count === '1' ? '1 primary' : `${count} primaries`)
/** @param place what replaces `requirepass`, if anything does */
const setPassword = (place: string): string => {
  const how =
    place === ''
      ? 'Set requirepass'
      : `Give the user default a password in place of nopass (${place}), for requirepass has no effect here`
  return `${how}. All servers then need it as masterauth, and sentinels as "sentinel auth-pass". Give it to the create command, health checks and clients too.`
}
const KEEP_ADDRESSES =
  'Give containers fixed IP addresses, or use names: on each server, the primary too, its own name as replica-announce-ip, and on the sentinels "sentinel resolve-hostnames yes" and "sentinel announce-hostnames yes".'
const ANNOUNCE_HOST =
  "publish each node's port and bus port under numbers that no other node has. Set cluster-announce-port and cluster-announce-bus-port to these numbers, and cluster-announce-ip to an address of the host."

const PROBLEMS: Wordings<ProblemCode> = {
  'no-nodes': () => 'No Redis or Valkey server was found in these files.',
  unreadable: (why) => `This cannot be read: ${why}.`,
  'odd-blank': (line) =>
    `Line ${line} has a no-break or full-width space, as text from web pages often does. Only a plain space separates words.`,
  'file-encoding': () =>
    'Redis and Valkey cannot read a file with a byte-order mark, in UTF-16, or with CR alone as its line end. Save it as plain UTF-8.',
  'refused-setting': (why) => `The server will not start: ${why}.`,
  'missing-mount': (path) =>
    `${path} is mounted but does not exist. Docker would make an empty folder in its place, and the server would end or run without the file.`,
  'missing-copy': (path) => `The Dockerfile copies ${path}, which does not exist, so the image cannot be built.`,
  'no-such-file': (path) => `${path} will not be there when the server starts. Mount, copy or make it.`,
  'image-variable': (names) => `The image does not start without ${names}.`,
  'missing-program': (name) => `The image has no ${name}. Use the program of its own server, or an image of Valkey.`,
  'fails-second-start': () =>
    'The server starts only once. With the files of its first start in its volume, the script ends before it. A variable may be missing.',
  'create-ends-container': () =>
    'At the second start the create command fails, because the nodes already form a cluster, and the container ends with its servers. Create only if CLUSTER INFO shows no assigned slots.',
  'no-interpreter': (path) =>
    `${path} does not begin with #!, so the container ends with "exec format error". Make #!/bin/sh its first line.`,
  'crlf-script': (path) => `${path} has Windows line ends, with which Linux cannot run it. Save it with LF.`,
  'container-ends': () =>
    'The server goes into the background and nothing else keeps running, so the container ends at once. Set daemonize no, and start it without &.',
  'blocks-script': () =>
    'A server is started in the foreground, so the script never comes to the lines after it. Add & or daemonize yes.',
  'cluster-off': () => 'Cluster mode is off. Set cluster-enabled yes, with a dir of its own for each node.',
  'bus-port-too-high': (port) =>
    `The cluster bus would need port ${port}. Choose a port of 55535 or less, or set cluster-port.`,
  'bus-not-published': (port) =>
    `The bus port ${port} is not published, but other nodes are sent to the host. Creating the cluster will wait for ever.`,
  'port-not-published': (port) => `Port ${port} is not published, but clients and replicas are sent to the host.`,
  'published-port-unused': (ports) =>
    `Nothing listens on the port that is published (${ports}). Publish the server's port, or let it listen on this one.`,
  'announced-port': (ports) =>
    `The announced port is not the published one (${ports}). To correct it, ${ANNOUNCE_HOST}`,
  'same-port': (port) => `Port ${port} of the machine is taken twice, so the second node will not start.`,
  'same-address': (address) => `Several nodes have the address ${address}. Each needs its own.`,
  'same-nodes-file': (path) =>
    `Several nodes keep their state in ${path}, so only the first will start. Give each its own dir.`,
  'announces-loopback': (host) =>
    `The node announces ${host}, which for every other container is that container itself. Announce nothing, or an address of the host together with ports that are published for this server alone, in a cluster also the bus port.`,
  'no-address': (why) => `The server will not start, or will not find the others or be found by them: ${why}.`,
  'announces-nobody': (address) =>
    `It announces ${address}, where the others do not find it. Announce the address and port on which it listens, or those that are published.`,
  'binds-loopback': (host) =>
    `The node listens only on ${host}, where nobody else reaches it. Bind the address that it announces, or 0.0.0.0.`,
  'binds-foreign': (host) =>
    `The server binds ${host}, which is not an address of its container, so it will not start. Bind 0.0.0.0.`,
  'protected-mode': (place) =>
    `Protected mode is on and there is no password, so the server refuses everybody from another address. ${setPassword(place)}`,
  'no-common-network': () =>
    'These nodes share no network and announce no address of the host, so they cannot reach each other.',
  'outside-subnet': (address) =>
    `The address ${address} is not in a subnet of its network, so Docker will not start the container.`,
  'no-masterauth': () => 'There is a password but no masterauth, so a replica cannot log in to its primary.',
  'no-masteruser': () =>
    'The user default is off, so a replica cannot log in to its primary. Set masteruser and masterauth to a user that may replicate.',
  'wrong-password': (setting) => `The login (${setting}) is missing, or is not one that the server accepts.`,
  'unknown-member': (address) => `The cluster is created with ${address}, but no node of these files is there.`,
  'too-few-primaries': (count) =>
    `This would make ${primaries(count)}, and the command refuses fewer than 3. Add nodes, or ask for fewer replicas.`,
  'names-in-create': (host) =>
    `The cluster is created with the name ${host}, but redis-cli takes only IP addresses there before Redis 7.`,
  'not-confirmed': () => 'The create command asks for "yes", and does not get that word there. Add --cluster-yes.',
  'member-twice': (address) =>
    `The create command names ${address} twice, so it fails or leaves a node out. Name each node once.`,
  'meet-unreachable': (address) =>
    `The create command tells all nodes to meet at ${address}, where they do not reach that node's bus. It will wait for ever.`,
  'unknown-primary': (address) =>
    `The primary is said to be at ${address}, but no server of these files is reached there.`,
  'replica-cycle': () =>
    'These servers are replicas of each other, so none is a primary and all refuse writes. Remove replicaof from the one that has the keys.',
  'foreign-snapshot': (versions) =>
    `The replica cannot load its primary's snapshot (${versions}), so it never syncs. Use one server and version for both.`,
  'sentinel-hostname': (host) =>
    `Sentinel will not start with the name ${host}. Add "sentinel resolve-hostnames yes", or give an IP address.`,
  'sentinel-file': () =>
    'Sentinel will not start without a configuration file that it can write. Copy the file to a writable place first.',
  'quorum-too-high': (counts) =>
    `The quorum is greater than the number of sentinels (${counts}), so they will never fail over.`,
  'tls-incomplete': (setting) => `TLS is set up only in part: ${setting} is missing.`,
  'tls-to-plain': (target) =>
    `It connects with TLS to a port without TLS (${target}). Give the other end a tls-port, and connect to that. Replicas and sentinels announce theirs only with tls-replication yes.`,
  'plain-to-tls': (target) =>
    `It connects without TLS to a TLS port (${target}). A replica or sentinel needs tls-replication yes and certificates, and a create command --tls.`,
  'rewrite-repeats': (setting) =>
    `"${setting}" is set in an included file or an argument. A sentinel copies it into the main file when it starts, and a watched server at a failover. The next start then fails, because it is there twice. Set it only in the main file.`,
  'refused-compose': (key) => `Compose will refuse this: ${key} is not known, not declared, or given twice.`,
  'refused-manifest': (field) => `Kubernetes will refuse this, or never start its pods. Correct ${field}.`,
  'service-without-pods': (target) => `The Service leads to no server (${target}). Check its selector and targetPort.`,
  'read-only-data': (path) => `The server must write ${path}, which is on a read-only mount.`,
  'same-sentinel-id': () =>
    'These sentinels have the same id, so each takes the others for itself and they never fail over. Remove "sentinel myid".',
  'too-few-replicas': (counts) =>
    `min-replicas-to-write is greater than the number of replicas (${counts}), so the primary refuses all writes.`,
  'http-probe': (port) =>
    `A probe asks port ${port} by HTTP, which the server does not speak, so it will never pass. Use exec or tcpSocket.`,
  'slots-uncovered': (count) =>
    `${count} of the 16384 slots ${count === '1' ? 'has' : 'have'} no owner. If a stopped node has their keys, start it with its files. Otherwise run slotscope trib fix HOST:PORT, which gives them to others, without keys.`,
  'slots-failed': (count) =>
    `${count === '1' ? '1 slot belongs' : `${count} slots belong`} to a primary that has failed. Either it or a replica may have the newer keys, and all will copy the one that leads. First copy its folder away, and after a SAVE those of its replicas. Then let the newest take over, or start it again.`,
}

const WARNINGS: Wordings<WarningCode> = {
  'inside-address': (address) =>
    `Redirects name ${address || "the container's own address"}. Other containers reach it, and a Linux host if it is an IP address, but not Docker Desktop on macOS or Windows, nor other machines. For those, ${ANNOUNCE_HOST}`,
  'sentinel-inside-address': (address) => {
    const given =
      address === ''
        ? "the IP address of the primary's container. Other containers and a Linux host reach it"
        : `${address}. Other containers reach it, and a Linux host if it is an IP address`
    return `Sentinel gives clients ${given}, but not Docker Desktop on macOS or Windows, nor other machines.`
  },
  'pod-address': () =>
    "A NodePort or LoadBalancer leads to these nodes, but redirects name the pods' own addresses. Clients outside Kubernetes can follow them only if they reach the pods' network.",
  'sentinel-hostname-if-new': (host) =>
    `The image's version is not known. From Redis 6.2 on, Sentinel will not start with the name ${host} unless it has "sentinel resolve-hostnames yes", which older ones refuse. An IP address works with all.`,
  'protected-mode-if-new': (place) =>
    `The image's version is not known. From Redis 7 on, protected mode without a password refuses everybody from another address, in spite of bind. Older servers let everybody in. ${setPassword(place)}`,
  'only-in-swarm': (field) =>
    `The copies of deploy.replicas share this (${field}). That works in a Swarm, with docker stack deploy. With docker compose up, it fails.`,
  'same-host-path': (path) =>
    `Pods that get the same node of Kubernetes all write its ${path}. Cluster nodes then fail to start, and other servers overwrite each other's file. Use volumeClaimTemplates.`,
  'docker-desktop-name': (host) =>
    `Only Docker Desktop knows ${host} by itself. On Linux it needs extra_hosts, and clients on the host need it in their hosts file.`,
  'open-to-all': (place) =>
    `There is no password, and anybody who reaches the machine can connect. ${setPassword(place)}`,
  'ignored-password': () =>
    'requirepass has no effect: an aclfile or a "user default" line replaces it. Give the user default its password there.',
  'open-user': (user) => `Anybody can log in without a password (${user}). Replace nopass with one.`,
  'few-primaries': (count) =>
    `With ${primaries(count)}, no majority is left to replace one that fails. redis-cli wants at least 3.`,
  'not-created': (options) =>
    `Nothing here creates the cluster. After the start, run "slotscope trib create ${options && `${options} `}HOST:PORT ..." with every node, from a machine that reaches them at the addresses by which they reach each other.`,
  standalone: () => 'This server runs alone: it has no cluster mode, no primary and no replica.',
  'spare-port': (port) => `Port ${port} is published, but nothing listens on it.`,
  'probe-port': (port) => `The health check asks port ${port}, on which nothing listens, so it will never pass.`,
  'probe-asks-nobody': (port) =>
    `The health check asks port ${port}, on which nothing listens. Let it ask the server's port, and see that it fails when the server is down.`,
  'ignored-variable': (name) => `The image ignores ${name}.`,
  'taken-from': (paths) =>
    `A mount lies outside these files, so the file with the same name was read in its place (${paths}).`,
  'taken-dockerfile': (paths) => `The image is taken to be built from the Dockerfile among these files (${paths}).`,
  'made-by-script': (script) =>
    `Files that the servers need exist only after ${script} has run. They were judged as it would write them.`,
  'few-sentinels': (count) => `Use at least 3 sentinels. With ${count}, the loss of one ends all failovers.`,
  'no-replica': () => 'Sentinel watches this primary, but it has no replica that could take over.',
  'monitors-nothing': () => 'This sentinel has no "sentinel monitor" line, so it watches nothing.',
  'shared-sentinel-file': (path) =>
    `Several sentinels write their state and their id into ${path}. Give each its own copy.`,
  'no-masterauth-after-failover': () =>
    'After a failover this server becomes a replica, and its masterauth will not let it log in.',
  'same-data-file': (path) =>
    `Several servers save their keys to ${path}, and after a restart load each other's. Give each its own dir.`,
  'failing-command': (command) =>
    `A script runs ${command} without a file, so it changes nothing. A variable may be misspelt.`,
  'state-not-kept': (path) =>
    `${path} is not on a persistent volume, so a pod that is replaced has forgotten its cluster and its keys.`,
  'keys-not-kept': (path) =>
    `${path} is not on a persistent volume, so the keys are gone when the container or pod is replaced.`,
  'no-persistence': () =>
    'Nothing is saved to disk. A primary that restarts comes back empty, and its replicas copy that. Set appendonly yes. Each server needs a dir of its own for that, in a container on a persistent volume.',
  'tiny-value': (setting) =>
    `This is too small to work with (${setting}). Check its unit: sizes count in bytes, and timeouts in milliseconds.`,
  'over-memory-limit': (limit) =>
    `maxmemory is more than 80% of the container's memory limit (${limit}), so the server may be killed before it gets there. Raise the limit, or lower maxmemory.`,
  'no-maxmemory': (limit) =>
    `The container has a memory limit (${limit}) but the server has no maxmemory, so it is killed when its keys fill that. Set maxmemory below the limit.`,
  'create-repeats': () =>
    'Once the nodes form a cluster, the create command fails, and it is tried again for ever. Create only if CLUSTER INFO shows no assigned slots, in a container that is not restarted.',
  'same-volume-folder': (folder) =>
    `These volumes are all the folder ${folder}, so servers that use them may overwrite each other's files. Give each its own path.`,
  'repeated-key': (line) =>
    `Line ${line} repeats a key. kubectl takes the last value, and stricter tools refuse the file. Remove the earlier one.`,
  'old-compose': () => 'Only docker-compose 1 reads a file with its services at the top. Put them under "services:".',
  'no-masterauth-yet': () =>
    'There is a password but no masterauth. If this node becomes a replica, it cannot log in to its primary. Where the user default is off, it needs masteruser too.',
  'removes-data': (path) => `A script removes ${path} at the start, so the server may forget its keys or its cluster.`,
  'named-after-container': (path) =>
    `${path} is named after the container's host name or address. A new container has another, and starts without this file. Use a fixed path.`,
  'old-state': (file) =>
    `${file} of an earlier cluster is among the files. The create command refuses such nodes, and its addresses may be out of date.`,
  'older-replica': () =>
    'This server is older than one that it may have to copy, and may not be able to read its snapshot. Use one version for all.',
  'mixed-servers': () =>
    'Redis and Valkey may have to copy each other here. They share a snapshot format only up to Redis 7.2 and Valkey 8.1. Use one of them for all.',
  'roles-not-kept': () =>
    `A restart brings back the roles of these files. After a failover the old primary then leads again, and the writes since are lost. Keep replicaof and "sentinel monitor" in each server's main file, which it can rewrite, in a folder that is kept, and which no start writes anew. Or let each start ask the sentinels for the primary. ${KEEP_ADDRESSES}`,
  'watched-addresses-not-kept': () =>
    `Sentinel keeps the IP addresses of these servers, and new containers may get each other's. An old primary may then lead again, and the writes since the failover are lost. ${KEEP_ADDRESSES}`,
  'default-cannot-load': () =>
    'Some servers, among them Redis 7.0 to 8.0 and Valkey 8.1, load the append-only file with the rights of the user default, even if it is off. A restart then drops the writes of transactions that it may not make. Give it "~* &* +@all", and keep it off or behind a password that clients do not have.',
  'addresses-not-kept': () =>
    'nodes.conf is kept, but the addresses in it are not. If all nodes come back at new ones, the cluster stays down until CLUSTER MEET gives them these. Announce addresses that stay, or run CLUSTER MEET at each start.',
  'replica-memory': (limit) =>
    `A replica holds all that its primary does, which may be more than 80% of this container's memory limit (${limit}). Raise the limit, or give the primary a maxmemory that fits.`,
  'taken-variables': (file) =>
    `There is no .env, so the variables were read from ${file}. Compose does not read that file.`,
  'node-failing': () => 'These nodes had failed, or could not be reached, when this was written.',
  'open-slot': (slot) =>
    `Slot ${slot} is in the middle of a move. If none is running, run slotscope trib fix HOST:PORT.`,
}

const UNJUDGED: Wordings<UnjudgedCode> = {
  'missing-file': (path) =>
    `${path} was not found among the files that were read, so what it sets is not known. If you opened only some files, open the whole folder. Of that, only files with usual endings such as .conf and .sh are read.`,
  'unset-variable': (name) =>
    `The variable ${name} has no value in these files. Set it before you start, for example in .env.`,
  'unknown-value': (what) => `This is only known when it runs: ${what}.`,
  'unknown-setting': (setting) => `${setting} may belong to a module or to a newer server, and was not checked.`,
  'unknown-image': (image) => `What the image ${image} starts is not known.`,
  'unknown-command': (command) => `What ${command} does is not known.`,
  'unread-script': (where) => `A script could not be followed (${where}).`,
  'bash-syntax': (where) =>
    `A script that is run by sh uses syntax of bash (${where}). It was read as bash would run it, but sh may fail or do something else.`,
  'no-server-found': () => 'It seems to be about Redis or Valkey, but no server was found that it starts.',
  elsewhere: (address) => `Whether a server is at ${address} cannot be told from these files.`,
  'which-machine': (port) =>
    `These files all use port ${port}. That works only if each is for a machine of its own, which they do not say.`,
  'unused-file': () => 'The deployment that was reviewed starts no server with this file.',
  'other-deployment': () => 'This is another way to start servers. Review it by itself.',
  template: () =>
    'This is a template. Review the files that are made from it, for a Helm chart the output of helm template.',
  operator: (kind) => `An operator makes the servers of this ${kind}, and how is not known.`,
  'unread-part': (part) => `${part} was not followed.`,
  'run-time-step': (step) => `What comes of ${step} depends on the running system.`,
  'script-fails': () =>
    'As far as it can be read, its command ends with an error. What would come after that was not followed.',
  'mount-refuses': (path) =>
    `A script changes ${path}, which fails: the mount is read-only, or the path is itself a mount, which sed -i, mv and rm cannot replace. The server may not start, or start without the change. Change a copy.`,
  'second-start-differs': (what) =>
    `With the files that the first start leaves, the script changes this at the second: ${what}. Whether the server survives a restart is not known.`,
  'edited-export': () =>
    "This is not as slotscope export wrote it. The export's scripts, probes and hooks act on what servers reply, so whether they still work is not known.",
}

const LEVELS = [
  ['problem', PROBLEMS],
  ['warning', WARNINGS],
  ['unjudged', UNJUDGED],
] as const

/** Collects findings. The same one about several nodes becomes one. */
export class Findings {
  readonly #found = new Map<
    string,
    { readonly code: ReviewCode; readonly detail: string; readonly names: Set<string> }
  >()

  add(code: ReviewCode, names: readonly string[], detail: string | number = ''): void {
    const key = `${code} ${detail}`
    if (!this.#found.has(key)) this.#found.set(key, { code, detail: String(detail), names: new Set() })
    for (const name of names) this.#found.get(key)!.names.add(name)
  }

  /** A value that is not known: for want of a variable, if it has one in it. */
  addUnknown(name: string, what: string, value = ''): void {
    const variables = unsetVariablesIn(value)
    if (variables.length === 0) this.add('unknown-value', [name], what)
    for (const variable of variables)
      if (!this.#found.has(`unset-variable ${variable}`)) this.add('unset-variable', [], variable)
  }

  addAll(other: Findings): void {
    for (const { code, names, detail } of other.#found.values()) this.add(code, [...names], detail)
  }

  remove(code: ReviewCode): void {
    for (const [key, found] of this.#found) if (found.code === code) this.#found.delete(key)
  }

  removeProblems(): void {
    for (const code of Object.keys(PROBLEMS)) this.remove(code as ProblemCode)
  }

  get size(): number {
    return this.#found.size
  }

  has(...codes: readonly ReviewCode[]): boolean {
    return [...this.#found.values()].some(({ code }) => codes.includes(code))
  }

  /** Problems first, then warnings, then what was not judged, each in the order of its table. */
  get all(): ReviewFinding[] {
    const byCode = Map.groupBy(this.#found.values(), ({ code }) => code)
    return LEVELS.flatMap(([level, wordings]) =>
      Object.keys(wordings)
        .flatMap((code) => byCode.get(code as ReviewCode) ?? [])
        .map(({ code, detail, names }) => {
          const shown = printable(detail)
          return {
            code,
            detail: shown,
            names: [...names].map(printable),
            level,
            text: (wordings as Wordings<ReviewCode>)[code](shown),
          }
        }),
    )
  }
}

/** Files don't tell who is primary by now, or which server has the newest keys. So no steps for a change in place could be safe in every case. */
export const CAUTION =
  'The advice below is for servers that hold no keys yet. On others, any edit or restart may lose keys, so leave them and their files as they are. ' +
  'Start new servers from a corrected and reviewed copy, with their own project or namespace, names of containers and units, ports, folders and volumes, and no address of an old server. ' +
  'Then stop the writes, and copy each database under Keys in the window, also what only a writable replica has; functions, search indexes and ACL users are not copied. Keep the old servers until every copy has ended as Complete.'

/** Text from a file must not control a terminal. What is unknown in it is shown as `?`. */
export function printable(text: string): string {
  return text
    .slice(0, 300)
    .replace(/⟦§(\w+)!?⟧/g, '$$$1')
    .replace(/⟦[^⟧]*⟧?|\b240\.\d+\.\d+\.\d+/g, '?')
    .replace(/\p{C}/gu, (char) => `\\u{${char.codePointAt(0)!.toString(16)}}`)
}
