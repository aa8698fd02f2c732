import { posix } from 'node:path'
import { FileTree, type Store } from '../file-tree.ts'
import { Machine } from '../machine.ts'
import { globPattern } from '../shell/patterns.ts'
import { unknown } from '../unknown.ts'

/**
 * Reads a container's command again with the files that its first start leaves in its volumes, for scripts take other ways then.
 * @param imageFiles as they were before the first start
 */
export function checkSecondStart(first: Machine, words: readonly string[], imageFiles: Store): void {
  const { setup, servers, findings } = first
  const kept = servers.flatMap(({ stateFile, dataFile, isSentinel }) => (isSentinel ? [] : [stateFile, dataFile])).filter((file) => file !== undefined).map(({ seenPath }) => seenPath)
  const removed = kept.find((path) => first.files.removed.some((pattern) => isOrHolds(pattern, path)))
  if (removed !== undefined) findings.add('removes-data', [setup.name], removed)
  if (servers.length === 0 || first.files.missed.size === 0) return
  const files = new FileTree(imageFiles, first.files.copiedMounts())
  for (const path of kept) if (files.locate(path).mount !== undefined && files.has(path) !== true) files.write(path, `${unknown('state')}\n`)
  if (![...first.files.missed].some((path) => files.has(path) === true)) return
  const scratch = setup.deployment.scratch()
  scratch.places.push(...setup.deployment.places)
  const second = new Machine({ ...setup, deployment: scratch, files, place: { ...setup.place } })
  second.follow(words)
  if (second.servers.length === 0 && second.findings.size === 0) findings.add('fails-second-start', [setup.name])
  else findings.addAll(second.findings)
  for (const path of kept) if (files.removed.some((pattern) => isOrHolds(pattern, path))) findings.add('removes-data', [setup.name], path)
}

function isOrHolds(pattern: string, path: string): boolean {
  return globPattern(pattern, { any: '[^/]*' }).test(path) || (path !== '/' && isOrHolds(pattern, posix.dirname(path)))
}
