import { unlessLost } from '../../../client/connect-failure.ts'
import { formatAddress } from '../../../shared/address.ts'
import type { Message } from '../../../shared/message.ts'
import { readDatabases } from '../../../topology/connections/databases.ts'
import { importMessages } from '../../messages/import.ts'
import type { StepContext } from '../../operation/operation-context.ts'
import { refuseThreadedWrites } from '../../preflight/threaded-writes.ts'
import { allOrFirstFailure, connectAll, TribNode } from '../../trib-node.ts'
import type { CopyRecord } from '../live/copy-record.ts'
import { refuseRunningScripts, scriptDoubt } from '../live/script-calls.ts'
import { keepSettings, lockWrites, type OldSetting, writeSettingsOf } from '../live/source-lock.ts'
import type { ImportSide } from './open-side.ts'

/** @throws TribRefusal */
export async function withPrimaries<T>(
  { cluster, access }: ImportSide,
  act: (nodes: TribNode[]) => Promise<T>,
): Promise<T> {
  const nodes = await connectAll(
    cluster.primaries.map(({ host, port }) => ({ host, port })),
    access,
  )
  return act(nodes).finally(() => nodes.forEach((node) => node.close()))
}

/** Keeps all nodes of a cluster from taking writes. Their settings are in the record before they are changed. */
export class ClusterLock {
  readonly #settings = new Map<TribNode, readonly OldSetting[]>()
  readonly #nodes: TribNode[] = []
  readonly #context: StepContext

  constructor(context: StepContext) {
    this.#context = context
  }

  /** @returns false if a primary doesn't let its settings be changed; then none is @throws TribRefusal, ConnectFailure */
  async set({ cluster, access }: ImportSide, record: CopyRecord): Promise<boolean> {
    const [primaries, open] = [new Array<TribNode>(), new Array<string>()]
    for (const { host, port, role } of cluster.nodes) {
      const node = await unlessLost(
        cluster.sharedTo({ host, port }).then(() => TribNode.connect({ host, port }, access)),
      )
      if (node !== undefined) this.#nodes.push(node)
      const settings = node && (await writeSettingsOf(node))
      if (settings !== undefined) this.#settings.set(node!, settings)
      else if (cluster.primaries.some((primary) => primary.host === host && primary.port === port)) return false
      else open.push(formatAddress({ host, port }))
      if (node !== undefined && role === 'primary') primaries.push(node)
    }
    await allOrFirstFailure(primaries.map((node) => refuseRunningScripts(node).then(() => refuseThreadedWrites(node))))
    if (open.length > 0)
      this.#context.onEvent({ kind: 'warning', text: importMessages.nodesNotLocked(open.join(', ')) })
    for (const setting of [...this.#settings.values()].flat()) record.locking(setting)
    await allOrFirstFailure([...this.#settings].map(([node, own]) => lockWrites(node, own)))
    return true
  }

  /** Why clients may still write. @throws ConnectFailure */
  async doubts(): Promise<Message[]> {
    const doubts = await Promise.all([...this.#settings.keys()].map(scriptDoubt))
    return doubts.filter((doubt) => doubt !== undefined).slice(0, 1)
  }

  /** Makes it outlast a restart. */
  async keep(): Promise<void> {
    const forgetting: string[] = []
    for (const node of this.#settings.keys())
      if ((await unlessLost(keepSettings(node))) !== true) forgetting.push(node.name)
    if (forgetting.length > 0)
      this.#context.onEvent({ kind: 'warning', text: importMessages.lockNotSaved(forgetting.join(', ')) })
  }

  close(): void {
    for (const node of this.#nodes) node.close()
  }
}

/** @returns warnings of keys outside the database that is imported */
export async function otherDatabasesOf({ cluster, name }: ImportSide, importedDb: number): Promise<Message[]> {
  const { filled, isCounted, count = Infinity } = await readDatabases(cluster)
  const others = filled.map(({ db }) => db).filter((db) => db !== importedDb)
  return [
    ...(!isCounted && count > 1 ? [importMessages.databasesUnknown(name)] : []),
    ...(others.length > 0 ? [importMessages.otherDatabases(others.join(', '))] : []),
  ]
}
