import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import { formatCount, formatDecimalBytes } from '../../shared/format.ts'
import type { Message } from '../../shared/message.ts'
import { KeyOwners } from '../backup/key-owners.ts'
import { announceLibraries } from '../carry-libraries.ts'
import { carryOut, type ChangeOutcome, type ChangeRequest } from '../change/change.ts'
import type { ClusterView } from '../cluster-view.ts'
import { librariesToCarry } from '../function-libraries.ts'
import { type ImportSide, openSide } from '../import/cluster/open-side.ts'
import { otherDatabasesOf, withPrimaries } from '../import/cluster/source-nodes.ts'
import { ClusterSurvey } from '../import/cluster/survey.ts'
import { overwriteQuestion, warnOfSettings } from '../import/describe-source.ts'
import { connectSource, logInAtSource } from '../import/import-source.ts'
import { ChangeFeed } from '../import/live/change-feed.ts'
import { isClusterNode } from '../import/refuse-cluster-node.ts'
import { isSourceReadOnly } from '../import/source-way.ts'
import { refuseBarredSource } from '../managed-service.ts'
import { importMessages } from '../messages/import.ts'
import { DEFAULT_MOVE_SETTINGS } from '../mover/move-settings.ts'
import type { ImportClusterStep } from '../plan/step.ts'
import { refusesDumpsOf } from '../preflight/readable.ts'
import { fullNodeWarning } from '../preflight/room.ts'
import { TribRefusal } from '../refusal.ts'
import { durationText } from '../transcript/lines.ts'
import { allOrFirstFailure, type TribNode } from '../trib-node.ts'
import { lockWarning } from '../import/live/lock-warning.ts'

/** With the comparison, on a fast network. */
const KEYS_PER_SECOND = { dumps: 30_000, commands: 12_000 }
const OF_MIGRATE = ['batchKeys', 'migrateTimeoutMs', 'moveBigKeys'] as const
const BYTES_PER_SECOND = 30_000_000

export interface ClusterSource {
  readonly address: NodeAddress
  readonly db: number
  /** As SCAN's MATCH takes it, written as `exactText` writes. */
  readonly pattern?: string | undefined
  readonly isLive: boolean
  readonly replace?: boolean | undefined
}

/** @throws TribRefusal, ConnectFailure */
export async function isClusterSource(address: NodeAddress, { sourceAccess }: ChangeRequest): Promise<boolean> {
  const node = await logInAtSource({ ...address, db: 0 }, sourceAccess)
  return isClusterNode(node).finally(() => node.close())
}

/** @throws TribRefusal */
export function refusePattern({ pattern }: Pick<ClusterSource, 'pattern'>): void {
  if (pattern !== undefined) throw new TribRefusal('BAD_ARGUMENT', [importMessages.patternNeedsCopy])
}

/** Whether a server without cluster mode can't make this copy itself, with MIGRATE. @throws TribRefusal, ConnectFailure */
export async function cannotMigrate(
  { address, db, pattern }: ClusterSource,
  view: ClusterView,
  request: ChangeRequest,
): Promise<boolean> {
  const node = await connectSource({ ...address, db }, request.sourceAccess)
  try {
    const refusals = new KeyOwners(view.loaded).nodes.map((owner) => refusesDumpsOf(owner, node))
    if (!(await allOrFirstFailure(refusals)).includes(true) && pattern === undefined && !isSourceReadOnly(request))
      return false
    await refuseBarredSource(node, request.sourceAccess ?? {}, true)
    return true
  } finally {
    node.close()
  }
}

/**
 * Copies the keys of another cluster, or once those of a server, through this process. The source keeps them.
 * @throws TribRefusal, ConnectFailure
 */
export async function importCluster(
  wanted: ClusterSource,
  view: ClusterView,
  request: ChangeRequest,
): Promise<ChangeOutcome> {
  const { address, db, pattern = '', isLive, replace = false } = wanted
  const source = await openSide([address], db, request.sourceAccess ?? {})
  const nodes = source.cluster.nodes.map(({ nodeId, host, port }) => ({ nodeId, host, port }))
  const survey = await lookAtCluster(source, wanted, view, request).finally(() => source.close())
  const draftId = randomUUID()
  const step: ImportClusterStep = {
    do: 'import-cluster',
    nodes: [{ host: address.host, port: address.port }, ...nodes],
    ...{ db, pattern, isLive, replace, draftId, keyCount: Math.round(survey.keyCount) },
    shards: survey.shards,
    recordPath: join(request.journalFolder, `import-${draftId}.copies`),
  }
  const question = overwriteQuestion(replace ? Math.round(survey.presentCount) : 0)
  return carryOut(view, { kind: 'import', steps: [step], question }, request)
}

