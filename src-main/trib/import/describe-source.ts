import { KeyOwners } from '../backup/key-owners.ts'
import { announceLibraries } from '../carry-libraries.ts'
import type { ClusterView } from '../cluster-view.ts'
import { databaseSizes } from '../databases.ts'
import type { TribListener } from '../event.ts'
import { librariesToCarry } from '../function-libraries.ts'
import type { MoveSettings } from '../mover/move-settings.ts'
import type { SourcePlace } from '../plan/step.ts'
import { IncomingKeys } from '../preflight/incoming.ts'
import { refuseWithoutSelect } from '../preflight/key-rights.ts'
import { weakerPersistenceWarning } from '../preflight/persistence.ts'
import { noWayBackWarning, refusesDumpsOf } from '../preflight/readable.ts'
import { fullNodeWarning } from '../preflight/room.ts'
import { differentUsers } from '../preflight/users.ts'
import { plural } from '../../shared/plural.ts'
import type { NodeAccess } from '../../client/target.ts'
import { importMessages } from '../messages/import.ts'
import type { TribNode } from '../trib-node.ts'
import { connectSource } from './import-source.ts'
import { infoOf } from './live/info-of.ts'
import { clusterWarnings } from './live/live-words.ts'
import { replicaAddresses } from './source-replicas.ts'
import { refuseSourceWithoutTls } from './source-tls.ts'
import { refuseBarredSource } from '../managed-service.ts'

/** Warns of what a server's clients do that a cluster refuses, and of databases that are left behind. @throws TribRefusal, ConnectFailure */
export async function warnOfSource(node: TribNode, onEvent: TribListener): Promise<void> {
  await warnOfDatabases(node, onEvent, await infoOf(node, 'commandstats'))
}

async function warnOfDatabases(
  node: TribNode,
  onEvent: TribListener,
  stats: ReadonlyMap<string, string> = new Map(),
): Promise<void> {
  const others = (await databaseSizes(node))
    .map(({ database }) => database)
    .filter((database) => database !== node.database)
  for (const text of clusterWarnings(stats, others)) onEvent({ kind: 'warning', text })
}

async function warnOfNoWayBack(source: TribNode, owners: readonly TribNode[], onEvent: TribListener): Promise<void> {
  for (const owner of owners)
    if (await refusesDumpsOf(source, owner)) return onEvent({ kind: 'warning', text: noWayBackWarning(source, owner) })
}

/** Each kind of difference is named once. */
export async function warnOfSettings(
  source: TribNode,
  owners: readonly TribNode[],
  onEvent: TribListener,
): Promise<void> {
  const persistence = (await Promise.all(owners.map((owner) => weakerPersistenceWarning(source, owner)))).find(
    (text) => text !== undefined,
  )
  const [users] = await differentUsers(source, owners)
  for (const text of [persistence, users]) if (text !== undefined) onEvent({ kind: 'warning', text })
}

async function refuseUnfitForMigrate(
  source: TribNode,
  owners: readonly TribNode[],
  onEvent: TribListener,
): Promise<void> {
  for (const owner of owners) await refuseWithoutSelect(owner)
  const warning = await refuseSourceWithoutTls(source, owners[0]!)
  if (warning !== undefined) onEvent({ kind: 'warning', text: warning })
}

interface SourceLook {
  readonly sourceAccess?: NodeAccess | undefined
  readonly replace?: boolean | undefined
  readonly settings?: MoveSettings | undefined
  /** A live import gives its warnings when it runs. */
  readonly isLive?: boolean | undefined
  /** The keys leave the source. */
  readonly isMove?: boolean | undefined
  readonly isDryRun?: boolean | undefined
  readonly signal?: AbortSignal | undefined
  readonly onEvent: TribListener
}

/** Undefined if nothing would be overwritten. */
export function overwriteQuestion(keyCount: number): string | undefined {
  return keyCount === 0 ? undefined : `Overwrite about ${plural(keyCount, 'key')}? (type 'yes' to accept): `
}

/**
 * Refuses a node of a cluster as the source, and a cluster that cannot take its keys. Says what becomes of its function libraries, and in a
 * dry run what else it has.
 * @returns about how many keys of the cluster would be overwritten, and the server's replicas as a plan names them
 * @throws TribRefusal, ConnectFailure
 */
export async function lookAtSource(
  place: SourcePlace,
  view: ClusterView,
  { sourceAccess, replace = false, settings, isLive, isMove, isDryRun, signal, onEvent }: SourceLook,
): Promise<{ overwrittenCount: number } & Pick<SourcePlace, 'replicas'>> {
  const node = await connectSource(place, sourceAccess)
  try {
    await refuseBarredSource(node, sourceAccess ?? {}, isLive === true)
    const owners = new KeyOwners(view.loaded)
    if (isLive !== true) await refuseUnfitForMigrate(node, owners.nodes, onEvent)
    const incoming = await IncomingKeys.for(owners)
    await incoming.addServer(node, { replace, signal })
    const advice = (await refusesDumpsOf(owners.nodes[0]!, node)) ? importMessages.copyByCommands : undefined
    await incoming.refuseUnfit(node.name, { settings, onEvent }, advice)
    const full = await fullNodeWarning(node)
    if (full !== undefined) onEvent({ kind: 'warning', text: full })
    await warnOfSettings(node, owners.nodes, onEvent)
    if (isMove === true) await warnOfNoWayBack(node, owners.nodes, onEvent)
    await announceLibraries(await librariesToCarry(node, onEvent), view, { replace, onEvent })
    const overwrittenCount = replace ? incoming.presentCount : 0
    if (overwrittenCount > 0)
      onEvent({
        kind: 'warning',
        text: importMessages.overwrites(overwrittenCount, node.name),
      })
    if (isDryRun === true) {
      onEvent({ kind: 'key-count', keyCount: await node.databaseSize() })
      await warnOfSource(node, onEvent)
    } else if (isLive !== true) await warnOfDatabases(node, onEvent)
    const replicas = await replicaAddresses(node)
    return { overwrittenCount, ...(replicas.length > 0 && { replicas }) }
  } finally {
    node.close()
  }
}
