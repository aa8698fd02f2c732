import { posix } from 'node:path'
import { isStandIn, type Server } from '../deployment.ts'
import { FileTree, type Store } from '../file-tree.ts'
import { Machine, type MachineSetup } from '../machine.ts'
import { globPattern } from '../shell/patterns.ts'
import { unknown } from '../unknown.ts'

/** When Docker or Kubernetes starts a container again after it has ended. */
export type RestartPolicy = 'always' | 'on-failure' | 'never'

/**
 * Reads a container's command again with the files that its first start leaves, for scripts take other ways then, or repeat their changes.
 * @param imageFiles as they were before the first start
 */
export function checkSecondStart(first: Machine, words: readonly string[], imageFiles: Store): void {
  const { setup, servers } = first
  reportRemoved(first, first.files)
  if (servers.length === 0) return
  const files = withState(first, imageFiles)
  if (
    first.files.writeCount + first.files.removed.length > 0 ||
    [...first.files.missed].some((path) => files.has(path) === true)
  )
    startAgain(first, words, files)
  // Docker restarts a container with the files that it had.
  if (setup.place.kind !== 'pod' && (first.files.hasWrittenOutsideMounts || first.files.removed.length > 0))
    startAgain(first, words, withState(first, first.files.own))
}

/** The volumes as the first start leaves them, with the files that its servers write there. */
function withState(first: Machine, own: Store): FileTree {
  const files = new FileTree(own.copy(), first.files.copiedMounts())
  for (const path of keptPaths(first))
    if (files.locate(path).mount !== undefined && files.has(path) !== true) files.write(path, `${unknown('state')}\n`)
  files.written.clear()
  return files
}

function startAgain(first: Machine, words: readonly string[], files: FileTree): void {
  const { setup, servers, findings } = first
  const second = restarted(first, { files })
  second.follow(words)
  if (second.servers.length === 0 && second.findings.size === 0) return findings.add('fails-second-start', [setup.name])
  // A script may write the configuration only while there is none.
  for (const [at, server] of servers.entries()) {
    server.keepsRole = second.servers[at]?.keepsRole ?? server.keepsRole
    server.rereadsRewrite ||= second.servers[at]?.rereadsRewrite === true
  }
  const countBefore = findings.size
  findings.addAll(second.findings)
  reportRemoved(first, files)
  const overwritten = servers
    .flatMap(({ dataFile }) => dataFile?.seenPath ?? [])
    .find((kept) => [...files.written].some((path) => path.startsWith(kept)))
  const changed = overwritten ?? servers.flatMap((server, at) => changedSettings(server, second.servers[at]))[0]
  // What is not known of the second start has been said by its own findings.
  if (changed !== undefined && (findings.size === countBefore || second.findings.has('refused-setting')))
    findings.add('second-start-differs', [setup.name], changed)
}

function changedSettings(first: Server, second: Server | undefined): string[] {
  if (second === undefined) return ['command']
  const names = [...first.directives.keys(), ...second.directives.keys()].filter(
    (name) => first.directives.get(name)?.join() !== second.directives.get(name)?.join(),
  )
  // Sentinel refuses a second `monitor` line for a primary, and takes its other lines twice.
  const linesOf = ({ sentinelLines }: Server): string =>
    [...new Set(sentinelLines.map((words, at) => (words[0] === 'monitor' ? [at, ...words] : words).join(' ')))].join(
      '\n',
    )
  return linesOf(first) === linesOf(second) ? names : [...names, 'sentinel']
}

function reportRemoved(first: Machine, { removed }: FileTree): void {
  const path = keptPaths(first).find((kept) =>
    removed.some((pattern) => isOrHolds(pattern, kept) || isOrHolds(pattern, `${kept}.manifest`)),
  )
  if (path !== undefined) first.findings.add('removes-data', [first.setup.name], path)
}

/** A new container has a new address and often a new host name, and doesn't find files that were named after the old ones. */
export function checkReplacement(
  first: Machine,
  words: readonly string[],
  imageFiles: Store,
  keepsHostname: boolean,
): void {
  const { name, hostname, place } = first.setup
  const kept = keptPaths(first).filter((path) => first.files.locate(path).mount?.isPersistent === true)
  let lost = kept.find((path) => isStandIn(place.ip) && path.includes(place.ip))
  if (lost === undefined && !keepsHostname && kept.some((path) => path.includes(hostname))) {
    const second = restarted(first, { files: withState(first, imageFiles), hostname: `new-${hostname}` })
    second.follow(words)
    lost = kept.find((path) => !keptPaths(second).includes(path))
  }
  if (lost !== undefined) first.findings.add('named-after-container', [name], lost)
}

/** A create command refuses nodes that already form a cluster, as they do at every start but the first. @param imageFiles as they were before that */
export function checkSecondCreate(
  first: Machine,
  words: readonly string[],
  imageFiles: Store,
  restartPolicy: RestartPolicy,
): void {
  const { setup, servers, findings } = first
  // Kubernetes restarts a container with the image's files, and Docker with those that it had.
  const isPod = setup.place.kind === 'pod'
  const states = servers.map(({ stateFile }) => stateFile).filter((file) => file !== undefined)
  const forgets = states.some(
    ({ store, seenPath }) =>
      (isPod && store === first.files.own) || first.files.removed.some((pattern) => isOrHolds(pattern, seenPath)),
  )
  if (!first.creates || forgets || first.changesServer || findings.has('container-ends')) return
  const files = new FileTree((isPod ? imageFiles : first.files.own).copy(), first.files.copiedMounts())
  for (const path of keptPaths(first)) files.write(path, `${unknown('state')}\n`)
  const second = restarted(first, { files, isClusterFormed: true })
  const status = second.follow(words)
  if (!second.creates) return
  if (
    second.isHeld
      ? second.stopCount > first.stopCount
      : servers.length === 0 && (restartPolicy === 'always' || (restartPolicy === 'on-failure' && status === false))
  )
    findings.add('create-repeats', [setup.name])
  else if (!second.isHeld && servers.length > 0) findings.add('create-ends-container', [setup.name])
}

function keptPaths({ servers }: Machine): string[] {
  return servers
    .flatMap(({ stateFile, dataFile, isSentinel }) => (isSentinel ? [] : [stateFile, dataFile]))
    .filter((file) => file !== undefined)
    .map(({ seenPath }) => seenPath)
}

function restarted({ setup }: Machine, changes: Partial<MachineSetup>): Machine {
  const deployment = setup.deployment.scratch()
  deployment.places.push(...setup.deployment.places)
  return new Machine({ ...setup, ...changes, deployment, place: { ...setup.place } })
}

function isOrHolds(pattern: string, path: string): boolean {
  return globPattern(pattern, { any: '[^/]*' }).test(path) || (path !== '/' && isOrHolds(pattern, posix.dirname(path)))
}