async function lookAtCluster(
  source: ImportSide,
  wanted: ClusterSource,
  view: ClusterView,
  request: ChangeRequest,
): Promise<ClusterSurvey> {
  const { onEvent, settings } = request
  const warn = (text: Message | undefined): void => void (text !== undefined && onEvent({ kind: 'warning', text }))
  if (view.loaded.some(({ myself }) => source.cluster.nodes.some(({ nodeId }) => nodeId === myself.nodeId)))
    throw new TribRefusal('BAD_ARGUMENT', [importMessages.sameCluster(source.name)])
  if (OF_MIGRATE.some((name) => (settings ?? DEFAULT_MOVE_SETTINGS)[name] !== DEFAULT_MOVE_SETTINGS[name]))
    warn(importMessages.noMigrateOptions)
  for (const text of await otherDatabasesOf(source, wanted.db)) warn(text)
  const { typedReplica, isCluster, servers } = source.cluster.destinationOf()
  if (servers.length === 0) throw new TribRefusal('BAD_ARGUMENT', [importMessages.noPrimaryBehind(source.name)])
  if (!isCluster && typedReplica !== undefined)
    warn(importMessages.primaryIsRead(typedReplica, formatAddress(servers[0]!)))
  const owners = new KeyOwners(view.loaded)
  const survey = new ClusterSurvey(owners, wanted.pattern ?? '')
  await withPrimaries(source, async (primaries) => {
    // It may hold one shard of several, and doesn't say where the others are.
    if (!isCluster && (await isClusterNode(primaries[0]!)))
      throw new TribRefusal('NOT_A_CLUSTER', [importMessages.shardsUnknown(source.name)])
    for (const primary of primaries) await survey.add(await primary.inDatabase(wanted.db), isCluster)
    for (const primary of primaries) {
      warn(await fullNodeWarning(primary))
      for (const text of await survey.refuseMisleadingSizes(primary, settings?.allowsEviction === true)) warn(text)
    }
    const libraries = await Promise.all(primaries.map((node) => librariesToCarry(node, onEvent)))
    await announceLibraries(new Map(libraries.flatMap((each) => [...each])), view, {
      replace: wanted.replace === true,
      onEvent,
    })
    await warnOfSettings(primaries[0]!, owners.nodes, onEvent)
    if (wanted.isLive) warn(await liveWarning(primaries[0]!, source, wanted))
  })
  const { warnings, usesDumps } = await survey.limits(source)
  for (const text of [...warnings, ...(await survey.refuseWithoutRoom(settings?.allowsEviction === true))]) warn(text)
  if (survey.presentCount >= 1)
    warn(
      (wanted.replace === true ? importMessages.overwrites : importMessages.presentKeysCompared)(
        Math.round(survey.presentCount),
        source.name,
      ),
    )
  tellEstimate(survey, usesDumps, request)
  return survey
}

/** @throws TribRefusal for a server that can't tell its changes; ConnectFailure */
async function liveWarning(
  primary: TribNode,
  source: ImportSide,
  { pattern }: ClusterSource,
): Promise<Message | undefined> {
  ;(await ChangeFeed.open(primary.address, source.access)).close()
  return pattern === undefined ? lockWarning(primary) : importMessages.patternIsNotLocked(source.name)
}

function tellEstimate(
  { keyCount, sizeBytes }: ClusterSurvey,
  usesDumps: boolean,
  { onEvent, settings }: ChangeRequest,
): void {
  const keysPerSecond = Math.min(KEYS_PER_SECOND[usesDumps ? 'dumps' : 'commands'], settings?.keysPerSecond ?? Infinity)
  const durationMs = 1000 * Math.max(1, keyCount / keysPerSecond, sizeBytes / BYTES_PER_SECOND)
  onEvent({
    kind: 'key-count',
    keyCount: Math.round(keyCount),
    sizeBytes: Math.round(sizeBytes),
    estimatedMs: Math.round(durationMs),
  })
  onEvent({
    kind: 'note',
    text: importMessages.toCopy(
      formatCount(Math.round(keyCount)),
      formatDecimalBytes(Math.round(sizeBytes)),
      durationText(durationMs),
      usesDumps,
    ),
  })
}
