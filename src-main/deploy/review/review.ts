import { posix } from 'node:path'
import type { DeployFile } from '../deploy-data.ts'
import { announcedHost, checkCluster } from './checks/cluster.ts'
import { checkExport } from './checks/exports.ts'
import { checkReplication } from './checks/replication.ts'
import { checkServers } from './checks/servers.ts'
import { Deployment, isClustered, portsOf, sentinelOption, type Server, valueOf } from './deployment.ts'
import { hasChecksum } from './export-checksum.ts'
import { CAUTION, printable } from './findings.ts'
import { OpenedFiles, openedPath, shownPath, withoutMark } from './opened-files.ts'
import type { Review, ReviewedNode } from './review-data.ts'
import { followCompose } from './sources/compose.ts'
import { followConfFiles, isServerConf, isTemplate } from './sources/conf-files.ts'
import { MAKES_CLUSTER, STARTS_SERVER } from './sources/container.ts'
import { DOCKERFILE } from './sources/dockerfile.ts'
import {
  addMadeFiles,
  followScripts,
  followUnits,
  isScript,
  makesCluster,
  startsServers,
  withCallers,
} from './sources/host-scripts.ts'
import { followManifests, isHelmTemplate, isManifest } from './sources/kubernetes.ts'
import { isNodesConf, reviewNodesConf } from './sources/nodes-conf.ts'
import { Docker, newService, serverDockerfiles } from './sources/services.ts'
import { NotFollowed } from './unknown.ts'

export interface ReviewOptions {
  /** The file to review. The others only count as far as it uses them. */
  readonly entry?: string | undefined
  /** For a whole folder: whether a file with this path would be among the files if it existed. Without it, no file is known to be missing. */
  readonly wouldBeOpened?: ((path: string) => boolean) | undefined
}

