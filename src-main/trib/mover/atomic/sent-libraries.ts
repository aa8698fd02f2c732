import type { Message } from '../../../shared/message.ts'
import { librariesIfListed, notIn } from '../../function-libraries.ts'
import { moveMessages } from '../../messages/move.ts'
import type { TribNode } from '../../trib-node.ts'
import type { MoveSettings } from '../move-settings.ts'

/**
 * An atomic migration of Redis loads the source's function libraries at the target. That replaces code which is deployed there meanwhile,
 * and brings back deleted libraries, so equal libraries at its start prove nothing. A user who asks for it has been warned.
 * @returns why slots must not move as a whole
 * @throws ConnectFailure
 */
export async function librariesObstacle(
  source: TribNode,
  target: TribNode,
  { migration }: Pick<MoveSettings, 'migration'>,
): Promise<Message | undefined> {
  const [own, there] = await Promise.all([librariesIfListed(source), librariesIfListed(target)])
  if (own === undefined || there === undefined) return moveMessages.librariesMayBeReplaced
  const sentCount = migration === 'atomic' ? notIn(own, there).length : own.size
  return sentCount === 0 ? undefined : replacedLibrariesText(source, target)
}

export function replacedLibrariesText(source: TribNode, target: TribNode): Message {
  return moveMessages.loadsLibraries(source.name, target.name)
}
