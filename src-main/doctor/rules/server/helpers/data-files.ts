import { machineOf } from '../../../../shared/places.ts'
import { ownLine } from '../../../cluster-members.ts'
import type { Deployment } from '../../../deployment.ts'
import type { ServerSnapshot } from '../../../snapshot.ts'
import { dataServers } from './servers.ts'

const PATH_SETTINGS = { RDB: ['dir', 'dbfilename'], AOF: ['dir', 'appenddirname', 'appendfilename'] }

/** The groups of servers on one host that have the same path for this file, whether or not they write it yet. */
export function sharingFile(deployment: Deployment, file: keyof typeof PATH_SETTINGS): ServerSnapshot[][] {
  const hostOf = (server: ServerSnapshot) =>
    machineOf(undefined, { address: server.address, id: server.address, ip: server.hostIp ?? ownLine(server)?.ip })
  const pathOf = (server: ServerSnapshot): string =>
    JSON.stringify([hostOf(server), ...PATH_SETTINGS[file].map((name) => server.config?.get(name))])
  const located = dataServers(deployment).filter(
    (server) => hostOf(server) && server.config?.get('dir')?.startsWith('/'),
  )
  return [...Map.groupBy(located, pathOf).values()].filter((group) => group.length > 1 && !areInContainers(group))
}

/** Two servers cannot have one pid, or lock one nodes.conf, unless each sees its own processes or files. */
function areInContainers(servers: readonly ServerSnapshot[]): boolean {
  const pids = servers.flatMap(({ info }) => info?.get('process_id') ?? [])
  const lockedFiles = servers.flatMap(({ view, config }) => (view && config?.get('cluster-config-file')) ?? [])
  const names = lockedFiles.length > 0 ? lockedFiles : pids
  return names.length > 1 && new Set(names).size === 1
}