const USUAL_NAME = /(^|\/)(docker-)?compose\.ya?ml$/i
const ABOUT_SERVERS = /redis|valkey/i
const NAMES_SERVER =
  /image["']?:[ \t\r\n]*[^ \n]*(redis|valkey)(?![^ \n]*(insight|exporter|commander))|(redis|valkey)-server|^kind:.*(redis|valkey)/im
const CHART_VALUES = /values[^/]*\.ya?ml$/i
const SERVER_VALUES = /redis|valkey|^(sentinel|replica|master|cluster):/im
const RUNS_OWN_SERVER = /^[ \t]*(redis|valkey)-server /m
const TEMPLATE_NAME = /(^|[._-])(template|tmpl|tpl)([._-]|$)/i
const EDITS_FILE = /^[^#]*(\b(sed|envsubst|yq)\b|>>)/
const INSTALLS_CHART = /helm +(install|upgrade) .*(redis|valkey)/

/** Says what these files would form, what is wrong with them, and what it could not judge. Runs nothing and connects nowhere. */
export function reviewFiles(given: readonly DeployFile[], { entry, wouldBeOpened }: ReviewOptions = {}): Review {
  const files = given.map(({ path, text }) => ({ path, text: withoutMark(text) }))
  const chosen = files.filter(({ path }) => entry === undefined || path === entry)
  const states = chosen.filter(isNodesConf)
  if (
    states.length > 0 &&
    !chosen.some(
      (file) =>
        !states.includes(file) && (isServerConf(file) || isCompose(file) || isManifest(file) || startsServers(file)),
    )
  )
    return reviewNodesConf(states)
  const deployment = new Deployment(new OpenedFiles(given, wouldBeOpened))
  deployment.isExport = chosen.some(hasChecksum)
  const kind = followWithinLimits(deployment, files, chosen)
  nameServers(deployment.servers)
  checkServers(deployment)
  const cluster = checkCluster(deployment)
  const roles = checkReplication(deployment, cluster)
  reportLeftovers(deployment, chosen)
  if (!deployment.isExport) reportTemplates(deployment, files)
  checkExport(deployment, files)
  for (const [name, image] of deployment.servers.length === 0 ? deployment.unseenImages : []) {
    deployment.findings.add('unknown-image', [name], image)
    deployment.others.delete(name)
  }
  if (deployment.servers.length === 0 && deployment.findings.all.length === 0) {
    const hints = chosen.filter(
      ({ path, text }) =>
        (CHART_VALUES.test(path) && SERVER_VALUES.test(text)) ||
        [NAMES_SERVER, MAKES_CLUSTER, INSTALLS_CHART].some((pattern) => pattern.test(text)),
    )
    deployment.findings.add(
      hints.length === 0 ? 'no-nodes' : 'no-server-found',
      hints.map(({ path }) => path),
    )
  }
  const nodes = deployment.servers.map((server) => shown(deployment, server, roles.get(server)!))
  const caution = deployment.findings.size === 0 || deployment.findings.has('no-nodes') ? {} : { caution: CAUTION }
  return {
    kind,
    nodes,
    ...caution,
    shape: deployment.findings.has('cluster-off') ? cluster : shapeOf(cluster, nodes),
    findings: deployment.findings.all,
    others: [...deployment.others].map(printable),
  }
}

function followWithinLimits(
  deployment: Deployment,
  files: readonly DeployFile[],
  chosen: readonly DeployFile[],
): Review['kind'] {
  try {
    return follow(new Docker(deployment), files, chosen)
  } catch (error) {
    if (!(error instanceof NotFollowed)) throw error
    deployment.findings.add('unread-script', [], error.message)
    return 'redis-conf'
  }
}

/** A folder may hold several ways to start servers. The first of these is reviewed: Compose, Kubernetes, scripts, a Dockerfile, bare files. */
function follow(docker: Docker, files: readonly DeployFile[], chosen: readonly DeployFile[]): Review['kind'] {
  const { deployment } = docker
  const scripts = files.filter(isScript)
  const creators = withCallers(scripts, scripts.filter(makesCluster)).filter((script) => !startsServers(script))
  const composeFile = composeFileIn(chosen)
  const manifests = chosen.filter((file) => isManifest(file) && !isHelmTemplate(file))
  addMadeFiles(deployment, scripts)
  for (const { path, text } of chosen)
    if (/\.(bat|cmd|ps1)$/i.test(path) && (STARTS_SERVER.test(text.replaceAll('.exe', '')) || MAKES_CLUSTER.test(text)))
      deployment.findings.add('no-server-found', [path])
  if (composeFile !== undefined || manifests.some(({ text }) => ABOUT_SERVERS.test(text))) {
    if (composeFile !== undefined) followMachines(docker, composeFile, chosen)
    else
      followManifests(
        docker,
        manifests,
        files.filter((file) => isManifest(file) && !chosen.includes(file)),
      )
    // Beside one of several compose files, a script may be meant for another.
    if (deployment.creations.length === 0 && deployment.servers.some(isClustered))
      followScripts(
        docker,
        creators.filter((script) => isNear(script, composeFile)),
      )
    return composeFile === undefined ? 'kubernetes' : 'compose'
  }
  const dockerfiles = serverDockerfiles(deployment).filter(({ path }) =>
    chosen.some((file) => file.path === shownPath(path)),
  )
  const isCopied = ({ path }: DeployFile): boolean =>
    dockerfiles.some(({ text }) => text.includes(posix.basename(path)))
  followUnits(docker, chosen)
  followScripts(
    docker,
    chosen.filter(
      (file) => isScript(file) && startsServers(file) && (!isCopied(file) || /docker[ \t]+run/.test(file.text)),
    ),
  )
  const dockerfile =
    deployment.servers.length === 0 ? dockerfiles.toSorted((a, b) => a.path.length - b.path.length)[0] : undefined
  if (dockerfile !== undefined)
    docker.start({
      ...newService(
        shownPath(dockerfile.path),
        { build: { context: '.', dockerfile: dockerfile.path } },
        posix.dirname(dockerfile.path),
      ),
      hasOtherVariables: true,
      hasOtherMounts: true,
    })
  else if (deployment.servers.length === 0) followConfFiles(docker, confFilesIn(deployment, chosen))
  if (deployment.servers.some(isClustered) || chosen.length === 1)
    followScripts(
      docker,
      chosen.filter((file) => creators.includes(file)),
    )
  return dockerfile === undefined ? 'redis-conf' : 'dockerfile'
}

/** Folders whose names end in addresses hold one compose file for each machine. */
function followMachines(docker: Docker, composeFile: DeployFile, files: readonly DeployFile[]): void {
  const address = /(?<=^|[/-])\d+(\.\d+){3}(?=\/)/
  const all = files.filter(({ path }) => path.replace(address, '') === composeFile.path.replace(address, ''))
  for (const file of all)
    followCompose(all.length === 1 ? docker : new Docker(docker.deployment, address.exec(file.path)?.[0]), file)
}

function isNear({ path }: DeployFile, composeFile: DeployFile | undefined): boolean {
  return composeFile === undefined || openedPath(path).startsWith(`${posix.dirname(openedPath(composeFile.path))}/`)
}

function isCompose({ path, text }: DeployFile): boolean {
  return (
    USUAL_NAME.test(path) ||
    (!/\.(sh|conf)$/.test(path) && /^["']?services["']?:/m.test(text) && /\b(image|build|extends)["']?:/.test(text))
  )
}

/** Of those that are about servers, the one with the usual name that lies highest. A YAML file that is all there is counts too. */
function composeFileIn(files: readonly DeployFile[]): DeployFile | undefined {
  const all = files.filter(isCompose)
  const extended = new Set(
    all.flatMap(({ text }) =>
      [...text.matchAll(/\bfile: *["']?([^"',}\r\n]*)/g)].map(([, path]) => posix.basename(path!)),
    ),
  )
  const ranked = all.map((file) => {
    const { path, text } = file
    const isPart = /override|devcontainer/.test(path) || extended.has(posix.basename(path))
    return {
      file,
      faults: [
        isPart,
        !NAMES_SERVER.test(text),
        !ABOUT_SERVERS.test(text),
        path.split('/').length,
        !USUAL_NAME.test(path),
        path.length,
      ].map(Number),
    }
  })
  const best = ranked.toSorted(
    (a, b) => a.faults.map((fault, at) => fault - b.faults[at]!).find((difference) => difference !== 0) ?? 0,
  )[0]?.file
  if (best !== undefined)
    return ABOUT_SERVERS.test(best.text) || !files.some((file) => isManifest(file) && ABOUT_SERVERS.test(file.text))
      ? best
      : undefined
  return files.length === 1 && /\.ya?ml$/i.test(files[0]!.path) && !isManifest(files[0]!) ? files[0] : undefined
}

/** The files that stand for a server each, with those that scripts would make. A file that is all there is counts whatever its name. */
function confFilesIn({ opened }: Deployment, chosen: readonly DeployFile[]): DeployFile[] {
  const [only] = chosen
  if (
    chosen.length === 1 &&
    !isScript(only!) &&
    !DOCKERFILE.test(only!.path) &&
    !/\.(ya?ml|service)$/i.test(only!.path)
  )
    return isTemplate({ ...only!, path: 'redis.conf' }) || !/^[ \t]*[a-z]/im.test(only!.text) ? [] : [only!]
  const made = [...opened.files]
    .filter(([, { madeBy }]) => chosen.some(({ path }) => path === madeBy))
    .map(([path, { text }]) => ({ path: shownPath(path), text }))
  return [...chosen, ...made].filter((file) => isServerConf(file) && !isTemplate(file))
}

/** Each file that is about servers and has not been followed is listed, so that nothing is passed over in silence. */
function reportLeftovers(deployment: Deployment, files: readonly DeployFile[]): void {
  const { used, findings } = deployment
  const dockerfiles = serverDockerfiles(deployment).map(({ path }) => shownPath(path))
  for (const file of files.filter(({ path }) => !used.has(path))) {
    // A script that was set aside may be the one that creates the cluster, unless it has servers of its own.
    if (isScript(file) && makesCluster(file) && !RUNS_OWN_SERVER.test(file.text)) findings.remove('not-created')
    const isAboutServers = ABOUT_SERVERS.test(file.path + file.text)
    if (
      isHelmTemplate(file)
        ? isAboutServers && /\.ya?ml$/.test(file.path)
        : isServerConf(file) && isTemplate(file) && deployment.servers.length === 0
    )
      findings.add('template', [file.path.replace(/\/templates\/.*/, '')])
    else if (isServerConf(file)) findings.add('unused-file', [file.path])
    else if (
      ((isCompose(file) || isManifest(file)) && NAMES_SERVER.test(file.text)) ||
      dockerfiles.includes(file.path) ||
      ((isScript(file) || file.path.endsWith('.service')) && startsServers(file))
    )
      findings.add('other-deployment', [file.path])
    else if (isScript(file) && makesCluster(file) && deployment.creations.length + deployment.roleCommands.length === 0)
      findings.add('other-deployment', [file.path])
  }
}

/** Compose and Kubernetes never get a file that a script fills in or extends first, so what is wrong with it need not be wrong with the result. */
function reportTemplates({ used, findings }: Deployment, files: readonly DeployFile[]): void {
  const edits = files
    .filter(isScript)
    .flatMap(({ text }) => text.split('\n'))
    .filter((line) => EDITS_FILE.test(line))
  const isEdited = (name: string): boolean => edits.some((line) => line.split(/[ \t-\r"'<>|;/]+/).includes(name))
  const templates = files.filter(
    (file) =>
      used.has(file.path) &&
      (isCompose(file)
        ? TEMPLATE_NAME.test(posix.basename(file.path)) || isEdited(posix.basename(file.path))
        : isManifest(file) && isEdited(posix.basename(file.path))),
  )
  if (templates.length === 0) return
  findings.removeProblems()
  findings.add(
    'template',
    templates.map(({ path }) => path),
  )
}

/** Servers that one container, script or file starts are told apart by their ports. */
function nameServers(servers: readonly Server[]): void {
  for (const same of Map.groupBy(servers, ({ name }) => name).values()) {
    const hasOwnPorts = new Set(same.map((server) => portsOf(server).port)).size === same.length
    if (same.length > 1)
      for (const [at, server] of same.entries())
        server.name += hasOwnPorts ? `:${portsOf(server).port || '?'}` : ` #${at + 1}`
  }
}

function shapeOf(cluster: Review['shape'], nodes: readonly ReviewedNode[]): Review['shape'] {
  const count = (wanted: ReviewedNode['role']): number => nodes.filter(({ role }) => role === wanted).length
  if (cluster === undefined && (count('primary') === 0 || count('unknown') > 0)) return undefined
  return {
    primaries: (cluster?.primaries ?? 0) + count('primary'),
    replicas: (cluster?.replicas ?? 0) + count('replica'),
    ...(count('sentinel') === 0 ? {} : { sentinels: count('sentinel') }),
  }
}

function shown(deployment: Deployment, server: Server, role: ReviewedNode['role']): ReviewedNode {
  const { port, busPort, announcedPort } = portsOf(server)
  const { kind, published, networks, ip } = server.place
  const [host, ownPort] = ['ip', 'port'].map(
    (part) => sentinelOption(server, `announce-${part}`)?.[0] ?? valueOf(server, `replica-announce-${part}`),
  )
  const announced =
    role === 'cluster'
      ? `${announcedHost(deployment, server) || '?'}:${announcedPort || '?'}`
      : `${host ?? ip}:${ownPort ?? (port || '?')}`
  const isAlone = deployment.servers.every((other) => other === server || other.place !== server.place)
  const own = published.filter((each) => isAlone || each.port === port || each.port === busPort)
  return {
    name: printable(server.name),
    role,
    port: port || 0,
    busPort: (role === 'cluster' && busPort) || 0,
    announced: printable(announced),
    published: kind === 'container' ? own.map(({ hostPort }) => hostPort).slice(0, 16) : undefined,
    networks: kind === 'container' ? [...networks.keys()].map(printable) : [],
  }
}
