import { setTimeout as delay } from 'node:timers/promises'
import { keepLibrariesAside } from './backup/keep-aside.ts'
import { librariesIfListed, type Libraries } from './function-libraries.ts'
import { backupMessages } from './messages/backup.ts'
import type { OperationContext } from './operation/operation-context.ts'
import { shellLine } from './shell-line.ts'
import { keyText } from './transcript/key-text.ts'
import { TribNode } from './trib-node.ts'
import { unlessGone } from './verify/holders.ts'

const POLL_MS = 100

type Saving = Pick<OperationContext, 'asideFolder' | 'onEvent'>
type Heirs = () => Promise<readonly TribNode[]>

/**
 * Call it before a primary becomes a replica or is shut down. It saves the function libraries that none of `heirs` has.
 * @throws ConnectFailure
 */
export async function saveOnlyLibraries(node: TribNode, heirs: Heirs, context: Saving): Promise<void> {
  await saveSeen(node.name, [await librariesIfListed(node)], heirs, context)
}

/**
 * The same around a move of a primary's last slots. The server decides when it becomes a replica, and clients may load a library until then.
 * @throws what `move` throws
 */
export async function savingOnlyLibraries(
  source: TribNode,
  heirs: Heirs,
  context: Saving & Pick<OperationContext, 'access'>,
  move: () => Promise<void>,
): Promise<void> {
  const ended = new AbortController()
  const watching = watchLibraries(source, context, ended.signal)
  try {
    await move()
  } finally {
    ended.abort()
    await saveSeen(source.name, await watching, heirs, context)
  }
}

/** On a connection of its own, so that it never comes between a mover's commands. @returns what the node last had as a primary, and has in the end */
async function watchLibraries(
  { address }: TribNode,
  { access }: Pick<OperationContext, 'access'>,
  signal: AbortSignal,
): Promise<(Libraries | undefined)[]> {
  let node: TribNode | undefined
  let asPrimary: Libraries | undefined
  const look = async (): Promise<Libraries | undefined> => {
    if (node?.isOpen !== true) node = await TribNode.connect(address, access)
    const libraries = await librariesIfListed(node)
    const isKnownEmpty = (libraries?.size ?? 0) + (asPrimary?.size ?? 0) === 0
    if (!isKnownEmpty && (await node.view()).myself.role !== 'replica') asPrimary = libraries
    return libraries
  }
  while (!signal.aborted)
    await Promise.all([unlessGone(look), delay(POLL_MS, undefined, { signal }).catch(() => undefined)])
  const last = await unlessGone(look).finally(() => node?.close())
  return [asPrimary, last]
}

/** @param looks the latest last */
async function saveSeen(
  name: string,
  looks: readonly (Libraries | undefined)[],
  heirs: Heirs,
  { asideFolder, onEvent }: Saving,
): Promise<void> {
  const seen = looks.flatMap((libraries) => [...(libraries ?? [])])
  if (seen.length === 0 || asideFolder === undefined) return
  const others = await Promise.all((await heirs()).map((heir) => unlessGone(() => librariesIfListed(heir))))
  const only = new Map(seen.filter(([library, code]) => others.every((there) => there?.get(library) !== code)))
  if (only.size === 0) return
  const folder = `${asideFolder}-libraries`
  keepLibrariesAside([...only], folder)
  onEvent({
    kind: 'warning',
    text: backupMessages.onlyLibrariesSaved(
      name,
      [...only.keys()].map(keyText).join(', '),
      shellLine(['restore', 'HOST:PORT', folder]),
    ),
  })
}
