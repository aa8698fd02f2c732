import { keepLibrariesAside } from './backup/keep-aside.ts'
import { librariesIfListed, notIn } from './function-libraries.ts'
import type { OperationContext } from './operation/operation-context.ts'
import { shellLine } from './shell-line.ts'
import { keyText } from './transcript/key-text.ts'
import type { TribNode } from './trib-node.ts'

/**
 * Call it before a primary becomes a replica or is shut down. It saves the function libraries that none of `heirs` has.
 * @throws ConnectFailure
 */
export async function saveOnlyLibraries(node: TribNode, heirs: () => Promise<readonly TribNode[]>, { asideFolder, onEvent }: Pick<OperationContext, 'asideFolder' | 'onEvent'>): Promise<void> {
  const own = await librariesIfListed(node)
  if (own === undefined || own.size === 0 || asideFolder === undefined) return
  const others = await Promise.all((await heirs()).map(librariesIfListed))
  const names = [...own.keys()].filter((name) => others.every((there) => there === undefined || notIn(own, there).includes(name)))
  if (names.length === 0) return
  const folder = `${asideFolder}-libraries`
  keepLibrariesAside(names.map((name) => [name, own.get(name)!]), folder)
  onEvent({ kind: 'warning', text: `${node.name} loses its function libraries ${names.map(keyText).join(', ')}, so they are saved. To load them in the cluster: ${shellLine(['restore', 'HOST:PORT', folder])}` })
}
