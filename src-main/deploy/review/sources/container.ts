import { MIN_MEMORY_PER_MAXMEMORY } from '../../formats/kubernetes/sizes.ts'
import { bytesOf, type Deployment, isOn, type Place, valueOf } from '../deployment.ts'
import { FileTree, isWithin, type Mount } from '../file-tree.ts'
import type { Findings } from '../findings.ts'
import { type Image, isServerImage, soundsLikeServer } from '../images.ts'
import { Machine } from '../machine.ts'
import { serverPrograms } from '../programs/programs.ts'
import { isUnknown } from '../unknown.ts'
import { checkProbe, type Probe } from './probes.ts'
import { checkReplacement, checkSecondCreate, checkSecondStart, type RestartPolicy } from './second-start.ts'

/** A container as a compose file, `docker run` or a pod describes it. */
export interface Container {
  readonly name: string
  readonly image: Image
  readonly place: Place
  readonly hostname: string
  /** Whether the container or pod that replaces it has the same host name. */
  readonly keepsHostname: boolean
  /** The entrypoint and its arguments. */
  readonly words: readonly string[]
  readonly environment: ReadonlyMap<string, string>
  readonly hasOtherVariables: boolean
  readonly folder: string | undefined
  readonly mounts: readonly Mount[]
  /** Whether the user may give it mounts that no file names. */
  readonly hasOtherMounts?: boolean | undefined
  readonly isInteractive: boolean
  /** Whether Docker's init starts the command, which gives a script without `#!` to a shell. */
  readonly hasInit: boolean
  readonly restartPolicy: RestartPolicy
  readonly probes: readonly Probe[]
  /** NaN without a limit. */
  readonly memoryLimitBytes: number
  /** The field that makes its own files read-only, if one does. */
  readonly readOnlyField: string | undefined
  /** What was found in its description and its Dockerfile. It counts if the container is about Redis. */
  readonly findings: Findings
  /** Whether more than its name says that it runs a server or makes a cluster. */
  readonly isSuspect: boolean
}

/** Docker's own minimum, and about what an empty server takes. */
const MIN_MEMORY_BYTES = 6 * 2 ** 20
const USUAL_PORTS = [6379, 26379]
export const WELL_KNOWN =
  /(^|\/)(nginx|httpd|haproxy|traefik|postgres|mysql|mariadb|mongo|rabbitmq|memcached|grafana|prometheus|node|python|php|ruby|golang|openjdk)(:|$)|insight|exporter|commander/

/** Words in a script or Dockerfile that show that it starts a server or makes a cluster. */
export const STARTS_SERVER =
  /(redis|valkey|redis-stack)-(server|sentinel)(?![-\w.])|docker[ \t]+run(?:.*\\\r?\n)*.*(redis|valkey)/
export const MAKES_CLUSTER = /--cluster[ \t\\\r\n]+create|trib(\.rb)?[ \t\\\r\n]+create|cluster[ \t]+addslots/i

/** Follows what a container would run. Each ends up as reviewed, as not judged, or among the others. */
export function followContainer(deployment: Deployment, container: Container): Machine {
  const { name, image, place, words } = container
  const machine = machineOf(deployment, container)
  const hadOthers = place.hasOthers
  const imageFiles = image.files.copy()
  if (!container.hasInit && words.length > 0 && machine.needsShell(words[0]!))
    machine.findings.add('no-interpreter', [name], words[0])
  // Either the script fails here, or a condition was misread and the rest of it is unread.
  if (words.length > 0 && machine.follow(words) === false && !machine.isBlocked)
    machine.findings.add('script-fails', [name])
  if (!deployment.isExport)
    for (const path of machine.files.refused) machine.findings.add('mount-refuses', [name], path)
  const isUnseen = image.family === 'other' && words.length === 0
  if (!machine.isInvolved && !machine.changesServer && !seemsServer(container, isUnseen) && !isServerImage(image)) {
    place.hasOthers = place.kind !== 'host' || hadOthers
    deployment.others.add(name)
    if (isUnseen && !WELL_KNOWN.test(image.name)) deployment.unseenImages.set(name, image.name)
    return machine
  }
  if (isUnseen && !container.findings.has('missing-file')) machine.findings.add('unknown-image', [name], image.name)
  if (!machine.isInvolved) place.hasOthers ||= machine.findings.all.length > 0
  if (!machine.isInvolved && machine.findings.all.length === 0) {
    if (!container.isSuspect) deployment.others.add(name)
    else if (container.findings.all.length === 0) machine.findings.add('no-server-found', [name])
  }
  if (machine.servers.length > 0) checkServers(deployment, container, machine)
  if (!deployment.isExport) {
    checkSecondCreate(machine, words, imageFiles, container.restartPolicy)
    checkSecondStart(machine, words, imageFiles)
    checkReplacement(machine, words, imageFiles, container.keepsHostname)
  }
  // Of a container that only asks the servers, such as a benchmark, it doesn't matter whether they answer.
  if (deployment.others.has(name)) machine.pings.length = 0
  machine.findings.addAll(container.findings)
  machine.report()
  return machine
}

