import { posix } from 'node:path'
import { type Deployment, isClustered, type Server, type StoredPath } from '../deployment.ts'
import type { Safety } from '../precautions.ts'
import { isUnknown } from '../unknown.ts'

/** Whether advice can be followed on servers that hold keys. It rests on the findings of all other checks. */
export function safetyOf({ servers, findings }: Deployment): Safety {
  const holders = servers.filter(({ isSentinel }) => !isSentinel)
  const isSound = holders.length > 0 && !findings.has('roles-not-kept', 'removes-data', 'named-after-container', 'same-data-file', 'same-nodes-file', 'same-volume-folder', 'state-not-kept', 'second-start-differs')
  return {
    isRestartSafe: isSound && holders.every((server) => isKept(server, server.dataFile)),
    isAppendOnlySafe: isSound && holders.every((server) => isKept(server, server.snapshotFile)) && haveOwnFolders(holders.map(({ snapshotFile }) => snapshotFile!)),
    hasFailover: servers.some((server) => server.isSentinel || isClustered(server)),
  }
}

function isKept({ isInContainer }: Server, file: StoredPath | undefined): boolean {
  return file !== undefined && !isUnknown(file.path) && (file.isPersistent || !isInContainer)
}

function haveOwnFolders(files: readonly StoredPath[]): boolean {
  return [...Map.groupBy(files, ({ store }) => store).values()].every((same) => new Set(same.map(({ path }) => posix.dirname(path))).size === same.length)
}
