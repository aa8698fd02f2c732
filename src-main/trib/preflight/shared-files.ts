import type { LoadedNode } from '../cluster-view.ts'
import { infoOf } from '../import/live/info-of.ts'
import { settingOf } from '../node-settings.ts'

/**
 * The members at one IP that have the same RDB file as this one. Two with the same nodes.conf, which is locked, are in separate containers.
 * @throws ConnectFailure
 */
export async function sharingFileWith(member: LoadedNode, members: readonly LoadedNode[]): Promise<LoadedNode[]> {
  const ipOf = ({ myself }: LoadedNode): string => myself.ip ?? myself.address.host
  const neighbors = members.filter((other) => other !== member && ipOf(other) === ipOf(member))
  if (neighbors.length === 0) return []
  const [own, theirs] = await Promise.all([filesOf(member), Promise.all(neighbors.map(filesOf))])
  return neighbors.filter((_, i) => own.snapshot === theirs[i]!.snapshot && own.nodesFile !== theirs[i]!.nodesFile)
}

async function filesOf({ node }: LoadedNode): Promise<{ snapshot: string; nodesFile: string | undefined }> {
  const [dir, name, nodesFile] = await Promise.all(
    ['dir', 'dbfilename', 'cluster-config-file'].map((setting) => settingOf(node, setting)),
  )
  // Redis 6.2 does not name its nodes.conf, but equal pids tell the same.
  return {
    snapshot: dir?.startsWith('/') ? `${dir}/${name}` : node.name,
    nodesFile: nodesFile ?? (await infoOf(node, 'server')).get('process_id'),
  }
}
