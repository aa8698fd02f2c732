import { asciiLower } from '../../shared/ascii.ts'
import { parseMemory } from '../../engine/check-config.ts'
import type { Store } from './file-tree.ts'
import { Findings } from './findings.ts'
import type { OpenedFiles } from './opened-files.ts'
import type { Settings } from './settings/read-settings.ts'
import type { ServerVersion } from './settings/versions.ts'
import { isUnknown, NotFollowed } from './unknown.ts'

export interface Publication {
  /** Empty for all addresses of the host. */
  readonly hostIp: string
  /** 0 if Docker chooses it. */
  readonly hostPort: number
  readonly port: number
  readonly isInRange: boolean
}

/** A network namespace: the machine itself, a container with those that share its network, or a pod. */
export interface Place {
  readonly kind: 'host' | 'container' | 'pod'
  readonly name: string
  /** The names by which others find it. */
  readonly names: string[]
  /** Its networks, each with the fixed address that it has there. */
  readonly networks: ReadonlyMap<string, string | undefined>
  /** Its first fixed address, or else one from the reserved block 240/4, which stands for the address that it will get. */
  readonly ip: string
  readonly published: Publication[]
  /** Services of Kubernetes that lead here. */
  readonly routes: {
    readonly name: string
    readonly port: number
    readonly targetPort: number
    readonly isExposed: boolean
  }[]
  /** The profiles of Compose in which alone it is started. */
  readonly profiles?: string
  /** The service of which `deploy.replicas` makes it a copy. Swarm lets such copies share a published port. */
  readonly copyOf?: string | undefined
  /** The address of its machine, where the files are for several. */
  readonly machineIp?: string | undefined
  readonly namespace?: string | undefined
  /** Names that `extra_hosts` gives it for other machines. */
  readonly extraHosts: string[]
  /** Whether a program that the review doesn't know may listen here. */
  hasOthers: boolean
  /** Whether it publishes ports that a variable without a value names. */
  hasUnknownPorts: boolean
}

export interface StoredPath {
  readonly store: Store
  readonly path: string
  /** As the server sees it. */
  readonly seenPath: string
  readonly isPersistent: boolean
}

/** One server as its files describe it. */
export interface Server extends Settings {
  name: string
  readonly place: Place
  readonly version: ServerVersion | undefined
  /** The container or script that starts it; undefined if only its configuration file is known. */
  readonly startedBy: string | undefined
  readonly isInContainer: boolean
  /** False if it is started under a condition that reading can't decide. */
  readonly isCertain: boolean
  /** Where it writes its nodes.conf, or its configuration if it is a sentinel. */
  readonly stateFile: StoredPath | undefined
  /** Where it saves its keys. */
  readonly dataFile: StoredPath | undefined
  /** Its snapshot, also if it saves none or loads an append-only file. */
  readonly snapshotFile: StoredPath | undefined
  /** Whether it starts again in the role that a failover has given it, or as a sentinel with the primary of that time. */
  keepsRole: boolean
  /** Whether a restart reads the configuration file as the server has rewritten it. */
  rereadsRewrite: boolean
  /** Whether its image looks up the other nodes' addresses at each start. */
  readonly findsPeers: boolean
  /** Of its container. */
  memoryLimitBytes?: number
}

export interface Login {
  readonly user: string | undefined
  readonly password: string | undefined
}

/** How a client connects. `anonymous` is TLS without a certificate of its own. */
export type Transport = 'plain' | 'anonymous' | 'certified'

/** A command that makes a cluster of these addresses. */
export interface Creation {
  readonly by: string
  readonly place: Place
  readonly members: readonly string[]
  readonly replicasEach: number
  /** undefined if the user's environment may hold one. */
  readonly login: Login | undefined
  /** Of its redis-cli. */
  readonly version: ServerVersion | undefined
  /** Whether it refuses fewer than three primaries. */
  readonly needsThree: boolean
  readonly transport: Transport
}

/** A node that a script gives slots or a primary by CLUSTER commands of its own. */
export interface RoleCommand {
  readonly by: string
  readonly place: Place
  readonly address: string
  readonly role: 'primary' | 'replica'
  /** The slots that it gives; undefined if they are not all known. */
  readonly slots: readonly number[] | undefined
}

/** A PING by which a container's script may wait for a server. */
export interface Ping {
  readonly by: string
  readonly place: Place
  readonly address: string
  /** undefined if the reply is not looked at, so that any login will do. */
  readonly login: Login | undefined
  readonly transport: Transport
  readonly isBeforeOwnServer: boolean
}

/** A few seconds at most. */
const MAX_STEPS = 400_000
/** Enough for 40 nodes on one machine. */
const MAX_EXPORT_STEPS = 800_000
export const MAX_SERVERS = 5000

