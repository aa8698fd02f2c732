import { librariesIfListed, notIn } from '../../function-libraries.ts'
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
): Promise<string | undefined> {
  const [own, there] = await Promise.all([librariesIfListed(source), librariesIfListed(target)])
  if (own === undefined || there === undefined)
    return 'This user may not list function libraries, and an atomic migration may replace some.'
  const sentCount = migration === 'atomic' ? notIn(own, there).length : own.size
  return sentCount === 0 ? undefined : replacedLibrariesText(source, target)
}

export function replacedLibrariesText(source: TribNode, target: TribNode): string {
  return `An atomic migration loads the function libraries of ${source.name} at ${target.name}, in place of any code that is deployed there meanwhile.`
}
