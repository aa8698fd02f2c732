import { type Deployment, listeningPorts, type Place } from '../deployment.ts'
import { FileTree, type Mount } from '../file-tree.ts'
import type { Findings } from '../findings.ts'
import { type Image, isServerImage, soundsLikeServer } from '../images.ts'
import { Machine } from '../machine.ts'
import { serverPrograms } from '../programs/programs.ts'
import { isUnknown } from '../unknown.ts'

/** A container as a compose file, `docker run` or a pod describes it. */
export interface Container {
  readonly name: string
  readonly image: Image
  readonly place: Place
  readonly hostname: string
  /** The entrypoint and its arguments. */
  readonly words: readonly string[]
  readonly environment: ReadonlyMap<string, string>
  readonly hasOtherVariables: boolean
  readonly folder: string | undefined
  readonly mounts: readonly Mount[]
  readonly isInteractive: boolean
  /** Commands that ask whether it is well. */
  readonly probes: readonly (readonly string[])[]
  /** What was found in its description and its Dockerfile. It counts if the container is about Redis. */
  readonly findings: Findings
  /** Whether more than its name says that it runs a server or makes a cluster. */
  readonly isSuspect: boolean
}

const USUAL_PORTS = [6379, 26379]
const WELL_KNOWN = /(^|\/)(nginx|httpd|haproxy|traefik|postgres|mysql|mariadb|mongo|rabbitmq|memcached|grafana|prometheus|node|python|php|ruby|golang|openjdk)(:|$)|insight|exporter|commander/

/** Words in a script or Dockerfile that show that it starts a server or makes a cluster. */
export const STARTS_SERVER = /(redis|valkey|redis-stack)-(server|sentinel)(?![-\w.])|docker[ \t]+run(?:.*\\\r?\n)*.*(redis|valkey)/
export const MAKES_CLUSTER = /--cluster[ \t\\\r\n]+create|trib(\.rb)?[ \t\\\r\n]+create|cluster[ \t]+addslots/i

/** Follows what a container would run. Each ends up as reviewed, as not judged, or among the others. */
export function followContainer(deployment: Deployment, container: Container): Machine {
  const { name, image, place, words } = container
  const machine = machineOf(deployment, container)
  const hadOthers = place.hasOthers
  if (words.length > 0) machine.follow(words)
  const isUnseen = image.family === 'other' && words.length === 0
  if (!machine.isInvolved && !seemsServer(container, isUnseen) && !isServerImage(image)) {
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
  if (machine.servers.length > 0 && !machine.isHeld && machine.servers.every(({ isWhole }) => isWhole)) machine.findings.add('container-ends', [name])
  checkProbes(deployment, container, machine)
  machine.findings.addAll(container.findings)
  machine.report()
  return machine
}

/** @param isUnseen whether nothing is known of what it runs */
function seemsServer({ name, image, place, isSuspect }: Container, isUnseen: boolean): boolean {
  if (isSuspect || soundsLikeServer(image.name.replace(/^.*\/(?=.*\/)/, ''))) return true
  if (!isUnseen || WELL_KNOWN.test(image.name) || image.name.includes('proxy')) return false
  return isUnknown(image.name) || soundsLikeServer(name.replace(/^.*\//, '')) || place.published.some(({ port }) => USUAL_PORTS.includes(port))
}

function machineOf(deployment: Deployment, container: Container): Machine {
  const { image, mounts, environment, folder } = container
  return new Machine({ ...container, deployment, files: new FileTree(image.files, mounts), environment: new Map([...image.environment, ...environment]), folder: folder ?? image.folder, programs: serverPrograms })
}

function checkProbes(deployment: Deployment, container: Container, { servers, findings }: Machine): void {
  const listening = servers.flatMap(listeningPorts)
  if (servers.length === 0 || listening.some(Number.isNaN) || container.place.hasOthers || container.place.kind === 'host') return
  const prober = machineOf(deployment.scratch(), { ...container, place: { ...container.place } })
  for (const probe of container.probes) prober.follow(probe)
  for (const port of prober.askedPorts) if (!listening.includes(port) && !Number.isNaN(port)) findings.add('probe-port', [container.name], port)
}