/** All that the files would start. */
export class Deployment {
  readonly findings = new Findings()
  readonly host: Place = newPlace('host', 'host', '240.0.0.1')
  readonly places: Place[] = []
  readonly servers: Server[] = []
  readonly creations: Creation[] = []
  readonly roleCommands: RoleCommand[] = []
  readonly pings: Ping[] = []
  /** Services that are no Redis or Valkey. */
  readonly others = new Set<string>()
  /** Those of them of which only the image's name is known, with that name. */
  readonly unseenImages = new Map<string, string>()
  /** The opened files that have been followed. */
  readonly used = new Set<string>()
  readonly parserAnswers = new Map<string, string | undefined>()
  readonly opened: OpenedFiles
  /** Whether containers of other deployments may be in its networks. */
  hasOutsiders = false
  /** Whether the files are an export, edited or not. Its scripts are judged by their checksums. */
  isExport = false
  /** Whether commands change the servers' settings after their start. */
  hasRolesSetLater = false
  readonly #budget: { steps: number }

  constructor(opened: OpenedFiles, budget = { steps: 0 }) {
    this.opened = opened
    this.#budget = budget
  }

  /** For reading something whose servers don't count. */
  scratch(opened = this.opened): Deployment {
    return Object.assign(new Deployment(opened, this.#budget), { isExport: this.isExport })
  }

  /** @throws NotFollowed */
  spend(steps: number): void {
    if ((this.#budget.steps += steps) > (this.isExport ? MAX_EXPORT_STEPS : MAX_STEPS))
      throw new NotFollowed('too many commands')
  }

  addPlace(kind: Place['kind'], name: string, more: Partial<Place>): Place {
    const number = this.places.length + 2
    const fixed = [...(more.networks?.values() ?? [])].find((ip) => ip !== undefined)
    const place = { ...newPlace(kind, name, fixed ?? `240.0.${number >> 8}.${number & 255}`), ...more }
    this.places.push(place)
    return place
  }
}

function newPlace(kind: Place['kind'], name: string, ip: string): Place {
  return {
    kind,
    name,
    ip,
    names: [],
    networks: new Map(),
    published: [],
    routes: [],
    extraHosts: [],
    hasOthers: false,
    hasUnknownPorts: false,
  }
}

/** Whether the address only stands for one that a place will get. */
export function isStandIn(ip: string): boolean {
  return /^240\.[\d.]+$/.test(ip)
}

export function valueOf({ directives }: Pick<Settings, 'directives'>, name: string): string | undefined {
  return directives.get(name)?.[0] || undefined
}

/** 0 if it is not set, or not known. */
export function bytesOf(server: Settings, name: string): number {
  return Number(parseMemory(valueOf(server, name) ?? '0') ?? 0)
}

export function isOn(server: Pick<Settings, 'directives'>, name: string): boolean {
  return asciiLower(valueOf(server, name)) === 'yes'
}

/** Such an image may hold a server of any age. */
export function hasUnknownImage({ isInContainer, version }: Server): boolean {
  return isInContainer && version === undefined
}

export function isClustered(server: Settings): boolean {
  return !server.isSentinel && isOn(server, 'cluster-enabled')
}

/** The ports that a server listens on and those that it announces to a cluster. One that is not known is NaN. */
export function portsOf(server: Settings): {
  readonly port: number
  readonly busPort: number
  readonly announcedPort: number
  readonly announcedBusPort: number
  readonly clientPorts: readonly number[]
} {
  const numberOf = (name: string): number | undefined =>
    isUnknown(valueOf(server, name) ?? '') ? NaN : Number(valueOf(server, name)) || undefined
  const isTls = isOn(server, 'tls-cluster')
  const plain = server.directives.has('port') ? numberOf('port') : defaultPortOf(server)
  const port = (isTls ? numberOf('tls-port') : undefined) ?? plain ?? numberOf('tls-port') ?? 0
  const busPort = numberOf('cluster-port') ?? port + 10_000
  const announcedPort =
    (isTls ? numberOf('cluster-announce-tls-port') : undefined) ?? numberOf('cluster-announce-port') ?? port
  return {
    port,
    busPort,
    announcedPort,
    announcedBusPort: numberOf('cluster-announce-bus-port') ?? busPort,
    clientPorts: [plain, numberOf('tls-port')].filter((each) => each !== undefined),
  }
}

export function listeningPorts(server: Settings): number[] {
  const { clientPorts, busPort } = portsOf(server)
  return [...clientPorts, ...(isClustered(server) ? [busPort] : [])]
}

/** The words after `sentinel OPTION` in the last such line. @param group the name of a primary, for the options that have one */
export function sentinelOption(
  { sentinelLines }: Settings,
  option: string,
  group?: string,
): readonly string[] | undefined {
  return sentinelLines
    .findLast((words) => words[0] === option && (group === undefined || words[1] === group))
    ?.slice(group === undefined ? 1 : 2)
}

/** NaN if a part of the configuration that was not read may set another. */
function defaultPortOf({ isWhole, isSentinel }: Settings): number {
  if (!isWhole) return NaN
  return isSentinel ? 26379 : 6379
}
