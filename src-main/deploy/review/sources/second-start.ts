import { posix } from 'node:path'
import { FileTree, type Store } from '../file-tree.ts'
import { Machine, type MachineSetup } from '../machine.ts'
import { globPattern } from '../shell/patterns.ts'
import { unknown } from '../unknown.ts'

/** When Docker or Kubernetes starts a container again after it has ended. */
export type RestartPolicy = 'always' | 'on-failure' | 'never'

/**
 * Reads a container's command again with the files that its first start leaves in its volumes, for scripts take other ways then.
 * @param imageFiles as they were before the first start
 */
export function checkSecondStart(first: Machine, words: readonly string[], imageFiles: Store): void {
  const { setup, servers, findings } = first
  const kept = keptPaths(first)
  const removed = kept.find((path) => first.files.removed.some((pattern) => isOrHolds(pattern, path)))
  if (removed !== undefined) findings.add('removes-data', [setup.name], removed)
  if (servers.length === 0 || first.files.missed.size === 0) return
  const files = new FileTree(imageFiles, first.files.copiedMounts())
  for (const path of kept) if (files.locate(path).mount !== undefined && files.has(path) !== true) files.write(path, `${unknown('state')}\n`)
  if (![...first.files.missed].some((path) => files.has(path) === true)) return
  const second = restarted(first, { files })
  second.follow(words)
  if (second.servers.length === 0 && second.findings.size === 0) findings.add('fails-second-start', [setup.name])
  else findings.addAll(second.findings)
  for (const path of kept) if (files.removed.some((pattern) => isOrHolds(pattern, path))) findings.add('removes-data', [setup.name], path)
}

/** A create command refuses nodes that already form a cluster, as they do at every start but the first. @param imageFiles as they were before that */
export function checkSecondCreate(first: Machine, words: readonly string[], imageFiles: Store, restartPolicy: RestartPolicy): void {
  const { setup, servers, findings } = first
  // Kubernetes restarts a container with the image's files, and Docker with those that it had.
  const isPod = setup.place.kind === 'pod'
  const states = servers.map(({ stateFile }) => stateFile).filter((file) => file !== undefined)
  const forgets = states.some(({ store, seenPath }) => (isPod && store === first.files.own) || first.files.removed.some((pattern) => isOrHolds(pattern, seenPath)))
  if (!first.creates || forgets || first.changesServer || findings.has('container-ends')) return
  const files = new FileTree((isPod ? imageFiles : first.files.own).copy(), first.files.copiedMounts())
  for (const path of keptPaths(first)) files.write(path, `${unknown('state')}\n`)
  const second = restarted(first, { files, isClusterFormed: true })
  const status = second.follow(words)
  if (!second.creates) return
  if (second.isHeld ? second.stopCount > first.stopCount : servers.length === 0 && (restartPolicy === 'always' || (restartPolicy === 'on-failure' && status === false))) findings.add('create-repeats', [setup.name])
  else if (!second.isHeld && servers.length > 0) findings.add('create-ends-container', [setup.name])
}

function keptPaths({ servers }: Machine): string[] {
  return servers.flatMap(({ stateFile, dataFile, isSentinel }) => (isSentinel ? [] : [stateFile, dataFile])).filter((file) => file !== undefined).map(({ seenPath }) => seenPath)
}

function restarted({ setup }: Machine, changes: Pick<MachineSetup, 'files' | 'isClusterFormed'>): Machine {
  const deployment = setup.deployment.scratch()
  deployment.places.push(...setup.deployment.places)
  return new Machine({ ...setup, ...changes, deployment, place: { ...setup.place } })
}

function isOrHolds(pattern: string, path: string): boolean {
  return globPattern(pattern, { any: '[^/]*' }).test(path) || (path !== '/' && isOrHolds(pattern, posix.dirname(path)))
}
