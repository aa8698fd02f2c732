import { HOST } from './host.ts'
import type { NodeRole } from './modes/mode.ts'
import { isSentinelFolder, primaryIn, setPrimaryIn, setWatchedIn, watchedIn } from './node-files.ts'

/**
 * Makes the files of a stopped group with sentinels agree on one primary. A primary that was dead when it was replaced still takes itself for
 * the primary, and sentinels that were stopped in the middle of a failover still watch the old one. Started so, they would need ten seconds to
 * agree, and might choose the server with the older data.
 *
 * @param roles as the sandbox saw them last, in the order of the ports
 */
export function settleRoles(
  ports: readonly number[],
  roles: readonly NodeRole[],
  folderOf: (port: number) => string,
  name: string,
): void {
  const primaryPort = latestPrimary(ports, roles, folderOf, name)
  if (primaryPort === undefined || primaryIn(folderOf(primaryPort)) !== undefined) return
  const primary = { host: HOST, port: primaryPort }
  for (const port of ports) {
    const folder = folderOf(port)
    if (!isSentinelFolder(folder)) {
      if (port !== primaryPort && primaryIn(folder)?.port !== primaryPort) setPrimaryIn(folder, primary)
    } else if ((watchedIn(folder, name)?.primary.port ?? primaryPort) !== primaryPort)
      setWatchedIn(folder, name, primary)
  }
}

/** The primary of the last failover that ended. If another one was running, it had already promoted whom the sandbox saw as the primary. */
function latestPrimary(
  ports: readonly number[],
  roles: readonly NodeRole[],
  folderOf: (port: number) => string,
  name: string,
): number | undefined {
  const watched = ports.flatMap((port) => watchedIn(folderOf(port), name) ?? []).sort((a, b) => b.epoch - a.epoch)
  const [latest] = watched
  if (latest === undefined) return undefined
  const isUnfinished = watched.some(({ votedEpoch }) => votedEpoch > latest.epoch)
  const port = isUnfinished ? ports.find((_, index) => roles[index] === 'primary') : latest.primary.port
  return port !== undefined && ports.includes(port) ? port : undefined
}
