import { posix } from 'node:path'
import type { Deployment } from '../deployment.ts'
import { Findings } from '../findings.ts'
import { shownPath } from '../opened-files.ts'
import { at, type Fields, listOf, textOf } from './compose-values.ts'
import { documentsOf, KUBECTL_TAGS } from './yaml-file.ts'

/** The paths of the files that a kustomization names as patches. */
export function namedPatches({ opened }: Deployment): Set<string> {
  const kustomizations = [...opened.files].filter(([path]) => /\/kustomization\.ya?ml$/i.test(path))
  return new Set(
    kustomizations.flatMap(([path, { text }]) => {
      const [fields] = documentsOf({ path, text }, new Findings(), KUBECTL_TAGS) ?? []
      const patches = ['patches', 'patchesStrategicMerge'].flatMap((key) => listOf(at(fields, key)))
      return patches.map((patch) => shownPath(posix.join(posix.dirname(path), textOf(at(patch, 'path') ?? patch))))
    }),
  )
}

/** The kustomization may be a template, or lie elsewhere. A workload with neither selector nor image can only be meant as a part of another. */
export function looksLikePatch(object: Fields): boolean {
  // A whole workload with a wrong indentation has them in another place.
  return (
    /^(StatefulSet|Deployment|DaemonSet|ReplicaSet)$/.test(textOf(object['kind'])) &&
    !/"(image|selector)":/.test(JSON.stringify(object))
  )
}
