import type { Bytes } from '../shared/bytes.ts'
import type { Message } from '../shared/message.ts'
import { keepLibrariesAside } from './backup/keep-aside.ts'
import type { ClusterView } from './cluster-view.ts'
import type { TribListener } from './event.ts'
import { listLibraries, loadLibrary, notIn, type Libraries } from './function-libraries.ts'
import { backupMessages } from './messages/backup.ts'
import type { OperationContext } from './operation/operation-context.ts'
import { presentPrimary } from './operation/present-primary.ts'
import type { TribNode } from './trib-node.ts'

/*
 * Function libraries that come with restored or imported keys. They go to every primary, before the keys. Like a key, a library that the
 * cluster has already stays, unless it is to be replaced. One that cannot be loaded is named, and holds up no keys.
 */

export interface CarryChoices {
  readonly replace: boolean
  readonly onEvent: TribListener
  /** Where libraries are saved before they are replaced. */
  readonly asideFolder?: string | undefined
  /** Whether this operation has loaded this code earlier. It is replaced in any case. */
  readonly isOwn?: ((name: Bytes, code: Bytes) => boolean) | undefined
  /** Called before a library is loaded that no primary has with this code. */
  readonly onLoading?: ((name: Bytes, code: Bytes) => void) | undefined
}

interface Holding {
  readonly node: TribNode
  readonly present: Libraries
}

interface LibraryPlan {
  readonly holdings: readonly Holding[]
  /** What somebody else has loaded under the wanted names, with other code. */
  readonly rivals: readonly (readonly [name: Bytes, code: Bytes])[]
  /** Why a library cannot be loaded, by its name. */
  readonly obstacles: Map<Bytes, Message>
}

/** Also those without slots, which may get some later. @throws TribRefusal, ConnectFailure */
export async function presentPrimaries(
  context: Pick<OperationContext, 'nodes' | 'onEvent' | 'signal'>,
): Promise<TribNode[]> {
  const nodeIds = await Promise.all(context.nodes.primaryIds.map((nodeId) => presentPrimary(nodeId, context)))
  return context.nodes.all([...new Set(nodeIds)])
}

/**
 * Says what `carryLibraries` would do, and changes nothing.
 * @returns the names of the libraries that would be replaced
 * @throws ConnectFailure
 */
export async function announceLibraries(wanted: Libraries, view: ClusterView, choices: CarryChoices): Promise<Bytes[]> {
  if (wanted.size === 0) return []
  const primaries = view.loaded.filter(({ myself }) => myself.role !== 'replica').map(({ node }) => node)
  const { rivals, obstacles } = await planLibraries(wanted, primaries, choices)
  const coming = [...wanted.keys()].filter((name) => !obstacles.has(name))
  const replaced = coming.filter((name) => rivals.some(([other]) => other === name))
  if (coming.length > 0)
    choices.onEvent({ kind: 'note', text: `Function libraries for all primaries: ${coming.join(', ')}` })
  if (replaced.length > 0)
    choices.onEvent({
      kind: 'warning',
      text: backupMessages.librariesReplaced(replaced.join(', ')),
    })
  warnOfObstacles(obstacles, choices.onEvent)
  return replaced
}

/**
 * Loads what the primaries lack. It may be repeated.
 * @returns the names of the libraries that all primaries have now; it has warned of the others
 * @throws ConnectFailure
 */
export async function carryLibraries(
  wanted: Libraries,
  primaries: readonly TribNode[],
  choices: CarryChoices,
): Promise<Bytes[]> {
  if (wanted.size === 0) return []
  const { holdings, rivals, obstacles } = await planLibraries(wanted, primaries, choices)
  saveRivals(
    rivals.filter(([name]) => !obstacles.has(name)),
    choices,
  )
  for (const [name, code] of wanted) {
    const lacking = obstacles.has(name) ? [] : holdings.filter(({ present }) => present.get(name) !== code)
    if (lacking.length === 0) continue
    if (lacking.length === holdings.length) choices.onLoading?.(name, code)
    choices.onEvent({ kind: 'step', text: `Loading function library ${name}` })
    for (const { node, present } of lacking) {
      const refusal = await loadLibrary(node, code, present.has(name) ? ['REPLACE'] : [])
      if (refusal !== undefined) obstacles.set(name, backupMessages.libraryRefused(node.name, refusal))
    }
  }
  warnOfObstacles(obstacles, choices.onEvent)
  return [...wanted.keys()].filter((name) => !obstacles.has(name))
}

async function planLibraries(
  wanted: Libraries,
  primaries: readonly TribNode[],
  { replace, isOwn }: CarryChoices,
): Promise<LibraryPlan> {
  const holdings: Holding[] = []
  const rivals: [Bytes, Bytes][] = []
  const obstacles = new Map<Bytes, Message>()
  for (const node of primaries) {
    const present = await listLibraries(node)
    if ('refusal' in present) {
      for (const name of wanted.keys())
        obstacles.set(name, backupMessages.librariesNotListed(node.name, present.refusal))
      continue
    }
    holdings.push({ node, present })
    for (const name of notIn(wanted, present)) {
      const code = present.get(name)
      if (code === undefined || isOwn?.(name, code) === true) continue
      rivals.push([name, code])
      if (!replace) obstacles.set(name, backupMessages.libraryNameTaken(node.name))
    }
  }
  return { holdings, rivals, obstacles }
}

function saveRivals(rivals: LibraryPlan['rivals'], { asideFolder, onEvent }: CarryChoices): void {
  if (rivals.length === 0 || asideFolder === undefined) return
  keepLibrariesAside(rivals, asideFolder)
  onEvent({ kind: 'warning', text: backupMessages.replacedLibrariesSaved(asideFolder) })
}

function warnOfObstacles(obstacles: LibraryPlan['obstacles'], onEvent: TribListener): void {
  for (const [name, why] of obstacles) onEvent({ kind: 'warning', text: backupMessages.libraryLeftOut(name, why) })
}
