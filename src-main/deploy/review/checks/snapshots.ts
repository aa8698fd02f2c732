import { asciiLower } from '../../../shared/ascii.ts'
import { MIN_MEMORY_PER_MAXMEMORY } from '../../formats/kubernetes/sizes.ts'
import { bytesOf, type Deployment, type Server, valueOf } from '../deployment.ts'
import { isOlder, refusesSnapshot, versionText } from '../settings/versions.ts'
import { isUnknown } from '../unknown.ts'

/** Whether a replica can load its primary's snapshot. */
export function checkSnapshot(deployment: Deployment, replica: Server, primary: Server): void {
  const [own, other] = [replica.version, primary.version]
  const isRelaxed = asciiLower(valueOf(replica, 'rdb-version-check') ?? 'strict') !== 'strict'
  if (own !== undefined && other !== undefined && !isRelaxed && refusesSnapshot(own, other))
    deployment.findings.add('foreign-snapshot', [replica.name], `${versionText(other)} → ${versionText(own)}`)
  else checkVersions(deployment, replica, [primary])
}

/** @param others those of which it may become a replica */
export function checkVersions({ findings }: Deployment, { name, version }: Server, others: readonly Server[]): void {
  if (others.some((other) => isOlder(version, other.version))) findings.add('older-replica', [name])
  if (version !== undefined && others.some((other) => (other.version ?? version).server !== version.server))
    findings.add('mixed-servers', [name])
}

/** A replica holds what its primary does, whatever its own maxmemory. */
export function checkReplicaMemory(
  { findings }: Deployment,
  { name, memoryLimitBytes = NaN }: Server,
  primary: Server,
): void {
  if (!primary.isWhole || isUnknown(valueOf(primary, 'maxmemory') ?? '')) return
  const neededBytes = bytesOf(primary, 'maxmemory') * MIN_MEMORY_PER_MAXMEMORY || primary.memoryLimitBytes || Infinity
  if (neededBytes > memoryLimitBytes)
    findings.add('replica-memory', [name], `${Math.round(memoryLimitBytes / 2 ** 20)} MiB`)
}
