import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isMixed, type Versions, versionsName } from '../support/kind-data.ts'
import { asComplaint, type Complaint, Refused } from './complaint.ts'
import { KeptKeys } from './kept-keys.ts'
import { KindCluster } from './kind-cluster.ts'
import type { Operation } from './operation.ts'
import { create } from './operations/membership.ts'
import { brokenParts } from './whole-cluster.ts'

const MIN_PRIMARIES = 3

/** What came of one operation on one kind of server, or two. */
export interface Outcome {
  readonly versions: Versions
  readonly operation: string
  /** How long `slotscope trib` took for it. */
  readonly seconds: number
  /** What trib said where it refused, and nothing had changed. */
  readonly refusal: string | undefined
  /** None where all is well. */
  readonly complaints: readonly Complaint[]
}

/** Where the complaints and the logs of the servers are kept after a failure. */
export function logFolder({ versions, operation }: Outcome): string {
  return join('.cache/servers-table', `${versionsName(versions)} ${operation}`.replaceAll(' ', '-'))
}

export function verdictOf({ complaints, refusal }: Outcome): 'works' | 'refused' | 'failed' {
  if (complaints.length > 0) return 'failed'
  return refusal === undefined ? 'works' : 'refused'
}

/** One operation after the other on the same cluster, as long as all went well and enough is left of it: each fails for reasons of its own. */
export async function tryVersions(versions: Versions, operations: readonly Operation[]): Promise<Outcome[]> {
  const outcomes: Outcome[] = []
  let cluster = new KindCluster(versions)
  for (const operation of operations) {
    const outcome = await tryOperation(cluster, operation)
    outcomes.push(outcome)
    process.stderr.write(
      `${versionsName(versions)}, ${operation.name}: ${[verdictOf(outcome), ...outcome.complaints.map(({ brief }) => brief)].join('; ')}\n`,
    )
    const isWell = outcome.complaints.length === 0
    if (isWell && (await isFit(cluster))) continue
    if (!isWell) keepFailure(cluster, outcome)
    await cluster.stop()
    cluster = new KindCluster(versions)
  }
  await cluster.stop()
  return outcomes
}

function keepFailure(cluster: KindCluster, outcome: Outcome): void {
  cluster.keepLogs(logFolder(outcome))
  writeFileSync(
    join(logFolder(outcome), 'complaints.txt'),
    `${outcome.complaints.map(({ detail }) => detail).join('\n')}\n`,
  )
}

/** Three primaries with slots can replace one that is killed: two of them vote. Of two kinds, each operation begins with the same layout. */
async function isFit(cluster: KindCluster): Promise<boolean> {
  return (
    !isMixed(cluster.versions) &&
    (await cluster.primaries()).filter(({ slotCount, replicas }) => slotCount > 0 && replicas.length > 0).length >=
      MIN_PRIMARIES
  )
}

async function tryOperation(cluster: KindCluster, operation: Operation): Promise<Outcome> {
  const complaints: Complaint[] = []
  let refusal: string | undefined
  const attempt = async (work: () => Promise<readonly Complaint[] | void>): Promise<void> => {
    try {
      complaints.push(...((await work()) ?? []))
    } catch (error) {
      complaints.push(asComplaint(error))
    }
  }
  const keys = new KeptKeys(cluster)
  if (operation !== create) await attempt(() => prepare(cluster, keys))
  cluster.workedMs = 0
  if (complaints.length === 0) {
    await attempt(() =>
      operation.run(cluster, keys).catch((error: unknown) => {
        if (!(error instanceof Refused) || operation === create) throw error
        refusal = error.message
      }),
    )
    await attempt(() => brokenParts(cluster))
    await attempt(() => keys.complaints())
  }
  return {
    versions: cluster.versions,
    operation: operation.name,
    seconds: cluster.workedMs / 1000,
    refusal,
    complaints,
  }
}

async function prepare(cluster: KindCluster, keys: KeptKeys): Promise<void> {
  if (!cluster.isCreated) await cluster.create()
  await keys.refill()
}
