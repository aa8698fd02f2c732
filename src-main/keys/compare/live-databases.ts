import { infoFields } from '../../client/replies/info.ts'
import { formatAddress } from '../../shared/address.ts'
import { AppError } from '../../shared/error.ts'
import type { Databases } from '../../topology/connections/connections-data.ts'
import { readDatabases } from '../../topology/connections/databases.ts'
import { sharedMessages } from '../../shared/messages.ts'
import { replacedPrimaries } from '../../topology/connections/replaced-primaries.ts'
import { ask } from '../bulk/ask.ts'
import { compareMessages } from '../messages/compare.ts'
import { LiveKeys } from './live-keys.ts'
import type { RunContext } from './run-context.ts'
import type { LiveSide } from './sides.ts'

/** The databases of a deployment that is compared. */
export class LiveDatabases {
  readonly side: LiveSide
  /** Database 0, and the others that have keys. */
  readonly used: readonly number[]
  readonly #databases: Databases
  readonly #context: RunContext
  readonly #opened = new Map<number, LiveKeys>()

  private constructor(side: LiveSide, databases: Databases, context: RunContext) {
    this.side = side
    this.used = [...new Set([0, ...databases.filled.map(({ db }) => db)])]
    this.#databases = databases
    this.#context = context
  }

  /** @param needsAll whether all databases are to be compared @throws AppError if it lacks the one that is named */
  static async of(side: LiveSide, needsAll: boolean, context: RunContext): Promise<LiveDatabases> {
    const databases = await readDatabases(side.cluster)
    const { count = Infinity, isCounted } = databases
    if ((side.db ?? 0) >= count) throw new AppError(compareMessages.noDatabase(side.name, side.db!))
    if (needsAll && !isCounted && count > 1)
      context.tally.addGaps([sharedMessages.about(side.name, compareMessages.databasesUnknown)])
    await noteReplicas(side, context)
    return new LiveDatabases(side, databases, context)
  }

  /** Those that had keys at the start. */
  get filled(): number[] {
    return this.#databases.filled.map(({ db }) => db)
  }

  /** Undefined for one that it doesn't have, as a cluster has none but the first. */
  keysIn(db: number): LiveKeys | undefined {
    const { name, cluster } = this.side
    const { choices, signal } = this.#context
    if (db !== this.side.db && !this.used.includes(db) && db >= (this.#databases.count ?? 1)) return undefined
    if (!this.#opened.has(db))
      this.#opened.set(db, new LiveKeys(name, cluster.in({ ...cluster.keyspace, db }).pinned(), choices.speed, signal))
    return this.#opened.get(db)
  }

  /** Call it after the last reading. */
  async noteReplacedPrimaries(): Promise<void> {
    const { name, cluster } = this.side
    for (const node of await replacedPrimaries(cluster))
      this.#context.tally.addGaps([sharedMessages.about(name, compareMessages.primaryReplaced(formatAddress(node)))])
  }

  close(): void {
    for (const keys of this.#opened.values()) keys.close()
  }
}

/** The address of a former primary may lead to a replica without the user knowing. */
async function noteReplicas({ name, cluster }: LiveSide, { tally }: RunContext): Promise<void> {
  for (const node of cluster.primaries.filter(({ role }) => role === 'replica')) {
    const [info] = await ask(cluster, node, [['INFO', 'replication']])
    const address = formatAddress(node)
    if (infoFields(info).get('master_link_status') === 'up')
      tally.remarks.push(sharedMessages.about(name, compareMessages.readsReplica(address)))
    else tally.addGaps([sharedMessages.about(name, compareMessages.replicaCutOff(address))])
  }
}