/** @param isUnseen whether nothing is known of what it runs */
function seemsServer({ name, image, place, isSuspect }: Container, isUnseen: boolean): boolean {
  if (isSuspect || soundsLikeServer(image.name.replace(/^.*\/(?=.*\/)/, ''))) return true
  if (WELL_KNOWN.test(image.name) || image.name.includes('proxy')) return false
  return (
    place.published.some(({ port }) => USUAL_PORTS.includes(port)) ||
    (isUnseen && (isUnknown(image.name) || soundsLikeServer(name.replace(/^.*\//, ''))))
  )
}

function machineOf(deployment: Deployment, container: Container): Machine {
  const { image, mounts, environment, folder } = container
  return new Machine({
    ...container,
    deployment,
    files: new FileTree(image.files, mounts),
    environment: new Map([...image.environment, ...environment]),
    folder: folder ?? image.folder,
    programs: serverPrograms,
  })
}

function checkMemory({ name, memoryLimitBytes }: Container, { servers, findings }: Machine): void {
  const limit = `${Math.round(memoryLimitBytes / 2 ** 20)} MiB`
  // A replica is compared with its primary once that is known.
  for (const server of servers) server.memoryLimitBytes = memoryLimitBytes
  const isUnbounded = servers.some(
    (server) =>
      server.isWhole &&
      !server.isSentinel &&
      !server.directives.has('replicaof') &&
      bytesOf(server, 'maxmemory') === 0 &&
      !isUnknown(valueOf(server, 'maxmemory') ?? ''),
  )
  if (memoryLimitBytes < MIN_MEMORY_BYTES) findings.add('tiny-value', [name], `memory: ${memoryLimitBytes}`)
  else if (
    servers.reduce((sum, server) => sum + bytesOf(server, 'maxmemory'), 0) * MIN_MEMORY_PER_MAXMEMORY >
    memoryLimitBytes
  )
    findings.add('over-memory-limit', [name], limit)
  else if (isUnbounded && memoryLimitBytes > 0) findings.add('no-maxmemory', [name], limit)
}

/** Whether a mount shows that the keys were meant to be kept, though they are saved outside it. */
function hasVolumeElsewhere(
  { opened }: Deployment,
  { image: { family }, mounts }: Container,
  dataPath: string,
): boolean {
  const kept = mounts.filter(({ isPersistent }) => isPersistent === true)
  if (family.startsWith('bitnami'))
    return kept.some(({ store, target }) => store !== opened || /\/data$|^\/(bitnami|var\/lib)\//.test(target))
  return (
    ['official', 'stack'].includes(family) &&
    !isWithin(dataPath, '/data') &&
    kept.some(({ store, target }) => store !== opened || (family === 'stack' && target === '/data'))
  )
}

/** What keeps a server of a container from running, or from keeping its keys. */
function checkServers(deployment: Deployment, container: Container, machine: Machine): void {
  const { name, image, place } = container
  const { servers, findings, files } = machine
  if (!machine.isHeld && servers.every(({ isWhole }) => isWhole)) findings.add('container-ends', [name])
  const mayLackServer =
    image.family === 'system'
      ? image.files.unknownPlaces.length === 0
      : image.family === 'other' && !isUnknown(image.name)
  if (mayLackServer) findings.add('unread-part', [name], `image: ${image.name}`)
  const written = servers.flatMap(({ stateFile, dataFile }) => [stateFile, dataFile])
  if (
    container.readOnlyField !== undefined &&
    (files.hasWrittenOutsideMounts || written.some((file) => file?.store === files.own))
  )
    findings.add('unread-part', [name], container.readOnlyField)
  for (const server of servers) {
    const { dataFile, stateFile, snapshotFile } = server
    // Without a mount and without a setting for it, nobody has asked to keep the keys.
    const isAskedToKeep =
      (isOn(server, 'appendonly') || server.directives.has('save')) &&
      ['official', 'stack'].includes(image.family) &&
      container.hasOtherMounts !== true
    const isInContainer =
      dataFile?.store === files.own &&
      !isAskedToKeep &&
      place.kind !== 'pod' &&
      !hasVolumeElsewhere(deployment, container, dataFile.seenPath)
    const isReported = place.kind === 'pod' && stateFile?.isPersistent === false
    // Turning persistence on would not be enough here.
    if (
      dataFile === undefined &&
      snapshotFile?.isPersistent === false &&
      place.kind === 'pod' &&
      !isReported &&
      !server.directives.has('replicaof')
    )
      findings.add('keys-not-kept', [name], snapshotFile.seenPath)
    // An unknown image has a WORKDIR of its own.
    const isFolderGuessed = image.family === 'other' && container.folder === undefined && !server.directives.has('dir')
    if (dataFile?.isPersistent !== false || isInContainer || isReported || findings.has('read-only-data')) continue
    if (isFolderGuessed) findings.add('unknown-image', [name], image.name)
    else findings.add('keys-not-kept', [name], dataFile.seenPath)
  }
  checkMemory(container, machine)
  for (const { field, words } of container.probes)
    if (words.length > 0 && machine.needsShell(words[0]!)) findings.add('unread-part', [name], `${field}: #!`)
  for (const probe of container.probes)
    checkProbe(probe, machine, machineOf(deployment.scratch(), { ...container, place: { ...place } }))
}
